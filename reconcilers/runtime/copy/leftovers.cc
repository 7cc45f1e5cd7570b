#include "reconcilers/runtime/copy/leftovers.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/lost_writes.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/rest.h"
#include "reconcilers/runtime/copy/streams.h"

namespace esaas::copy {
namespace {

constexpr char kDirectOccasion[] = "follower";
/// A larger backing index is no accident, and would flood the lost writes.
constexpr std::uint64_t kStrayDocumentsMax = 100'000;

std::unexpected<Error> refuse_kept(const Index& index) {
  return refuse_index(index.name,
                      "the follower keeps another index of this name; see `esaas kept list`, and restore or purge it");
}

/// A name that the leader uses already stays as it is: an alias of two indices takes no writes.
Result<void> restore_aliases(const Definitions& leader, const Index& original) {
  for (const auto& alias : leader.translation.aliases(original.aliases)) {
    ESAAS_TRY(const Json taken, ask_if_there(leader.to, "GET", path_of(alias.key(), "/_settings")));
    if (!object_at(taken).empty()) continue;
    ESAAS_CHECK(
        ask(leader.to, "PUT", path_of(original.name, "/_alias") + path_of(alias.key()), object_at(alias.value())));
  }
  return {};
}

/// The leader's index that takes the documents of a kept one, and whether it had to be created.
Result<std::pair<Index, bool>> find_home(const Definitions& leader, const Index& kept, const Inventory& own) {
  if (!kept.data_stream.empty()) {
    ESAAS_TRY(const auto stream, read_stream(leader.to, kept.data_stream));
    ESAAS_TRY(Index home, stream ? read_index(leader.to, stream->indices.back().name)
                                 : add_backing_index(leader, kept, own.streams.at(kept.data_stream)));
    ESAAS_CHECK(release_templates(leader.to));
    return std::pair(std::move(home), false);
  }
  auto found = read_index(leader.to, kept.name);
  const bool is_new = failed_with(found, ErrorCode::kNotFound);
  if (is_new) {
    ESAAS_TRY(const Index created, leader.create(kept));
    found = leader.update(kept, created);
  }
  ESAAS_TRY(Index home, std::move(found));
  return std::pair(std::move(home), is_new);
}

}  // namespace

bool Leftovers::is_kept(const Index& index) const {
  return std::ranges::count(terms.kept, index.uuid, &model::Kept::index_uuid) != 0;
}

Result<void> Leftovers::check_not_kept(const Index& index) const {
  if (is_kept(index)) return refuse_kept(index);
  return {};
}

Result<void> Leftovers::drop(const Index& index, const std::string& why) const {
  ESAAS_TRY(const gate::Permit permit, terms.permit_drop({index.name, index.uuid, why}));
  return drop_index(permit, receipts, index);
}

void Leftovers::keep(const Index& index, const std::string& why) const {
  model::Kept& kept = pass.to_keep.emplace_back();
  kept.set_name(index.name);
  kept.set_index_uuid(index.uuid);
  kept.set_why(why);
}

Result<bool> Leftovers::purge(const Inventory& target) const {
  bool has_dropped = false;
  for (const model::Kept& kept : terms.kept) {
    const auto open = target.indices.find(kept.name());
    if (kept.purge_seq() == 0 && open != target.indices.end() && open->second.uuid == kept.index_uuid()) continue;
    const auto index = read_index(receipts.side, kept.name());
    if (!index && !failed_with(index, ErrorCode::kNotFound)) return std::unexpected(index.error());
    const bool is_there = index && index->uuid == kept.index_uuid();
    if (is_there && kept.purge_seq() == 0) continue;
    if (is_there) ESAAS_CHECK(drop(*index, "It was purged."));
    has_dropped = has_dropped || is_there;
    pass.kept_gone.push_back(kept.index_uuid());
  }
  return has_dropped;
}

Result<void> Leftovers::drop_or_keep(const std::string& name) const {
  ESAAS_TRY(const Index index, read_index(receipts.side, name));
  if (is_kept(index)) return {};
  if (!index.data_stream.empty()) return drop_or_keep_backing(index);
  // An index that was closed a moment ago is missing from the list too.
  const auto original = read_index(source, name);
  if (original) return fail(ErrorCode::kConflict, "index " + name + " changed during the pass");
  if (!failed_with(original, ErrorCode::kNotFound)) return std::unexpected(original.error());
  ESAAS_TRY(const Checkpoint checkpoint, read_checkpoint(receipts, name));
  if (checkpoint.target_uuid == index.uuid)
    return drop(index, "It is a copy, and the source answers that it has deleted its own.");
  keep(index, "The source lacks it, and it never was a copy.");
  return {};
}

Result<void> Leftovers::drop_or_keep_backing(const Index& index) const {
  ESAAS_TRY(const Checkpoint checkpoint, read_checkpoint(receipts, index.name));
  ESAAS_TRY(const auto original, read_stream(source, index.data_stream));
  const bool is_on_source = original.has_value();
  if (checkpoint.target_uuid == index.uuid) {
    if (is_on_source && original->has(checkpoint.source_uuid))
      return fail(ErrorCode::kConflict, "data stream " + index.data_stream + " changed during the pass");
    return drop(index, "It is a copy, and the source answers that it has deleted its own.");
  }
  ESAAS_TRY(const auto stream, read_stream(receipts.side, index.data_stream));
  if (!stream) return {};
  const bool is_write_index = stream->indices.back().uuid == index.uuid;
  ESAAS_TRY(const std::uint64_t documents, count(index));
  // Another empty write index would take its place.
  if (documents == 0 && is_write_index && (is_on_source || stream->indices.size() > 1)) return {};
  if (documents == 0) return drop(index, "It is empty, and the source lacks it.");
  ESAAS_TRY(const std::string stamp, stamp_of(receipts.side, index));
  const bool is_rescued = !stamp.empty() && stamp == checkpoint.saved_stamp;
  if (is_on_source && check_copyable(index, receipts.side.version) && (is_rescued || documents <= kStrayDocumentsMax))
    return save_and_drop(index, checkpoint, is_write_index);
  keep(index, "The source lacks it, and it never was a copy.");
  return {};
}

/// A kept index would stay in its stream, and after the next switch its documents would be there twice if a person has
/// repeated the lost writes.
Result<void> Leftovers::save_and_drop(const Index& index, const Checkpoint& checkpoint, bool is_write_index) const {
  const Side& target = receipts.side;
  if (is_write_index) ESAAS_CHECK(roll_over(target, index.data_stream));
  ESAAS_CHECK(await_running_writes(target));
  ESAAS_TRY(const std::string stamp, stamp_of(target, index));
  if (stamp.empty() || stamp != checkpoint.saved_stamp) {
    ESAAS_CHECK(refresh({target, index.name}));
    ESAAS_CHECK(scan({target, index.name}, {.page = 200},
                     [&](const Documents& page) { return keep_direct_writes(index, page); }));
  }
  return drop(index, "Its documents are saved as lost writes, and its data stream would show them.");
}

Result<std::uint64_t> Leftovers::count(const Index& index) const {
  ESAAS_CHECK(refresh({receipts.side, index.name}));
  return count_documents({receipts.side, index.name});
}

Result<void> Leftovers::keep_direct_writes(const Index& index, const Documents& direct) const {
  if (!direct.empty()) notes.insert(terms.is_source_foreign ? kDirectWritesAreKeptHere : kDirectWritesAreKept);
  const Vault vault =
      terms.is_source_foreign ? Vault{receipts.side, kDirectOccasion, kDirectWrites} : Vault{source, kDirectOccasion};
  return keep_lost(vault, index, direct, "index");
}

Result<void> Leftovers::make_way(const Index& index, const Checkpoint& checkpoint) const {
  if (checkpoint.target_uuid == index.uuid) return drop(index, "It is a copy, and the source has made its own anew.");
  ESAAS_TRY(const std::uint64_t documents, count(index));
  if (documents == 0) return drop(index, "It is empty, and the source has another index of this name.");
  keep(index, "The source has another index of this name, and this one never was a copy.");
  return refuse_kept(index);
}

Result<void> restore_index(const Side& follower, const Side& leader, const std::string& name) {
  Inventory own;
  ESAAS_CHECK(update_inventory(follower, own));
  const auto kept = own.indices.find(name);
  if (kept == own.indices.end()) return refuse_index(name, "it is closed or gone");
  const Index& original = kept->second;
  ESAAS_CHECK(check_copyable(original, leader.version));
  Notes unused;
  const Definitions definitions{leader, {follower.version, leader.version, unused}};
  ESAAS_TRY(const auto home, find_home(definitions, original, own));
  const auto& [there, is_new] = home;
  const bool renames = object_at(there.mappings).size() <= 1 || !can::kMappingTypes.contains(follower.version);
  ESAAS_TRY(const Place target,
            place_of(leader, there, renames ? definitions.type_for(original.sole_type(), original, there) : ""));
  ESAAS_TRY(std::string stamp, stamp_of(follower, original));
  ESAAS_CHECK(refresh({follower, name}));
  // What clients have written to the leader since is newer.
  ESAAS_CHECK(scan({follower, name}, {.page = 200}, [&](Documents& page) -> Result<void> {
    ESAAS_TRY(const auto present, look_up(target, page, true));
    Documents lacking;
    Documents older;
    for (std::size_t i = 0; i < page.size(); ++i) {
      if (!present[i] || present[i]->content() != page[i].content())
        (present[i] ? older : lacking).push_back(std::move(page[i]));
    }
    ESAAS_CHECK(keep_lost({leader, original.uuid}, original, older, "index"));
    return write_documents(target, lacking);
  }));
  ESAAS_CHECK(refresh(target));
  ESAAS_CHECK(restore_aliases(definitions, original));
  if (is_new) ESAAS_CHECK(change_blocks(leader, there.name, {}, {.read_only = Blocks::of(original).read_only}));
  ESAAS_TRY(const Place receipts, open_receipts(follower));
  // A backing index of the leader has its copy already, so the next pass drops this one.
  return write_checkpoint(receipts, name,
                          {.source_uuid = original.data_stream.empty() ? there.uuid : "",
                           .target_uuid = original.uuid,
                           .saved_stamp = std::move(stamp)});
}

}  // namespace esaas::copy

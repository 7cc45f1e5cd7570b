#include "reconcilers/runtime/copy/copier.h"

#include <algorithm>
#include <charconv>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/definitions.h"
#include "reconcilers/runtime/copy/leftovers.h"
#include "reconcilers/runtime/copy/lost_writes.h"
#include "reconcilers/runtime/copy/markers.h"
#include "reconcilers/runtime/copy/mirror.h"
#include "reconcilers/runtime/copy/parity.h"
#include "reconcilers/runtime/copy/receipts.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/templates.h"
#include "reconcilers/runtime/copy/users.h"

namespace esaas::copy {

struct Followed {
  Index source;  ///< the two definitions when they were last made equal
  Index target;
  IndexActivity target_activity;  ///< after the copier's last write
  Progress progress;
  Notes notes;
  std::int64_t page_max = kPageMax;

  /// An answer that did not come may have been too large. Pages grow back slowly, in case it was.
  void shrink_pages(std::int64_t page) { page_max = std::max<std::int64_t>(1, page / 8); }
};

struct Knowledge {
  std::string versions;
  Inventory source;
  Inventory target;
  std::string defined_state;  ///< the source's cluster state whose templates and marker have been read
  CopiedTemplates templates;
  std::set<std::string> blocked_for_switch;
  std::string receipts_uuid;
  std::string receipts_type;
  std::map<std::string, Followed> indices;
  std::map<std::string, Time> copied_at;  ///< when the newest pass began that copied the index
  std::optional<Time> written_down;       ///< the newest Terms::began_at in the target
  std::optional<Time> users_checked;      ///< at that Terms::began_at
  Notes user_obstacles;
  Probed probed;
};

namespace {

constexpr std::size_t kProgressBytesMax = 128 << 20;
constexpr std::size_t kNotesMax = 20;
constexpr char kDirectOccasion[] = "follower";
constexpr Duration kWrittenDownEvery = std::chrono::seconds{5};
constexpr Duration kClosedWithin = std::chrono::seconds{30};
/// A password can be changed through the engine's API, and the cluster state does not show it.
constexpr Duration kUsersCheckedEvery = std::chrono::seconds{10};

bool is_due(const std::optional<Time>& last, const std::optional<Time>& now, Duration every) {
  return now && (!last || *now >= *last + every);
}

/// An index was created, deleted or given a type meanwhile.
bool is_race(const Error& error) { return error.code == ErrorCode::kConflict || error.code == ErrorCode::kNotFound; }

Result<void> check_primaries(const Index& index, const IndexActivity& activity, const std::string& side) {
  if (activity.has_all_primaries(index)) return {};
  return fail(ErrorCode::kUnavailable,
              "not all primary shards of " + index.name + " are started on the " + side +
                  (side == "target" ? "; if one is lost for good, delete the index there, and it is copied anew" : ""));
}

/// About 1 MiB on disk, which leaves room for compression below the limit of an answer.
std::int64_t page_size(const Index& source, const Followed& followed, const IndexActivity& activity) {
  std::int64_t window = kPageMax;
  const std::string setting = text_at(source.settings, {"max_result_window"});
  std::from_chars(setting.data(), setting.data() + setting.size(), window);
  const std::int64_t by_size = std::max<std::int64_t>(50, (1 << 20) / (activity.bytes_per_document + 1));
  return std::min({window, by_size, followed.page_max});
}

/// The same cluster, with a flag that tells the transport's errors from the cluster's.
Side watched(const Side& side, bool& unanswered) {
  return {side.version, [&](std::string method, std::string path, std::string body) {
            auto answer = side.request(std::move(method), std::move(path), std::move(body));
            unanswered |= !answer;
            return answer;
          }};
}

struct PassRun {
  const Side& from;
  const Side& to;
  const Terms& terms;
  bool& unanswered;
  Knowledge& known;
  Pass& pass;
  Notes notes = {};

  [[nodiscard]] Place receipts() const { return {to, kReceipts, known.receipts_type}; }
  [[nodiscard]] Definitions definitions(Notes& into) const {
    return {to, {from.version, to.version, into, terms.tiers}};
  }
  [[nodiscard]] Leftovers leftovers() const { return {from, receipts(), terms, pass}; }

  [[nodiscard]] bool is_on_source(const std::string& name) const {
    return known.source.indices.contains(name) || known.source.closed.contains(name);
  }

  /// Fails only when a cluster is silent as a whole: the other indices would wait in vain too.
  Result<void> note(const Result<void>& outcome, bool takes_writes = true) {
    if (outcome) return {};
    const auto same = std::ranges::find(pass.troubles, outcome.error().detail, &Error::detail);
    if (pass.troubles.size() >= kNotesMax || same == pass.troubles.end()) pass.troubles.push_back(outcome.error());
    pass.is_complete = pass.is_complete && !takes_writes;
    if (!std::exchange(unanswered, false)) return {};
    ESAAS_CHECK(ask(from, "GET", "/"));
    ESAAS_CHECK(ask(to, "GET", "/"));
    return {};
  }

  /// Its copy counts as complete if it was made shortly before the index was closed.
  Result<void> note_closed(const std::string& name) {
    if (known.source.sealed.contains(name)) return note(refuse_index(name, "it has index.blocks.metadata; lift that"));
    ESAAS_TRY(Checkpoint checkpoint, read_checkpoint(receipts(), name));
    if (const auto copied = known.copied_at.find(name); copied != known.copied_at.end()) {
      checkpoint.is_final = terms.began_at.value_or(Time{}) <= copied->second + kClosedWithin;
      ESAAS_CHECK(write_checkpoint(receipts(), name, checkpoint));
      known.copied_at.erase(copied);
    }
    return note(refuse_index(name, "it is closed; open or delete it"), !checkpoint.is_final);
  }

  /// A log that was restored from a backup does not know of a later switch or detach, but the target does.
  Result<void> check_target_follows() const {
    const auto is_shared = [&](const auto& entry) {
      return !is_system_name(entry.first) && known.source.indices.contains(entry.first);
    };
    ESAAS_TRY(const auto leads, read_marker(to, kLeadsMarker));
    if (std::ranges::none_of(known.target.indices, is_shared))
      return leads.empty() ? Result<void>() : write_marker(to, kLeadsMarker, {});
    if (leads.empty() && (!terms.has_receipts || known.target.indices.contains(kReceipts))) return {};
    return fail(ErrorCode::kInvalidArgument,
                "The follower has stood on its own since it was copied to, as when the log was restored from before a "
                "switch, and a copy would erase its writes. Force a switch, or detach the copy.");
  }

  Result<void> prepare_target() {
    const auto found = known.target.indices.find(kReceipts);
    if (found == known.target.indices.end() || found->second.uuid != known.receipts_uuid) {
      ESAAS_CHECK(check_target_follows());
      known.indices.clear();
      ESAAS_TRY(const Place place, open_receipts(to));
      ESAAS_TRY(const Index index, read_index(to, kReceipts));
      known.receipts_type = place.type;
      known.receipts_uuid = index.uuid;
    }
    std::erase_if(known.indices, [&](const auto& entry) { return !known.source.indices.contains(entry.first); });
    std::erase_if(known.copied_at, [&](const auto& entry) { return !is_on_source(entry.first); });
    ESAAS_TRY(const bool has_purged, leftovers().purge(known.target));
    if (has_purged) ESAAS_CHECK(update_inventory(to, known.target));
    for (const std::string& name : known.target.closed) {
      if (!is_on_source(name)) ESAAS_CHECK(note(leftovers().drop_or_keep(name), false));
    }
    for (const auto& [name, index] : known.target.indices) {
      if (is_system_name(name) || leftovers().is_kept(index)) continue;
      if (!is_on_source(name)) {
        ESAAS_CHECK(note(leftovers().drop_or_keep(name), false));
        continue;
      }
      for (const auto& alias : object_at(index.aliases)) {
        // An index has taken the alias's name.
        if (known.source.indices.contains(alias.key()))
          ESAAS_CHECK(ask(to, "DELETE", path_of(name, "/_alias") + path_of(alias.key())));
      }
    }
    return {};
  }

  /// Where the target has several types, documents keep the name of theirs.
  [[nodiscard]] bool renames_type(const Index& target) const {
    return object_at(target.mappings).size() <= 1 || !can::kMappingTypes.contains(from.version);
  }

  Result<void> keep_direct_writes(const std::string& name, const Documents& direct) {
    if (!direct.empty()) notes.insert(kDirectWritesAreKept);
    return keep_lost(from, kDirectOccasion, name, direct, "index");
  }

  /// Before a copy is replaced because its mapping conflicts, which a client's write to it may have caused.
  Result<void> keep_all_direct_writes(const Index& source, const Index& copy, const Checkpoint& checkpoint,
                                      std::int64_t page) {
    ESAAS_TRY(const std::string stamp, stamp_of(to, copy));
    if (!stamp.empty() && stamp == checkpoint.saved_stamp) return {};
    ESAAS_CHECK(refresh({to, copy.name}));
    return scan({to, copy.name}, {.page = page}, [&](Documents& documents) -> Result<void> {
      for (Document& document : documents) {
        if (renames_type(copy)) document.type = source.sole_type();
      }
      ESAAS_TRY(const auto direct, without_receipt(receipts(), copy.name, documents));
      return keep_direct_writes(copy.name, direct);
    });
  }

  /// Adopts, creates or replaces the target's index, and leaves it without blocks.
  Result<void> define(const Index& source, const Index* existing, std::int64_t page, Followed& followed) {
    followed.notes.clear();
    const Definitions define = definitions(followed.notes);
    ESAAS_TRY(const Checkpoint checkpoint, read_checkpoint(receipts(), source.name));
    // Somebody has deleted the copy, so its receipts say what is no longer true.
    if (!checkpoint.target_uuid.empty() && (existing == nullptr || existing->uuid != checkpoint.target_uuid))
      ESAAS_CHECK(forget_receipts(receipts(), source.name));
    Index target;
    if (existing != nullptr) {
      const bool recreated = checkpoint.target_uuid == existing->uuid && checkpoint.source_uuid != source.uuid;
      if (recreated || !define.fits(source, *existing)) {
        if (!recreated && checkpoint.target_uuid == existing->uuid)
          ESAAS_CHECK(keep_all_direct_writes(source, *existing, checkpoint, page));
        ESAAS_CHECK(leftovers().make_way(*existing, checkpoint));
      } else {
        ESAAS_CHECK(change_blocks(to, source.name, Blocks::of(*existing), {}));
        target = *existing;
      }
    }
    if (target.name.empty()) {
      ESAAS_TRY(target, define.create(source));
      ESAAS_CHECK(check_copyable(target, to.version));  // a template may have added to it
    }
    if (!checkpoint.saved_stamp.empty()) {
      const auto type = renames_type(target) ? std::optional(source.sole_type()) : std::nullopt;
      ESAAS_CHECK(adopt_documents(receipts(), target, checkpoint.saved_stamp, type, page));
    }
    if (checkpoint.target_uuid != target.uuid || !checkpoint.saved_stamp.empty())
      ESAAS_CHECK(write_checkpoint(receipts(), source.name, {source.uuid, target.uuid}));
    if (followed.target.uuid != target.uuid) followed.progress = {};
    ESAAS_TRY(followed.target, define.update(source, target));
    followed.source = source;
    return {};
  }

  Result<void> update_mappings(Followed& followed) const {
    ESAAS_TRY(Index now, read_index(from, followed.source.name));
    if (now.uuid != followed.source.uuid ||
        object_at(now.mappings).size() != object_at(followed.source.mappings).size()) {
      return fail(ErrorCode::kConflict, "index " + now.name + " changed during the pass");
    }
    if (now.mappings == followed.source.mappings) return {};
    ESAAS_TRY(followed.target, definitions(followed.notes).update(now, followed.target));
    followed.source.mappings = std::move(now.mappings);
    return {};
  }

  Result<void> copy_documents(Followed& followed, const IndexActivity& activity) {
    const std::string name = followed.source.name;
    std::size_t room = kProgressBytesMax + followed.progress.bytes;
    for (const auto& [other, each] : known.indices) room -= each.progress.bytes;
    const bool renames = renames_type(followed.target);
    const std::string type = renames ? followed.source.sole_type() : "";
    const Mirror mirror{
        .source = {from, name, type},
        .target = {to, name,
                   renames ? definitions(followed.notes).type_for(type, followed.source, followed.target) : ""},
        .receipts = receipts(),
        .page = page_size(followed.source, followed, activity),
        .bytes_max = room,
        .update_mappings = [&] { return update_mappings(followed); },
        .keep_direct_writes = [&](const Documents& direct) { return keep_direct_writes(name, direct); }};
    const auto mirrored = mirror_documents(mirror, activity, followed.progress, pass);
    if (unanswered) followed.shrink_pages(mirror.page);
    ESAAS_CHECK(mirrored);
    followed.page_max = std::min(kPageMax, followed.page_max + followed.page_max / 8 + 1);
    std::int64_t copied = 0;
    for (const auto& [number, shard] : activity.shards)
      copied += can::kSequenceNumbers.contains(from.version) ? shard.checkpoint + 1 : shard.operations;
    ESAAS_CHECK(write_checkpoint(receipts(), name, {followed.source.uuid, followed.target.uuid, copied}));
    ESAAS_TRY(auto after, read_activity(to, path_of(name)));
    followed.target_activity = after[name];
    return {};
  }

  Result<void> copy_index(const Index& source, const IndexActivity& activity, const IndexActivity& on_target) {
    if (!source.data_stream.empty())
      return refuse_index(source.data_stream, "it is a data stream; reindex it into an index, or use a snapshot");
    ESAAS_CHECK(check_copyable(source, to.version));
    if (known.target.sealed.contains(source.name))
      return refuse_index(source.name, "it has index.blocks.metadata on the target; lift that there");
    if (known.target.closed.contains(source.name))
      return refuse_index(source.name, "it is closed on the target; open or delete it there");
    ESAAS_CHECK(check_primaries(source, activity, "source"));
    Followed& followed = known.indices[source.name];
    const auto found = known.target.indices.find(source.name);
    const Index* existing = found == known.target.indices.end() ? nullptr : &found->second;
    if (existing != nullptr) ESAAS_CHECK(leftovers().check_not_kept(*existing));
    if (existing != nullptr) ESAAS_CHECK(check_primaries(*existing, on_target, "target"));
    // Somebody else wrote to the target, or a failed pass did.
    if (on_target.operations() != followed.target_activity.operations()) followed.progress = {};
    Blocks blocks;
    if (existing != nullptr && is_same_definition(source, followed.source) &&
        is_same_definition(*existing, followed.target)) {
      blocks = Blocks::of(*existing);
    } else {
      const std::int64_t page = page_size(source, followed, on_target);
      const auto defined = define(source, existing, page, followed);
      if (unanswered) followed.shrink_pages(page);
      ESAAS_CHECK(defined);
    }
    if (!followed.progress.covers(from, activity)) {
      ESAAS_CHECK(change_blocks(to, source.name, std::exchange(blocks, {}), {}));
      ESAAS_CHECK(copy_documents(followed, activity));
    }
    Blocks wanted = Blocks::of(source);
    if (wanted == Blocks()) pass.writable.push_back(source.name);
    wanted.write &= !known.blocked_for_switch.contains(digest_of(source.name));
    pass.documents += followed.progress.documents;
    notes.insert(followed.notes.begin(), followed.notes.end());
    return change_blocks(to, source.name, blocks, wanted);
  }

  /// Blocks do not count, so that the last pass of a switch skips idle indices.
  static bool is_same_definition(const Index& one, const Index& other) {
    const auto settings = [](const Index& index) {
      Object rest = object_at(index.settings);
      for (const char* key : {"blocks.write", "blocks.read_only", "verified_read_only"}) rest.erase(key);
      return rest;
    };
    return one.mappings == other.mappings && settings(one) == settings(other);
  }

  Result<void> follow_users() {
    if (!terms.has_users) return {};
    if (terms.checks_users || is_due(known.users_checked, terms.began_at, kUsersCheckedEvery)) {
      auto carried = carry_users(from, to);
      if (!carried) return note(std::unexpected(carried.error()), false);
      known.user_obstacles = std::move(*carried);
      known.users_checked = terms.began_at;
    }
    pass.obstacles.insert(pass.obstacles.end(), known.user_obstacles.begin(), known.user_obstacles.end());
    return {};
  }

  Result<void> run() {
    ESAAS_CHECK(update_inventory(from, known.source));
    ESAAS_CHECK(update_inventory(to, known.target));
    ESAAS_CHECK(prepare_target());
    const bool is_changed = known.defined_state != known.source.state;
    if (is_changed) {
      ESAAS_TRY(known.blocked_for_switch, read_marker(from, kBlockedMarker));
    }
    ESAAS_TRY(auto on_source, read_activity(from, known.source.readable()));
    ESAAS_TRY(auto on_target, read_activity(to, known.target.readable()));
    std::set<std::string> copied;
    for (const std::string& name : known.source.closed) ESAAS_CHECK(note_closed(name));
    for (const auto& [name, index] : known.source.indices) {
      if (is_system_name(index.data_stream.empty() ? name : index.data_stream)) {
        if (!is_housekeeping(name)) notes.insert("The system index " + name + " is left out.");
        continue;
      }
      const Result<void> outcome = copy_index(index, on_source[name], on_target[name]);
      if (outcome) copied.insert(name);
      if (outcome) known.copied_at[name] = terms.began_at.value_or(Time{});
      ESAAS_CHECK(note(outcome));
    }
    // After the indices, so that a template does not shape indices that are older than it.
    if (is_changed) ESAAS_CHECK(copy_templates(from, to, terms.tiers, known.templates));
    known.defined_state = known.source.state;
    for (const auto& [path, each] : known.templates) {
      notes.insert(each.notes.begin(), each.notes.end());
      if (!each.left_out.empty()) pass.obstacles.push_back(each.left_out);
    }
    ESAAS_CHECK(update_inventory(to, known.target));
    ESAAS_CHECK(note(definitions(notes).update_aliases(known.source, known.target, copied)));
    ESAAS_CHECK(follow_users());
    if (pass.is_complete && is_due(known.written_down, terms.began_at, kWrittenDownEvery)) {
      ESAAS_CHECK(write_complete_at(receipts(), *terms.began_at));
      known.written_down = terms.began_at;
    }
    pass.notes.assign(notes.begin(), notes.end());
    if (notes.size() > kNotesMax) {
      pass.notes.resize(kNotesMax);
      pass.notes.back() = std::to_string(notes.size() - kNotesMax + 1) + " more notes are not shown.";
    }
    return {};
  }
};

}  // namespace

struct Copier::Memory {
  Knowledge known;
};

Copier::Copier() : memory_(std::make_unique<Memory>()) {}
Copier::~Copier() = default;

void Copier::forget() { memory_->known = {}; }

void Copier::forget_comparisons() { memory_->known.probed.clear(); }

Result<Parity> Copier::compare_contents(const Side& from, const Side& to) {
  Knowledge& known = memory_->known;
  return find_parity({from, known.source}, {to, known.target}, known.probed);
}

Result<Pass> Copier::pass(const Side& from, const Side& to, const Terms& terms) {
  Knowledge& known = memory_->known;
  if (const std::string versions = from.version + " to " + to.version; versions != known.versions) {
    known = {};
    known.versions = versions;
  }
  bool unanswered = false;
  const Side source = watched(from, unanswered);
  const Side target = watched(to, unanswered);
  Pass pass;
  for (int attempt = 1;; ++attempt) {
    pass = {.written = pass.written, .deleted = pass.deleted};
    const auto done = PassRun{source, target, terms, unanswered, known, pass}.run();
    const bool raced = done ? std::ranges::any_of(pass.troubles, is_race) : !unanswered && is_race(done.error());
    if (raced && attempt < 3) continue;
    if (!done) return std::unexpected(done.error());
    return pass;
  }
}

}  // namespace esaas::copy

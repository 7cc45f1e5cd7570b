#include "reconcilers/runtime/copy/index_pass.h"

#include <charconv>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/mirror.h"
#include "reconcilers/runtime/copy/refresh.h"
#include "reconcilers/runtime/copy/streams.h"

namespace esaas::copy {
namespace {

constexpr std::size_t kProgressBytesMax = 128 << 20;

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

struct IndexPass : PassContext {
  /// Where the target has several types, documents keep the name of theirs.
  [[nodiscard]] bool renames_type(const Index& target) const {
    return object_at(target.mappings).size() <= 1 || !can::kMappingTypes.contains(from.version);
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
      return leftovers().keep_direct_writes(copy, direct);
    });
  }

  /// Adopts, creates or replaces the target's index, and leaves it without blocks.
  Result<void> define(const Index& source, const Index* existing, std::int64_t page, Followed& followed) {
    followed.notes.clear();
    const Definitions define = definitions(followed.notes);
    const std::string name = copy_name(source.name, !source.data_stream.empty());
    ESAAS_TRY(const Checkpoint checkpoint, name.empty() ? Checkpoint() : read_checkpoint(receipts(), name));
    // Somebody has deleted the copy, so its receipts say what is no longer true.
    if (!checkpoint.target_uuid.empty() && (existing == nullptr || existing->uuid != checkpoint.target_uuid))
      ESAAS_CHECK(forget_receipts(receipts(), name));
    Index target;
    if (existing != nullptr) {
      const bool recreated = checkpoint.target_uuid == existing->uuid && checkpoint.source_uuid != source.uuid;
      if (recreated || !define.fits(source, *existing)) {
        if (!recreated && checkpoint.target_uuid == existing->uuid)
          ESAAS_CHECK(keep_all_direct_writes(source, *existing, checkpoint, page));
        ESAAS_CHECK(leftovers().make_way(*existing, checkpoint));
      } else {
        ESAAS_CHECK(change_blocks(to, name, Blocks::of(*existing), {}));
        target = *existing;
      }
    }
    if (target.name.empty()) {
      ESAAS_TRY(target, source.data_stream.empty()
                            ? define.create(source)
                            : add_backing_index(define, source, known.source.streams.at(source.data_stream)));
      ESAAS_CHECK(check_copyable(target, to.version));  // a template may have added to it
    }
    if (!checkpoint.saved_stamp.empty()) {
      const auto type = renames_type(target) ? std::optional(source.sole_type()) : std::nullopt;
      ESAAS_CHECK(adopt_documents(receipts(), target, checkpoint.saved_stamp, type, page));
    }
    if (checkpoint.target_uuid != target.uuid || !checkpoint.saved_stamp.empty())
      ESAAS_CHECK(write_checkpoint(receipts(), target.name, {source.uuid, target.uuid}));
    if (!source.data_stream.empty()) known.pairs[source.name] = target.name;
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

  /// Changes the index's checkpoint, and returns the target's operations that it notes. Those beyond the `applied` ones
  /// of this pass are a client's. They are left out, so that the next pass finds them.
  Result<std::int64_t> note_progress(const Followed& followed, std::int64_t applied,
                                     const std::function<void(Checkpoint&)>& change) const {
    const std::string& name = followed.target.name;
    ESAAS_TRY(Checkpoint checkpoint, read_checkpoint(receipts(), name));
    ESAAS_TRY(auto activity, read_activity(to, path_of(name)));
    checkpoint = {.source_uuid = followed.source.uuid,
                  .target_uuid = followed.target.uuid,
                  .operations = checkpoint.operations,
                  .target_operations = std::min(activity[name].operations(), followed.target_operations + applied)};
    change(checkpoint);
    ESAAS_CHECK(write_checkpoint(receipts(), name, checkpoint));
    return checkpoint.target_operations;
  }

  Result<void> note_filling(const Followed& followed, std::int64_t applied, const CopiedShards& shards) const {
    ESAAS_CHECK(note_progress(followed, applied, [&](Checkpoint& checkpoint) {
      checkpoint.shards = shards;
      checkpoint.is_filling = !shards.empty();
    }));
    return {};
  }

  /// Each refresh makes a segment that has to be merged, and nobody searches a first copy. Returns whether it changed
  /// the setting. Half a minute, and not "never", since a copy that is cancelled leaves it behind.
  Result<bool> slow_refreshes(const Followed& followed) const {
    const bool is_default = is_one_of(text_at(followed.source.settings, {"refresh_interval"}), {"", "1s"});
    if (!is_default || !can::kUnsetSettings.contains(to.version)) return false;
    ESAAS_CHECK(ask(to, "PUT", path_of(followed.target.name, "/_settings"), Object{{"index.refresh_interval", "30s"}}));
    return true;
  }

  Result<void> restore_settings(Followed& followed) const {
    ESAAS_TRY(const Index target, read_index(to, followed.target.name));
    ESAAS_TRY(followed.target, definitions(followed.notes).update(followed.source, target));
    return {};
  }

  Result<void> copy_documents(Followed& followed, const IndexActivity& activity) {
    bool is_slowed = false;
    std::size_t room = kProgressBytesMax + followed.progress.bytes();
    for (const auto& [other, each] : known.indices) room -= std::min(room, each.progress.bytes());
    const bool renames = renames_type(followed.target);
    const std::string type = renames ? followed.source.sole_type() : "";
    ESAAS_TRY(Place target,
              place_of(to, followed.target,
                       renames ? definitions(followed.notes).type_for(type, followed.source, followed.target) : ""));
    std::atomic<std::int64_t> applied = 0;
    target.applied = &applied;
    const Mirror mirror{
        .source = {from, followed.source.name, type},
        .target = target,
        .receipts = receipts(),
        .page = page_size(followed.source, followed, activity),
        .bytes_max = room,
        .shards_at_once = terms.shards_at_once,
        .meter = terms.meter,
        .update_mappings = [&] { return update_mappings(followed); },
        .keep_direct_writes =
            [&](const Documents& direct) { return leftovers().keep_direct_writes(followed.target, direct); },
        .note_filling = [&](const auto& shards) -> Result<void> {
          if (!shards.empty() && !is_slowed) {
            ESAAS_TRY(is_slowed, slow_refreshes(followed));
          }
          return note_filling(followed, applied, shards);
        }};
    auto mirrored = mirror_documents(mirror, activity, followed.progress, pass);
    if (mirrored && is_slowed) mirrored = restore_settings(followed);
    // So that the next pass defines it again.
    if (!mirrored && is_slowed) followed.target.settings = {};
    if (unanswered) followed.shrink_pages(mirror.page);
    ESAAS_CHECK(mirrored);
    followed.page_max = std::min(kPageMax, followed.page_max + followed.page_max / 8 + 1);
    ESAAS_TRY(followed.target_operations, note_progress(followed, applied, [&](Checkpoint& checkpoint) {
                checkpoint.operations = 0;
                for (const auto& [number, shard] : activity.shards)
                  checkpoint.operations +=
                      can::kSequenceNumbers.contains(from.version) ? shard.checkpoint + 1 : shard.operations;
                for (const auto& [number, shard] : followed.progress.shards)
                  checkpoint.shards[number] = shard.copied.value_or(Copied());
                checkpoint.documents = followed.progress.documents;
              }));
    return {};
  }

  /// Goes on from where an earlier Copier, or a pass that failed, has left off.
  Result<void> resume(Followed& followed, const IndexActivity& on_target) const {
    ESAAS_TRY(const Checkpoint checkpoint, read_checkpoint(receipts(), followed.target.name));
    const bool is_of_these =
        checkpoint.source_uuid == followed.source.uuid && checkpoint.target_uuid == followed.target.uuid;
    followed.progress = is_of_these ? recall(checkpoint, to, on_target) : Progress();
    followed.target_operations = on_target.operations();
    return {};
  }

  Result<void> run(const Index& source, const IndexActivity& activity, Activities& all_on_target) {
    ESAAS_CHECK(check_copyable(source, to.version));
    const std::string name = copy_name(source.name, !source.data_stream.empty());
    if (known.target.sealed.contains(name))
      return refuse_index(source.name, "it has index.blocks.metadata on the target; lift that there");
    if (known.target.closed.contains(name))
      return refuse_index(source.name, "it is closed on the target; open or delete it there");
    ESAAS_CHECK(check_primaries(source, activity, "source"));
    Followed& followed = known.indices[source.name];
    const IndexActivity& on_target = all_on_target[name];
    const auto found = known.target.indices.find(name);
    const Index* existing = found == known.target.indices.end() ? nullptr : &found->second;
    if (existing != nullptr) ESAAS_CHECK(leftovers().check_not_kept(*existing));
    if (existing != nullptr) ESAAS_CHECK(check_primaries(*existing, on_target, "target"));
    // Somebody else wrote to the target, or a failed pass did.
    if (on_target.operations() != followed.target_operations) followed.progress = {};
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
    const bool is_replaced = existing != nullptr && existing->uuid != followed.target.uuid;
    if (!followed.progress.is_checked) ESAAS_CHECK(resume(followed, is_replaced ? IndexActivity() : on_target));
    if (!followed.progress.is_checked || !followed.progress.covers(from, activity)) {
      ESAAS_CHECK(change_blocks(to, followed.target.name, std::exchange(blocks, {}), {}));
      ESAAS_CHECK(copy_documents(followed, activity));
    }
    Blocks wanted = Blocks::of(source);
    if (wanted == Blocks()) pass.writable.push_back(source.name);
    wanted.write &= !known.blocked_for_switch.contains(digest_of(source.name));
    if (terms.is_source_foreign) wanted = {};
    pass.documents += followed.progress.documents;
    notes.insert(followed.notes.begin(), followed.notes.end());
    return change_blocks(to, followed.target.name, blocks, wanted);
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
};

}  // namespace

Result<void> copy_index(const PassContext& context, const Index& source, const IndexActivity& activity,
                        Activities& on_target) {
  return IndexPass{context}.run(source, activity, on_target);
}

}  // namespace esaas::copy

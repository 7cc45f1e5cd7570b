#include "reconcilers/runtime/copy/mirror.h"

#include <algorithm>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/receipts.h"
#include "reconcilers/runtime/copy/refresh.h"

namespace esaas::copy {
namespace {

constexpr std::size_t kEntryBytes = 112;

bool is_copied(const Side& side, const Progress::Shard& shard, const Activity& now) {
  // A write above the checkpoint has its number but may not have been visible yet.
  return shard.copied == now && (!can::kSequenceNumbers.contains(side.version) || now.checkpoint + 1 == now.operations);
}

Object sequence_range(const char* bound, std::int64_t number) {
  return Object{{"range", Object{{"_seq_no", Object{{bound, number}}}}}};
}

struct MirrorRun {
  const Mirror& mirror;
  Progress& progress;
  Pass& pass;
  bool target_was_empty = false;
  bool may_have_deletes = false;

  static std::uint64_t fingerprint(const Document& document) {
    return std::hash<std::string>()(document.source) + static_cast<std::uint64_t>(document.version);
  }

  void remember(Progress::Shard& shard, const Document& document) {
    if (progress.too_large) return;
    const auto [entry, is_new] = shard.entries.insert_or_assign(
        document.key(), Progress::Entry{fingerprint(document), document.sequence, progress.round});
    if (is_new) progress.bytes += kEntryBytes + entry->first.size();
    if (progress.bytes <= mirror.bytes_max) return;
    for (auto& [number, each] : progress.shards) each.entries = decltype(each.entries)();
    progress.bytes = 0;
    progress.too_large = true;
  }

  Result<void> keep_direct_writes(const Documents& on_target) const {
    ESAAS_TRY(const auto direct, without_receipt(mirror.receipts, mirror.source.index, on_target));
    return direct.empty() ? Result<void>() : mirror.keep_direct_writes(direct);
  }

  /// The target's content under the source's address, by which its receipt is found.
  static Document with_content(const Document& original, const Document& on_target) {
    return {.type = original.type, .id = original.id, .routing = original.routing, .source = on_target.source};
  }

  /// Leaves only the documents that the target lacks, and completes the receipts of the others.
  Result<void> skip_equal(Documents& documents) const {
    ESAAS_TRY(const auto found, look_up(mirror.target, documents, true));
    Documents equal;
    Documents different;
    Documents overwritten;
    for (std::size_t i = 0; i < found.size(); ++i) {
      const bool has_content = found[i] && found[i]->content() == documents[i].content();
      if (found[i] && !has_content) overwritten.push_back(with_content(documents[i], *found[i]));
      const bool same = has_content && found[i]->version >= documents[i].version;
      (same ? equal : different).push_back(std::move(documents[i]));
    }
    ESAAS_CHECK(keep_direct_writes(overwritten));
    documents = std::move(different);
    ESAAS_TRY(const auto lacking, without_receipt(mirror.receipts, mirror.source.index, equal));
    return write_receipts(mirror.receipts, mirror.source.index, lacking);
  }

  Result<void> copy_page(Progress::Shard& shard, const Documents& page, bool& is_mapped) {
    Documents changed;
    for (const Document& document : page) {
      const auto known = shard.entries.find(document.key());
      if (known == shard.entries.end() || known->second.fingerprint != fingerprint(document))
        changed.push_back(document);
    }
    if (!changed.empty() && !std::exchange(is_mapped, true)) ESAAS_CHECK(mirror.update_mappings());
    if (!target_was_empty) ESAAS_CHECK(skip_equal(changed));
    ESAAS_CHECK(write_documents(mirror.target, changed));
    ESAAS_CHECK(write_receipts(mirror.receipts, mirror.source.index, changed));
    pass.written += changed.size();
    for (const Document& document : page) remember(shard, document);
    return {};
  }

  /// The only place that deletes documents: the source has to say of each that it is gone. Returns those.
  Result<Documents> delete_if_gone(const Documents& suspects) {
    ESAAS_TRY(const auto on_source, look_up(mirror.source, suspects, false));
    Documents gone;
    for (std::size_t i = 0; i < suspects.size(); ++i) {
      if (!on_source[i]) gone.push_back(suspects[i]);
    }
    // The id may by now belong to a document with another routing.
    ESAAS_TRY(const auto on_target, look_up(mirror.target, gone, true));
    Documents present;
    Documents contents;
    for (std::size_t i = 0; i < gone.size(); ++i) {
      if (!on_target[i]) continue;
      present.push_back(*on_target[i]);
      contents.push_back(with_content(gone[i], *on_target[i]));
    }
    ESAAS_CHECK(keep_direct_writes(contents));
    ESAAS_CHECK(delete_receipts(mirror.receipts, mirror.source.index, gone));
    ESAAS_CHECK(delete_documents(mirror.target, present));
    pass.deleted += present.size();
    return gone;
  }

  /// Deletes leave nothing to search for, but the range of sequence numbers that held the document gets one short.
  Result<std::vector<bool>> short_ranges(const Place& place, const Progress::Shard& shard, std::int64_t checkpoint,
                                         std::int64_t width) const {
    const Object histogram{{"histogram", Object{{"field", "_seq_no"}, {"interval", width}, {"min_doc_count", 1}}}};
    const Object body{
        {"size", 0}, {"query", sequence_range("lte", checkpoint)}, {"aggs", Object{{"ranges", histogram}}}};
    ESAAS_TRY(const Json answer, ask(place.side, "POST", search_path(place, "/_search"), body));
    ESAAS_CHECK(check_whole(answer, place.index));
    std::vector<std::int64_t> missing(static_cast<std::size_t>(checkpoint / width) + 1);
    for (const auto& [key, entry] : shard.entries) {
      if (entry.sequence >= 0 && entry.sequence <= checkpoint)
        ++missing[static_cast<std::size_t>(entry.sequence / width)];
    }
    for (const Json& bucket : array_at(answer, {"aggregations", "ranges", "buckets"})) {
      boost::system::error_code error;
      const auto first = json_at(bucket, {"key"}).to_number<std::int64_t>(error);
      if (!error && first >= 0 && first <= checkpoint)
        missing[static_cast<std::size_t>(first / width)] -= number_at(bucket, {"doc_count"});
    }
    return std::vector<bool>(missing.begin(), missing.end());
  }

  /// Looks for deletes among the entries that the scan above `checkpoint` did not meet.
  Result<void> delete_unseen(const Place& place, Progress::Shard& shard, std::int64_t checkpoint) {
    const std::int64_t width = std::max<std::int64_t>(32, checkpoint / 4096);
    std::vector<bool> is_short;
    if (checkpoint >= 0) {
      ESAAS_TRY(is_short, short_ranges(place, shard, checkpoint, width));
    }
    std::vector<const std::string*> keys;
    for (const auto& [key, entry] : shard.entries) {
      if (entry.seen_in_round == progress.round) continue;
      if (entry.sequence < 0 || entry.sequence > checkpoint ||
          is_short[static_cast<std::size_t>(entry.sequence / width)])
        keys.push_back(&key);
    }
    while (!keys.empty()) {
      Documents suspects;
      for (; !keys.empty() && std::ssize(suspects) < kPageMax; keys.pop_back())
        suspects.push_back(Document::from_key(*keys.back()));
      ESAAS_TRY(const auto gone, delete_if_gone(suspects));
      for (const Document& document : gone) {
        shard.entries.erase(document.key());
        progress.bytes -= kEntryBytes + document.key().size();
      }
    }
    return {};
  }

  Result<void> copy_shard(const std::string& number, const Activity& now) {
    Progress::Shard& shard = progress.shards[number];
    Place place = mirror.source;
    if (is_copied(place.side, shard, now)) return {};
    place.preference = "_shards:" + number + (can::kBarInPreference.contains(place.side.version) ? "|" : ";") +
                       "_only_nodes:" + now.node;
    const auto& before = shard.copied;
    const bool continues =
        before && before->node == now.node && before->history == now.history && before->operations <= now.operations;
    const std::int64_t checkpoint = continues ? before->checkpoint : -1;
    may_have_deletes |= !continues || before->deletes != now.deletes;
    bool is_mapped = false;
    const Scan what{.query = checkpoint >= 0 ? sequence_range("gt", checkpoint) : Object(), .page = mirror.page};
    ESAAS_CHECK(scan(place, what, [&](Documents& page) { return copy_page(shard, page, is_mapped); }));
    if (shard.entries.empty()) return {};
    return delete_unseen(place, shard, checkpoint);
  }

  /// The engines answer 400 when a shard has left the node that was asked for. That is no fault of the index, and no
  /// difference that a person could accept.
  Result<void> copy_shards(const IndexActivity& activity) {
    for (const auto& [number, now] : activity.shards) {
      const auto copied = copy_shard(number, now);
      if (copied) continue;
      if (!failed_with(copied, ErrorCode::kInvalidArgument)) return copied;
      ESAAS_TRY(auto after, read_activity(mirror.source.side, path_of(mirror.source.index)));
      if (after[mirror.source.index].shards[number].node == now.node) return copied;
      return fail(ErrorCode::kConflict, "a shard of " + mirror.source.index + " moved during the pass");
    }
    return {};
  }

  /// Finds deletes without relying on the entries, by reading every id of the target.
  Result<void> sweep() {
    ESAAS_CHECK(refresh(mirror.target));
    return scan(mirror.target, {.with_source = false, .page = mirror.page}, [&](Documents& page) -> Result<void> {
      std::erase_if(page, [&](const Document& document) { return is_remembered(as_on_source(document).key()); });
      for (Document& document : page) document = as_on_source(document);
      ESAAS_CHECK(delete_if_gone(page));
      return {};
    });
  }

  [[nodiscard]] Document as_on_source(Document document) const {
    if (document.type == mirror.target.type) document.type = mirror.source.type;
    return document;
  }

  [[nodiscard]] bool is_remembered(const std::string& key) const {
    return std::ranges::any_of(progress.shards, [&](const auto& shard) { return shard.second.entries.contains(key); });
  }

  /// An independent check of the result. It finds documents that are distinct on the source and collide on the target.
  Result<void> check_count(const IndexActivity& activity) {
    const std::string& name = mirror.source.index;
    ESAAS_CHECK(refresh(mirror.target));
    ESAAS_TRY(const auto copied, count_documents(mirror.target));
    ESAAS_TRY(progress.documents, count_documents(mirror.source));
    if (copied == progress.documents) return {};
    ESAAS_TRY(auto after, read_activity(mirror.source.side, path_of(name)));
    if (after[name].shards != activity.shards || after[name].in_flight > 0 ||
        !progress.covers(mirror.source.side, activity))
      return {};
    const std::string counts = std::to_string(progress.documents) + " documents became " + std::to_string(copied);
    const bool may_collide = !progress.is_checked && copied < progress.documents;
    progress = {};
    if (may_collide)
      return refuse_index(name, counts + "; give documents that share an id under different routings ids of their own");
    return fail(ErrorCode::kConflict, "index " + name + " is compared again: " + counts);
  }
};

}  // namespace

bool Progress::covers(const Side& side, const IndexActivity& activity) const {
  return std::ranges::all_of(activity.shards, [&](const auto& now) {
    const auto shard = shards.find(now.first);
    return shard != shards.end() && is_copied(side, shard->second, now.second);
  });
}

Result<void> mirror_documents(const Mirror& mirror, const IndexActivity& activity, Progress& progress, Pass& pass) {
  MirrorRun run{mirror, progress, pass};
  ++progress.round;
  if (!progress.is_checked) {
    ESAAS_CHECK(refresh(mirror.target));
    ESAAS_TRY(const auto count, count_documents(mirror.target));
    run.target_was_empty = count == 0;
  }
  ESAAS_CHECK(refresh(mirror.source));
  ESAAS_CHECK(run.copy_shards(activity));
  if (progress.is_checked ? progress.too_large && run.may_have_deletes : !run.target_was_empty)
    ESAAS_CHECK(run.sweep());
  for (const auto& [number, now] : activity.shards) progress.shards[number].copied = now;
  if (auto counted = run.check_count(activity); !counted) {
    progress = {};
    return counted;
  }
  progress.is_checked = true;
  return {};
}

}  // namespace esaas::copy

#include "reconcilers/runtime/copy/shard_copy.h"

#include <algorithm>
#include <future>

#include "core/base/assert.h"
#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/sheets.h"
#include "store/os/worker.h"

namespace esaas::copy {
namespace {

constexpr std::size_t kEntryBytes = 112;
constexpr std::size_t kUsualKeyBytes = 24;
/// A first copy writes down how far it is after about so many pages of a shard.
constexpr std::int64_t kPagesBetweenNotes = 10;

Object sequence_range(const Object& bounds) { return Object{{"range", Object{{"_seq_no", bounds}}}}; }

/// Empty for all documents.
Object above(std::int64_t after) { return after < 0 ? Object() : sequence_range({{"gt", after}}); }

Object between(std::int64_t after, std::int64_t last) {
  // Documents that Elasticsearch 5 wrote have no number.
  if (after < 0) return Object{{"bool", Object{{"must_not", above(last)}}}};
  return sequence_range({{"gt", after}, {"lte", last}});
}

std::uint64_t fingerprint(const Document& document) {
  return std::hash<std::string>()(document.source) + static_cast<std::uint64_t>(document.version);
}

/// The target's content under the source's address, by which its receipt is found.
Document with_content(const Document& original, const Document& on_target) {
  return {.type = original.type, .id = original.id, .routing = original.routing, .source = on_target.source};
}

Place on_primary(Place index, const std::string& shard, const std::string& node) {
  index.preference =
      "_shards:" + shard + (can::kBarInPreference.contains(index.side.version) ? "|" : ";") + "_only_nodes:" + node;
  return index;
}

}  // namespace

void MirrorRun::count(std::uint64_t read, std::uint64_t added) const {
  if (mirror.meter == nullptr) return;
  const std::uint64_t size = bytes / std::max<std::uint64_t>(1, progress.documents);
  mirror.meter->documents += added;
  mirror.meter->bytes += added * size;
  mirror.meter->bytes_read += read * size;
}

Result<void> MirrorRun::keep_direct_writes(const Documents& on_target) {
  ESAAS_TRY(const auto direct, without_receipt(mirror.receipts, mirror.target.index, on_target));
  if (direct.empty()) return {};
  const std::scoped_lock lock(mutex);
  return mirror.keep_direct_writes(direct);
}

Result<Documents> MirrorRun::delete_if_gone(const Documents& suspects) {
  ESAAS_TRY(const auto on_source, look_up(mirror.source, suspects, false));
  Documents gone;
  for (std::size_t i = 0; i < suspects.size(); ++i) {
    if (!on_source[i]) gone.push_back(suspects[i]);
  }
  ESAAS_CHECK(delete_gone(gone));
  return gone;
}

Result<void> MirrorRun::delete_gone(const Documents& gone) {
  if (std::ssize(gone) > mirror.page) {
    const auto middle = gone.begin() + std::ssize(gone) / 2;
    ESAAS_CHECK(delete_gone(Documents(gone.begin(), middle)));
    return delete_gone(Documents(middle, gone.end()));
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
  ESAAS_CHECK(delete_receipts(mirror.receipts, mirror.target.index, gone));
  ESAAS_CHECK(delete_documents(mirror.target, present));
  deleted += present.size();
  return {};
}

ShardCopy::ShardCopy(MirrorRun& run, std::string number, Activity now)
    : run_(run),
      mirror_(run.mirror),
      number_(std::move(number)),
      now_(std::move(now)),
      shard_(run.progress.shards.at(number_)),
      source_(on_primary(mirror_.source, number_, now_.node)),
      map_(source_, mirror_.receipts, mirror_.target.index, number_),
      bytes_max_(mirror_.bytes_max / run.progress.shards.size()),
      had_entries_(shard_.has_entries) {
  const Copied before = shard_.copied.value_or(Copied());
  const bool has_moved = before.node != now_.node;
  const bool continues = shard_.copied && (!has_moved || before.is_settled) && before.history == now_.history &&
                         before.operations <= now_.operations;
  // Each node counts deletes for itself, from its start.
  may_have_deletes_ = !continues || has_moved || before.deletes != now_.deletes ||
                      (shard_.is_recalled && before.operations != now_.operations);
  if (can::kSequenceNumbers.contains(source_.side.version)) {
    is_map_new_ = !continues || before.map == MapState::kNone;
    map_state_ = is_map_new_ ? MapState::kComplete : before.map;
    if (!is_map_new_) checkpoint_ = std::max<std::int64_t>(-1, before.checkpoint);
    return;
  }
  const std::size_t documents = run.progress.documents / run.progress.shards.size();
  if (!shard_.is_too_large && documents * (kEntryBytes + kUsualKeyBytes) <= bytes_max_) shard_.has_entries = true;
}

bool ShardCopy::needs_sweep() const {
  if (is_map_new_) return true;
  // A first copy that was interrupted may owe a sweep.
  if (map_state_ == MapState::kComplete) return may_have_deletes_ && run_.progress.is_filling;
  return may_have_deletes_ && !(had_entries_ && shard_.has_entries);
}

Result<void> ShardCopy::copy() {
  if (is_map_new_) ESAAS_CHECK(begin_map());
  ESAAS_CHECK(run_.progress.is_filling ? fill() : copy_range(above(checkpoint_)));
  if (map_state_ == MapState::kComplete && !is_map_new_ && !run_.target_was_empty) {
    ESAAS_TRY(changed_ranges_, map_.changed_ranges(now_.checkpoint));
  }
  return note_filled(now_.checkpoint);
}

/// Neither the memory nor the stored checkpoint may vouch for the old map once it is being deleted.
Result<void> ShardCopy::begin_map() {
  shard_.copied.reset();
  {
    const std::scoped_lock lock(run_.mutex);
    if (!run_.filled.empty()) run_.filled[number_] = Copied();
    ESAAS_CHECK(mirror_.note_filling(run_.filled));
  }
  return map_.clear();
}

Result<void> ShardCopy::add_to_map(const Documents& page) {
  if (map_state_ != MapState::kComplete) return {};
  if (std::ranges::all_of(page, [](const Document& one) { return one.sequence >= 0; })) return map_.add(page);
  map_state_ = MapState::kImpossible;
  return {};
}

/// In ranges of sequence numbers, after each of which a new Copier could go on.
Result<void> ShardCopy::fill() {
  if (!can::kSequenceNumbers.contains(source_.side.version)) return fill_range({});
  const auto documents = static_cast<std::int64_t>(run_.progress.documents / run_.progress.shards.size());
  const std::int64_t step =
      kPagesBetweenNotes * mirror_.page * std::max<std::int64_t>(1, now_.operations / (documents + 1));
  std::int64_t after = checkpoint_;
  while (after < now_.checkpoint) {
    const std::int64_t last = std::min(after + step, now_.checkpoint);
    ESAAS_CHECK(fill_range(between(after, last)));
    after = last;
    if (after < now_.checkpoint) ESAAS_CHECK(note_filled(after));
  }
  // These may be new versions of documents that were just copied.
  return copy_range(above(after));
}

/// No document of the range is on the target, unless an earlier attempt has put it there.
Result<void> ShardCopy::fill_range(const Object& query) {
  if (!run_.target_was_empty) return copy_range(query);
  const auto write = [this](const Documents& page) -> Result<void> {
    ESAAS_CHECK(write_documents(mirror_.target, page));
    run_.written += page.size();
    run_.count(page.size(), page.size());
    return write_sheets(mirror_.receipts, mirror_.target.index, page);
  };
  // The next page is read while one is written.
  store::WorkPool writer("copy", 1);
  std::future<Result<void>> writing;
  const auto await_write = [&] { return writing.valid() ? writing.get() : Result<void>(); };
  bool is_mapped = false;
  const auto scanned = scan(source_, {.query = query, .page = mirror_.page}, [&](Documents& page) -> Result<void> {
    ESAAS_CHECK(before_page(is_mapped));
    ESAAS_CHECK(add_to_map(page));
    for (const Document& document : page) remember(document);
    if (mirror_.shards_at_once == 1) return write(page);
    ESAAS_CHECK(await_write());
    writing = writer.queue([&write, page = std::move(page)] {
      const AssertionsThrow contained;
      return write(page);
    });
    return {};
  });
  const auto written = await_write();
  return scanned ? written : scanned;
}

Result<void> ShardCopy::copy_range(const Object& query) {
  bool is_mapped = false;
  return scan(source_, {.query = query, .page = mirror_.page}, [&](Documents& page) -> Result<void> {
    Documents changed;
    for (const Document& document : page) {
      const auto known = shard_.entries.find(document.key());
      if (known == shard_.entries.end() || known->second.fingerprint != fingerprint(document))
        changed.push_back(document);
    }
    if (!changed.empty()) ESAAS_CHECK(before_page(is_mapped));
    ESAAS_CHECK(add_to_map(page));
    ESAAS_CHECK(copy_page(changed));
    run_.count(page.size(), 0);
    for (const Document& document : page) remember(document);
    return {};
  });
}

/// Writes the documents that the target lacks, and completes the receipts of the others.
Result<void> ShardCopy::copy_page(Documents& page) {
  const std::string& name = mirror_.target.index;
  ESAAS_TRY(const auto found, look_up(mirror_.target, page, true));
  Documents equal;
  Documents different;
  Documents overwritten;
  Documents first;
  // Otherwise a client may have deleted a document that is still on a sheet.
  const bool uses_sheets = run_.progress.is_filling || run_.progress.is_checked;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const bool has_content = found[i] && found[i]->content() == page[i].content();
    if (found[i] && !has_content) overwritten.push_back(with_content(page[i], *found[i]));
    const bool same = has_content && (found[i]->version >= page[i].version || !mirror_.target.stream.empty());
    (same ? equal : !found[i] && uses_sheets ? first : different).push_back(std::move(page[i]));
  }
  ESAAS_CHECK(run_.keep_direct_writes(overwritten));
  ESAAS_TRY(const auto lacking, without_receipt(mirror_.receipts, name, equal));
  ESAAS_CHECK(write_receipts(mirror_.receipts, name, lacking));
  ESAAS_CHECK(write_documents(mirror_.target, different));
  ESAAS_CHECK(write_receipts(mirror_.receipts, name, different));
  ESAAS_CHECK(write_documents(mirror_.target, first));
  run_.written += different.size() + first.size();
  run_.count(0, first.size());
  if (!run_.progress.is_filling) return write_new_receipts(mirror_.receipts, name, first);
  return write_sheets(mirror_.receipts, name, first);
}

Result<void> ShardCopy::before_page(bool& is_mapped) {
  if (run_.has_failed) return fail(ErrorCode::kUnavailable, "another shard of " + source_.index + " has failed");
  if (std::exchange(is_mapped, true)) return {};
  const std::scoped_lock lock(run_.mutex);
  return mirror_.update_mappings();
}

Result<void> ShardCopy::note_filled(std::int64_t checkpoint) {
  const std::scoped_lock lock(run_.mutex);
  if (run_.filled.empty()) return {};
  Copied& noted = run_.filled[number_] = copied();
  noted.checkpoint = checkpoint;
  // The sweep comes last, and must not be forgotten.
  if (needs_sweep()) noted.deletes = -1;
  return mirror_.note_filling(run_.filled);
}

void ShardCopy::remember(const Document& document) {
  if (!shard_.has_entries) return;
  const auto [entry, is_new] =
      shard_.entries.insert_or_assign(document.key(), Progress::Entry{fingerprint(document), run_.progress.round});
  if (is_new) shard_.bytes += kEntryBytes + entry->first.size();
  if (shard_.bytes <= bytes_max_) return;
  forget_entries();
  shard_.is_too_large = true;
}

void ShardCopy::forget_entries() {
  shard_.entries = decltype(shard_.entries)();
  shard_.bytes = 0;
  shard_.has_entries = false;
}

void ShardCopy::give_up() {
  if (!had_entries_) forget_entries();
  if (shard_.copied && map_.has_written()) shard_.copied->is_settled = false;
}

Result<void> ShardCopy::delete_unseen() {
  ESAAS_CHECK(
      map_.prune(changed_ranges_, now_.checkpoint, [&](const Documents& gone) { return run_.delete_gone(gone); }));
  std::vector<const std::string*> keys;
  for (const auto& [key, entry] : shard_.entries) {
    if (entry.seen_in_round != run_.progress.round) keys.push_back(&key);
  }
  while (!keys.empty()) {
    Documents suspects;
    for (; !keys.empty() && std::ssize(suspects) < kPageMax; keys.pop_back())
      suspects.push_back(Document::from_key(*keys.back()));
    ESAAS_TRY(const auto gone, run_.delete_if_gone(suspects));
    for (const Document& document : gone) {
      shard_.entries.erase(document.key());
      shard_.bytes -= kEntryBytes + document.key().size();
    }
  }
  return {};
}

}  // namespace esaas::copy

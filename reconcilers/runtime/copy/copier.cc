#include "reconcilers/runtime/copy/copier.h"

#include <algorithm>
#include <atomic>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/compare.h"
#include "reconcilers/runtime/copy/guard.h"
#include "reconcilers/runtime/copy/index_pass.h"
#include "reconcilers/runtime/copy/markers.h"
#include "reconcilers/runtime/copy/streams.h"
#include "reconcilers/runtime/copy/users.h"

namespace esaas::copy {

namespace {

constexpr std::size_t kNotesMax = 20;
constexpr Duration kWrittenDownEvery = std::chrono::seconds{5};
constexpr Duration kClosedWithin = std::chrono::seconds{30};
/// A password can be changed through the engine's API, and the cluster state does not show it.
constexpr Duration kUsersCheckedEvery = std::chrono::seconds{10};

bool is_due(const std::optional<Time>& last, const std::optional<Time>& now, Duration every) {
  return now && (!last || *now >= *last + every);
}

/// An index was created, deleted or given a type meanwhile.
bool is_race(const Error& error) { return error.code == ErrorCode::kConflict || error.code == ErrorCode::kNotFound; }

/// The same cluster, with a flag that tells the transport's errors from the cluster's.
Side watched(const Side& side, std::atomic<bool>& unanswered) {
  return {side.version, [&](std::string method, std::string path, std::string body) {
            auto answer = side.request(std::move(method), std::move(path), std::move(body));
            if (!answer) unanswered = true;
            return answer;
          }};
}

struct PassRun : PassContext {
  [[nodiscard]] bool is_on_source(const std::string& name) const {
    return known.source.indices.contains(name) || known.source.closed.contains(name);
  }

  /// Fails only when a cluster is silent as a whole: the other indices would wait in vain too.
  Result<void> note(const Result<void>& outcome, bool takes_writes = true) {
    if (outcome) return {};
    const auto same = std::ranges::find(pass.troubles, outcome.error().detail, &Error::detail);
    if (pass.troubles.size() >= kNotesMax || same == pass.troubles.end()) pass.troubles.push_back(outcome.error());
    pass.is_complete = pass.is_complete && !takes_writes;
    if (!unanswered.exchange(false)) return {};
    ESAAS_CHECK(ask(from, "GET", "/"));
    ESAAS_CHECK(ask(to, "GET", "/"));
    return {};
  }

  /// A close blocks writes for a moment. A pass may have copied that block, and no later one reads the closed index.
  Result<void> lift_block_of_close(const std::string& name) const {
    const auto copy = known.target.indices.find(copy_name(name, false));
    if (!known.source.closed_unblocked.contains(name) || copy == known.target.indices.end()) return {};
    if (leftovers().is_kept(copy->second)) return {};
    const Blocks blocks = Blocks::of(copy->second);
    return change_blocks(to, copy->first, blocks, {.write = false, .read_only = blocks.read_only});
  }

  /// Its copy counts as complete if it was made shortly before the index was closed.
  Result<void> note_closed(const std::string& name) {
    const std::string copy = copy_name(name, false);
    if (known.source.sealed.contains(name)) return note(refuse_index(name, "it has index.blocks.metadata; lift that"));
    ESAAS_CHECK(note(lift_block_of_close(name), false));
    ESAAS_TRY(Checkpoint checkpoint, read_checkpoint(receipts(), copy));
    if (const auto copied = known.copied_at.find(name); copied != known.copied_at.end()) {
      checkpoint.is_final = terms.began_at.value_or(Time{}) <= copied->second + kClosedWithin;
      ESAAS_CHECK(write_checkpoint(receipts(), copy, checkpoint));
      known.copied_at.erase(copied);
    }
    return note(refuse_index(name, "it is closed; open or delete it"), !checkpoint.is_final);
  }

  /// A log that was restored from a backup does not know of a later switch or detach, but the target does.
  Result<void> check_target_follows() const {
    const auto is_shared = [&](const auto& entry) {
      const Index& index = entry.second;
      return !index.is_system() &&
             (known.source.indices.contains(index.name) || known.source.streams.contains(index.data_stream));
    };
    ESAAS_TRY(const auto leads, read_marker(to, kLeadsMarker));
    if (std::ranges::none_of(known.target.indices, is_shared))
      return leads.empty() ? Result<void>() : write_marker(to, kLeadsMarker, {});
    if (leads.empty() && (!terms.has_receipts || known.target.indices.contains(kReceipts))) return {};
    return fail(ErrorCode::kInvalidArgument,
                "The follower has stood on its own since it was copied to, as when the log was restored from before a "
                "switch, and a copy would erase its writes. Force a switch, or detach the copy.");
  }

  Result<void> pair_streams() {
    const std::string states = known.source.state + " " + known.target.state;
    if (states == known.paired_states) return {};
    ESAAS_TRY(known.pairs, find_pairs(receipts(), known.source, known.target));
    known.paired_states = states;
    return {};
  }

  /// Of the indices that the target is to have.
  [[nodiscard]] std::set<std::string> wanted_names() const {
    std::set<std::string> names = known.source.closed;
    for (const auto& [name, index] : known.source.indices) names.insert(name);
    for (const auto& [name, stream] : known.source.streams) {
      for (const Stream::Member& member : stream.indices) names.erase(member.name);
    }
    for (const auto& [original, copy] : known.pairs) names.insert(copy);
    if (terms.is_source_foreign) names.insert(kDirectWrites);
    return names;
  }

  Result<void> prepare_target() {
    const auto found = known.target.indices.find(kReceipts);
    if (found == known.target.indices.end() || found->second.uuid != known.receipts_uuid) {
      ESAAS_CHECK(check_target_follows());
      known.indices.clear();
      ESAAS_TRY(const auto on_source, read_activity(from, known.source));
      ESAAS_TRY(const Place place, open_receipts(to, on_source));
      ESAAS_TRY(const Index index, read_index(to, kReceipts));
      known.receipts_type = place.type;
      known.receipts_uuid = index.uuid;
    }
    std::erase_if(known.indices, [&](const auto& entry) { return !known.source.indices.contains(entry.first); });
    std::erase_if(known.copied_at, [&](const auto& entry) { return !is_on_source(entry.first); });
    ESAAS_TRY(const bool has_purged, leftovers().purge(known.target));
    if (has_purged) ESAAS_CHECK(update_inventory(to, known.target));
    ESAAS_CHECK(pair_streams());
    const std::set<std::string> wanted = wanted_names();
    for (const std::string& name : known.target.closed) {
      if (!wanted.contains(name)) ESAAS_CHECK(note(leftovers().drop_or_keep(name), false));
    }
    for (const auto& [name, index] : known.target.indices) {
      if (index.is_system() || leftovers().is_kept(index)) continue;
      if (!wanted.contains(name)) {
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

  void reset_meter(Activities& on_source) const {
    if (terms.meter == nullptr) return;
    std::uint64_t total = 0;
    for (const auto& [name, index] : known.source.indices) total += index.is_system() ? 0 : on_source[name].bytes;
    terms.meter->bytes = 0;
    terms.meter->bytes_total = total;
  }

  /// Returns whether it was copied.
  Result<bool> follow(const Index& index, Activities& on_source, Activities& on_target) {
    const std::uint64_t bytes_before = terms.meter == nullptr ? 0 : terms.meter->bytes.load();
    if (terms.meter != nullptr) terms.meter->documents = pass.documents;
    const Result<void> outcome = copy_index(*this, index, on_source[index.name], on_target);
    if (terms.meter != nullptr) terms.meter->bytes = bytes_before + (outcome ? on_source[index.name].bytes : 0);
    if (outcome) known.copied_at[index.name] = terms.began_at.value_or(Time{});
    ESAAS_CHECK(note(outcome));
    return outcome.has_value();
  }

  /// Oldest index first, because only the newest takes documents quickly.
  Result<void> follow_stream(const std::string& name, const Stream& stream, Activities& on_source,
                             Activities& on_target) {
    if (!can::kDataStreams.contains(to.version))
      return note(refuse_index(name, "it is a data stream, and the target has none; reindex it into an index"));
    for (const Stream::Member& member : stream.indices) {
      if (known.source.closed.contains(member.name)) continue;
      const auto index = known.source.indices.find(member.name);
      if (index == known.source.indices.end())
        return note(fail(ErrorCode::kConflict, "data stream " + name + " changed during the pass"));
      ESAAS_CHECK(follow(index->second, on_source, on_target));
    }
    return {};
  }

  /// After the templates are copied and the target is read again.
  Result<void> settle_streams() {
    if (known.target.streams.empty() || known.released_state == known.target.state) return {};
    ESAAS_TRY(known.stream_notes, release_templates(to));
    for (const auto& [name, stream] : known.source.streams) {
      const auto copy = known.target.streams.find(name);
      if (copy == known.target.streams.end()) continue;
      // An older index was copied last, and may refuse writes.
      const auto is_written_to = [&](const Stream::Member& member) {
        return copy_name(member.name, true) == copy->second.indices.back().name;
      };
      const bool has_newest = known.pairs.contains(stream.indices.back().name);
      if (has_newest && std::ranges::any_of(stream.indices.begin(), stream.indices.end() - 1, is_written_to))
        ESAAS_CHECK(roll_over(to, name));
    }
    known.released_state = known.target.state;
    return {};
  }

  void note_kept_in_streams() const {
    for (const auto& [name, index] : known.target.indices) {
      if (!known.source.streams.contains(index.data_stream)) continue;
      if (!leftovers().is_kept(index) && std::ranges::count(pass.to_keep, name, &model::Kept::name) == 0) continue;
      pass.obstacles.push_back("Data stream " + index.data_stream + " also shows the documents of " + name +
                               " on the target: restore or purge that index (`esaas kept list`).");
    }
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
    ESAAS_TRY(auto on_source, read_activity(from, known.source));
    ESAAS_TRY(auto on_target, read_activity(to, known.target));
    unanswered = false;  // an answer that was too large has been read in parts
    reset_meter(on_source);
    std::set<std::string> copied;
    for (const std::string& name : known.source.closed) ESAAS_CHECK(note_closed(name));
    for (const auto& [name, index] : known.source.indices) {
      if (index.is_system() && !is_housekeeping(name)) notes.insert("The system index " + name + " is left out.");
      if (index.is_system() || !index.data_stream.empty()) continue;
      ESAAS_TRY(const bool is_copied, follow(index, on_source, on_target));
      if (is_copied) copied.insert(name);
    }
    for (const auto& [name, stream] : known.source.streams) {
      if (!is_system_name(name)) ESAAS_CHECK(follow_stream(name, stream, on_source, on_target));
    }
    // After the indices, so that a template does not shape indices that are older than it.
    if (known.checks_templates) ESAAS_CHECK(forget_missing_templates(to, known.templates));
    if (is_changed || known.checks_templates)
      ESAAS_CHECK(copy_templates(from, to, known.source, terms.tiers, known.templates));
    known.checks_templates = false;
    known.defined_state = known.source.state;
    for (const auto& [path, each] : known.templates) {
      notes.insert(each.notes.begin(), each.notes.end());
      if (!each.left_out.empty()) pass.obstacles.push_back(each.left_out);
    }
    ESAAS_CHECK(update_inventory(to, known.target));
    ESAAS_CHECK(note(settle_streams()));
    note_kept_in_streams();
    if (!known.target.streams.empty()) notes.insert(known.stream_notes.begin(), known.stream_notes.end());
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
  Guard guard;
  std::string uuid;
  std::string uuid_state;  ///< the cluster state in which `uuid` was read
};

Copier::Copier() : memory_(std::make_unique<Memory>()) {}
Copier::~Copier() = default;

void Copier::forget() { memory_->known = {}; }

Guard& Copier::guard() { return memory_->guard; }

void Copier::forget_comparisons() {
  memory_->known.probed.clear();
  memory_->known.checks_templates = true;
}

Result<std::string> Copier::cluster_uuid(const Side& side) {
  ESAAS_TRY(const Json version, ask(side, "GET", "/_cluster/state/version"));
  const std::string state = text_at(version, {"state_uuid"});
  if (!state.empty() && state == memory_->uuid_state) return memory_->uuid;
  std::string uuid = text_at(version, {"cluster_uuid"});
  if (is_one_of(uuid, {"", "_na_"})) {
    // Old engines have it only here, and render every mapping before they filter.
    ESAAS_TRY(const Json all, ask(side, "GET", "/_cluster/state/metadata?filter_path=metadata.cluster_uuid"));
    uuid = text_at(all, {"metadata", "cluster_uuid"});
  }
  if (is_one_of(uuid, {"", "_na_"})) return fail(ErrorCode::kUnavailable, "The source has no master.");
  memory_->uuid_state = state;
  return memory_->uuid = std::move(uuid);
}

Result<Parity> Copier::compare_contents(const Side& from, const Side& to) {
  Knowledge& known = memory_->known;
  return find_parity({from, known.source}, {to, known.target}, known.pairs, known.probed);
}

Result<std::vector<std::string>> Copier::compare(const Side& from, const Side& to,
                                                 const std::vector<Query>& queries) const {
  return compare_answers(from, to, memory_->known.pairs, queries);
}

Result<Pass> Copier::pass(const Side& from, const Side& to, const Terms& terms) {
  Knowledge& known = memory_->known;
  if (const std::string versions = from.version + " to " + to.version; versions != known.versions) {
    known = {};
    known.versions = versions;
  }
  std::atomic<bool> unanswered = false;
  const Side source = watched(from, unanswered);
  const Side target = watched(to, unanswered);
  Pass pass;
  for (int attempt = 1;; ++attempt) {
    pass = {.written = pass.written, .deleted = pass.deleted};
    Notes notes;
    const auto done = PassRun{{source, target, terms, unanswered, known, pass, notes}}.run();
    const bool raced = done ? std::ranges::any_of(pass.troubles, is_race) : !unanswered && is_race(done.error());
    if (raced && attempt < 3) continue;
    if (!done) return std::unexpected(done.error());
    return pass;
  }
}

}  // namespace esaas::copy

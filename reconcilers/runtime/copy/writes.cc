// Writes and deletes documents in bulk requests, and sends again what the engine asks to have again.

#include <utility>

#include "core/model/capabilities.h"
#include "reconcilers/runtime/copy/documents.h"

namespace esaas::copy {
namespace {

/// A backing index of a data stream takes no plain kIndex. A new document is created through the stream, which reaches
/// only its write index, or by an upsert, which changes its bytes; one that exists is replaced under a condition.
enum class Verb : std::uint8_t { kDelete, kIndex, kVersionedIndex, kCreate, kUpsert, kReplace };

const char* action_of(Verb verb) {
  switch (verb) {
    case Verb::kDelete: return "delete";
    case Verb::kCreate: return "create";
    case Verb::kUpsert: return "update";
    default: return "index";
  }
}

struct Change {
  const Document* document;
  Verb verb;
  std::int64_t if_sequence = -1;
  std::int64_t if_term = 0;
};
using Changes = std::vector<Change>;

/// One round of changes; those that have to be sent again are collected.
struct Round {
  const Place& place;
  Changes again = {};
  bool overloaded = false;

  /// The documents went through their pipeline on the source.
  [[nodiscard]] std::string parameters() const {
    return can::kDefaultPipeline.contains(place.side.version) ? "?timeout=20s&pipeline=_none" : "?timeout=20s";
  }

  Result<void> judge(Change change, std::int64_t status, const Json& item) {
    // The engine's reason would quote the document.
    const std::string error = text_at(item, {"error", "type"});
    if (status / 100 == 2 && change.verb == Verb::kCreate && text_at(item, {"_index"}) != place.index)
      return fail(ErrorCode::kConflict, "data stream " + place.stream + " rolled over on the target during the pass");
    if (status / 100 == 2 && change.verb == Verb::kUpsert) again.push_back({change.document, Verb::kReplace});
    if (status / 100 == 2 || (change.verb == Verb::kDelete && status == 404 && error.empty())) {
      if (place.applied != nullptr) ++*place.applied;
      return {};
    }
    if (status == 400) {
      return refuse_index(
          place.index, "the target rejects document " + change.document->id + " (" + error + "); change or delete it");
    }
    if (status != 409 && status != 429) {
      std::string why = "a write to " + place.index + " failed with " + std::to_string(status) + " " + error;
      if (error == "unavailable_shards_exception") {
        why +=
            ": too few of its copies are started. If it is red, see cluster_is_red in the manual. If it is yellow, "
            "add nodes to the target, or lower its replicas with `esaas cluster replicas`";
      }
      return fail(ErrorCode::kUnavailable, std::move(why));
    }
    overloaded |= status == 429;
    if (status == 409 && change.verb != Verb::kDelete)
      change.verb = place.stream.empty() ? Verb::kIndex : Verb::kReplace;
    again.push_back(change);
    return {};
  }

  Result<void> send_alone(const Change& change) {
    const Document& document = *change.document;
    const std::string type = text_at(address_of(place, document), {"_type"});
    std::string path =
        path_of(place.index) + path_of(type.empty() ? "_doc" : type) + path_of(document.id, parameters());
    if (!document.routing.empty()) path += "&routing=" + escaped(document.routing);
    if (change.verb == Verb::kVersionedIndex)
      path += "&version_type=external_gte&version=" + std::to_string(document.version);
    ESAAS_TRY(const auto answer, place.side.request("PUT", path, document.source));
    return judge(change, answer.status, parse_json(answer.body).value_or(Json()));
  }

  Result<void> send_bulk(const Changes& changes, std::string body) {
    if (changes.empty()) return {};
    const std::string path = path_of(place.index, "/_bulk") + parameters() +
                             "&filter_path=items.*.status,items.*.error.type" +
                             (place.stream.empty() ? "" : ",items.create._index");
    ESAAS_TRY(const auto answer, place.side.request("POST", path, std::move(body)));
    const Json json = parse_json(answer.body).value_or(Json());
    const Array& items = array_at(json, {"items"});
    if (answer.status == 429) {
      overloaded = true;
      again.insert(again.end(), changes.begin(), changes.end());
      return {};
    }
    if (answer.status == 400)
      return refuse_index(place.index, "the target rejects a bulk request; check for ids over 512 bytes");
    if (items.size() != changes.size()) {
      return fail(ErrorCode::kUnavailable,
                  "a bulk request to " + place.index + " failed with " + std::to_string(answer.status));
    }
    for (std::size_t i = 0; i < items.size(); ++i) {
      const Json& item = json_at(items[i], {action_of(changes[i].verb)});
      ESAAS_CHECK(judge(changes[i], number_at(item, {"status"}), item));
    }
    return {};
  }

  void append(const Change& change, std::string& body) const {
    const Document& document = *change.document;
    Object address = address_of(place, document);
    if (change.verb == Verb::kCreate) address["_index"] = place.stream;
    if (change.verb == Verb::kVersionedIndex) {
      address["version"] = document.version;
      address["version_type"] = "external_gte";
    } else if (change.verb == Verb::kReplace) {
      address["if_seq_no"] = change.if_sequence;
      address["if_primary_term"] = change.if_term;
    }
    body.append("{\"").append(action_of(change.verb)).append("\":").append(serialize(address)).append("}\n");
    if (change.verb == Verb::kUpsert) {
      body.append(R"({"doc":{},"upsert":)").append(on_one_line(document.source)).append("}\n");
    } else if (change.verb != Verb::kDelete) {
      body.append(on_one_line(document.source)).append("\n");
    }
  }

  /// Gives each kReplace its condition, or makes it a kUpsert if the document is not there.
  Result<void> find_conditions(Changes& changes) const {
    Documents addresses;
    for (const Change& change : changes) {
      if (change.verb == Verb::kReplace)
        addresses.push_back({.id = change.document->id, .routing = change.document->routing});
    }
    ESAAS_TRY(const auto found, look_up(place, addresses, false));
    auto next = found.begin();
    for (Change& change : changes) {
      if (change.verb != Verb::kReplace) continue;
      const std::optional<Document>& there = *next++;
      change = there ? Change{change.document, Verb::kReplace, there->sequence, there->term}
                     : Change{change.document, Verb::kUpsert};
    }
    return {};
  }

  Result<void> send(Changes changes) {
    constexpr std::size_t kBulkBytes = 2 << 20;
    ESAAS_CHECK(find_conditions(changes));
    Changes batch;
    std::string body;
    for (const Change& change : changes) {
      const Document& document = *change.document;
      // Bulk requests cannot carry line breaks. In a path, an id such as _mapping would name an endpoint.
      const bool is_plain = change.verb == Verb::kIndex || change.verb == Verb::kVersionedIndex;
      if (is_plain && document.source.contains('\n') && !document.id.starts_with('_')) {
        ESAAS_CHECK(send_alone(change));
        continue;
      }
      append(change, body);
      batch.push_back(change);
      if (body.size() >= kBulkBytes) ESAAS_CHECK(send_bulk(std::exchange(batch, {}), std::exchange(body, {})));
    }
    return send_bulk(batch, std::move(body));
  }
};

Result<void> change_all(const Place& place, Changes changes) {
  constexpr int kRoundsMax = 10;
  for (int attempt = 0; attempt < kRoundsMax; ++attempt) {
    Round round{place};
    ESAAS_CHECK(round.send(std::move(changes)));
    if (round.again.empty()) return {};
    if (round.overloaded) back_off(attempt);
    changes = std::move(round.again);
  }
  return fail(ErrorCode::kResourceExhausted,
              "the target keeps rejecting writes to " + place.index + ": it is overloaded or its disk is full");
}

Verb first_verb(const Place& place, const Document& document) {
  if (!place.stream.empty()) return place.is_write_index ? Verb::kCreate : Verb::kReplace;
  return document.version > 0 ? Verb::kVersionedIndex : Verb::kIndex;
}

}  // namespace

Result<void> write_documents(const Place& place, const Documents& documents) {
  Changes changes;
  for (const Document& document : documents) changes.push_back({&document, first_verb(place, document)});
  return change_all(place, std::move(changes));
}

Result<void> delete_documents(const Place& place, const Documents& documents) {
  Changes changes;
  for (const Document& document : documents) changes.push_back({&document, Verb::kDelete});
  return change_all(place, std::move(changes));
}

}  // namespace esaas::copy

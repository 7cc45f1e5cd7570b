// Requests about named indices. Elasticsearch resolves aliases and patterns by itself; of a data stream it wants the
// names of the indices behind it.

#include <algorithm>
#include <vector>

#include "core/model/capabilities.h"
#include "core/model/request.h"
#include "reconcilers/operations/side_operation.h"
#include "reconcilers/requests/index_replicas.h"

namespace esaas::reconcile {
namespace {

using Names = google::protobuf::RepeatedPtrField<std::string>;

/// As Elasticsearch has it, only a pattern that begins with a dot reaches hidden indices.
bool fits(const IndexInfo& index, const std::string& pattern) {
  const auto fits_name = [&](const std::string& name) {
    return name.starts_with('.') == pattern.starts_with('.') && matches(pattern, name);
  };
  return fits_name(index.name) || std::ranges::any_of(index.aliases, fits_name);
}

std::vector<std::string> resolved(const View& view, const Names& names) {
  std::vector<std::string> indices;
  for (const std::string& name : names) {
    const std::size_t before = indices.size();
    const bool expands = name.contains('*') && can::kRefusePatterns.contains(view.cluster().spec().version());
    for (const IndexInfo& index : view.fresh()->indices) {
      const bool is_behind = index.name.starts_with(".ds-") && index.name != name && goes_by(index, name);
      if (is_behind || (expands && fits(index, name))) {
        indices.push_back(index.name);
      }
    }
    if (indices.size() == before && !expands) indices.push_back(name);
  }
  return indices;
}

}  // namespace

/// One request for as many names as fit into a path, one after the other.
void ask_about_indices(SideOperation& operation, const command::IndexRequest& asked) {
  // Patterns are resolved from an answer that is newer than the operation.
  if (can::kRefusePatterns.contains(operation.view().cluster().spec().version()) && operation.seen() == nullptr) return;
  const auto parts = joined_in_parts(resolved(operation.view(), *asked.indices));
  for (const std::string& part : parts) {
    const RequestAnswered answer = operation.ask(
        {.purpose = std::string(model::kind_of(operation.request())),
         .subject = part,
         .method = std::string(asked.method),
         .path = "/" + path_escaped(part) + "/" + std::string(asked.action) + "?master_timeout=10s&timeout=10s",
         .body = asked.body});
    if (answer.progress == RequestProgress::kWaits) return;
    if (answer.progress == RequestProgress::kRefused) return operation.fail(std::string(answer.why));
  }
  operation.succeed(std::string(asked.done));
}

}  // namespace esaas::reconcile

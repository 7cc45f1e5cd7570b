#include "reconcilers/plan/requests/index_replicas.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "reconcilers/engines/rest/requests.h"

namespace esaas::reconcile {

bool expands_by_itself(const IndexInfo& index) {
  return !index.auto_expand_replicas.empty() && index.auto_expand_replicas != "false";
}

std::string listed(const std::vector<std::string>& names, std::size_t shown) {
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), shown); ++i) text += (i == 0 ? "" : ", ") + names[i];
  return names.size() <= shown ? text : fmt::format("{} and {} more", text, names.size() - shown);
}

std::vector<WantedRequest> replicas_requests(std::string_view purpose, const std::vector<const IndexInfo*>& indices,
                                             std::uint32_t replicas) {
  std::map<std::uint32_t, std::vector<std::string>> by_number;
  for (const IndexInfo* index : indices) by_number[index->replicas].push_back(index->name);
  std::vector<WantedRequest> requests;
  for (const auto& [before, names] : by_number) {
    for (const auto& part : joined_in_parts(names)) {
      WantedRequest& request = requests.emplace_back();
      request.purpose = purpose;
      request.subject = part;
      request.method = "PUT";
      request.path = es::with_timeouts("/" + path_escaped(part) + "/_settings");
      request.body = es::replicas_body(replicas);
      for (std::size_t begin = 0; begin < part.size();) {
        const std::size_t end = std::min(part.find(',', begin), part.size());
        event::SettingChange& change = request.changes.emplace_back();
        change.set_scope(part.substr(begin, end - begin));
        change.set_key("index.number_of_replicas");
        change.set_before(std::to_string(before));
        change.set_after(std::to_string(replicas));
        begin = end + 1;
      }
    }
  }
  return requests;
}

}  // namespace esaas::reconcile

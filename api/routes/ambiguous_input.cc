#include "api/routes/ambiguous_input.h"

#include "core/base/ambiguity.h"
#include "core/base/proto_json.h"

namespace esaas::api {

Result<std::string> check_ambiguous_input(Call& call) {
  constexpr std::size_t kWarningBytesMax = 1000;
  std::vector<Ambiguity> found;
  // Few bodies need the second parsing. One that is no JSON is refused by its route.
  if (const std::string& text = call.request().body; text.contains("M\"") || text.contains("time_zone")) {
    if (const auto body = parse_json(text)) found = ambiguities_in(*body);
  }
  for (const auto& [name, text] : call.target.query) {
    if (auto one = ambiguity_of(name, text))
      found.emplace_back(std::move(*one)).field = name == "typed_age" ? "" : name;
  }
  std::erase_if(call.target.query, [](const auto& parameter) { return parameter.first == "typed_age"; });
  if (!found.empty() && call.foundation.front.head()->strict_input())
    return fail(ErrorCode::kInvalidArgument, found.front().refusal(), found.front().field, "unambiguous");
  std::string warning;
  for (const Ambiguity& one : found) {
    if (warning.size() < kWarningBytesMax && !warning.contains(one.warning()))
      warning += (warning.empty() ? "" : "; ") + one.warning();
  }
  return warning;
}

}  // namespace esaas::api

#include "api/cli/compared_change.h"

#include "core/definition/changes.h"

namespace esaas::api::cli {

Result<boost::json::object> send_and_compare(const Session& session, ChangeOptions options, std::string_view method,
                                             const std::string& target, const boost::json::object& body) {
  const auto read = [&] {
    auto found = session.get(target);
    // These change by themselves.
    for (const char* member : {"configured_seq", "through_seq", "lag_events", "sessions", "signed_in_at", "alerted"}) {
      if (found) found->erase(member);
    }
    return found;
  };
  if (options.dry_run || method == "POST" || method == "DELETE")
    return send_change(session, options, method, target, body);
  const auto before = read();
  ESAAS_TRY(auto answer, send_change(session, options, method, target, body));
  if (const auto after = before ? read() : before) options.told = definition::changes_between(*before, *after);
  print_changes(session, options, answer);
  return answer;
}

}  // namespace esaas::api::cli

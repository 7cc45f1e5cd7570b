#include "api/cli/rehearsed_change.h"

namespace esaas::api::cli {

int run_rehearsed_change(const Session& session, const ChangeOptions& options, bool rehearses, std::string_view method,
                         const std::string& target, const boost::json::object& body) {
  if (rehearses && !options.dry_run) {
    return print_error({.code = ErrorCode::kInvalidArgument,
                        .detail = "--rehearse needs --dry-run: without it every new configuration is rehearsed anyway",
                        .field = "rehearse",
                        .rule = "rehearse_is_a_dry_run"});
  }
  const int code = run_change(session, options, method, target, body);
  if (!rehearses || code != kSuccess) return code;
  ChangeOptions rehearsal = options;
  rehearsal.dry_run = false;
  rehearsal.wait = true;
  rehearsal.is_rehearsal = true;
  return run_change(session, rehearsal, method, with_parameter(target, "rehearse=only"), body);
}

}  // namespace esaas::api::cli

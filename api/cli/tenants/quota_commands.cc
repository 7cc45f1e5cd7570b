// esaas tenant quota get|set

#include <boost/json/serialize.hpp>

#include <array>
#include <chrono>
#include <iostream>
#include <memory>
#include <optional>
#include <thread>

#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

constexpr std::chrono::milliseconds kLookInterval{200};
constexpr std::array kResources{"cpus_milli", "mem_mib", "disk_mib"};

struct Amounts {
  std::array<std::optional<std::uint64_t>, kResources.size()> of;  // in the order of kResources
};
struct QuotaOptions {
  std::string tenant;
  ChangeOptions change;
  Amounts guarantee, limit;
  bool none = false, merges = false, wait = false;
  std::uint32_t timeout_s = 60;
};

std::string quota_target(const std::string& tenant) { return "/v1/tenants/" + percent_encode(tenant) + "/quota"; }

json::object named(const Amounts& amounts) {
  json::object object;
  for (std::size_t i = 0; i < kResources.size(); ++i) {
    if (amounts.of[i]) object[kResources[i]] = *amounts.of[i];
  }
  return object;
}

void print_quota(const Session& session, const json::object& quota) {
  const auto terminal = session.terminal();
  json::array rows;
  for (const char* resource : kResources) {
    json::object row{{"resource", resource}};
    const std::string name(resource);
    const auto amount = [&](const std::string& of) {
      return terminal ? human_cell(quota, of + "." + name, terminal->now) : cell(quota, of + "." + name);
    };
    if (terminal) row["resource"] = name == "cpus_milli" ? "CPU" : name == "mem_mib" ? "memory" : "disk";
    row["guarantee"] = amount("quota.guarantee");
    row["limit"] = amount("quota.limit");
    for (const char* sum : {"wanted", "reserved", "used", "left"}) row[sum] = amount(sum);
    rows.push_back(std::move(row));
  }
  std::cout << session.text_of(rows, {{"RESOURCE", "resource"},
                                      {"GUARANTEE", "guarantee"},
                                      {"LIMIT", "limit"},
                                      {"WANTED", "wanted"},
                                      {"RESERVED", "reserved"},
                                      {"USED", "used"},
                                      {"LEFT", "left"}});
  if (const auto* intended = quota.if_contains("intended")) {
    std::cout << "pending, not yet applied by the master: " << json::serialize(*intended) << "\n";
  }
  if (const auto* found = quota.if_contains("found")) {
    std::cout << "the master had a different quota, set outside esaas: " << json::serialize(*found) << "\n";
  }
  if (quota.contains("refused")) std::cout << "the master refused the last quota: " << cell(quota, "refused") << "\n";
}

int show(const Session& session, const std::string& tenant) {
  const auto quota = session.get(quota_target(tenant));
  if (!quota) return print_error(quota.error());
  if (session.json) {
    session.print_data(*quota);
  } else {
    print_quota(session, *quota);
  }
  return kSuccess;
}

/// Until the master has answered.
int wait_for_quota(const Session& session, const QuotaOptions& options) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(options.timeout_s);
  while (true) {
    const auto quota = session.get(quota_target(options.tenant));
    if (!quota && quota.error().code != ErrorCode::kUnavailable) return print_error(quota.error());
    if (quota && !quota->contains("intended")) {
      const int shown = show(session, options.tenant);
      return shown == kSuccess && quota->contains("refused") ? static_cast<int>(kOperationFailed) : shown;
    }
    if (std::chrono::steady_clock::now() > end) {
      std::cerr << "esaas: the master has not answered within " << options.timeout_s
                << " s; the request is retried until it does: esaas tenant show --quota " << options.tenant << "\n";
      return kWaitEnded;
    }
    std::this_thread::sleep_for(kLookInterval);
  }
}

int set(const Session& session, const QuotaOptions& options) {
  const bool names_any = !named(options.guarantee).empty() || !named(options.limit).empty();
  if (names_any == options.none) {
    return print_error({ErrorCode::kInvalidArgument,
                        "specify the amounts of the new quota, or use `esaas tenant quota remove`", "limit",
                        "required"});
  }
  ChangeOptions change = options.change;
  const std::string target = quota_target(options.tenant);
  const json::object quota{{"guarantee", named(options.guarantee)}, {"limit", named(options.limit)}};
  const char* method = options.merges ? "PATCH" : "PUT";
  change.done = "accepted and being sent to the master; check with: esaas tenant show --quota " + options.tenant;
  if (!options.wait || change.dry_run) return run_change(session, change, method, target, quota);
  const auto answer = send_change(session, change, method, target, quota);
  if (!answer) return print_error(answer.error());
  print_changes(session, change, *answer);
  return wait_for_quota(session, options);
}

void add_amounts(CLI::App& command, const std::string& what, const std::string& meaning, Amounts& amounts) {
  constexpr std::array kFlags{"cpus-milli", "mem-mib", "disk-mib"};
  for (std::size_t i = 0; i < kFlags.size(); ++i) {
    command.add_option("--" + what + "-" + kFlags[i], amounts.of[i], meaning)
        ->transform(in_unit(unit_of(kResources[i]).value()));
  }
}

}  // namespace

void add_quota_commands(CLI::App& tenant, Session& session, Action& action) {
  auto* quota = tenant.add_subcommand("quota", "Manage a tenant's guaranteed and maximum resources");
  quota->require_subcommand(1);
  auto shown = std::make_shared<QuotaOptions>();
  auto* get = quota->add_subcommand("get", "Show the quota and its use");
  get->add_option("tenant", shown->tenant, "The tenant")->required();
  get->callback([shown, &session, &action] { action = [shown, &session] { return show(session, shown->tenant); }; });

  auto options = std::make_shared<QuotaOptions>();
  auto* change = quota->add_subcommand("set", "Replace the quota; amounts that are not given are unlimited");
  change->add_option("tenant", options->tenant, "The tenant")->required();
  add_amounts(*change, "guarantee", "Amount guaranteed to the tenant", options->guarantee);
  add_amounts(*change, "limit", "The most that the tenant may have", options->limit);
  change->add_flag("--none", options->none, "Remove guarantee and limit");
  change->add_flag("--merge", options->merges, "Change only what is named, and keep the rest")->excludes("--none");
  add_logged_change_options(*change, options->change);
  change->add_flag("--wait,-w", options->wait, "Wait until the master has answered");
  change->add_option("--timeout", options->timeout_s, "Timeout of --wait in seconds");
  change->callback([options, &session, &action] { action = [options, &session] { return set(session, *options); }; });
}

}  // namespace esaas::api::cli

#include "api/routes/fleet/secret_files.h"

#include <algorithm>
#include <array>

#include "api/auth/token.h"
#include "core/base/hash.h"
#include "core/base/redaction.h"
#include "reconcilers/companions/values.h"
#include "reconcilers/engines/launch/shell_text.h"
#include "reconcilers/engines/rest/security.h"

namespace esaas::api {
namespace {

constexpr std::array<std::string_view, 8> kSecretVariables{es::kKeystoreVariable,
                                                           es::kFilesPasswordVariable,
                                                           companion::kServerPemVariable,
                                                           es::kKeyVariable,
                                                           es::kControllerHashVariable,
                                                           companion::kPasswordVariable,
                                                           companion::kKafkaPasswordVariable,
                                                           companion::kKafkaCertificateVariable};
constexpr char kSecretFile[] = "esaas-secrets";
constexpr char kReadSecretFile[] = R"sh(. "$MESOS_SANDBOX/esaas-secrets" && rm "$MESOS_SANDBOX/esaas-secrets" || exit 1
)sh";

/// It has the form of a token, so that it is redacted like one: the agent writes it to the task's log.
std::string new_ticket() {
  for (;;) {
    std::string ticket = std::string(kTokenPrefix) + auth::random_secret();
    if (has_token(ticket)) return ticket;
  }
}

}  // namespace

void SecretFiles::withhold(model::LaunchSpec& launch, const std::string& base_url, Time now) {
  const auto is_secret = [](const model::EnvironmentVariable& one) {
    return std::ranges::contains(kSecretVariables, one.name());
  };
  auto& variables = *launch.mutable_environment();
  std::string script;
  for (const model::EnvironmentVariable& one : variables) {
    if (is_secret(one)) script += "export " + one.name() + "=" + es::shell_word(one.value()) + "\n";
  }
  if (script.empty()) return;
  variables.erase(std::remove_if(variables.begin(), variables.end(), is_secret), variables.end());

  const std::string ticket = new_ticket();
  model::LaunchUri& uri = *launch.add_uris();
  uri.set_uri(base_url + std::string(kSecretFilesPath) + ticket);
  uri.set_output_file(kSecretFile);
  // Fetched first, so that no other download that fails leaves the ticket unused.
  auto& uris = *launch.mutable_uris();
  std::rotate(uris.pointer_begin(), uris.pointer_end() - 1, uris.pointer_end());
  launch.mutable_command()->insert(0, kReadSecretFile);

  const std::lock_guard lock(mutex_);
  const auto& [since, hash] = oldest_first_.emplace_back(now, to_bytes(blake2b_256(ticket)));
  by_ticket_hash_.emplace(hash, std::move(script));
  forget_old(now);
}

std::optional<std::string> SecretFiles::collect(std::string_view ticket, Time now) {
  const std::lock_guard lock(mutex_);
  forget_old(now);
  auto found = by_ticket_hash_.extract(to_bytes(blake2b_256(ticket)));
  if (found.empty()) return std::nullopt;
  return std::move(found.mapped());
}

void SecretFiles::forget_old(Time now) {
  while (!oldest_first_.empty() && (oldest_first_.size() > kKeptMax || oldest_first_.front().first + kKeptFor < now)) {
    by_ticket_hash_.erase(oldest_first_.front().second);
    oldest_first_.pop_front();
  }
}

}  // namespace esaas::api

#include "api/serve/first_token.h"

#include <algorithm>
#include <future>
#include <memory>
#include <string>

#include "api/auth/passwords.h"
#include "api/auth/token.h"
#include "core/commands/accounts.h"
#include "store/os/durable_file.h"

namespace esaas::api {
namespace {

constexpr std::chrono::seconds kAnswerTimeout{30};
constexpr std::size_t kFirstPasswordLength = 24;

bool has_administrator(const loop::Front& front, Time now) {
  return std::ranges::any_of(front.tokens(), [&](const auto& token) {
    return token->role() == model::TOKEN_ROLE_ADMIN && token->tenant().empty() && token->expires_at_us() > to_us(now);
  });
}

/// True once it is durable.
Result<bool> submit_at_start(loop::Front& front, loop::Submission submission) {
  submission.caller = {
      .token_id = std::string(command::kFirstStart), .tenant = "", .role = model::TOKEN_ROLE_ADMIN, .address = "local"};
  auto answered = std::make_shared<std::promise<Result<loop::Accepted>>>();
  auto answer = answered->get_future();
  front.submit({std::move(submission)}, [answered](std::vector<Result<loop::Accepted>> results) {
    answered->set_value(std::move(results.front()));
  });
  if (answer.wait_for(kAnswerTimeout) != std::future_status::ready) {
    return fail(ErrorCode::kDeadlineExceeded, "the first administrator was not stored within 30 s");
  }
  const auto accepted = answer.get();
  if (!accepted) return std::unexpected(accepted.error());
  return true;
}

}  // namespace

Result<bool> ensure_first_token(loop::Front& front, const std::filesystem::path& file, Time now) {
  if (has_administrator(front, now)) return false;
  const auth::NewToken made = auth::make_token();
  // The file first: a token that was issued and is not in it could never be used, one in it that was not is harmless.
  ESAAS_CHECK(store::write_privately(file, made.token + "\n"));
  loop::Submission submission;
  submission.command = command::IssueToken{.token_id = made.token_id,
                                           .tenant = "",
                                           .role = model::TOKEN_ROLE_ADMIN,
                                           .hash = made.hash,
                                           .expires_at = now + kFirstTokenLifetime,
                                           .description = "issued by esaas serve at its start",
                                           .service = "admin-token"};
  return submit_at_start(front, std::move(submission));
}

Result<bool> ensure_first_account(loop::Front& front, store::SecretStore& secrets, const std::filesystem::path& file) {
  if (!front.head()->people().empty()) return false;
  const std::string password = auth::random_secret().substr(0, kFirstPasswordLength);
  ESAAS_CHECK(store::write_privately(file, password + "\n"));
  command::CreateAccount create;
  create.account.set_name("admin");
  create.account.add_grants()->set_role(model::TOKEN_ROLE_ADMIN);
  ESAAS_TRY(create.secret_version, auth::store_password(secrets, create.account.name(), password));
  loop::Submission submission;
  submission.command = std::move(create);
  return submit_at_start(front, std::move(submission));
}

}  // namespace esaas::api

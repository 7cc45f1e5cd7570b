#include "core/base/redaction.h"

#include <gtest/gtest.h>

#include "core/events/event.pb.h"
#include "core/events/storable.h"

namespace esaas {
namespace {

const std::string kSampleToken = "esaas_q3Zk-0bW9xT_c7LmN2pR5sV8yA1dF4gH6jK0eU3iO9w";

TEST(Redaction, ATokenIsTakenOutWhereverItStands) {
  EXPECT_EQ(without_tokens("/v1/tokens/" + kSampleToken + "?x=" + kSampleToken),
            "/v1/tokens/esaas_[redacted]?x=esaas_[redacted]");
  EXPECT_EQ(without_tokens("tok-" + kSampleToken.substr(0, 40) + "..."), "tok-esaas_[redacted]...");
  EXPECT_EQ(without_tokens("esaas_" + kSampleToken), "esaas_[redacted]");
}

TEST(Redaction, NamesThatBeginAlikeStay) {
  for (const std::string text :
       {"esaas_controller_queued_commands_of_all_tenants_total", "esaas_Short", "esaas_", "ESAAS_TOKEN_FILE",
        "http://host:9200/a@b", "https://user@host/x:y", "/v1/tokens?limit=5&token_id=tok-1"}) {
    EXPECT_FALSE(has_token(text)) << text;
    EXPECT_EQ(without_secrets(text), text);
  }
}

TEST(Redaction, PasswordsOfUrlsAndQueriesAreTakenOut) {
  EXPECT_EQ(without_secrets("\"https://app:p@ss:w@host:1/x\" is refused"),
            "\"https://app:[redacted]@host:1/x\" is refused");
  EXPECT_EQ(without_secrets("/v1/x?password=a%20b&limit=1&access_token=c"),
            "/v1/x?password=[redacted]&limit=1&access_token=[redacted]");
  EXPECT_EQ(without_secrets("?password="), "?password=[redacted]");
}

TEST(Redaction, NoFieldOfAnEventKeepsAToken) {
  event::Event event;
  event::OperationRequested& requested = *event.mutable_operation_requested();
  requested.set_reason("as " + kSampleToken);
  requested.mutable_request()->mutable_create()->add_labels()->set_value(kSampleToken);
  event::make_storable(event);
  EXPECT_EQ(requested.reason(), "as esaas_[redacted]");
  EXPECT_FALSE(has_token(event.SerializeAsString()));
}

}  // namespace
}  // namespace esaas

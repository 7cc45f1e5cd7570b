#include "store/log/user_actions.h"

#include "core/events/event.pb.h"

namespace esaas::store {
namespace {

std::string_view outcome_of(const event::RequestRefused& refused) {
  if (refused.status() == 401) return "rejected";
  return refused.status() < 500 ? "refused" : "failed";
}

}  // namespace

bool is_user_action(const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kTenantCreated:
    case event::Event::kTenantQuotaIntended:
    case event::Event::kTenantPoliciesSet:
    case event::Event::kTenantRetentionSet:
    case event::Event::kRuleOverridden:
    case event::Event::kTokenIssued:
    case event::Event::kTokenRevoked:
    case event::Event::kTokenUsed:
    case event::Event::kDocumentsRead:
    case event::Event::kAccountSet:
    case event::Event::kAccountRemoved:
    case event::Event::kPasswordSet:
    case event::Event::kSignedIn:
    case event::Event::kSignedOut:
    case event::Event::kSinkConfigured:
    case event::Event::kSinkRemoved:
    case event::Event::kPriceListPublished:
    case event::Event::kInvoiceClosed:
    case event::Event::kBudgetSet:
    case event::Event::kInstallationTakenOver:
    case event::Event::kTenantDeleted:
    case event::Event::kNodeDeclaredLost:
    case event::Event::kRequestRefused:
    case event::Event::kBillingTermsSet:
    case event::Event::kSellerNamed:
    case event::Event::kBookingMade:
    case event::Event::kAlertSilenced:
    case event::Event::kSilenceEnded:
    case event::Event::kAutoscalingSet:
    case event::Event::kWindowsSet:
    case event::Event::kFreezeDeclared:
    case event::Event::kFreezeLifted:
    case event::Event::kCampaignRequested:
    case event::Event::kCampaignContinued:
    case event::Event::kCampaignOverridden:
    case event::Event::kOperationRequested:
    case event::Event::kOperationPaused:
    case event::Event::kOperationContinued: return true;
    // The hourly ones are nobody's.
    case event::Event::kBackupIntended:
    case event::Event::kBackupTaken:
    case event::Event::kDigestSigned:
    case event::Event::kHoldEnded:
    // A campaign also pauses, skips and ends by itself.
    case event::Event::kCampaignPaused:
    case event::Event::kCampaignStepChanged:
    case event::Event::kCampaignFinished:
    // Mesos plans maintenance, too.
    case event::Event::kEvacuationBegan:
    case event::Event::kEvacuationEnded: return event.actor().kind() == event::ACTOR_KIND_USER;
    case event::Event::kOperationFinished:
      // A cancel has no event of its own: it is the end that a user, and not the controller, wrote.
      return event.actor().kind() == event::ACTOR_KIND_USER &&
             event.operation_finished().status() == model::OPERATION_STATUS_CANCELLED;
    default: return false;
  }
}

std::string_view action_of(const event::Event& event) {
  switch (event.payload_case()) {
    case event::Event::kTenantCreated: return "create_tenant";
    case event::Event::kTenantQuotaIntended: return "set_quota";
    case event::Event::kTenantPoliciesSet: return "set_policies";
    case event::Event::kTenantRetentionSet: return "set_retention";
    case event::Event::kHoldEnded: return event.actor().kind() == event::ACTOR_KIND_USER ? "reinstate" : "";
    case event::Event::kRuleOverridden: return "override";
    case event::Event::kTokenIssued: return "issue_token";
    case event::Event::kTokenRevoked: return "revoke_token";
    case event::Event::kTokenUsed: return "use_token";
    case event::Event::kDocumentsRead: return "read_documents";
    case event::Event::kAccountSet: return "set_account";
    case event::Event::kAccountRemoved: return "remove_account";
    case event::Event::kPasswordSet: return "set_password";
    case event::Event::kSignedIn: return "sign_in";
    case event::Event::kSignedOut: return "sign_out";
    case event::Event::kSinkConfigured: return "configure_sink";
    case event::Event::kSinkRemoved: return "remove_sink";
    case event::Event::kPriceListPublished: return "publish_price_list";
    case event::Event::kInvoiceClosed: return "close_invoice";
    case event::Event::kBudgetSet: return "set_budget";
    case event::Event::kInstallationTakenOver: return "take_over_installation";
    case event::Event::kTenantDeleted: return "delete_tenant";
    case event::Event::kEvacuationBegan:
      return event.evacuation_began().has_downtime() ? "reboot_agent" : "evacuate_agent";
    case event::Event::kEvacuationEnded: return "return_agent";
    case event::Event::kNodeDeclaredLost: return "declare_lost";
    case event::Event::kRequestRefused: return "request";
    case event::Event::kBillingTermsSet: return "set_billing_terms";
    case event::Event::kSellerNamed: return "name_seller";
    case event::Event::kBookingMade: return "book";
    case event::Event::kAlertSilenced: return "silence_alert";
    case event::Event::kSilenceEnded: return "end_silence";
    case event::Event::kAutoscalingSet: return "set_autoscaling";
    case event::Event::kWindowsSet: return "set_windows";
    case event::Event::kFreezeDeclared: return "freeze";
    case event::Event::kFreezeLifted: return "lift_freeze";
    case event::Event::kCampaignRequested: return "start_campaign";
    case event::Event::kCampaignPaused: return "pause_campaign";
    case event::Event::kCampaignContinued: return "continue_campaign";
    case event::Event::kCampaignStepChanged: return "skip_in_campaign";
    case event::Event::kCampaignFinished: return "cancel_campaign";
    case event::Event::kCampaignOverridden: return "override_campaign";
    case event::Event::kBackupIntended:
    case event::Event::kBackupTaken: return "take_backup";
    case event::Event::kDigestSigned: return "sign_digest";
    case event::Event::kOperationPaused: return "pause";
    case event::Event::kOperationContinued: return "continue";
    case event::Event::kOperationFinished: return "cancel";
    case event::Event::kOperationRequested: {
      const auto& request = event.operation_requested().request();
      const auto number = static_cast<int>(request.kind_case());
      const auto* field = model::Request::descriptor()->FindFieldByNumber(number);
      return field == nullptr ? std::string_view("unknown") : std::string_view(field->name());
    }
    default: return {};
  }
}

std::string_view outcome_at_once(const event::Event& event) {
  if (!is_user_action(event)) return {};
  if (event.has_request_refused()) return outcome_of(event.request_refused());
  if (!event.has_operation_requested()) return "done";
  return event.operation_requested().has_fulfilment() ? outcome_of(model::OPERATION_STATUS_SUCCEEDED)
                                                      : std::string_view{};
}

std::string_view outcome_of(model::OperationStatus status) {
  switch (status) {
    case model::OPERATION_STATUS_SUCCEEDED: return "succeeded";
    case model::OPERATION_STATUS_FAILED: return "failed";
    case model::OPERATION_STATUS_CANCELLED: return "cancelled";
    default: return {};
  }
}

}  // namespace esaas::store

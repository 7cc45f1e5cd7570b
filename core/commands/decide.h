#pragma once
// decide: the only door by which a user's wish becomes events. Pure: state, command and context in; events or a refusal
// out. The refusal names the field and the rule. Thread-compatible.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/result.h"
#include "core/base/time.h"
#include "core/commands/resource.h"
#include "core/events/fwd.h"
#include "core/model/billing.pb.h"
#include "core/model/campaign.pb.h"
#include "core/model/model.pb.h"
#include "core/model/platforms.h"
#include "core/model/sink.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/isolation.h"

namespace esaas::model {
struct CompanionCatalogue;
struct Gateways;
struct RemoteCluster;
}  // namespace esaas::model

namespace esaas::command {

/// Who asks. `tenant` empty: an administrator of all tenants.
struct Caller {
  std::string token_id;  ///< empty in a session
  std::string tenant;
  model::TokenRole role = model::TOKEN_ROLE_UNSPECIFIED;
  std::string address;
  std::string method = {};  ///< of the request that it asks by
  std::string url = {};
  std::string person = {};     ///< empty for a service
  std::uint64_t session = 0;   ///< 0 with a token
  bool is_searcher = false;    ///< a person who has that role in the tenant too
  std::string emergency = {};  ///< why the request overrides freezes; empty: it does not
  std::string via = {};        ///< "campaign-7" or "drill": the controller asks in the caller's name
  std::optional<Precondition> precondition = {};

  /// The name under which the log records the caller's actions.
  [[nodiscard]] const std::string& actor() const { return person.empty() ? token_id : person; }
  [[nodiscard]] bool administers_all() const { return tenant.empty() && role == model::TOKEN_ROLE_ADMIN; }
};

/// An operation on a cluster. For a create the name is in the request, and `cluster` repeats it.
struct SubmitOperation {
  std::string cluster;
  model::Request request;
  std::string method;
  std::string url;
  std::string reason;
  std::optional<std::uint64_t> if_match;  ///< the revision that the caller saw
  std::uint64_t cause_seq = 0;            ///< of the scaling decision or the step that it carries out
  std::string campaign = {};              ///< that it is a step of
  bool may_change_nothing = false;        ///< it succeeds at once if the cluster already has its values
};

/// `kOverride` puts one rule out of force for the operation; `kForce` every rule that holds its cluster now.
enum class OperationVerb : std::uint8_t { kCancel, kPause, kContinue, kOverride, kForce };
struct ControlOperation {
  std::string operation_id;
  OperationVerb verb = OperationVerb::kCancel;
  std::string rule = {};  ///< of an override
  std::string node = {};  ///< of an override or a force; empty: for every node
  std::string why = {};   ///< of an override or a force, in the user's words
};

struct CreateTenant {
  std::string name;
  bool was_used = false;  ///< the log has events of a tenant of this name, which the state may have forgotten
};
/// One that has no clusters. Its tokens are void at once; its last months can still be closed.
struct DeleteTenant {
  std::string name;
  std::string method;
  std::string url;
  std::string reason;
};
/// What the tenant is promised and may use at most, in place of what it had. An empty quota promises and limits
/// nothing.
struct SetTenantQuota {
  std::string tenant;
  model::Quota quota;
  std::string method;
  std::string url;
  std::string reason;
};
/// What is kept true of the tenant's clusters that have no policies of their own, in place of what was.
struct SetTenantPolicies {
  std::string tenant;
  model::Policies policies;
  std::string method;
  std::string url;
  std::string reason;
};
/// In force from its moment on; its id is set by decide. For one tenant, or for all.
struct PublishPriceList {
  model::PriceList list;
  bool has_used_nothing = false;  ///< the log says so of its tenant and the month that lasts
  std::string method;
  std::string url;
  std::string reason;
};
/// Closes a month for a tenant, by the invoice that the caller derived from the log (store/billing), or corrects one
/// that is closed (Invoice.corrects). Its id is set by decide.
struct CloseInvoice {
  model::Invoice invoice;
  std::string method;
  std::string url;
};
/// In place of what the tenant had; without one: it has none any more.
struct SetBudget {
  std::string tenant;
  std::optional<model::Budget> budget;
  std::string method;
  std::string url;
  std::string reason;
};
/// What the tenant owes besides the prices of its use, in place of what was.
struct SetBillingTerms {
  std::string tenant;
  model::BillingTerms terms;
  std::string method;
  std::string url;
  std::string reason;
};
/// Who bills all tenants.
struct NameSeller {
  model::Party seller;
  std::string method;
  std::string url;
  std::string reason;
};
/// Its id is set by decide.
struct MakeBooking {
  model::Booking booking;
  std::string method;
  std::string url;
  std::string reason;
};
/// Where events are sent on to from now on, in place of what the sink of this name was. One that is there goes on from
/// where it is, unless it is given another `from_seq`; a new one without begins with what happens next.
struct ConfigureSink {
  model::Sink sink;
  std::string method;
  std::string url;
  std::string reason;
};
struct RemoveSink {
  std::string name;
  std::string method;
  std::string url;
  std::string reason;
};
/// By who delivers to it, of the sink as it was configured by the event `configured_seq`: all that it wants up to
/// `through_seq` was taken; or, with `stalled`, why it does not go on.
struct ReportSink {
  std::string name;
  std::uint64_t configured_seq = 0;
  std::uint64_t through_seq = 0;
  std::string stalled = {};
  std::uint64_t set_aside_seq =
      0;  ///< not 0: it can not take this event, as `set_aside_why` says, and goes on behind it
  std::string set_aside_why = {};
};
/// The caller made the token and keeps only its hash here.
struct IssueToken {
  std::string token_id;
  std::string tenant;
  model::TokenRole role = model::TOKEN_ROLE_UNSPECIFIED;
  std::string hash;
  Time expires_at;
  std::string description;
  std::string service = {};
  bool is_personal = false;  ///< it belongs to the caller
};
struct RevokeToken {
  std::string token_id;
};
/// Creates a local account. The caller has stored the password's hash under `secret_version`.
struct CreateAccount {
  model::Account account;
  std::uint32_t secret_version = 0;
};
/// Changes the members that are given.
struct ChangeAccount {
  std::string name;
  std::optional<std::string> display_name = {};
  std::optional<std::vector<model::Grant>> grants = {};
  std::optional<bool> disabled = {};
  std::uint32_t secret_version = 0;  ///< of a new password
};
struct RemoveAccount {
  std::string name;
};
/// Begins a session for the caller, whose password or ID token has been verified.
struct SignIn {
  std::string hash;  ///< of the cookie
  Duration lifetime;
  std::uint32_t secret_version = 0;             ///< of the password that was verified
  std::optional<model::Account> provided = {};  ///< what the identity provider says
};
struct SignOut {
  std::string person;
  std::uint64_t session = 0;  ///< 0: all
};
/// A backup shall be taken, by a name that no other has; without a caller: nobody asked, it is time for one.
struct BeginBackup {
  std::string name;
  bool with_secrets = false;
};
/// The backup that was begun under this name was taken, or failed.
struct NoteBackup {
  std::string name;
  std::uint64_t through_seq = 0;
  std::uint64_t bytes = 0;
  std::int64_t took_us = 0;
  std::string failure = {};  ///< not empty: why there is none
};
/// The caller's token is in use, from the caller's address.
struct NoteTokenUse {};
/// What the caller asked for was refused, as were `untold` requests of the same sender before it.
struct NoteRefusal {
  unsigned status = 0;  ///< of HTTP
  std::string rule;
  std::string why;
  std::uint64_t untold = 0;
  std::string cluster = {};  ///< that the request named
};
/// The tenant has spent so much of its budget for the month, or will have at the rate of now, as was derived from the
/// log (store/billing).
struct AlertBudget {
  std::string tenant;
  std::string month;
  std::int64_t spent_minor = 0;
  bool projected = false;
};

/// What the installation of that name has left in Mesos is this one's from now on.
struct TakeOverInstallation {
  std::string installation;
  std::string reason;
};

/// What runs on the agent moves to others, and nothing new is placed there, until it is to be used again. Agents are
/// named by their id or their host name.
struct EvacuateAgent {
  std::string agent;
  std::string reason;
};
struct ReturnAgent {
  std::string agent;
  std::string reason;
};
/// Its nodes stop, and wait for so long before they are replaced. Those that cannot be missed move first.
struct RebootAgent {
  std::string agent;
  std::string reason;
  std::uint64_t deadline_s = 0;
  bool manual_return = false;
};
/// The agent never comes back, or not with what was kept there: each node on it starts anew elsewhere. With `cluster`
/// and `node` only that one, whatever is said of its agent.
struct DeclareLost {
  std::string agent;
  std::string cluster = {};
  std::string node = {};
  std::string reason;
  bool is_only_of_old_node = false;  ///< which loses nothing, so that a tenant's operator may say it
};

/// An alert fires or has ended. Without a caller the controller has found that out itself.
struct ReportAlert {
  std::string cluster;  ///< empty: the alert is about the controller
  model::Alert alert;
  bool fires = true;
  std::string why = {};  ///< it ended without a notification
};
struct SilenceAlert {
  std::string cluster;
  std::string alert;                ///< its name
  std::optional<Duration> lasting;  ///< nothing: the silence ends
  std::string reason;
};
/// From the monitor: what the accounts of one indexer list.
struct NoteLosses {
  std::string cluster;
  std::vector<model::LostRange> ranges;
};
struct SetAutoscaling {
  std::string cluster;
  std::string group;
  std::optional<model::Autoscaling> policy;  ///< nothing: off
  std::string reason;
  std::optional<std::uint64_t> if_match = {};
};
/// From the autoscaler, which saw the cluster at this revision.
struct DecideScaling {
  std::string cluster;
  std::uint64_t revision = 0;
  event::ScalingDecided decision;
};
/// From a standby, by way of the leader.
struct NotePlanDifference {
  std::string cluster;
  event::PlanDiffered difference;
};

/// How long the tenant's deleted clusters are kept; 0: not at all.
struct SetTenantRetention {
  std::string tenant;
  std::uint32_t keep_s = 0;
  std::string reason;
};
/// The controller plans a cluster again that it had set aside.
struct ReinstateCluster {
  std::string cluster;
};

/// The caller is about to read documents.
struct NoteDocumentsRead {
  std::string cluster;
  std::string indices;
  std::string endpoint;
};

struct BeginDrill {
  std::string cluster;
  std::string repository;
  std::string snapshot;
};
struct EndDrill {
  std::string cluster;  ///< the original or its twin
  Time at;
  std::string failure = {};
  std::uint32_t indices = 0;
  std::uint64_t documents = 0;
};

/// A cluster; else a tenant; else the fleet.
struct CalendarOwner {
  std::string tenant = {};
  std::string cluster = {};
};
/// In place of those that it had; without items it has none.
struct SetWindows {
  CalendarOwner owner;
  model::Windows windows;
  std::string reason;
};
struct DeclareFreeze {
  CalendarOwner owner;
  std::optional<Time> begins_at;  ///< nothing: now
  Time expires_at;
  std::string reason;
};
struct LiftFreeze {
  std::uint64_t freeze = 0;
  std::string reason;
};

struct StartCampaign {
  model::CampaignPlan plan;
  /// The agents, or the clusters of an undo, which the state alone cannot tell. Else `decide` selects the clusters.
  std::vector<model::Target> targets = {};
  std::optional<std::uint64_t> confirm = {};  ///< the number of targets, for a request that needs a confirmation
  std::string reason = {};
};
enum class CampaignVerb : std::uint8_t { kPause, kContinue, kSkip, kCancel, kOverride };
struct ControlCampaign {
  std::string campaign;
  CampaignVerb verb = CampaignVerb::kPause;
  std::string target = {};  ///< of a skip
  std::string reason = {};
};

/// The steps to a cluster's definition (core/definition). All are accepted, or none.
struct DefineCluster {
  using Step = std::variant<SubmitOperation, SetAutoscaling, SetWindows>;

  std::string cluster;
  std::vector<Step> steps = {};
  std::optional<std::uint64_t> tag = {};  ///< of the definition that the steps were worked out from
};

using Command =
    std::variant<SubmitOperation, ControlOperation, CreateTenant, SetTenantQuota, SetTenantPolicies, PublishPriceList,
                 CloseInvoice, SetBudget, IssueToken, RevokeToken, NoteTokenUse, NoteRefusal, BeginBackup, NoteBackup,
                 AlertBudget, ConfigureSink, RemoveSink, ReportSink, TakeOverInstallation, DeleteTenant, EvacuateAgent,
                 ReturnAgent, DeclareLost, SetBillingTerms, NameSeller, MakeBooking, CreateAccount, ChangeAccount,
                 RemoveAccount, SignIn, SignOut, ReportAlert, SilenceAlert, SetAutoscaling, DecideScaling,
                 NotePlanDifference, SetTenantRetention, ReinstateCluster, NoteDocumentsRead, BeginDrill, EndDrill,
                 RebootAgent, SetWindows, DeclareFreeze, LiftFreeze, StartCampaign, ControlCampaign, DefineCluster,
                 NoteLosses>;

/// By version of Kibana: the version of Elasticsearch that it is the default for, empty for none.
using Kibanas = std::map<std::string, std::string, std::less<>>;

/// Where snapshot repositories are.
struct RepositoryRoots {
  /// Of Elasticsearch: the folder in which each tenant has a folder.
  std::map<std::string, std::string, std::less<>> by_version = {};
  /// In it, the folder of this installation's clusters: others may have tenants and clusters of the same names. Empty:
  /// they are in the tenant's folder itself, as in logs that are older than names of installations.
  std::string own_folder = {};
};

/// What a decision may depend on besides the state.
struct Context {
  Time now;
  Caller caller;
  std::uint64_t next_seq = 1;                       ///< the seq that the first event of the answer will have
  const std::set<std::string>* versions = nullptr;  ///< of the artifact catalogue; null: any version is accepted
  /// Versions with the plugins that the catalogue has for them; null: any plugin is accepted.
  const std::set<std::pair<std::string, std::string>>* plugins = nullptr;
  const Kibanas* kibanas = nullptr;                   ///< of the configuration; null: any version is accepted
  const RepositoryRoots* repository_roots = nullptr;  ///< of the configuration; null: any location is accepted
  bool private_cluster_names = false;                 ///< names of new clusters begin with their tenant's
  /// Versions whose build has security; null: all whose engine can have it.
  const std::set<std::string>* secured = nullptr;
  const model::CompanionCatalogue* companions = nullptr;       ///< null: there are no kinds
  const state::Isolation* isolation = nullptr;                 ///< null: tenants may supply anything
  const std::vector<model::RemoteCluster>* remotes = nullptr;  ///< null: no URL may be copied
  const model::Platforms* platforms = nullptr;                 ///< null: Mesos alone
  const model::Gateways* gateways = nullptr;                   ///< null: there are none
};

/// The events that the command leads to: payload, actor, tenant, cluster, operation id and cause are set; seq, times,
/// term and versions are stamped by the sequencer. Never empty on success.
/// Errors: kInvalidArgument (field and rule named), kNotFound (also for another tenant's things), kAlreadyExists,
/// kConflict (If-Match, or the state does not allow it), kPermissionDenied, kResourceExhausted (the cluster's queue,
/// the tenant's quota).
Result<std::vector<event::Event>> decide(const state::FleetState& state, const Command& command,
                                         const Context& context);

/// The most operations that may wait on one cluster.
inline constexpr std::size_t kQueuedOperationsMax = 32;

/// The events that start every operation in the queue of `cluster` that may start now: the first that changes topology
/// when none is active, and of each kind that runs alongside the first when none of it runs. None when nothing may
/// start. A queued operation that no longer fits finishes as FAILED with the reason.
std::vector<event::Event> start_next_operation(const state::FleetState& state, const state::Cluster& cluster,
                                               const Context& context);

}  // namespace esaas::command

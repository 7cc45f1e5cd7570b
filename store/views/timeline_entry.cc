#include "store/views/timeline_entry.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/events/event.pb.h"
#include "core/model/engine.h"
#include "core/model/platforms.h"
#include "core/model/request.h"
#include "core/state/contents.h"
#include "core/state/policies.h"
#include "store/views/sentence.h"

namespace esaas::store {
namespace {

using event::Event;
using Entry = std::optional<TimelineEntry>;

constexpr std::string_view kInfo = "info";
constexpr std::string_view kWarning = "warning";
constexpr std::string_view kCritical = "critical";

/// Where the name of the kind, without its underscores, does not say it.
constexpr auto kRequestWords = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"create", "create the cluster"},
    {"delete", "delete the cluster"},
    {"suspend", "suspend the cluster"},
    {"resume", "resume the cluster"},
    {"label", "set labels"},
    {"configure", "change node settings"},
    {"settings", "change cluster settings"},
    {"replicas", "set the number of replicas"},
    {"policies", "set policies"},
    {"proxies", "set proxies"},
    {"index_settings", "change index settings"},
    {"security", "turn security on or off"},
    {"copy", "copy another cluster"},
    {"limit_copy", "limit the rate of the copy"},
    {"switch_over", "switch to this cluster"},
    {"release", "stop following"},
    {"undelete", "undelete the cluster"},
    {"restore_kept", "restore kept data"},
    {"purge_kept", "purge kept data"},
});

/// Mesos says "Command terminated with signal Killed", and a shell passes that on as status 137.
std::string exit_reason(const event::TaskStatusChanged& status) {
  const std::string& message = status.message();
  if (status.reason() == "REASON_CONTAINER_LIMITATION_MEMORY") return "it used more memory than it has reserved";
  if (status.reason() == "REASON_CONTAINER_LIMITATION_DISK") return "it used more disk space than it has reserved";
  if (message.ends_with("signal Killed") || message.ends_with("status 137"))
    return "it was killed with SIGKILL, by a person or by the kernel for lack of memory";
  if (message.ends_with("signal Terminated") || message.ends_with("status 143")) return "it was stopped with SIGTERM";
  if (message.starts_with("Command ")) return "it" + message.substr(message.find(' '));
  return message.empty() ? std::string(model::platform_kind_at(status.agent_id()).title) + " gave no reason"
                         : message.substr(0, message.find_last_not_of(".\n") + 1);
}

Entry of_status(const event::TaskStatusChanged& status) {
  const auto crash = [&](std::string_view severity, const std::string& what) {
    return TimelineEntry{"crash", severity, "Node " + status.node() + what, status.node(), status.task_id()};
  };
  const std::string platform(model::platform_kind_at(status.agent_id()).title);
  if (status.has_restarts()) return crash(kCritical, " crashed, and " + platform + " has started it again.");
  if (status.reason() == "REASON_CONTAINER_PREEMPTED")
    return crash(kWarning, " was stopped: Mesos took back the resources that it had lent.");
  switch (status.state()) {
    case model::TASK_STATE_FAILED:
    case model::TASK_STATE_FINISHED: return crash(kCritical, " crashed: " + exit_reason(status) + ".");
    case model::TASK_STATE_KILLED:
      return crash(kWarning, " was stopped through " + platform + ", not by the controller.");
    case model::TASK_STATE_ERROR:
    case model::TASK_STATE_DROPPED: return crash(kWarning, " could not be started: " + exit_reason(status) + ".");
    case model::TASK_STATE_UNREACHABLE:
      return crash(kCritical, " is unreachable: " + platform + " lost contact with its agent.");
    case model::TASK_STATE_LOST:
    case model::TASK_STATE_GONE:
    case model::TASK_STATE_GONE_BY_OPERATOR:
    case model::TASK_STATE_UNKNOWN: return crash(kCritical, " was lost: " + exit_reason(status) + ".");
    default: return std::nullopt;
  }
}

Entry of_health(const event::ClusterHealthChanged& change) {
  if (change.before().status() == change.after().status()) return std::nullopt;
  switch (change.after().status()) {
    case model::HEALTH_STATUS_GREEN:
      return {{"health", kInfo, "The cluster is green: every shard has all its copies."}};
    case model::HEALTH_STATUS_YELLOW:
      return {{"health", kWarning, "The cluster is yellow: all data is available, but replicas are missing."}};
    case model::HEALTH_STATUS_RED: return {{"health", kCritical, "The cluster is red: some data is unavailable."}};
    default:
      if (change.before().status() == model::HEALTH_STATUS_UNSPECIFIED) return std::nullopt;
      return {{"health", kCritical, "The cluster does not respond."}};
  }
}

Entry of_request(const event::OperationRequested& requested) {
  return {{.kind = "change",
           .severity = kInfo,
           .text = "Requested: " + request_in_words(requested.request()) + ".",
           .request = requested.request(),
           .reason = requested.reason()}};
}

Entry of_end(const event::OperationFinished& end) {
  const bool has_failed = end.status() == model::OPERATION_STATUS_FAILED;
  const char* outcome = has_failed                                          ? "failed"
                        : end.status() == model::OPERATION_STATUS_CANCELLED ? "was cancelled"
                                                                            : "succeeded";
  return {{"change", has_failed ? kWarning : kInfo,
           fmt::format("Operation {} {}{}{}", end.id(), outcome, end.detail().empty() ? "." : ": ", end.detail())}};
}

Entry of_failure(const event::TaskFailureExplained& failure) {
  const bool lacked_memory = std::ranges::any_of(
      failure.lines(), [](const std::string& line) { return line.contains("java.lang.OutOfMemoryError"); });
  return {{"crash",
           kWarning,
           lacked_memory ? "Node " + failure.node() + " ran out of memory: " + failure.why()
                         : "The log of node " + failure.node() + " ends with: " + failure.why(),
           failure.node(),
           failure.task_id(),
           {failure.lines().begin(), failure.lines().end()}}};
}

Entry in_own_words(const Event& event) {
  switch (event.payload_case()) {
    case Event::kTaskStatusChanged: return of_status(event.task_status_changed());
    case Event::kTaskFailureExplained: return of_failure(event.task_failure_explained());
    case Event::kClusterHealthChanged: return of_health(event.cluster_health_changed());
    case Event::kOperationRequested: return of_request(event.operation_requested());
    case Event::kOperationFinished: return of_end(event.operation_finished());
    case Event::kElasticsearchRequestIntended: {
      const event::ElasticsearchRequestIntended& request = event.elasticsearch_request_intended();
      if (request.purpose() == state::kDeleteScheduledSnapshot)
        return {{"change", kInfo, "Snapshot " + request.subject() + " is being deleted by the schedule."}};
      if (request.purpose() != state::kLifecycleDelete) return std::nullopt;
      return {{"change", kInfo, "Index " + request.subject() + " is being deleted: " + event.warrant().why()}};
    }
    case Event::kTaskKillIntended: {
      const event::TaskKillIntended& kill = event.task_kill_intended();
      if (!kill.hangs()) return std::nullopt;
      return {{"restart", kWarning, "Node " + kill.node() + " hangs and is restarted: " + kill.why(), kill.node()}};
    }
    case Event::kPlaceIntended: {
      const event::PlaceIntended& placed = event.place_intended();
      if (!model::has_machine(placed.place())) return std::nullopt;
      return {{"move", kInfo, "Node " + placed.node() + " was placed on " + placed.place().hostname() + ".",
               placed.node()}};
    }
    default: return std::nullopt;
  }
}

/// Events whose usual sentence is plain enough.
Entry in_usual_words(const Event& event) {
  const auto entry = [&](std::string_view kind, std::string_view severity, const std::string& node = {}) {
    Event bare = event;
    bare.clear_warrant();
    return TimelineEntry{kind, severity, sentence(bare), node};
  };
  switch (event.payload_case()) {
    case Event::kNodeJoined: return entry("restart", kInfo, event.node_joined().node());
    case Event::kPlaceScheduled: return entry("move", kInfo, event.place_scheduled().node());
    case Event::kOutsideNodeFound: return entry("move", kInfo, event.outside_node_found().node());
    case Event::kOutsideNodeChanged:
      return entry("move", event.outside_node_changed().status() == model::OLD_NODE_STATUS_RETURNED ? kWarning : kInfo,
                   event.outside_node_changed().node());
    case Event::kVolumeStatusChanged:
      if (event.volume_status_changed().status() == "bound") return std::nullopt;
      return entry("move", kWarning, event.volume_status_changed().node());
    case Event::kNodeRestartBegan: return entry("restart", kInfo, event.node_restart_began().node());
    case Event::kFullRestartBegan: return entry("restart", kWarning);
    case Event::kNodeRemovalBegan: return entry("move", kInfo, event.node_removal_began().node());
    case Event::kNodeRemovalCancelled: return entry("move", kInfo, event.node_removal_cancelled().node());
    case Event::kDrainBegan: return entry("move", kInfo, event.drain_began().node());
    case Event::kNodeRemoved: return entry("move", kInfo, event.node_removed().node());
    case Event::kPlaceGrown: return entry("move", kInfo, event.place_grown().node());
    case Event::kNodeDeclaredLost: return entry("move", kCritical, event.node_declared_lost().node());
    case Event::kNodeAdded:
      if (event.node_added().replaces().empty()) return std::nullopt;
      return entry("move", kInfo, event.node_added().node());
    case Event::kPlaceFailed:
      if (!event.place_failed().data_lost()) return std::nullopt;
      return entry("move", kCritical, event.place_failed().node());
    case Event::kAlertFired:
      return entry("alert", event.alert_fired().alert().severity() == kCritical ? kCritical : kWarning);
    case Event::kMessagesLost: return entry("alert", kCritical);
    case Event::kAlertResolved:
    case Event::kAlertSilenced: return entry("alert", kInfo);
    case Event::kPolicyRunFinished:
      if (event.policy_run_finished().failure().empty()) return std::nullopt;
      return entry("alert", kWarning);
    case Event::kScalingDecided:
      if (event.scaling_decided().outcome() != model::SCALING_OUTCOME_ACTED) return std::nullopt;
      return entry("change", kInfo);
    case Event::kFollowingChanged:
      return entry("change", event.following_changed().after().forced() ? kWarning : kInfo);
    case Event::kCampaignStepChanged: {
      const model::StepStatus status = event.campaign_step_changed().status();
      return entry("change",
                   status == model::STEP_STATUS_SUCCEEDED || status == model::STEP_STATUS_SKIPPED ? kInfo : kWarning);
    }
    case Event::kCampaignStepBegan:
    case Event::kWindowsSet:
    case Event::kFreezeDeclared:
    case Event::kFreezeLifted:
    case Event::kAutoscalingSet:
    case Event::kKeptBegan: return entry("change", kInfo);
    default: return std::nullopt;
  }
}

/// "a=1, b=2, …". A removed setting has no value.
std::string assignments(const auto&... lists) {
  constexpr std::size_t kBytesMax = 200;
  std::string text;
  for (const auto* list : {&lists...}) {
    for (const auto& one : *list) {
      if (!text.empty()) text += ", ";
      if (text.size() + one.key().size() + one.value().size() > kBytesMax) return text + one.key() + "=…";
      text += one.key() + "=" + one.value();
    }
  }
  return text;
}

std::string values_of(const model::Request& request) {
  if (request.has_settings()) return assignments(request.settings().persistent(), request.settings().transient());
  if (request.has_configure()) return assignments(request.configure().settings());
  if (request.has_label()) return assignments(request.label().labels());
  return request.has_replicas() ? std::to_string(request.replicas().replicas()) : "";
}

}  // namespace

std::string request_in_words(const model::Request& request) {
  if (request.has_protect())
    return request.protect().enabled() ? "set the protection from deletion" : "remove the protection from deletion";
  if (request.scale().has_add()) return "add group " + request.scale().group();
  if (request.scale().remove()) return "remove group " + request.scale().group();
  if (request.resize().has_placement())
    return "change the disk type or constraints of group " + request.resize().group();
  if (request.has_scale()) {
    const std::uint32_t count = request.scale().count();
    return fmt::format("scale group {} to {} node{}", request.scale().group(), count, count == 1 ? "" : "s");
  }
  if (request.has_resize()) return "resize the nodes of group " + request.resize().group();
  if (request.has_move() && request.rehearsal() == model::REHEARSAL_ONLY) return "test the networks for a move";
  if (request.has_move())
    return request.move().platform().empty() ? "release the old proxies" : "move to " + request.move().platform();
  if (request.has_upgrade()) return "upgrade to " + model::engine_title(request.upgrade().version());
  if (request.restart().has_node()) return "restart node " + request.restart().node();
  if (request.has_restart())
    return request.restart().full() ? "restart all nodes at once" : "restart one node at a time";
  if (request.has_install_plugin()) return "install plugin " + request.install_plugin().plugin().name();
  if (request.has_take_snapshot()) return "take snapshot " + request.take_snapshot().snapshot();
  if (const model::RestoreSnapshot& restore = request.restore_snapshot(); request.has_restore_snapshot()) {
    const std::string more = restore.indices_size() > 1 ? fmt::format(" and {} more", restore.indices_size() - 1) : "";
    return fmt::format("restore {}{} from snapshot {}/{}",
                       restore.indices().empty() ? "everything" : restore.indices(0), more, restore.repository(),
                       restore.snapshot());
  }
  std::string kind(model::kind_of(request));
  const auto* known = std::ranges::find(kRequestWords, kind, [](const auto& words) { return words.first; });
  const std::string values = values_of(request);
  if (known != kRequestWords.end()) return std::string(known->second) + (values.empty() ? "" : " (" + values + ")");
  std::ranges::replace(kind, '_', ' ');
  return kind;
}

std::optional<TimelineEntry> timeline_entry(const Event& event) {
  Entry entry = in_own_words(event);
  if (!entry) entry = in_usual_words(event);
  if (!entry) return std::nullopt;
  entry->seq = event.seq();
  const std::int64_t ended_at_us = event.task_status_changed().ended_at_us();
  entry->at_us = ended_at_us != 0 ? ended_at_us : event.time_at_us();
  if (event.actor().kind() == event::ACTOR_KIND_USER || event.actor().has_via()) entry->user = event.actor().name();
  entry->operation_id = event.operation_id();
  return entry;
}

}  // namespace esaas::store

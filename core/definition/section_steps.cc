// The steps for the sections beside a definition's spec. Each is compared with its defaults filled in, so that a
// definition that leaves them out makes no difference the second time.

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "core/base/proto_json.h"
#include "core/commands/autoscaling.h"
#include "core/commands/checks.h"
#include "core/commands/companion_catalogue.h"
#include "core/commands/companions.h"
#include "core/definition/changes.h"
#include "core/definition/comparison.h"
#include "core/model/companion_kind.h"
#include "core/model/content.h"
#include "core/model/weekly_hours.h"

namespace esaas::definition {
namespace {

template <typename Item, typename Key>
const Item* find_in(const google::protobuf::RepeatedPtrField<Item>& items, const Item& like, Key key) {
  const auto found = std::ranges::find(items, std::invoke(key, like), key);
  return found == items.end() ? nullptr : &*found;
}

void append(std::string& text, const std::string& part) {
  if (!part.empty()) text += (text.empty() ? "" : "; ") + part;
}

/// "NAME is added; NAME is removed", with `changed` for an item that both lists have.
std::string item_changes(const auto& now, const auto& wanted, const auto& name_of, const auto& changed) {
  std::string text;
  for (const auto& item : wanted) {
    const auto* known = find_in(now, item, name_of);
    append(text, known == nullptr ? name_of(item) + " is added" : changed(*known, item));
  }
  for (const auto& item : now) {
    if (find_in(wanted, item, name_of) == nullptr) append(text, name_of(item) + " is removed");
  }
  return text;
}

/// "added", or "changed: count from 2 to 3". Empty: it is so already.
template <typename Message>
std::string change_of(const Message* now, const Message& wanted) {
  if (now == nullptr) return "added";
  const std::string text = differences(*now, wanted);
  return text.empty() ? text : "changed: " + text;
}

// ---- Companions ----

std::string access_changes(model::ProxyAccess now, model::ProxyAccess wanted) {
  const auto name_of = [](const model::ProxyUser& user) { return "user " + user.name(); };
  std::string text = item_changes(now.users(), wanted.users(), name_of, [&](const auto& before, const auto& after) {
    return before.secret_version() == after.secret_version() ? "" : name_of(after) + " gets a new password";
  });
  if (wanted.users().empty() && !now.users().empty()) append(text, "no password is required any more");
  for (model::ProxyAccess* access : {&now, &wanted}) {
    std::ranges::sort(*access->mutable_allowed());
    access->clear_users();
    std::ranges::sort(*access->mutable_address()->mutable_names());
    std::ranges::sort(*access->mutable_limits()->mutable_users(), {}, &model::UserLimit::user);
  }
  append(text, differences(now, wanted));
  return text;
}

Result<void> compare_proxies(Comparison& comparison) {
  model::SetProxies now = comparison.now.proxies();
  model::SetProxies request = comparison.wanted.proxies();
  if (request.has_limits()) *request.mutable_access()->mutable_limits() = request.limits();
  const model::ProxyAccess access = request.access();
  // Without proxies it stays, so that the next ones are not open to everybody.
  const bool keeps_access = request.count() == 0 && !request.has_access();
  const std::string of_access = keeps_access ? "" : access_changes(now.access(), access);
  now.clear_access();
  request.clear_access();
  request.clear_limits();
  std::string what;
  if (now.count() == 0 || request.count() == 0) {
    what = now.count() != 0 ? "removed" : request.count() != 0 ? "added" : "";
    if (request.count() == 0) request.Clear();
  } else {
    *request.mutable_resources() = command::with(now.resources(), request.resources());
    what = change_of(&now, request);
    const auto is_same = [](const auto& left, const auto& right) { return differences(left, right).empty(); };
    if (!std::ranges::equal(now.constraints(), request.constraints(), is_same))
      return unchangeable("proxies.constraints", "the proxies are already placed: remove them first with a count of 0");
    request.clear_constraints();
  }
  if (!of_access.empty()) {
    what += (what.empty() ? "changed: " : "; ") + of_access;
    *request.mutable_access() = access;
    *request.mutable_limits() = access.limits();
    if (comparison.now.proxies().access().has_address()) request.mutable_access()->mutable_address();
  }
  if (!what.empty()) *comparison.add("proxies are " + what, "proxies").mutable_proxies() = std::move(request);
  return {};
}

void compare_kibana(Comparison& comparison) {
  const model::InstallKibana* now = comparison.now.has_kibana() ? &comparison.now.kibana() : nullptr;
  if (!comparison.wanted.has_kibana()) {
    if (now != nullptr) comparison.add("Kibana is removed", "kibana").mutable_remove_kibana();
    return;
  }
  model::InstallKibana wanted = comparison.wanted.kibana();
  if (now != nullptr) *wanted.mutable_resources() = command::with(now->resources(), wanted.resources());
  if (now != nullptr && wanted.version().empty()) wanted.set_version(now->version());
  if (const std::string what = change_of(now, wanted); !what.empty())
    *comparison.add("Kibana is " + what, "kibana").mutable_install_kibana() = std::move(wanted);
}

/// What would be refused stays as it is, and is refused with the other steps.
model::SetCompanion with_defaults(const Comparison& comparison, const model::SetCompanion& wanted) {
  model::Request request;
  *request.mutable_set_companion() = wanted;
  command::Context context;
  context.companions = comparison.companions;
  const auto settled = command::settle_companion(comparison.cluster, request, context);
  if (!settled || !settled->has_set_companion()) return wanted;
  const model::NodeGroup* before = state::find_group(comparison.cluster.spec(), wanted.name());
  return command::companion_request(command::companion_group(before, settled->set_companion()));
}

/// The positions, so that a companion comes after the sibling that it names.
std::vector<int> siblings_first(const google::protobuf::RepeatedPtrField<model::SetCompanion>& companions) {
  std::vector<int> order(static_cast<std::size_t>(companions.size()));
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_partition(order, [&](int at) {
    return std::ranges::count(companions[at].parameters(), model::kSiblingParameter, &model::Label::key) == 0;
  });
  return order;
}

void compare_companions(Comparison& comparison) {
  const auto& wanted = comparison.wanted.companions();
  for (const int at : siblings_first(wanted)) {
    const model::SetCompanion* now = find_in(comparison.now.companions(), wanted[at], &model::SetCompanion::name);
    // A default that its kind has gained since is no reason to replace it.
    if (change_of(now, wanted[at]).empty()) continue;
    const std::string what = now == nullptr ? "added" : change_of(now, with_defaults(comparison, wanted[at]));
    if (what.empty()) continue;
    *comparison.add("companion " + wanted[at].name() + " is " + what, item_path("companions", at))
         .mutable_set_companion() = wanted[at];
  }
  std::vector<int> removals = siblings_first(comparison.now.companions());
  std::ranges::reverse(removals);
  for (const int at : removals) {
    const model::SetCompanion& now = comparison.now.companions(at);
    if (find_in(wanted, now, &model::SetCompanion::name) != nullptr) continue;
    comparison.add("companion " + now.name() + " is removed", "companions", "name")
        .mutable_remove_companion()
        ->set_name(now.name());
  }
}

// ---- In the engine ----

void compare_content(Comparison& comparison) {
  const auto bodies_of = [](const model::Definition& whole) {
    boost::json::object bodies;
    for (const model::ContentItem& item : whole.content()) bodies[model::title_of(item)] = model::body_of(item);
    return bodies;
  };
  const std::string what = content_changes(bodies_of(comparison.now), bodies_of(comparison.wanted));
  if (what.empty()) return;
  *comparison.add("content is changed: " + what, "content", "items").mutable_content()->mutable_items() =
      comparison.wanted.content();
}

void compare_lifecycle(Comparison& comparison) {
  const auto& now = comparison.now.lifecycle();
  const auto& wanted = comparison.wanted.lifecycle();
  const auto name_of = [](const model::LifecycleRule& rule) { return rule.indices(); };
  std::string what = item_changes(now, wanted, name_of, [&](const auto& before, const auto& after) {
    const std::string changed = differences(before, after);
    return changed.empty() ? changed : name_of(after) + " has " + changed;
  });
  for (const model::LifecycleRule& rule : wanted) {
    boost::json::object values = to_json(rule);
    values.stable_erase("indices");
    if (find_in(now, rule, name_of) == nullptr) append(what, rule.indices() + " has " + changes_between({}, values));
  }
  const auto order_of = [&](const auto& rules, const auto& others) {
    std::vector<std::string> names;
    for (const model::LifecycleRule& rule : rules) {
      if (find_in(others, rule, &model::LifecycleRule::indices) != nullptr) names.push_back(rule.indices());
    }
    return command::joined(names);
  };
  if (const std::string before = order_of(now, wanted), after = order_of(wanted, now); before != after)
    append(what, fmt::format("order from [{}] to [{}]", before, after));
  if (what.empty()) return;
  *comparison.add("lifecycle rules are changed: " + what, "lifecycle", "rules").mutable_lifecycle()->mutable_rules() =
      wanted;
}

// ---- What no operation sets ----

bool will_have_group(const Comparison& comparison, const std::string& name) {
  const model::NodeGroup* group = state::find_group(comparison.cluster.spec(), name);
  return (group != nullptr && group->count() > 0) || (name == "proxy" && comparison.wanted.has_proxies()) ||
         (state::find_group(comparison.wanted.spec(), name) != nullptr &&
          state::find_group(comparison.now.spec(), name) == nullptr) ||
         std::ranges::count(comparison.wanted.companions(), name, &model::SetCompanion::name) > 0;
}

Result<void> compare_autoscaling(Comparison& comparison) {
  const auto add = [&](const std::string& group, const std::string& what, std::string path,
                       std::optional<model::Autoscaling> policy) {
    command::SetAutoscaling set{.cluster = {}, .group = group, .policy = std::move(policy), .reason = {}};
    comparison.steps.push_back({"autoscaling of " + group + " is " + what, std::move(set), std::move(path)});
  };
  const auto& wanted = comparison.wanted.autoscaling();
  for (int at = 0; at < wanted.size(); ++at) {
    const std::string& name = wanted[at].group();
    const std::string path = item_path("autoscaling", at) + ".policy";
    const auto* now = find_in(comparison.now.autoscaling(), wanted[at], &model::AutoscaledGroup::group);
    model::Autoscaling policy = wanted[at].policy();
    if (const model::NodeGroup* group = state::find_group(comparison.cluster.spec(), name))
      policy = command::settle_policy(policy, *group).value_or(policy);
    const std::string what =
        now == nullptr ? "added: " + changes_between({}, to_json(policy)) : change_of(&now->policy(), policy);
    if (what.empty()) continue;
    if (!will_have_group(comparison, name))
      return fail(ErrorCode::kInvalidArgument, "autoscaling: there is no group " + name, path, "known_group");
    add(name, what, path, std::move(policy));
  }
  for (const model::AutoscaledGroup& now : comparison.now.autoscaling()) {
    if (find_in(wanted, now, &model::AutoscaledGroup::group) == nullptr)
      add(now.group(), "removed: " + changes_between(to_json(now.policy()), {}), "autoscaling", std::nullopt);
  }
  return {};
}

void compare_windows(Comparison& comparison) {
  const model::Windows& wanted = comparison.wanted.windows();
  const auto in_words = [](const model::Windows& windows) {
    return windows.items().empty() ? "none"
                                   : windows_in_words(to_json(model::settle_windows(windows).value_or(windows)));
  };
  const std::string before = in_words(comparison.now.windows());
  if (before == in_words(wanted)) return;
  comparison.steps.push_back({fmt::format("windows from {} to {}", before, in_words(wanted)),
                              command::SetWindows{.owner = {}, .windows = wanted, .reason = {}}, "windows"});
}

}  // namespace

Result<void> compare_sections(Comparison& comparison) {
  ESAAS_CHECK(compare_proxies(comparison));
  compare_kibana(comparison);
  // Before the companions: an indexer's first write would create an index in the place of a data stream.
  compare_content(comparison);
  compare_lifecycle(comparison);
  compare_companions(comparison);
  return {};
}

void compare_users(Comparison& comparison) {
  const auto& wanted = comparison.wanted.users();
  for (int at = 0; at < wanted.size(); ++at) {
    const model::ClusterUser* now = find_in(comparison.now.users(), wanted[at], &model::ClusterUser::name);
    model::ClusterUser without_password = wanted[at];
    if (now != nullptr) without_password.set_secret_id(now->secret_id());
    if (now != nullptr) without_password.set_secret_version(now->secret_version());
    std::string what = change_of(now, without_password);
    if (!differences(without_password, wanted[at]).empty()) append(what, "given a new password");
    if (!what.empty())
      *comparison.add("user " + wanted[at].name() + " is " + what, item_path("users", at)).mutable_set_user() =
          wanted[at];
  }
  for (const model::ClusterUser& now : comparison.now.users()) {
    if (find_in(wanted, now, &model::ClusterUser::name) != nullptr) continue;
    comparison.add("user " + now.name() + " is removed", "users", "name").mutable_remove_user()->set_name(now.name());
  }
}

Result<void> compare_schedules(Comparison& comparison) {
  ESAAS_CHECK(compare_autoscaling(comparison));
  compare_windows(comparison);
  return {};
}

}  // namespace esaas::definition

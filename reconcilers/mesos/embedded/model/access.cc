#include "reconcilers/mesos/embedded/model/access.h"

#include <algorithm>
#include <set>
#include <vector>

#include "reconcilers/mesos/embedded/model/object_text.h"

namespace esaas::embedded {
namespace {

using Rules = google::protobuf::RepeatedPtrField<Acls::Rule>;
using Type = wire::Offer::Operation;

/// Of a principal or a role; none: any.
using Asked = std::optional<std::string>;
using ObjectsOf = const Acls::Entity& (Acls::Rule::*)() const;

bool names(const Acls::Entity& entity, const std::string& asked) {
  return std::any_of(entity.values().begin(), entity.values().end(), [&](const std::string& value) {
    return value == asked || (value.ends_with("/%") && asked.starts_with(value.substr(0, value.size() - 1)));
  });
}

/// The rule speaks of it: one about ANY or NONE speaks of all.
bool matches(const Asked& asked, const Acls::Entity& entity) {
  return entity.type() != Acls::Entity::SOME || (asked && names(entity, *asked));
}

bool allows(const Asked& asked, const Acls::Entity& entity) {
  return entity.type() != Acls::Entity::NONE && matches(asked, entity);
}

/// The first rule that speaks of both decides.
bool is_allowed(const Acls& acls, const Rules& rules, ObjectsOf objects_of, const Asked& principal,
                const Asked& object) {
  for (const Acls::Rule& rule : rules) {
    const Acls::Entity& objects = (rule.*objects_of)();
    if (matches(principal, rule.principals()) && matches(object, objects)) {
      return allows(principal, rule.principals()) && allows(object, objects);
    }
  }
  return acls.permissive();
}

Asked principal_of(const wire::FrameworkInfo& info) {
  if (!info.has_principal()) return std::nullopt;
  return info.principal();
}

std::set<std::string> roles_of(const wire::FrameworkInfo& info) {
  const bool is_multi_role = std::any_of(info.capabilities().begin(), info.capabilities().end(), [](const auto& each) {
    return each.type() == wire::FrameworkInfo::Capability::MULTI_ROLE;
  });
  if (is_multi_role) return {info.roles().begin(), info.roles().end()};
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"
  return {info.role()};
#pragma GCC diagnostic pop
}

/// As a master writes a set: "{ a, b }".
std::string to_text(const std::set<std::string>& values) {
  std::string text;
  for (const std::string& each : values) text += (text.empty() ? "" : ", ") + each;
  return "{ " + text + " }";
}

/// One thing that has to be allowed. Without a resource: on ANY object.
struct Object {
  Asked value;
  std::optional<wire::Resource> resource;
};

/// What an operation has to be allowed for.
struct Request {
  const char* action;
  const Rules& rules;
  ObjectsOf objects_of;
  std::vector<Object> objects;
};

std::string reservation_role(const wire::Resource& resource) {
  return resource.reservations().empty() ? "*" : resource.reservations().rbegin()->role();
}

/// One for each role.
std::vector<Object> by_role(const WireResources& resources) {
  std::vector<Object> objects;
  std::set<std::string> seen;
  for (const wire::Resource& each : resources) {
    if (const std::string role = reservation_role(each); seen.insert(role).second) objects.push_back({role, each});
  }
  return objects;
}

std::vector<Object> by_reserver(const WireResources& resources) {
  std::vector<Object> objects;
  bool any_without = false;
  for (const wire::Resource& each : resources) {
    if (!each.reservations().empty() && each.reservations().rbegin()->has_principal()) {
      objects.push_back({each.reservations().rbegin()->principal(), each});
    } else {
      any_without = true;
    }
  }
  if (any_without) objects.push_back({});
  return objects;
}

std::vector<Object> by_creator(const WireResources& volumes) {
  std::vector<Object> objects;
  for (const wire::Resource& each : volumes) objects.push_back({each.disk().persistence().principal(), each});
  return objects;
}

std::optional<Request> request_of(const Acls& acls, const Type& operation) {
  switch (operation.type()) {
    case Type::RESERVE:
      return Request{"RESERVE_RESOURCES", acls.reserve_resources(), &Acls::Rule::roles,
                     by_role(operation.reserve().resources())};
    case Type::UNRESERVE:
      return Request{"UNRESERVE_RESOURCES", acls.unreserve_resources(), &Acls::Rule::reserver_principals,
                     by_reserver(operation.unreserve().resources())};
    case Type::CREATE:
      return Request{"CREATE_VOLUME", acls.create_volumes(), &Acls::Rule::roles, by_role(operation.create().volumes())};
    case Type::DESTROY:
      return Request{"DESTROY_VOLUME", acls.destroy_volumes(), &Acls::Rule::creator_principals,
                     by_creator(operation.destroy().volumes())};
    case Type::GROW_VOLUME: {
      const wire::Resource& volume = operation.grow_volume().volume();
      return Request{"RESIZE_VOLUME", acls.resize_volumes(), &Acls::Rule::roles, {{reservation_role(volume), volume}}};
    }
    default: return std::nullopt;
  }
}

}  // namespace

std::optional<std::string> unlisted_roles(const Access& access, const wire::FrameworkInfo& info) {
  if (!access.roles) return std::nullopt;
  std::set<std::string> unlisted = roles_of(info);
  std::erase_if(unlisted, [&](const std::string& role) { return role == "*" || access.roles->contains(role); });
  if (unlisted.empty()) return std::nullopt;
  return "Roles " + to_text(unlisted) + " are not present in the master's --roles";
}

std::optional<std::string> refused_registration(const Access& access, const wire::FrameworkInfo& info) {
  const std::set<std::string> roles = roles_of(info);
  const bool allowed = std::all_of(roles.begin(), roles.end(), [&](const std::string& role) {
    return is_allowed(access.acls, access.acls.register_frameworks(), &Acls::Rule::roles, principal_of(info), role);
  });
  // Without roles no rule is asked.
  if (roles.empty() ? access.acls.permissive() : allowed) return std::nullopt;
  return "Not authorized to register framework " + info.id().value() + " with roles " + to_text(roles);
}

std::optional<std::string> refused_operation(const Access& access, const wire::FrameworkInfo& info,
                                             const Type& operation, const std::string& role) {
  const auto request = request_of(access.acls, operation);
  if (!request) return std::nullopt;
  for (const Object& object : request->objects) {
    if (is_allowed(access.acls, request->rules, request->objects_of, principal_of(info), object.value)) continue;
    std::string text = "Principal '" + info.principal() + "' no authorized to perform action " + request->action;
    if (!object.resource) return text + " on ANY object";
    wire::Resource shown = *object.resource;
    shown.mutable_allocation_info()->set_role(role);
    return text + " on object " + object_text(*object.value, shown);
  }
  return std::nullopt;
}

bool may_view(const Access& access, const std::optional<std::string>& principal, const std::string& role) {
  return is_allowed(access.acls, access.acls.view_roles(), &Acls::Rule::roles, principal, role);
}

void leave_out_hidden(const Access& access, const std::optional<std::string>& principal, WireResources& resources) {
  const auto is_hidden = [&](const std::string& role) { return !may_view(access, principal, role); };
  const auto shown = std::remove_if(resources.begin(), resources.end(), [&](const wire::Resource& each) {
    return (each.has_allocation_info() && is_hidden(each.allocation_info().role())) ||
           std::any_of(each.reservations().begin(), each.reservations().end(),
                       [&](const auto& layer) { return is_hidden(layer.role()); });
  });
  resources.erase(shown, resources.end());
}

}  // namespace esaas::embedded

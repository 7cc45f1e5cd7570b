#pragma once
// What a proxy is told to follow: the servers of an intent, and who may come in by which password.

#include <functional>
#include <string>

#include "core/base/result.h"
#include "core/events/fwd.h"
#include "reconcilers/runtime/clients/haproxy.h"
#include "store/secrets/secret_store.h"

namespace esaas::event {
class ServersIntended;
}  // namespace esaas::event

namespace esaas::loop {

/// A user whose secret is not to be had can not come in: `on_missing` is told of each. `secrets` null: there are none.
haproxy::Orders orders_for(const std::string& cluster, const model::ProxyAccess& access,
                           const event::ServersIntended& intended, const store::SecretStore* secrets,
                           const std::function<void(const std::string& user, const Error& why)>& on_missing);

}  // namespace esaas::loop

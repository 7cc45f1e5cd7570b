#pragma once
// What an application needs to reach a cluster at its Service. Pure.

#include "reconcilers/kubernetes/manifests/manifest.h"
#include "reconcilers/kubernetes/objects/objects.h"
#include "reconcilers/loop/ports.h"

namespace esaas::kubernetes {

std::string connection_secret_name(const std::string& service);

boost::json::object connection_secret_manifest(const Owner& owner, const Meta& service,
                                               const loop::ClientCredentials& credentials);

}  // namespace esaas::kubernetes

#pragma once
// The plugins that a version's own tool finds by their name alone. Pure.

#include <string_view>

#include "core/model/model.pb.h"

namespace esaas::command {

/// That this version does. From each release's plugins.txt and PluginManager (2); what
/// Elastic released beside it (x-pack, license, shield, watcher, marvel-agent, graph) as its guides name it.
bool is_official_plugin(std::string_view name, std::string_view version);

/// That some version does.
bool is_official_plugin(std::string_view name);

/// What was a plugin once and comes with this version: its tool refuses to install it. False for what is no version.
bool is_included(std::string_view name, std::string_view version);

/// What a cluster with these plugins has in this version.
google::protobuf::RepeatedPtrField<model::Plugin> without_included(
    const google::protobuf::RepeatedPtrField<model::Plugin>& plugins, std::string_view version);

}  // namespace esaas::command

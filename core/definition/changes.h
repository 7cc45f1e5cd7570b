#pragma once
// What has changed between two documents, in words. Pure.

#include <boost/json/object.hpp>

#include <string>

namespace esaas::definition {

/// "count from 2 to 3; snapshots.every_s from 1d to 6h". Empty: nothing differs.
std::string changes_between(const boost::json::object& before, const boost::json::object& after);

/// "template/logs is added; alias/live has indices from [a] to [b]". Both are bodies by KIND/NAME.
std::string content_changes(const boost::json::object& before, const boost::json::object& after);

/// "sat,sun 02:00-06:00 (Europe/Berlin)", or "always".
std::string windows_in_words(const boost::json::object& windows);

}  // namespace esaas::definition

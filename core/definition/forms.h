#pragma once
// The JSON forms of a definition. Pure.
//
//     listed   as the message has it                      "companions": [{"name": "stats", "count": 1}]
//     keyed    for the API, since a merge patch can       "companions": {"stats": {"count": 1}}
//              change a list only as a whole
//     file     listed, but labels, settings, parameters and autoscaling are keyed

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace esaas::definition {

boost::json::object keyed(boost::json::object listed);
/// Without users, who could not be created from it, and without parts that the cluster does not use.
boost::json::object as_file(boost::json::object listed);

/// Of a definition in which each part has either form.
Result<boost::json::object> listed(boost::json::object any);

/// {"a.b": 1} of {"a": {"b": 1}}.
boost::json::object flattened(const boost::json::object& members);
/// [{"key": "a.b", "value": "1"}] of {"a.b": 1} or {"a": {"b": 1}}. A null becomes "unset": true.
boost::json::array key_values_of(const boost::json::object& members);

/// The member that names the items of the list at `path`, which has no indices: "spec.node_groups". Empty: none does.
std::string_view key_of_list(std::string_view path);

/// Renames the field of the error, which is one of `listed`, to the one that it has in `sent`.
void name_as_sent(Error& error, const boost::json::object& listed, const boost::json::object& sent);
/// Also at the start of the error's sentence.
void rename_field(Error& error, std::string field);

}  // namespace esaas::definition

#pragma once
// Finds the message that an English sentence is (README.md). Thread-safe.

#include <boost/json/object.hpp>

#include <string_view>

namespace esaas::api {

/// Notes the text in `messages` as {"id": ..., "values": {...}} under its own words, and likewise each value that is a
/// message itself. False: no part of it is known, and nothing was noted.
bool recognise(std::string_view text, boost::json::object& messages);

/// The messages of all sentences in an answer. What people wrote, such as reasons and labels, is left alone.
boost::json::object messages_in(const boost::json::value& answer);

}  // namespace esaas::api

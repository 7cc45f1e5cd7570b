#pragma once
// A dry run for the terminal. Pure.

#include <boost/json/object.hpp>

#include <string>
#include <vector>

namespace esaas::api::cli {

/// The member `impact` of any dry run, under its heading. None without that member.
std::vector<std::string> impact_lines(const boost::json::object& preview);
/// The same as one phrase, with only what does harm: "outage: full; deleted: alias live". Empty: nothing does.
std::string harm_in_words(const boost::json::object& preview);

/// All of a dry run, line by line.
std::vector<std::string> dry_run_lines(const boost::json::object& preview);

}  // namespace esaas::api::cli

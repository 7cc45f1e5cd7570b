#pragma once
// Campaigns and their dry runs as lines for a person. Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <string>
#include <vector>

namespace esaas::api::cli {

/// A time of the API without its fraction of a second.
std::string to_the_second(const std::string& time);

/// Gives each item of a dry run the members `name` and `what`.
void describe_outlook(boost::json::array& items);
/// The totals of a dry run, a sentence to a line.
std::string outlook_summary(const boost::json::object& preview);

/// Gives each step the members `name` and `detail`.
void describe_steps(boost::json::array& steps);
/// "3 of 8", of those that have got their end.
std::string progress_of(const boost::json::object& campaign);
/// Where it stands now. A line that was not in the last look is news.
std::vector<std::string> standing_lines(const boost::json::object& campaign);

}  // namespace esaas::api::cli

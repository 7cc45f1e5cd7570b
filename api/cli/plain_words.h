#pragma once
// What the server answers as requests, in sentences. Pure.

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include <string>

namespace esaas::api::cli {

/// Gives operations or entries of the audit the members `by`, a name in place of the id in the member `user`, and
/// `change`: what was asked, why, and what went wrong.
void add_plain_words(boost::json::array& items, const std::string& user);

}  // namespace esaas::api::cli

#pragma once
// The errors that proxies and gateways answer with themselves, as lines of HAProxy's configuration. They have the form
// of an engine's errors, so that its clients report the reason.

#include <string>
#include <string_view>

namespace esaas::haproxy {

/// The arguments of `http-request return` or `http-error`. The texts contain no quotes.
std::string error_reply(int status, std::string_view type, std::string_view reason);

/// Replaces HAProxy's HTML pages, except those of its HTTP parser, which cannot be changed. `self` and `server` name
/// this program and what is behind it.
std::string error_pages(std::string_view self, std::string_view server);

}  // namespace esaas::haproxy

#include "core/model/web_url.h"

#include <algorithm>

#include "core/base/url.h"

namespace esaas::model {
namespace {

std::unexpected<Error> wrong(std::string detail) { return fail(ErrorCode::kInvalidArgument, std::move(detail)); }

}  // namespace

Result<WebUrl> parse_web_url(std::string_view text) {
  WebUrl url;
  std::string_view rest = text;
  if (rest.starts_with("http://")) {
    rest.remove_prefix(7);
  } else if (rest.starts_with("https://")) {
    rest.remove_prefix(8);
    url.tls = true;
  } else {
    return wrong("must begin with http:// or https://");
  }
  if (!std::ranges::all_of(text, [](char c) { return c > ' ' && c < '\x7f' && c != '"' && c != '<' && c != '>'; })) {
    return wrong("contains a character that must be percent-encoded");
  }
  if (rest.contains('#')) return wrong("must not have a fragment");
  const auto slash = std::min(rest.find_first_of("/?"), rest.size());
  const std::string_view authority = rest.substr(0, slash);
  if (authority.contains('@')) return wrong("must not contain a user or password, because it is shown and logged");
  ESAAS_TRY(HostPort where, parse_host_port(authority));
  url.host = std::move(where.host);
  url.port = where.port != 0 ? where.port : url.tls ? 443 : 80;
  url.target = rest.substr(slash);
  if (!url.target.starts_with('/')) url.target.insert(0, "/");
  return url;
}

}  // namespace esaas::model

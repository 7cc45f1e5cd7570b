// The web console's files.

#include <algorithm>

#include "api/console/console.h"
#include "api/routes/handlers.h"
#include "api/routes/query.h"

namespace esaas::api {
namespace {

bool accepts_gzip(std::string encodings) {
  std::erase(encodings, ' ');
  const std::size_t at = encodings.find("gzip");
  if (at == std::string::npos) return false;
  const std::string item = encodings.substr(at, encodings.find(',', at) - at);
  return !item.contains(";q=") || item.find_first_of("123456789") != std::string::npos;
}

/// Anybody may have the page: it shows nothing before somebody signs in. It runs no script but its own, and no other
/// page may frame it.
Result<http::Response> console_file(const Call& call, std::string_view path, std::string_view cache_control) {
  ESAAS_CHECK(Query(call.target).done());
  const auto files = console::files();
  const auto file = std::ranges::find(files, path, &console::File::path);
  if (file == files.end()) return fail(ErrorCode::kNotFound, "there is no resource " + call.target.path);
  http::Response response;
  response.content_type = file->content_type;
  response.cache_control = cache_control;
  const bool is_compressed = accepts_gzip(call.request().accept_encoding);
  response.body = is_compressed ? file->gzip : file->bytes;
  if (is_compressed) response.headers.emplace_back("Content-Encoding", "gzip");
  response.headers.emplace_back("Vary", "Accept-Encoding");
  response.headers.emplace_back("Content-Security-Policy",
                                "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; "
                                "img-src 'self' data:; form-action 'none'; base-uri 'none'; frame-ancestors 'none'");
  response.headers.emplace_back("Referrer-Policy", "no-referrer");
  return response;
}

}  // namespace

Result<http::Response> get_console(Call& call) { return console_file(call, "index.html", "no-cache"); }

Result<http::Response> get_console_file(Call& call) {
  return console_file(call, "assets/" + call.parameters[0], "public, max-age=31536000, immutable");
}

}  // namespace esaas::api

#include "api/cli/session.h"

#include <unistd.h>

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <cstdlib>
#include <iostream>

#include "api/cli/yaml_text.h"
#include "api/config/secret_file.h"
#include "api/http/target.h"
#include "core/base/proto_json.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

Result<std::string> read_token(const std::string& file) {
  if (file.empty()) {
    return fail(ErrorCode::kInvalidArgument,
                "no token: give --token-file FILE or set ESAAS_TOKEN_FILE (the server writes the first one to "
                "admin-token in its data directory)",
                "token-file");
  }
  ESAAS_TRY(const std::string line, config::read_secret(file, "token-file"));
  std::string token = config::trimmed(line);
  if (token.find_first_of(" \t\r\n") != std::string::npos) {
    return fail(ErrorCode::kInvalidArgument, file + " contains no token", "token-file");
  }
  return token;
}

}  // namespace

Result<std::unique_ptr<Client>> Session::connect() const {
  ESAAS_TRY(const auto addresses, parse_servers(server));
  ESAAS_TRY(const auto token, read_token(token_file));
  return std::make_unique<Client>(addresses, token, ca_file);
}

Result<json::object> to_object(const Reply& reply) {
  auto value = parse_json(reply.body);
  if (!value || !value->is_object()) return fail(ErrorCode::kInternal, "the server's answer is not a JSON object");
  return std::move(value->get_object());
}

std::string Session::as_of(const std::string& target) const {
  if (at.empty()) return target;
  return target + (target.find('?') == std::string::npos ? "?at=" : "&at=") + http::percent_encode(at);
}

Result<json::object> Session::get(const std::string& target) const {
  ESAAS_TRY(const auto client, connect());
  ESAAS_TRY(auto reply, client->send({.target = as_of(target)}));
  ESAAS_TRY(const auto good, expect_success(std::move(reply)));
  return to_object(good);
}

Result<json::array> Session::list(const std::string& target, std::size_t limit) const {
  json::array items;
  std::string cursor;
  do {
    std::string page = target + (target.find('?') == std::string::npos ? "?" : "&");
    page += "limit=" + std::to_string(limit == 0 ? 500 : std::min<std::size_t>(limit - items.size(), 500));
    if (!cursor.empty()) page += "&cursor=" + http::percent_encode(cursor);
    ESAAS_TRY(auto answer, get(page));
    for (auto& item : answer["items"].as_array()) items.push_back(std::move(item));
    const auto* next = answer.if_contains("next_cursor");
    cursor = next == nullptr ? "" : std::string(next->as_string());
  } while (!cursor.empty() && (limit == 0 || items.size() < limit));
  return items;
}

Result<void> Session::walk(const std::string& target, const std::function<bool(json::array items)>& take) const {
  std::string page = target;
  while (true) {
    ESAAS_TRY(auto answer, get(page));
    const auto* next = answer.if_contains("next_cursor");
    const std::string cursor = next == nullptr ? "" : std::string(next->as_string());
    if (!take(std::move(answer["items"].as_array())) || cursor.empty()) return {};
    page = target + (target.find('?') == std::string::npos ? "?" : "&") + "cursor=" + http::percent_encode(cursor);
  }
}

int Session::print_list(const std::string& target, std::size_t limit, const std::vector<Column>& columns) const {
  return print_items(list(target, limit), columns);
}

void Session::print_data(const json::value& value) const {
  std::cout << (output == "yaml" ? to_yaml(value) : json::serialize(value) + "\n");
}

std::string Session::text_of(const json::array& items, const std::vector<Column>& columns) const {
  if (output == "csv") return csv(items, columns);
  // NO_COLOR is what people set who want none anywhere (no-color.org).
  const char* no_colour = std::getenv("NO_COLOR");
  const bool has_colours = ::isatty(STDOUT_FILENO) == 1 && (no_colour == nullptr || *no_colour == '\0');
  if (output != "wide") return table(items, columns, has_colours);
  return table(items, WideColumns(items, columns).columns, has_colours);
}

int Session::print_items(const Result<json::array>& items, const std::vector<Column>& columns) const {
  if (!items) return print_error(items.error());
  if (json) {
    print_data(*items);
  } else {
    std::cout << text_of(*items, columns);
  }
  return kSuccess;
}

int Session::print_object(const std::string& target, const std::vector<Column>& columns) const {
  auto object = get(target);
  if (!object) return print_error(object.error());
  if (json) {
    print_data(*object);
    return kSuccess;
  }
  leave_out_brief_holds(*object);
  if (output == "csv") {
    std::cout << csv({*object}, columns);
    return kSuccess;
  }
  std::string text;
  for (const auto& column : columns) text += field(*object, column);
  std::cout << (text.empty() ? "none\n" : text);
  return kSuccess;
}

std::string with_query(std::string path, const std::vector<std::pair<std::string, std::string>>& parameters) {
  char separator = '?';
  for (const auto& [name, value] : parameters) {
    if (value.empty()) continue;
    path += separator + name + "=" + http::percent_encode(value);
    separator = '&';
  }
  return path;
}

std::string cluster_path(const std::string& cluster, std::string_view rest) {
  return "/v1/clusters/" + http::percent_encode(cluster) + std::string(rest);
}

std::string operation_path(const std::string& operation, std::string_view rest) {
  return "/v1/operations/" + http::percent_encode(operation) + std::string(rest);
}

}  // namespace esaas::api::cli

#include "api/cli/session.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>

#include <cstdlib>
#include <iostream>
#include <sstream>
#include <utility>

#include "api/config/yaml_text.h"
#include "core/base/json_reading.h"
#include "core/base/proto_json.h"
#include "core/base/text.h"
#include "core/base/url.h"
#include "store/os/secret_file.h"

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
  ESAAS_TRY(const std::string line, store::read_secret(file, "token-file"));
  std::string token = std::string(trimmed(line));
  if (token.find_first_of(" \t\r\n") != std::string::npos) {
    return fail(ErrorCode::kInvalidArgument, file + " contains no token", "token-file");
  }
  return token;
}

/// NO_COLOR is what people set who want none anywhere (no-color.org).
bool wants_colours() {
  const char* no_colour = std::getenv("NO_COLOR");
  return no_colour == nullptr || *no_colour == '\0';
}

}  // namespace

Result<std::unique_ptr<Client>> Session::connect() const {
  ESAAS_TRY(const auto addresses, parse_servers(server));
  ESAAS_TRY(const auto token, read_token(token_file));
  auto client = std::make_unique<Client>(addresses, token, ca_file);
  use->server = true;
  client->prepare = [session = *this](Query& query) -> Result<void> {
    if (query.method != "GET") {
      if (!session.at.empty())
        return fail(ErrorCode::kInvalidArgument, "--at: past states are read-only", "at", "only_read");
      session.use->change = true;
    }
    query.target = with_query(query.target, {{"typed_age", session.ambiguous_age}});
    query.on_head = [&session, next = query.on_head](const Reply& head) {
      if (!head.warning.empty()) session.note("warning: " + head.warning);
      if (next) next(head);
    };
    return {};
  };
  return client;
}

void Session::note(const std::string& text) const {
  if (use->notes.insert(text).second) std::cerr << "esaas: " << text << "\n";
}

Result<json::object> to_object(const Reply& reply) {
  auto value = parse_json(reply.body);
  if (!value || !value->is_object()) return fail(ErrorCode::kInternal, "the server's answer is not a JSON object");
  return std::move(value->get_object());
}

std::string Session::as_of(const std::string& target) const {
  if (at.empty()) return target;
  use->at = true;
  return target + (target.find('?') == std::string::npos ? "?at=" : "&at=") + percent_encode(from_local_time(at));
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
    if (!cursor.empty()) page += "&cursor=" + percent_encode(cursor);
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
    page = target + (target.find('?') == std::string::npos ? "?" : "&") + "cursor=" + percent_encode(cursor);
  }
}

int Session::print_list(const std::string& target, std::size_t limit, const std::vector<Column>& columns) const {
  return print_items(list(target, limit), columns);
}

void Session::print_data(const json::value& value) const { std::cout << data_text(value); }

std::string Session::data_text(const json::value& value) const {
  const bool is_further = json && std::exchange(use->format, true);
  return output == "yaml" ? (is_further ? "---\n" : "") + config::to_yaml(value) : json::serialize(value) + "\n";
}

void Session::print_outcome(const json::value& answer, const std::string& sentence) const {
  std::cout << (json ? data_text(answer) : sentence + "\n");
}

Time wall_clock() { return std::chrono::floor<Duration>(std::chrono::system_clock::now()); }

std::optional<Terminal> Session::terminal() const {
  if (output == "wide") use->format = true;
  if (json || (!output.empty() && output != "table") || ::isatty(STDOUT_FILENO) == 0) return std::nullopt;
  ::winsize size{};
  const bool is_known = ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
  return Terminal{is_known ? size.ws_col : 80U, wall_clock(), wants_colours()};
}

std::string Session::prose(std::string_view lines) const {
  const auto screen = terminal();
  if (!screen) return std::string(lines) + (lines.ends_with('\n') ? "" : "\n");
  std::string text;
  std::istringstream stream(with_local_times(std::string(lines)));
  for (std::string line; std::getline(stream, line);) {
    const std::size_t indent = std::min(line.find_first_not_of(' '), line.size());
    if (indent == line.size()) text += '\n';
    for (const std::string& part : wrapped(line.substr(indent), screen->width - std::min(indent, screen->width - 1)))
      text.append(indent, ' ').append(part).append("\n");
  }
  return text;
}

std::string Session::text_of(const json::array& items, const std::vector<Column>& columns) const {
  const auto screen = terminal();
  std::vector<Column> shown = columns;
  std::erase_if(shown, [&](const Column& one) { return one.shown == (screen ? Shown::kInPipe : Shown::kOnTerminal); });
  if (screen) return terminal_table(items, shown, *screen);
  if (!json) use->format = true;
  if (output == "csv") return csv(items, shown);
  if (output != "wide") return table(items, shown);
  return table(items, WideColumns(items, shown).columns, ::isatty(STDOUT_FILENO) == 1 && wants_colours());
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

int Session::print_object(const std::string& target, const std::vector<Column>& columns, const Tables& tables) const {
  auto object = get(target);
  if (!object) return print_error(object.error());
  if (json) {
    print_data(*object);
    return kSuccess;
  }
  leave_out_brief_holds(*object);
  // A drill counts its documents at its end.
  if (json_at(*object, {"drill"}).is_object() && cell(*object, "drill.finished_at") == "-")
    object->at("drill").as_object().erase("documents");
  std::vector<Column> shown = columns;
  if (!terminal() && output != "wide")
    std::erase_if(shown, [](const Column& one) { return one.shown == Shown::kOnTerminal; });
  if (output == "csv") {
    use->format = true;
    std::cout << csv({*object}, shown);
    return kSuccess;
  }
  std::string text;
  for (const auto& column : shown) {
    const std::string lines = field(*object, column);
    if (lines.empty()) continue;
    const auto table = tables.find(column.path);
    text += table == tables.end() || !terminal()
                ? prose(lines)
                : std::string(column.head) + ":\n" + text_of(value_at(*object, column.path)->as_array(), table->second);
  }
  std::cout << (text.empty() ? "none\n" : text);
  return kSuccess;
}

std::string with_query(std::string path, const std::vector<std::pair<std::string, std::string>>& parameters) {
  char separator = path.contains('?') ? '&' : '?';
  for (const auto& [name, value] : parameters) {
    if (value.empty()) continue;
    path += separator + name + "=" + percent_encode(name == "from" || name == "to" ? from_local_time(value) : value);
    separator = '&';
  }
  return path;
}

std::string cluster_path(const std::string& cluster, std::string_view rest) {
  return "/v1/clusters/" + percent_encode(cluster) + std::string(rest);
}

std::string operation_path(const std::string& operation, std::string_view rest) {
  return "/v1/operations/" + percent_encode(operation) + std::string(rest);
}

}  // namespace esaas::api::cli

#include "reconcilers/engines/rest/error_lines.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <cstddef>
#include <optional>
#include <span>
#include <utility>

#include "core/base/text.h"
#include "reconcilers/engines/rest/json_log.h"

namespace esaas::es {
namespace {

constexpr std::size_t kLinesMax = 5;
constexpr std::size_t kCharactersMax = 300;
/// Exceptions that wrap each other on one line.
constexpr int kNestedMax = 16;
/// An error is not told again if it is among so many before it.
constexpr std::size_t kLinesCompared = 64;

/// How much a line tells of the end of its process. Of the highest kind that a log has, the last such line names the
/// cause.
enum class Kind : std::uint8_t {
  kNone,
  kHint,       ///< a shell's or a tool's complaint
  kError,      ///< logged as an error
  kException,  ///< the head of a stack trace
  kRefusal,    ///< the program says why it does not start
  kFatal,      ///< ends a process that runs too
};

struct Line {
  Kind kind = Kind::kNone;
  std::string text;
  std::string message;    ///< without class names
  bool is_cause = false;  ///< "Caused by: ..." of an exception before it
};

bool contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool skip(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

std::string_view trimmed(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

std::string shortened(std::string_view text) {
  std::size_t characters = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool begins_one = (static_cast<unsigned char>(text[at]) & 0xc0U) != 0x80U;
    if (begins_one && ++characters > kCharactersMax) return std::string(text.substr(0, at));
  }
  return std::string(text);
}

// ---- Java's exceptions ----

/// "java.net.BindException" at the front of `text`; empty when there is none.
std::string_view class_name(std::string_view text) {
  std::size_t size = 0;
  while (size < text.size() && (std::isalnum(static_cast<unsigned char>(text[size])) != 0 || text[size] == '.' ||
                                text[size] == '_' || text[size] == '$')) {
    ++size;
  }
  const std::string_view name = text.substr(0, size);
  const bool is_thrown = name.ends_with("Exception") || name.ends_with("Error");
  const bool ends = size == text.size() || text[size] == ':' || text[size] == '[';
  const bool is_class =
      contains(name, ".") || (!name.empty() && std::isupper(static_cast<unsigned char>(name[0])) != 0);
  return is_thrown && ends && is_class && name.size() > std::string_view("Exception").size() ? name
                                                                                             : std::string_view{};
}

/// What a class like this was thrown with says all.
bool says_nothing(std::string_view name) {
  constexpr std::array kNames = {
      std::string_view("StartupException"),       std::string_view("IllegalArgumentException"),
      std::string_view("IllegalStateException"),  std::string_view("RuntimeException"),
      std::string_view("ElasticsearchException"), std::string_view("SettingsException"),
      std::string_view("BindHttpException"),      std::string_view("BindTransportException"),
      std::string_view("UserException"),          std::string_view("CreationException"),
      std::string_view("NumberFormatException"),  std::string_view("Error")};
  return std::ranges::find(kNames, name) != kNames.end();
}

/// The text between a bracket and the one that closes it; all, when a line's end cut it off.
std::string_view within_brackets(std::string_view text) {
  int depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '[') ++depth;
    if (text[at] == ']' && --depth == 0) return text.substr(1, at - 1);
  }
  return text.substr(std::min<std::size_t>(1, text.size()));
}

/// "java.lang.IllegalArgumentException: unknown setting [a]" and "SettingsException[no]; nested: ..." without what the
/// reader does not need.
std::string message_of(std::string_view text, int depth = 0) {
  while (skip(text, "Caused by: ") || skip(text, "Likely root cause: ") || skip(text, "Suppressed: ")) {
  }
  if (skip(text, "Exception in thread \"")) text.remove_prefix(std::min(text.size(), text.find('"') + 2));
  std::string_view name = class_name(text);
  if (name.empty() || depth == kNestedMax) return std::string(trimmed(text));
  std::string_view rest = text.substr(name.size());
  name.remove_prefix(name.rfind('.') == std::string_view::npos ? 0 : name.rfind('.') + 1);
  std::string message;
  if (rest.starts_with('[')) {
    message = within_brackets(rest);
  } else if (skip(rest, ": ")) {
    message = message_of(rest, depth + 1);
  }
  if (message.empty()) return std::string(name);
  return says_nothing(name) ? message : std::string(name) + ": " + message;
}

/// "...; nested: BindException[Address already in use];" names the innermost one last.
std::string innermost_of(std::string_view text) {
  constexpr std::string_view kNested = "nested: ";
  const auto at = text.rfind(kNested);
  return at == std::string_view::npos ? std::string{} : message_of(text.substr(at + kNested.size()));
}

/// Of an exception that was told before.
bool is_cause(std::string_view text) {
  return text.starts_with("Caused by: ") || text.starts_with("Likely root cause: ") || text.starts_with("Suppressed: ");
}

bool is_exception(std::string_view text) {
  return is_cause(text) || text.starts_with("Exception in thread \"") || !class_name(text).empty();
}

// ---- Lines ----

/// "[2026-12-19T00:05:47,952][WARN ][o.e.b.X] [n1] text": the level and the text. 7.x writes "[n1] " first in a line of
/// its own form too.
struct Logged {
  std::string_view level;
  std::string_view text;
};
std::optional<Logged> as_logged(std::string_view line) {
  if (line.size() < 30 || line[0] != '[' || std::isdigit(static_cast<unsigned char>(line[1])) == 0) return std::nullopt;
  const auto first = line.find("][");
  if (first == std::string_view::npos) return std::nullopt;
  const std::string_view rest = line.substr(first + 2);
  const auto second = rest.find(']');
  const auto third = rest.find(']', second + 1);
  if (second == std::string_view::npos || third == std::string_view::npos) return std::nullopt;
  std::string_view text = trimmed(rest.substr(third + 1));
  if (text.starts_with('[')) text = trimmed(text.substr(std::min(text.size(), text.find(']') + 1)));
  return Logged{.level = trimmed(rest.substr(0, second)), .text = text};
}

bool says_started(std::string_view line) {
  const auto logged = as_logged(line);
  return logged && logged->level == "INFO" && (logged->text == "started" || logged->text.starts_with("started {"));
}

/// Mesos writes into the same files: "E1219 00:03:47.396221   123 fetcher.cpp:615] EXIT with status 1: Failed to fetch
/// ..."
struct OfMesos {
  bool is_error = false;
  std::string_view text;
};
std::optional<OfMesos> as_of_mesos(std::string_view line) {
  const auto is_digit = [](char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0; };
  const bool is_logged = line.size() > 6 && contains("IWEF", line.substr(0, 1)) && line[5] == ' ' &&
                         std::ranges::all_of(line.substr(1, 4), is_digit);
  if (!is_logged) return std::nullopt;
  const auto place = line.find("] ");
  std::string_view text = place == std::string_view::npos ? std::string_view{} : line.substr(place + 2);
  if (skip(text, "EXIT with status ")) text.remove_prefix(std::min(text.size(), text.find(": ") + 2));
  return OfMesos{.is_error = line[0] == 'E' || line[0] == 'F', .text = text};
}

bool is_noise(std::string_view line) {
  constexpr std::array kStarts = {std::string_view("Refer to the log for complete error details."),
                                  std::string_view("For complete error details, refer to the log"),
                                  std::string_view("ERROR: Elasticsearch did not exit normally"),
                                  std::string_view("ERROR: Elasticsearch died while starting up"),
                                  std::string_view("ERROR: Elasticsearch exited unexpectedly"),
                                  std::string_view("WARNING: "),
                                  std::string_view("at "),
                                  std::string_view("... ")};
  if (const auto told = as_of_mesos(line)) return !told->is_error;
  return line.empty() || line.starts_with("Command exited with status") ||
         contains(line, "uncaught exception in thread [") ||
         std::ranges::any_of(kStarts, [line](std::string_view start) { return line.starts_with(start); });
}

bool ends_a_process(std::string_view line) {
  return contains(line, "java.lang.OutOfMemoryError") || line.starts_with("Terminating due to ") ||
         line.starts_with("#  SIG") || line.starts_with("#  Internal Error");
}

/// Kibana's own log: `{"type":"log","tags":["fatal","root"],"message":"Port 5601 is already in use."}`
std::string_view fatal_message(std::string_view line) {
  constexpr std::string_view kMember = "\"message\":\"";
  const auto at = line.find(kMember);
  if (!line.starts_with('{') || !contains(line, "\"tags\":[\"fatal\"") || at == std::string_view::npos) return {};
  line.remove_prefix(at + kMember.size());
  return line.substr(0, line.find('"'));
}

bool is_refusal(std::string_view line) {
  constexpr std::array kStarts = {std::string_view("ERROR: "),
                                  std::string_view("Error: "),
                                  std::string_view("Unrecognized "),
                                  std::string_view("Could not reserve enough space"),
                                  std::string_view("Invalid maximum heap size"),
                                  std::string_view("Invalid initial heap size"),
                                  std::string_view("Initial heap size set to"),
                                  std::string_view("the minimum required Java version"),
                                  std::string_view("[ALERT]"),
                                  std::string_view("FATAL ")};
  return std::ranges::any_of(kStarts, [line](std::string_view start) { return line.starts_with(start); }) ||
         !fatal_message(line).empty();
}

bool complains(std::string_view line) {
  constexpr std::array kWords = {std::string_view("No such file"), std::string_view("not found"),
                                 std::string_view("annot "),       std::string_view("ermission denied"),
                                 std::string_view("rror"),         std::string_view("ailed"),
                                 std::string_view("No space left")};
  return std::ranges::any_of(kWords, [line](std::string_view word) { return contains(line, word); });
}

Kind kind_of(std::string_view line) {
  if (ends_a_process(line)) return Kind::kFatal;
  if (const auto logged = as_logged(line)) {
    return logged->level == "ERROR" || logged->level == "FATAL" ? Kind::kError : Kind::kNone;
  }
  if (is_exception(line)) return Kind::kException;
  if (is_refusal(line) || as_of_mesos(line)) return Kind::kRefusal;
  return complains(line) ? Kind::kHint : Kind::kNone;
}

std::string text_of(Kind kind, std::string_view line) {
  if (kind == Kind::kException || kind == Kind::kFatal) {
    skip(line, "#");
    return message_of(trimmed(line));
  }
  if (const auto logged = as_logged(line)) return std::string(logged->text);
  if (const auto told = as_of_mesos(line)) return std::string(told->text);
  if (const auto message = fatal_message(line); !message.empty()) return std::string(message);
  // HAProxy: "[ALERT]    (5434) : config : parsing [haproxy.cfg:3] : ..."
  if (skip(line, "[ALERT]")) line.remove_prefix(std::min(line.size(), line.find(" : ") + 3));
  while (skip(line, "ERROR: ") || skip(line, "Error: ") || skip(line, "FATAL ") || skip(line, "{ ")) {
    line = trimmed(line);
  }
  return std::string(line);
}

/// The errors of the last start, in their order, each told once.
class Errors {
 public:
  void take(std::string_view line) {
    if (says_started(line)) {
      lines_.clear();
      started_ = true;
      return;
    }
    // From 8.x on the exception is on the line that announces it.
    constexpr std::string_view kBooting = "fatal exception while booting Elasticsearch ";
    if (contains(line, kBooting)) line.remove_prefix(line.find(kBooting) + kBooting.size());
    const bool is_numbered = line.starts_with('[') || line.starts_with("bootstrap check failure [");
    const bool is_check = in_checks_ && is_numbered && contains(line, "]: ");
    in_checks_ = is_check || contains(line, "bootstrap checks failed");
    if (in_checks_ && !is_check) return;
    // From 5.0 on these are refused without a name; a line before has it: "index.number_of_shards" : "2"
    if (line.starts_with("\"index.")) {
      index_settings_ += (index_settings_.empty() ? ": " : ", ") + std::string(line.substr(1, line.find('"', 1) - 1));
    }
    if (is_noise(line)) return;
    const Kind kind = is_check ? Kind::kRefusal : kind_of(line);
    if (kind == Kind::kNone || (started_ && kind != Kind::kFatal)) return;
    Line found{.kind = kind, .text = shortened(line), .message = text_of(kind, line), .is_cause = is_cause(line)};
    if (const auto at = found.message.find("]: "); is_check && at != std::string::npos) found.message.erase(0, at + 3);
    const bool is_told = std::ranges::any_of(
        std::span(lines_).last(std::min(lines_.size(), kLinesCompared)),
        [&](const Line& one) { return one.kind >= found.kind && contains(one.text, found.message); });
    if (is_told) return;
    if (is_check) ++checks_;
    lines_.push_back(std::move(found));
  }

  [[nodiscard]] ErrorLines told() const {
    ErrorLines result;
    if (lines_.empty()) return result;
    const Kind worst = std::ranges::max_element(lines_, {}, &Line::kind)->kind;
    result.why = shortened(cause(worst));
    for (const Line& line : lines_) {
      if (line.kind != Kind::kHint || worst == Kind::kHint) result.lines.push_back(line.text);
    }
    if (result.lines.size() > kLinesMax) result.lines.erase(result.lines.begin(), result.lines.end() - kLinesMax);
    return result;
  }

 private:
  /// Of refusals the first tells why, and what follows that it is over; of all else the last.
  [[nodiscard]] std::string cause(Kind worst) const {
    const auto tells = [worst](const Line& line) { return line.kind == worst && !line.is_cause; };
    if (worst == Kind::kRefusal && checks_ == 0) return std::ranges::find_if(lines_, tells)->message;
    if (worst == Kind::kRefusal) return all_checks();
    const auto last = std::find_if(lines_.rbegin(), lines_.rend(), tells);
    if (last == lines_.rend()) return lines_.back().message;
    std::string why = last->message;
    std::string root = innermost_of(last->text);
    for (auto after = last.base(); after != lines_.end() && after->is_cause; ++after) {
      if (!after->text.starts_with("Suppressed: ")) root = after->message;
    }
    const bool adds = !root.empty() && !root.starts_with("For input string: ") && !contains(why, root);
    return adds ? why + " (" + root + ")" : why + index_settings_;
  }

  [[nodiscard]] std::string all_checks() const {
    std::string why;
    for (const Line& line : lines_) {
      if (line.kind == Kind::kRefusal) why += (why.empty() ? "" : "; ") + line.message;
    }
    return why;
  }

  std::vector<Line> lines_;
  std::string index_settings_;
  std::size_t checks_ = 0;
  bool started_ = false;
  bool in_checks_ = false;
};

/// "https://user:secret@host/" as "https://***@host/", also where a slash is escaped in JSON.
std::string without_credentials(std::string text) {
  for (const std::string_view begin : {"://", ":\\/\\/"}) {
    for (std::size_t at = text.find(begin); at != std::string::npos; at = text.find(begin, at)) {
      at += begin.size();
      const std::size_t end = text.find_first_of("/\\ \"'<>?#", at);
      const std::size_t host = std::string_view(text).substr(at, end - at).rfind('@');
      if (host != std::string::npos && host > 0) text.replace(at, host, "***");
    }
  }
  return text;
}

}  // namespace

std::string printable(std::string_view line) {
  std::string text;
  text.reserve(line.size());
  for (std::size_t at = 0; at < line.size(); ++at) {
    const auto byte = static_cast<unsigned char>(line[at]);
    if (byte == 0x1b && at + 1 < line.size() && line[at + 1] == '[') {
      for (at += 2; at < line.size() && (line[at] < '@' || line[at] > '~');) ++at;
    } else if (byte == '\t') {
      text += ' ';
    } else if (byte >= 0x20 && byte != 0x7f) {
      text += line[at];
    }
  }
  return to_valid_utf8(without_credentials(std::move(text)));
}

ErrorLines error_lines(std::string_view text) {
  const std::string plain = in_plain_layout(text);
  text = plain;
  Errors errors;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    errors.take(trimmed(printable(text.substr(0, end))));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return errors.told();
}

}  // namespace esaas::es

#pragma once
// What the command line prints: tables for people, JSON for machines, errors as sentences. Pure but for `print_error`.

#include <boost/json/object.hpp>

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace esaas::api::cli {

/// How a command ended, for scripts.
enum ExitCode : int {
  kSuccess = 0,
  kOperationFailed = 1,  ///< the operation that was waited for failed or was cancelled
  kUsage = 2,            ///< the command line is wrong
  kRefused = 3,          ///< the server said no, with a reason
  kNoServer = 4,         ///< no server, or it failed
  kWaitEnded = 5,        ///< --timeout was over before the operation
};

/// A terminal has little room and is read by a person; scripts rely on what a pipe gets. `-o wide` is as in a pipe.
enum class Shown : std::uint8_t { kAlways, kInPipe, kOnTerminal };

/// One column: its head, and where its value is ("health.status"); a missing value is "-".
struct Column {
  std::string_view head;
  std::string_view path;
  Shown shown = Shown::kAlways;
};

/// Null when it is missing.
const boost::json::value* value_at(const boost::json::object& item, std::string_view path);

/// The value as one cell of text: no quotes, no line breaks; lists with commas, objects as "name=data count=3".
std::string cell(const boost::json::object& item, std::string_view path);

/// The same, but the lines of a text after its first stand below it as a list.
std::string paragraph(const boost::json::object& item, std::string_view path);

/// "head: value" as a line; objects and sentences in a list have a line each below it. Empty when there is nothing.
std::string field(const boost::json::object& item, const Column& column);

/// Gives each item the member `brief` with the text of `member`, as far as a line of a table has room for it.
void add_brief(boost::json::array& items, std::string_view member, std::string_view brief);

/// Takes out of an object's holds those that have only begun: waits of a moment are part of all that is done.
void leave_out_brief_holds(boost::json::object& holder, std::string_view member = "holds");

/// Lines of aligned columns with a head; "none" when there are no items. With `has_colours` health and failures stand
/// out.
std::string table(const boost::json::array& items, const std::vector<Column>& columns, bool has_colours = false);

/// The escape sequence for a cell that is a health or an outcome; empty for all others.
std::string_view colour_of(std::string_view cell);

/// The same lines for a spreadsheet: RFC 4180, and no cell is run as a formula.
std::string csv(const boost::json::array& items, const std::vector<Column>& columns);

/// The columns, and behind them one for each member besides that has a value in some item.
struct WideColumns {
  explicit WideColumns(const boost::json::array& items, std::vector<Column> first);
  std::deque<std::string> texts;  ///< that the columns point into
  std::vector<Column> columns;
};

/// "scale: ... (field count, rule range)" as it goes to standard error.
std::string error_text(const Error& error);
/// Prints it and gives the exit code.
int print_error(const Error& error);

}  // namespace esaas::api::cli

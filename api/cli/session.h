#pragma once
// Session: what all client commands share: where the server is, who asks, and how to print. Filled by the options that
// precede the command.

#include <boost/json/object.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/cli/client.h"
#include "api/cli/output.h"
#include "api/cli/terminal_table.h"
#include "core/base/result.h"
#include "core/base/time.h"

namespace esaas::api::cli {

struct Session {
  std::string server = "http://127.0.0.1:9080";
  std::string token_file;
  std::string ca_file;
  bool json = false;
  std::string output;              ///< csv, yaml, or wide: every member; empty: a table
  std::string at;                  ///< a seq or a time: what is read is as it was then; empty: as it is
  std::string ambiguous_age = {};  ///< as it was typed, for the server to judge

  /// What the command has made use of, so that a flag without effect can be reported. Copies of a session share it.
  struct Use {
    bool server = false;
    bool change = false;
    bool at = false;
    bool format = false;
    std::set<std::string> notes;
  };
  std::shared_ptr<Use> use = std::make_shared<Use>();

  /// Prints a line on standard error, once.
  void note(const std::string& text) const;
  /// "--limit has no effect with --count"
  void no_effect(const std::string& flag, const std::string& why) const { note(flag + " has no effect " + why); }

  /// A client with the token of the file. kInvalidArgument: a bad URL, or a file that cannot be read.
  [[nodiscard]] Result<std::unique_ptr<Client>> connect() const;

  /// The target with `at`.
  [[nodiscard]] std::string as_of(const std::string& target) const;

  /// GET, as of `at`, and its JSON object.
  [[nodiscard]] Result<boost::json::object> get(const std::string& target) const;
  /// Follows next_cursor until `limit` items are there (0: all). The objects of "items".
  [[nodiscard]] Result<boost::json::array> list(const std::string& target, std::size_t limit) const;

  /// All pages of a list, each as long as the server makes them. `take` is given the items of each, and answers whether
  /// it wants the next one.
  [[nodiscard]] Result<void> walk(const std::string& target,
                                  const std::function<bool(boost::json::array items)>& take) const;

  /// For `json`: as a line of JSON, or as YAML.
  void print_data(const boost::json::value& value) const;
  /// The same as text. In YAML each value after the first begins a new document.
  [[nodiscard]] std::string data_text(const boost::json::value& value) const;
  /// The answer for `json`, otherwise the sentence.
  void print_outcome(const boost::json::value& answer, const std::string& sentence) const;
  /// Where a table is printed for a person. Nothing: to a pipe or a file, or in another format.
  [[nodiscard]] std::optional<Terminal> terminal() const;
  /// Sentences, with a line break at the end. For a terminal they are wrapped, and have local times.
  [[nodiscard]] std::string prose(std::string_view lines) const;
  /// The items as `output` has them.
  [[nodiscard]] std::string text_of(const boost::json::array& items, const std::vector<Column>& columns) const;
  /// Prints a list as that, or as JSON.
  int print_items(const Result<boost::json::array>& items, const std::vector<Column>& columns) const;
  /// GET of a list, printed as a table, or as JSON.
  int print_list(const std::string& target, std::size_t limit, const std::vector<Column>& columns) const;
  /// By the path of a list within an object: its columns at a terminal.
  using Tables = std::map<std::string_view, std::vector<Column>>;
  /// GET of an object, printed as "name: value" lines of these columns, or as JSON.
  int print_object(const std::string& target, const std::vector<Column>& columns, const Tables& tables = {}) const;
};

Time wall_clock();

/// "/v1/audit" and {"user", "x"}, {"text", ""} become "/v1/audit?user=x": empty values are left out.
std::string with_query(std::string path, const std::vector<std::pair<std::string, std::string>>& parameters);

/// The path with the names encoded.
std::string cluster_path(const std::string& cluster, std::string_view rest = {});
std::string operation_path(const std::string& operation, std::string_view rest = {});

/// The reply's body as an object. kInternal when it is none.
Result<boost::json::object> to_object(const Reply& reply);

}  // namespace esaas::api::cli

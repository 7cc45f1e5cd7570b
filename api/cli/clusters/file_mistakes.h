#pragma once
// FileMistakes: all that is wrong with the requests of a file, each with its line. The server names one mistake at a
// time. So what it names is taken out, and it is asked again with a dry run, until it has no more to say.

#include <boost/json/object.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "api/cli/data_file.h"
#include "api/config/yaml_text.h"
#include "core/base/result.h"

namespace esaas::api::cli {

/// The member `in_body` of a request stands at `in_file`. Empty paths are the whole of each.
struct PlaceInFile {
  std::string in_file = {};
  std::string in_body = {};
};

struct Mistake {
  std::size_t line = 0;  ///< 0: it is of no part of the file
  Error error;           ///< with the field as the file has it
};

/// Not of the server, the way to it or the token.
bool is_of_the_request(const Error& error);

class FileMistakes {
 public:
  /// Changes nothing, and refuses with the field of the body.
  using Check = std::function<Result<void>(const boost::json::object&)>;

  /// `file` outlives it.
  explicit FileMistakes(const DataFile& file) : file_(file) {}

  /// Adds `first`, with which the body was refused, and those behind it. Leaves the body without them.
  void find(Error first, boost::json::object& body, const PlaceInFile& place, const Check& check);
  /// 0: the file has no such path, nor one above it.
  std::size_t line_of(std::string path);

  /// One error for all: a line of text for each mistake, in the order of the file. Precondition: there is one.
  [[nodiscard]] Error as_one() const;

  std::vector<Mistake> found;

 private:
  const config::Lines& lines();

  const DataFile& file_;
  std::optional<config::Lines> lines_;  // read at the first mistake
};

}  // namespace esaas::api::cli

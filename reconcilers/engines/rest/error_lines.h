#pragma once
// The last words of a task: what the end of its log says of why it ended. Knows the console output of Elasticsearch 2.x
// to 7.x and its plugin tool, Java's own errors, HAProxy's and Kibana's. Pure, thread-safe.

#include <string>
#include <string_view>
#include <vector>

namespace esaas::es {

struct ErrorLines {
  /// What names the cause, without Java's class names where they say nothing; empty: the log tells of none.
  std::string why;
  std::vector<std::string> lines;  ///< the last errors, oldest first; at most 5
};

/// Of an Elasticsearch that had started only what ends a process counts: its log holds errors that it survived. All is
/// valid UTF-8 without control characters, and each text has at most 300 characters.
ErrorLines error_lines(std::string_view text);

/// Without escape sequences, control characters and the credentials in URLs, and in valid UTF-8. A tab is a space.
std::string printable(std::string_view line);

}  // namespace esaas::es

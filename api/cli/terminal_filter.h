#pragma once
// TerminalFilter: while it lives, nothing that is written to a stream can command a terminal. Reasons, labels and logs
// are other people's text, and too many places print them to clean each. Control characters, and those that reverse the
// direction of text, become spaces. Line ends, tabs and the colours of tables pass. Not thread-safe.

#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

namespace esaas::api::cli {

class TerminalFilter final : public std::streambuf {
 public:
  explicit TerminalFilter(std::ostream& stream) : stream_(stream), target_(stream.rdbuf(this)) {}
  ~TerminalFilter() override;
  TerminalFilter(const TerminalFilter&) = delete;
  TerminalFilter& operator=(const TerminalFilter&) = delete;

  /// Writes a sequence of our own past the stream's filter, if it has one.
  static void write_raw(std::ostream& stream, std::string_view sequence);

 private:
  int_type overflow(int_type c) override;
  std::streamsize xsputn(const char* text, std::streamsize count) override;
  int sync() override { return target_->pubsync(); }
  bool pass_on(bool is_last);

  std::ostream& stream_;
  std::streambuf* target_;
  std::string pending_;  // the start of a sequence that the next write decides
};

}  // namespace esaas::api::cli

#include "api/cli/terminal_filter.h"

#include <gtest/gtest.h>

#include <sstream>

namespace esaas::api::cli {
namespace {

/// The same whether it is written at once or byte by byte.
std::string filtered(const std::string& text) {
  std::ostringstream whole;
  std::ostringstream bytes;
  {
    const TerminalFilter one(whole);
    const TerminalFilter other(bytes);
    whole << text;
    for (const char c : text) bytes.put(c);
  }
  EXPECT_EQ(whole.str(), bytes.str());
  return whole.str();
}

TEST(TerminalFilter, NothingMovesTheCursorOrReordersALine) {
  EXPECT_EQ(filtered("x\x1b[2Jy\x1b]0;title\a\rz\b\x7f"), "x [2Jy ]0;title  z  ");
  EXPECT_EQ(filtered("a\u009b2Jb\u202ec\u202c"), "a 2Jb c ");
  EXPECT_EQ(filtered("end\x1b[3"), "end [3");
}

TEST(TerminalFilter, TextLineEndsAndTheColoursOfTablesPass) {
  const std::string text = "\x1b[32mgreen\x1b[0m\t搜索 é € \u00a0…\r\n\n";
  EXPECT_EQ(filtered(text), text);
}

TEST(TerminalFilter, OurOwnSequencesPassBesideIt) {
  std::ostringstream stream;
  {
    const TerminalFilter filter(stream);
    TerminalFilter::write_raw(stream, "\x1b[H");
    stream << "\x1b[H";
  }
  EXPECT_EQ(stream.str(), "\x1b[H [H");
}

}  // namespace
}  // namespace esaas::api::cli

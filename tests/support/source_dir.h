#pragma once
// Where the project's sources stand: what tests read beside them.

#include <string>

namespace esaas::test {

/// Absolute. A function and not a macro, so that compilers' results stay good when the project stands elsewhere.
const std::string& source_dir();

/// The path of another test program of this build.
std::string test_program(const std::string& name);

}  // namespace esaas::test

// Runs each fuzz target over every file of its corpus: what once broke stays mended.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "tests/support/source_dir.h"

#define ESAAS_FUZZ_TARGET(name) extern "C" int fuzz_##name(const std::uint8_t* data, std::size_t size);
#include "tests/fuzz/targets.inc"
#undef ESAAS_FUZZ_TARGET

namespace {

struct FuzzTarget {
  const char* name;
  int (*function)(const std::uint8_t* data, std::size_t size);

  void run(const std::string& input) const {
    function(reinterpret_cast<const std::uint8_t*>(input.data()), input.size());
  }
};

constexpr FuzzTarget kFuzzTargets[] = {
#define ESAAS_FUZZ_TARGET(name) {#name, fuzz_##name},
#include "tests/fuzz/targets.inc"
#undef ESAAS_FUZZ_TARGET
};

std::vector<std::filesystem::path> corpus_files(const FuzzTarget& target) {
  std::vector<std::filesystem::path> files;
  const std::string corpus = esaas::test::source_dir() + "/tests/fuzz/corpus/" + target.name;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(corpus)) {
    if (entry.is_regular_file()) files.push_back(entry.path());
  }
  std::ranges::sort(files);
  return files;
}

std::string read(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

class FuzzCorpus : public testing::TestWithParam<FuzzTarget> {};

TEST_P(FuzzCorpus, EveryInputIsTakenOrRefusedCleanly) {
  const auto files = corpus_files(GetParam());
  ASSERT_FALSE(files.empty());
  for (const auto& path : files) {
    SCOPED_TRACE(path.string());
    GetParam().run(read(path));
  }
}

TEST_P(FuzzCorpus, EveryInputCutInHalfIsTakenOrRefusedCleanly) {
  for (const auto& path : corpus_files(GetParam())) {
    SCOPED_TRACE(path.string());
    const std::string input = read(path);
    GetParam().run(input.substr(0, input.size() / 2));
    GetParam().run(input.substr(input.size() / 2));
  }
}

INSTANTIATE_TEST_SUITE_P(All, FuzzCorpus, testing::ValuesIn(kFuzzTargets),
                         [](const auto& target) { return std::string(target.param.name); });

}  // namespace

#pragma once
// The command line against a whole API, with a folder for the files that it is given.

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "tests/api/run_words.h"
#include "tests/api/test_api.h"

namespace esaas::api::cli {

class CliFiles : public ::testing::Test {
 protected:
  CliFiles() {
    char pattern[] = "/tmp/esaas-files-XXXXXX";
    folder_ = ::mkdtemp(pattern);
    write("token", api_.admin_token + "\n");
  }
  ~CliFiles() override { std::filesystem::remove_all(folder_); }

  std::string write(const std::string& name, const std::string& text) {
    std::ofstream(folder_ / name) << text;
    return (folder_ / name).string();
  }

  Ran esaas(std::vector<std::string> words) {
    words.insert(words.begin(), {"--server", "http://127.0.0.1:" + std::to_string(api_.server().port()), "--token-file",
                                 (folder_ / "token").string()});
    return run_words(std::move(words));
  }

  Ran apply(const std::string& yaml, std::vector<std::string> more = {"--yes"}) {
    more.insert(more.begin(), {"apply", "-f", write("clusters.yaml", yaml)});
    return esaas(std::move(more));
  }

  TestApi api_;
  std::filesystem::path folder_;
};

}  // namespace esaas::api::cli

// read_lag CONFIG: answers each line "KAFKA GROUP TOPIC..." of its input with one line.

#include <iostream>
#include <iterator>
#include <sstream>

#include "api/config/load.h"
#include "reconcilers/runtime/kafka/lag.h"

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  const auto config = esaas::api::config::load(argv[1], {});
  if (!config) return 2;
  esaas::kafka::LagReader reader(config->kafkas);
  for (std::string line, kafka, group; std::getline(std::cin, line); std::cout << '\n' << std::flush) {
    std::istringstream words(line);
    words >> kafka >> group;
    const std::vector<std::string> topics(std::istream_iterator<std::string>{words}, {});
    const auto lag = reader.read(kafka, group, topics, std::chrono::seconds{3});
    if (!lag) {
      std::cout << name_of(lag.error().code) << ": " << lag.error().detail;
      continue;
    }
    std::cout << "lag " << lag->lag << " end " << lag->end_offsets << " committed " << lag->committed_offsets
              << " partitions " << lag->partitions.size();
    for (const std::string& topic : lag->unknown_topics) std::cout << " unknown " << topic;
  }
}

#pragma once
// Local clocks of 2027, from the laws and not from the time zone database.

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/model/campaign.pb.h"

namespace esaas::simulation {

struct Zone {
  std::string name;
  std::chrono::minutes usual;    ///< ahead of UTC in January and December
  std::chrono::minutes between;  ///< from the first change to the second
  Time first_change;
  Time second_change;
};
/// Berlin, New York, and Lord Howe, whose clocks move by half an hour and in the other direction.
const std::vector<Zone>& zones();

struct Window {
  std::uint8_t days = 0x7f;  ///< Monday is the lowest bit
  std::chrono::minutes from;
  std::chrono::minutes length;
};

struct Hours {
  const Zone* zone = nullptr;
  std::vector<Window> windows;

  [[nodiscard]] bool contains(Time time) const;
  [[nodiscard]] model::Windows as_request() const;
};

}  // namespace esaas::simulation

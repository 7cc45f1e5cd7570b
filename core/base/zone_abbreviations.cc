#include "core/base/zone_abbreviations.h"

#include <map>

namespace esaas {

std::vector<std::string> zones_abbreviated(std::string_view name) {
  static const std::map<std::string_view, std::vector<std::string>> kZones{
      {"ACT", {"Australia/Darwin", "America/Rio_Branco", "Australia/Canberra"}},
      {"AET", {"Australia/Sydney", "Australia/Brisbane"}},
      {"ART", {"Africa/Cairo", "America/Argentina/Buenos_Aires"}},
      {"AST", {"America/Anchorage", "America/Halifax", "Asia/Riyadh"}},
      {"BST", {"Asia/Dhaka", "Europe/London"}},
      {"CST", {"America/Chicago", "Asia/Shanghai", "America/Havana"}},
      {"ECT", {"Europe/Paris", "America/Guayaquil"}},
      {"EST", {"America/Panama", "America/New_York"}},
      {"IST", {"Asia/Kolkata", "Asia/Jerusalem", "Europe/Dublin"}},
      {"MIT", {"Pacific/Apia", "Pacific/Marquesas"}},
      {"MST", {"America/Phoenix", "America/Denver", "Asia/Kuala_Lumpur"}},
      {"NST", {"Pacific/Auckland", "America/St_Johns"}},
      {"PST", {"America/Los_Angeles", "Asia/Manila"}},
      {"SST", {"Pacific/Guadalcanal", "Asia/Singapore", "Pacific/Pago_Pago"}},
  };
  const auto found = kZones.find(name);
  return found == kZones.end() ? std::vector<std::string>() : found->second;
}

}  // namespace esaas

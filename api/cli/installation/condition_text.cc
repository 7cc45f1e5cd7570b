#include "api/cli/installation/condition_text.h"

#include <iostream>

#include "api/cli/commands.h"
#include "core/base/json_reading.h"

namespace esaas::api::cli {

int print_conditions(const Session& session, const Result<boost::json::array>& items, std::string_view noun,
                     const std::vector<Column>& columns) {
  if (!items || session.json || !session.output.empty()) return session.print_items(items, columns);
  for (const auto& item : *items) {
    const auto& one = item.as_object();
    const auto part = [&](const char* before, const char* name) {
      return one.contains(name) ? before + cell(one, name) : "";
    };
    std::string subject = part(" of cluster ", "cluster");
    if (!string_at(one, {"subject", "name"}).empty())
      subject = " of " + cell(one, "subject.kind") + " " + cell(one, "subject.name");
    const bool is_finding = one.contains("check");
    std::cout << session.prose(cell(one, is_finding ? "check" : "type") + subject + part(", ", "node") +
                               part(", ", "operation") + part(": ", "severity") + part(" since ", "since") +
                               part("\n  ", is_finding ? "problem" : "message"))
              << part("  Remedy: ", "remedy") << part("\n    ", "command") << "\n\n";
  }
  std::cout << items->size() << " " << noun << (items->size() == 1 ? "\n" : "s\n");
  return kSuccess;
}

}  // namespace esaas::api::cli

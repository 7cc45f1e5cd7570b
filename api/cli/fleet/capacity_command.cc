// esaas capacity

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <iostream>
#include <memory>

#include "api/cli/commands.h"
#include "api/cli/unit_text.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

struct CapacityOptions {
  std::uint32_t cpus_milli = 0, mem_mib = 0, disk_mib = 0;
};

/// The first page, with the agents of all.
Result<json::object> read_capacity(const Session& session, const CapacityOptions& options) {
  const auto given = [](std::uint32_t amount) { return amount == 0 ? std::string() : std::to_string(amount); };
  const std::string target = with_query("/v1/capacity", {{"limit", "1000"},
                                                         {"cpus_milli", given(options.cpus_milli)},
                                                         {"mem_mib", given(options.mem_mib)},
                                                         {"disk_mib", given(options.disk_mib)}});
  ESAAS_TRY(json::object capacity, session.get(target));
  json::value cursor = capacity["next_cursor"];
  capacity.erase("next_cursor");
  while (cursor.is_string()) {
    ESAAS_TRY(json::object page, session.get(target + "&cursor=" + percent_encode(cursor.get_string())));
    json::array& items = capacity["items"].as_array();
    items.insert(items.end(), page["items"].as_array().begin(), page["items"].as_array().end());
    cursor = page["next_cursor"];
  }
  return capacity;
}

std::string amount_of(const json::object& object, const std::string& path) { return human_cell(object, path, Time{}); }

/// Not rounded, since it is typed into a command next.
std::string exact_size(const json::object& object, const std::string& path) {
  const auto mib = value_at(object, path)->to_number<std::uint64_t>();
  // Kubernetes does not say how much a storage class has, and the API gives a size that no disk reaches.
  if (mib > UINT32_MAX / 2) return "any";
  return mib % 1024 == 0 ? fmt::format("{}GiB", mib / 1024) : fmt::format("{}MiB", mib);
}

std::string size_in(const json::object& object, const std::string& member) {
  return fmt::format("{} CPU, {} memory, {} disk", amount_of(object, member + ".cpus_milli"),
                     exact_size(object, member + ".mem_mib"), exact_size(object, member + ".disk_mib"));
}

/// Three amounts to a cell, so that all of them fit into 80 columns.
std::string for_terminal(const Session& session, const json::object& capacity) {
  json::array rows = capacity.at("items").as_array();
  json::object& all = rows.emplace_back(json::object{{"hostname", "all"}}).as_object();
  for (const char* member : {"total", "reserved", "free", "more_nodes"}) all[member] = capacity.at(member);
  for (json::value& value : rows) {
    json::object& row = value.as_object();
    for (const auto& [name, member] :
         {std::pair{"cpu", ".cpus_milli"}, {"memory", ".mem_mib"}, {"disk", ".disk_mib"}}) {
      const auto of = [&, end = std::string(member)](const std::string& share) { return amount_of(row, share + end); };
      row[name] = fmt::format("{}/{}/{}", of("total"), of("reserved"), of("free"));
    }
    if (cell(row, "is_evacuated") == "true") row["more_nodes"] = "evacuated";
  }
  return "Amounts are total/reserved/free.\n" +
         session.text_of(
             rows,
             {{"AGENT", "hostname"}, {"FITS", "more_nodes"}, {"CPU", "cpu"}, {"MEMORY", "memory"}, {"DISK", "disk"}});
}

std::string forecast_text(const json::object& capacity) {
  if (!capacity.contains("forecast")) return "A forecast needs three days of history.";
  const auto day = [&](const char* path) { return cell(capacity, path).substr(0, 10); };
  if (cell(capacity, "forecast.full_at") == "-")
    return fmt::format("At the growth since {}, the fleet does not fill up.", day("forecast.since"));
  const std::string resource = cell(capacity, "forecast.resource");
  return fmt::format("At the growth since {}, {} is used up on {}.", day("forecast.since"),
                     resource == "cpu" ? "CPU" : resource, day("forecast.full_at"));
}

int print_capacity(const Session& session, const CapacityOptions& options) {
  const auto capacity = read_capacity(session, options);
  if (!capacity) return print_error(capacity.error());
  if (session.json) {
    session.print_data(*capacity);
    return kSuccess;
  }
  std::cout << (session.terminal()
                    ? for_terminal(session, *capacity)
                    : session.text_of(capacity->at("items").as_array(), {{"AGENT", "hostname"},
                                                                         {"NODES", "nodes"},
                                                                         {"CPU", "total.cpus_milli"},
                                                                         {"CPU RESERVED", "reserved.cpus_milli"},
                                                                         {"CPU FREE", "free.cpus_milli"},
                                                                         {"MEM", "total.mem_mib"},
                                                                         {"MEM RESERVED", "reserved.mem_mib"},
                                                                         {"MEM FREE", "free.mem_mib"},
                                                                         {"DISK", "total.disk_mib"},
                                                                         {"DISK RESERVED", "reserved.disk_mib"},
                                                                         {"DISK FREE", "free.disk_mib"},
                                                                         {"FITS", "more_nodes"},
                                                                         {"EVACUATED", "is_evacuated"}}));
  if (session.output == "csv") return kSuccess;
  std::cout << "\n"
            << session.prose(fmt::format("Room for nodes of {}: {} more, and {} in one new cluster.",
                                         size_in(*capacity, "node"), cell(*capacity, "more_nodes"),
                                         cell(*capacity, "more_in_one_cluster")))
            << session.prose(capacity->contains("largest_node")
                                 ? "The largest node that fits: " + size_in(*capacity, "largest_node") + "."
                                 : "No node of any size fits.")
            << session.prose(forecast_text(*capacity));
  return kSuccess;
}

}  // namespace

void add_capacity_command(CLI::App& app, const Session& session, Action& action) {
  const auto options = std::make_shared<CapacityOptions>();
  auto* command =
      app.add_subcommand("capacity", "Show what is free on each agent, what still fits, and when the fleet is full");
  command
      ->add_option("--cpus-milli", options->cpus_milli, "Count nodes with this CPU; default: as most data nodes have")
      ->transform(in_unit(Unit::kMilli));
  command->add_option("--mem-mib", options->mem_mib, "The same for memory")->transform(in_unit(Unit::kMib));
  command->add_option("--disk-mib", options->disk_mib, "The same for disk space")->transform(in_unit(Unit::kMib));
  command->callback(
      [options, &session, &action] { action = [options, &session] { return print_capacity(session, *options); }; });
}

}  // namespace esaas::api::cli

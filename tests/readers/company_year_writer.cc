// company_year_writer DIRECTORY: writes the log of a company's year. Three business lines pay in three currencies, and
// the months of two of them begin by the clocks of their places. Prices and terms change, there are credits and
// charges, the controller is off for three days while a node dies, and for some hours the machine's clock is a day
// ahead. Each month is closed three days after its end. All is decided and derived by the program's own code, and
// stamped as the sequencer does.

#include <boost/json/parse.hpp>

#include <array>
#include <cstdio>
#include <map>
#include <random>
#include <string>

#include "core/billing/written.h"
#include "core/commands/decide.h"
#include "core/events/event.pb.h"
#include "core/state/fleet_state.h"
#include "core/state/log_clock.h"
#include "store/billing/invoice.h"
#include "store/log/clock_corrections.h"
#include "store/log/rocksdb_event_log.h"

namespace esaas::store {
namespace {

namespace json = boost::json;
using std::chrono::hours;
using std::chrono::minutes;

class Company {
 public:
  explicit Company(DurableLog& log) : log_(log) {}

  Result<void> live();

 private:
  struct Node {
    std::string task;
    std::string zone;
  };
  struct Cluster {
    std::string tenant;
    std::map<std::string, Node> nodes;
    int added = 0;
  };

  std::uint64_t below(std::uint64_t bound) { return random_() % bound; }
  [[nodiscard]] Duration steady() const { return truth_ - kBoot; }
  [[nodiscard]] Time now() const { return Time{steady() + Duration{offset_us_}}; }

  Result<void> append(event::Event event) {
    event.set_seq(log_.last_seq() + 1);
    event.set_time_at_us(sets_clock(event) ? to_us(now()) : std::max(to_us(now()), state_.head.time_at_us()));
    state::evolve(state_, event);
    return log_.append({.events = {std::move(event)}, .idempotency = {}});
  }
  Result<void> ask(const command::Command& command) {
    const command::Context context{.now = now(),
                                   .caller = {"tok-accountant", "", model::TOKEN_ROLE_ADMIN, "10.0.0.1"},
                                   .next_seq = log_.last_seq() + 1};
    ESAAS_TRY(auto events, command::decide(state_, command, context));
    for (event::Event& event : events) ESAAS_CHECK(append(std::move(event)));
    return {};
  }
  Result<void> start(Duration wrong_by = {}) {
    const event::LogClock clock = state::begin_clock(state_.head, {"boot", truth_ + wrong_by, steady()});
    offset_us_ = clock.offset_us();
    event::Event event;
    *event.mutable_controller_started()->mutable_clock() = clock;
    return append(std::move(event));
  }

  Result<void> publish(const char* text) {
    ESAAS_TRY(auto list, billing::read_price_list(json::parse(text).as_object()));
    return ask(
        command::PublishPriceList{.list = std::move(list), .method = {}, .url = {}, .reason = "the year's prices"});
  }
  Result<void> set_terms(const char* tenant, const char* text) {
    ESAAS_TRY(auto terms, billing::read_billing_terms(json::parse(text).as_object()));
    return ask(command::SetBillingTerms{
        .tenant = tenant, .terms = std::move(terms), .method = {}, .url = {}, .reason = "as agreed"});
  }
  Result<void> book(const char* text) {
    ESAAS_TRY(auto booking, billing::read_booking(json::parse(text).as_object()));
    return ask(
        command::MakeBooking{.booking = std::move(booking), .method = {}, .url = {}, .reason = "a price was wrong"});
  }
  Result<void> begin();
  Result<void> change_terms(int day);
  Result<void> close_month(billing::Month month);

  event::Event about(const std::string& cluster) {
    event::Event event;
    event.set_cluster(cluster);
    event.set_tenant(clusters_.at(cluster).tenant);
    return event;
  }
  Result<void> create(const std::string& tenant);
  Result<void> remove(const std::string& name);
  Result<void> add_node(const std::string& name);
  Result<void> launch(const std::string& name, const std::string& node);
  Result<void> tell(const std::string& name, const std::string& node, model::TaskState state, Time ended = {});
  Result<void> change_something();
  Result<void> be_away();

  static constexpr Time kBoot = std::chrono::sys_days{std::chrono::year{2025} / 1 / 1};

  DurableLog& log_;
  state::FleetState state_;
  std::mt19937_64 random_{2025};
  Time truth_ = kBoot + hours(9);
  std::int64_t offset_us_ = 0;
  std::map<std::string, Cluster> clusters_;
  int created_ = 0;
};

Result<void> Company::begin() {
  ESAAS_CHECK(start());
  ESAAS_CHECK(publish(R"({"currency": "EUR", "prices": {"cpu_hour_nanos": 51000000, "memory_gib_hour_nanos": 9700000,
      "storage_gib_hour_nanos": 430000, "ssd_gib_hour_nanos": 1900000, "cluster_hour_nanos": 23000000},
      "ssd_disk_types": ["ssd"], "high_availability": [{"zones": 2, "factor_permille": 1250},
      {"zones": 2, "dedicated_masters": 3, "factor_permille": 1400}]})"));
  for (const char* tenant : {"games", "maps", "retail"}) ESAAS_CHECK(ask(command::CreateTenant{.name = tenant}));
  ESAAS_CHECK(publish(R"({"tenant": "games", "currency": "JPY", "prices": {"cpu_hour_nanos": 7300000000,
      "memory_gib_hour_nanos": 1310000000, "storage_gib_hour_nanos": 71000000, "cluster_hour_nanos": 3100000000}})"));
  ESAAS_CHECK(publish(R"({"tenant": "maps", "currency": "KWD", "prices": {"cpu_hour_nanos": 17000000,
      "memory_gib_hour_nanos": 3300000, "storage_gib_hour_nanos": 130000}})"));
  ESAAS_CHECK(set_terms("retail", R"({"time_zone": "Europe/Berlin", "discount_percent": 5.5,
      "free_use": [{"kind": "cpu", "hours": 700}], "taxes": [{"name": "VAT", "percent": 19}]})"));
  return set_terms("maps", R"({"time_zone": "Asia/Shanghai", "currency": "KWD", "minimum": "95.5",
      "free_use": [{"kind": "memory", "hours": 1000}, {"kind": "storage", "hours": 90000}]})");
}

/// Through the year, by its days.
Result<void> Company::change_terms(int day) {
  switch (day) {
    case 40:
      return book(R"({"tenant": "retail", "currency": "EUR", "amount": "-12.34", "text": "Slow search in January"})");
    case 73:
      return publish(R"({"currency": "EUR", "prices": {"cpu_hour_nanos": 55500000, "memory_gib_hour_nanos": 9900000,
        "storage_gib_hour_nanos": 430000, "ssd_gib_hour_nanos": 2100000, "cluster_hour_nanos": 23000000},
        "ssd_disk_types": ["ssd"], "high_availability": [{"zones": 2, "factor_permille": 1250}]})");
    case 100: return book(R"({"tenant": "games", "currency": "JPY", "amount": 4800, "text": "Help with a migration"})");
    case 150:
      return set_terms("games", R"({"discount_percent": 12.5, "taxes": [{"name": "Consumption tax", "percent": 10}]})");
    case 160:
      return publish(R"({"tenant": "games", "currency": "JPY", "effective_at": "2025-07-10T03:30:00Z", "prices":
        {"cpu_hour_nanos": 6900000000, "memory_gib_hour_nanos": 1290000000, "storage_gib_hour_nanos": 71000000,
        "cluster_hour_nanos": 3100000000}})");
    case 200:
      return set_terms("retail", R"({"time_zone": "Europe/Berlin", "currency": "EUR", "minimum": 900,
        "discount_percent": 2, "taxes": [{"name": "VAT", "percent": 19}, {"name": "Levy", "percent": 0.5}]})");
    case 230: return book(R"({"tenant": "maps", "currency": "KWD", "amount": "-3.125", "text": "An outage in July"})");
    case 300: return book(R"({"tenant": "retail", "currency": "EUR", "amount": "250", "text": "A day of training"})");
    default: return {};
  }
}

Result<void> Company::create(const std::string& tenant) {
  const std::string name = tenant + "-" + std::to_string(++created_);
  clusters_[name].tenant = tenant;
  event::Event event = about(name);
  event.mutable_cluster_created()->set_name(name);
  auto& spec = *event.mutable_cluster_created()->mutable_spec();
  model::NodeGroup& data = *spec.add_node_groups();
  data.set_name("data");
  data.add_roles(model::NODE_ROLE_DATA);
  if (created_ % 2 == 0) data.set_disk_type("ssd");
  model::NodeGroup& masters = *spec.add_node_groups();
  masters.set_name("master");
  masters.add_roles(model::NODE_ROLE_MASTER);
  return append(std::move(event));
}

Result<void> Company::remove(const std::string& name) {
  event::Event event = about(name);
  event.mutable_cluster_deleted();
  clusters_.erase(name);
  return append(std::move(event));
}

Result<void> Company::add_node(const std::string& name) {
  Cluster& cluster = clusters_.at(name);
  const std::string group = ++cluster.added % 3 == 0 ? "master" : "data";
  const std::string node = group + "-" + std::to_string(cluster.added);
  const std::string volume = name + "/" + node;
  model::Resources resources;
  resources.set_cpus_milli(250 * static_cast<std::uint32_t>(1 + below(8)));
  resources.set_mem_mib(512 * static_cast<std::uint32_t>(1 + below(16)));
  resources.set_disk_mib(10'000 * static_cast<std::uint32_t>(1 + below(30)));
  cluster.nodes[node].zone = below(2) == 0 ? "a" : "b";
  event::Event added = about(name);
  added.mutable_node_added()->set_node(node);
  added.mutable_node_added()->set_group(group);
  *added.mutable_node_added()->mutable_resources() = resources;
  ESAAS_CHECK(append(std::move(added)));
  event::Event intended = about(name);
  intended.mutable_place_intended()->set_node(node);
  model::Place& place = *intended.mutable_place_intended()->mutable_place();
  place.set_volume_id(volume);
  place.set_zone(cluster.nodes[node].zone);
  *place.mutable_resources() = resources;
  ESAAS_CHECK(append(std::move(intended)));
  event::Event reserved = about(name);
  reserved.mutable_place_reserved()->set_node(node);
  reserved.mutable_place_reserved()->set_volume_id(volume);
  ESAAS_CHECK(append(std::move(reserved)));
  return launch(name, node);
}

Result<void> Company::launch(const std::string& name, const std::string& node) {
  clusters_.at(name).nodes.at(node).task = "task-" + std::to_string(log_.last_seq() + 1);
  event::Event launched = about(name);
  launched.mutable_task_launch_intended()->set_node(node);
  launched.mutable_task_launch_intended()->set_task_id(clusters_.at(name).nodes.at(node).task);
  ESAAS_CHECK(append(std::move(launched)));
  truth_ += std::chrono::seconds(7);
  return tell(name, node, model::TASK_STATE_RUNNING);
}

Result<void> Company::tell(const std::string& name, const std::string& node, model::TaskState state, Time ended) {
  event::Event event = about(name);
  auto& status = *event.mutable_task_status_changed();
  status.set_node(node);
  status.set_task_id(clusters_.at(name).nodes.at(node).task);
  status.set_state(state);
  status.set_ended_at_us(to_us(ended));
  return append(std::move(event));
}

Result<void> Company::change_something() {
  truth_ += Duration{static_cast<std::int64_t>(below(7'200'000'000))};
  constexpr std::array kTenants{"games", "maps", "retail"};
  if (clusters_.size() < 5) return create(kTenants[below(3)]);
  const auto picked = std::next(clusters_.begin(), static_cast<std::ptrdiff_t>(below(clusters_.size())));
  const std::string name = picked->first;
  const auto& nodes = picked->second.nodes;
  const std::uint64_t what = below(12);
  if (nodes.size() < 2 || (what < 4 && nodes.size() < 9)) return add_node(name);
  if (what == 11 && below(3) == 0) return remove(name);
  const std::string node = std::next(nodes.begin(), static_cast<std::ptrdiff_t>(below(nodes.size())))->first;
  if (what == 10) {
    event::Event removed = about(name);
    removed.mutable_node_removed()->set_node(node);
    clusters_.at(name).nodes.erase(node);
    return append(std::move(removed));
  }
  ESAAS_CHECK(tell(name, node, model::TASK_STATE_FAILED));
  truth_ += minutes(below(90));
  return launch(name, node);
}

/// Nobody controls for three days, and a node dies on the second.
Result<void> Company::be_away() {
  std::string name;
  for (const auto& [each, cluster] : clusters_) {
    if (!cluster.nodes.empty()) name = each;
  }
  const std::string node = clusters_.at(name).nodes.begin()->first;
  const Time died = now() + hours(31);
  truth_ += hours(72);
  ESAAS_CHECK(start());
  truth_ += minutes(1);
  ESAAS_CHECK(tell(name, node, model::TASK_STATE_FAILED, died));
  return launch(name, node);
}

Result<void> Company::close_month(billing::Month month) {
  for (const char* tenant : {"games", "maps", "retail"}) {
    ESAAS_TRY(auto invoice, closing_invoice(log_, tenant, month));
    ESAAS_CHECK(ask(command::CloseInvoice{.invoice = std::move(invoice), .method = "POST", .url = "/v1/invoices"}));
  }
  return {};
}

Result<void> Company::live() {
  ESAAS_CHECK(begin());
  billing::Month month = billing::Month::of(truth_);
  for (int day = 0; day < 368; ++day) {
    const Time morning = kBoot + hours(24 * day + 9);
    truth_ = std::max(truth_, morning);
    if (month.end() + hours(50) < truth_) {
      ESAAS_CHECK(close_month(month));
      month = month.next();
    }
    ESAAS_CHECK(change_terms(day));
    if (day == 118) ESAAS_CHECK(be_away());  // over the end of April
    if (day == 262) ESAAS_CHECK(start(hours(24)));
    for (int i = 0; i < 3; ++i) ESAAS_CHECK(change_something());
    if (day == 262) ESAAS_CHECK(start());
  }
  while (!clusters_.empty()) ESAAS_CHECK(remove(std::string(clusters_.begin()->first)));
  return {};
}

Result<void> write(const char* directory) {
  ESAAS_TRY(const auto log, open_rocksdb_log({.directory = directory}));
  return Company(*log).live();
}

}  // namespace
}  // namespace esaas::store

int main(int count, char** words) {
  if (count != 2) return 2;
  const auto written = esaas::store::write(words[1]);
  if (!written) std::fprintf(stderr, "%s\n", written.error().detail.c_str());
  return written ? 0 : 1;
}

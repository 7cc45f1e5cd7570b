// The running monitor, through the API.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <thread>

#include "tests/api/test_client.h"
#include "tests/monitor/monitored_fleet.h"

namespace esaas::api {
namespace {

using testing::HasSubstr;

class RunningMonitor : public testing::Test {
 protected:
  void start(std::size_t clusters) {
    settings_.interval = settings_.inspection_interval = std::chrono::seconds{1};
    fleet_ = std::make_unique<test::MonitoredFleet>(clusters, settings_);
    client_ = std::make_unique<TestClient>(fleet_->api_port());
    client_->token = fleet_->token();
  }
  TestResponse get(const std::string& path) { return client_->request("GET", path); }
  bool comes_to(const std::string& path, const std::string& text, bool is_there = true) {
    for (int tries = 0; tries < 1000; ++tries) {
      if (get(path).body.contains(text) == is_there) return true;
      std::this_thread::sleep_for(std::chrono::milliseconds{50});
    }
    return false;
  }

  monitor::MonitoringConfig settings_;
  std::unique_ptr<test::MonitoredFleet> fleet_;
  std::unique_ptr<TestClient> client_;
};

TEST_F(RunningMonitor, MeasuredSeriesAreThereOnlyWhileTheClusterAnswers) {
  start(2);
  const std::string documents = R"(esaas_cluster_documents{cluster="c1",tenant="shop",group="data"} 60)";
  EXPECT_TRUE(comes_to("/metrics", documents));
  EXPECT_TRUE(get("/v1/clusters/c1/advice").json().contains("inspected_at"));
  fleet_->is_down = true;
  EXPECT_TRUE(comes_to("/v1/clusters/c1/metrics", documents, false));
  EXPECT_THAT(get("/v1/clusters/c1/metrics").body, HasSubstr("esaas_cluster_last_answer_age_seconds{"));
  EXPECT_FALSE(get("/v1/clusters/c1/advice").json().contains("inspected_at"));
}

TEST_F(RunningMonitor, ALargeFleetIsLeftToServiceDiscovery) {
  settings_.clusters_in_metrics_max = 1;
  start(2);
  EXPECT_FALSE(get("/metrics").body.contains("esaas_cluster_"));
  EXPECT_THAT(get("/metrics?clusters=all").body, HasSubstr("esaas_cluster_health{"));
  EXPECT_THAT(get("/v1/metrics/targets").body, HasSubstr(R"("__metrics_path__":"/v1/clusters/c1/metrics")"));
}

TEST_F(RunningMonitor, ChartsFallBackWhenPrometheusFails) {
  const test::MonitoredFleet not_prometheus(1, {});
  settings_.prometheus_url = "http://127.0.0.1:" + std::to_string(not_prometheus.port_of_c0());
  start(1);
  EXPECT_TRUE(comes_to("/v1/clusters/c0/signals", "6E1"));
  const auto chart = get("/v1/clusters/c0/signals").json();
  EXPECT_EQ(chart.at("source"), "controller");
  EXPECT_EQ(chart.at("note"), "the answer of Prometheus is not a matrix");
}

}  // namespace
}  // namespace esaas::api

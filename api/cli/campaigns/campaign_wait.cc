#include "api/cli/campaigns/campaign_wait.h"

#include <algorithm>
#include <iostream>
#include <set>
#include <utility>

#include "api/cli/campaigns/campaign_text.h"
#include "api/cli/change.h"
#include "core/base/json_reading.h"
#include "core/base/url.h"

namespace esaas::api::cli {
namespace {

namespace json = boost::json;

/// Prints the lines that the last look did not have.
class News {
 public:
  explicit News(const Session& session) : session_(session) {}
  void tell(std::vector<std::string> lines) {
    for (const std::string& line : lines) {
      if (std::ranges::count(before_, line) == 0) std::cerr << session_.prose(line);
    }
    before_ = std::move(lines);
  }

 private:
  const Session& session_;
  std::vector<std::string> before_;
};

void tell_refusals(const Session& session, const std::string& campaign, std::int64_t count) {
  constexpr std::size_t kTold = 10;
  const auto steps = session.list(campaign_path(campaign, "/steps?status=refused"), kTold);
  for (const json::value& step : steps.value_or(json::array{})) {
    const std::string why = text_at(step, {"why"});
    std::cerr << session.prose(text_at(step, {"target", "name"}) + " refused: " + why);
  }
  if (std::cmp_greater(count, kTold))
    std::cerr << "All of them: esaas campaign show " << campaign << " --steps --status refused\n";
}

std::string way_on(const std::string& campaign) {
  return "Correct the cause, or leave a target out with `esaas campaign skip`. Then: esaas campaign continue " +
         campaign;
}

int tell_end(const Session& session, const json::object& shown, std::ostream& out) {
  const json::object& campaign = object_at(shown, {"campaign"});
  const std::string id = text_at(campaign, {"id"});
  const std::string status = text_at(campaign, {"status"});
  const std::string why = text_at(campaign, {"why"});
  if (session.json && &out == &std::cout) {
    session.print_data(shown);
  } else {
    out << session.prose(id + " " + status + (why.empty() ? "" : ": " + why));
  }
  const std::int64_t refused = number_at(campaign, {"counts", "refused"});
  if (refused > 0) tell_refusals(session, id, refused);
  if (status == "paused") std::cerr << session.prose(way_on(id));
  return status == "finished" && refused == 0 ? kSuccess : kOperationFailed;
}

/// The exit code of a wait for the agent; nothing: it is not safe to stop yet.
std::optional<int> tell_if_over(const Session& session, const std::string& agent, const json::object& downtime) {
  const std::string stage = text_at(downtime, {"stage"});
  if (stage == "overdue") {
    std::cerr << session.prose("agent " + agent + " has missed its deadline; to use it again: esaas agent return " +
                               agent);
    return kOperationFailed;
  }
  if (stage != "ready") return std::nullopt;
  const std::string deadline = to_the_second(text_at(downtime, {"until_at"}));
  std::cout << (session.json ? session.data_text(downtime)
                             : session.prose("agent " + agent + " is safe to stop" +
                                             (deadline.empty() ? "" : ", and must be back by " + deadline)));
  return kSuccess;
}

std::optional<std::chrono::seconds> timeout_of(std::uint32_t seconds) {
  return seconds == 0 ? std::nullopt : std::optional(std::chrono::seconds(seconds));
}

std::string goes_on(const std::string& campaign) {
  return campaign + " continues; to keep waiting: esaas campaign wait " + campaign;
}

}  // namespace

std::string campaign_path(const std::string& campaign, std::string_view rest) {
  return "/v1/campaigns/" + percent_encode(campaign) + std::string(rest);
}

int wait_for_campaign(const Session& session, const std::string& campaign, std::uint32_t timeout_s) {
  News news(session);
  return look_until(timeout_of(timeout_s), goes_on(campaign), [&]() -> Result<std::optional<int>> {
    ESAAS_TRY(const json::object shown, session.get(campaign_path(campaign)));
    if (string_at(shown, {"campaign", "status"}) != "running") return tell_end(session, shown, std::cout);
    news.tell(standing_lines(shown));
    return std::nullopt;
  });
}

int print_ready_agents(const Session& session, const std::string& campaign, std::uint32_t timeout_s) {
  News news(session);
  std::set<std::string> printed;
  return look_until(timeout_of(timeout_s), goes_on(campaign), [&]() -> Result<std::optional<int>> {
    ESAAS_TRY(const json::object shown, session.get(campaign_path(campaign)));
    const std::string status = text_at(shown, {"campaign", "status"});
    if (!object_at(shown, {"campaign", "plan"}).contains("agents"))
      return fail(ErrorCode::kConflict, campaign + " is not for agents");
    if (status != "running" && status != "paused") return tell_end(session, shown, std::cerr);
    std::vector<std::string> lines = standing_lines(shown);
    if (status == "paused") lines.push_back("paused: " + text_at(shown, {"campaign", "why"}) + "\n" + way_on(campaign));
    news.tell(std::move(lines));
    for (const json::value& agent : array_at(shown, {"agents"})) {
      if (string_at(agent, {"downtime", "stage"}) == "ready" && printed.insert(text_at(agent, {"agent_id"})).second)
        std::cout << text_at(agent, {"hostname"}) << "\n" << std::flush;
    }
    return std::nullopt;
  });
}

void tell_agents_that_stay_out(const Session& session, const std::string& campaign) {
  const auto shown = session.get(campaign_path(campaign));
  if (!shown) return;
  for (const json::value& agent : array_at(*shown, {"agents"})) {
    const std::string stage = text_at(agent, {"downtime", "stage"});
    if (stage != "ready" && stage != "overdue") continue;
    const std::string host = text_at(agent, {"hostname"});
    std::cerr << session.prose(
        "agent " + host +
        " was called safe to stop, and stays out of use until it is back; to use it now: esaas agent return " + host);
  }
}

int wait_for_agent(const Session& session, const std::string& agent, std::uint32_t timeout_s) {
  News news(session);
  return look_until(timeout_of(timeout_s), "agent " + agent + " is not safe to stop yet",
                    [&]() -> Result<std::optional<int>> {
                      ESAAS_TRY(const json::array agents, session.list("/v1/agents", 0));
                      // An agent without nodes is listed only from its turn on, so an unknown name need not be wrong.
                      std::string standing = "no node is on an agent of this name; waiting for a campaign to reach one";
                      for (const json::value& one : agents) {
                        if (string_at(one, {"agent_id"}) != agent && string_at(one, {"hostname"}) != agent) continue;
                        standing = "waiting for a reboot or a campaign to reach it";
                        for (const json::value& evacuation : array_at(one, {"evacuations"})) {
                          const json::object& downtime = object_at(evacuation, {"downtime"});
                          if (const auto result = tell_if_over(session, agent, downtime)) return result;
                          const std::string why = text_at(downtime, {"why"});
                          if (!downtime.empty())
                            standing = text_at(downtime, {"stage"}) + (why.empty() ? "" : ": " + why);
                        }
                      }
                      news.tell({standing});
                      return std::nullopt;
                    });
}

}  // namespace esaas::api::cli

// Charts, alerts, advice, autoscaling and companions. The story posts Alertmanager's messages itself.
import assert from "node:assert/strict";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch, MARKUP, until } from "../setup.mjs";

const ORDERS = "/v1/clusters/orders";
const THROTTLE = "indices.recovery.max_bytes_per_sec";

const operator = await Person.signedIn("operator");
const viewer = await Person.signedIn("viewer", { language: otherLanguage, width: 360 });
const startsAt = new Date().toISOString();

const open = (...links) => operator.open("Clusters", "orders", ...links);
const policies = async () => (await api("GET", `${ORDERS}/definition`)).autoscaling;
const chart = (title) => operator.find("figure", title);
const throttle = async () =>
  (await elasticsearch("orders", "GET", "/_cluster/settings?flat_settings")).persistent[THROTTLE];

async function report(status) {
  const alerts = [
    [
      { alertname: "EsaasDiskAlmostFull", severity: "critical", cluster: "orders" },
      "The volumes of data are 95% full.",
    ],
    [{ alertname: "EsaasSinkStalled", severity: "warning" }, MARKUP],
  ].map(([labels, summary], at) => ({ status, labels, annotations: { summary }, startsAt, fingerprint: `a${at}` }));
  assert.equal((await api("POST", "/v1/alerts", { alerts })).logged, 2);
}

async function silence(person, alert) {
  await person.press("Silence", person.row(alert));
  await person.submit("Silence", { "Silence for": "6 hours", Reason: MARKUP });
  await person.sees("Silenced", person.row(alert));
  await person.sees(MARKUP, person.find("table", "Silences"));
}

async function endSilence(person) {
  await person.press("End silence");
  await person.submit("End silence");
  await person.misses(person.find("table", "Silences"));
}

export default {
  async "an alert arrives, and leads to its timeline"() {
    await report("firing");
    await operator.sees("95%", operator.find("region", "Needs attention"));
    await operator.follow("Alerts and silences");
    await operator.sees("95%", operator.row("EsaasDiskAlmostFull"));
    await operator.misses(operator.row("EsaasSinkStalled"));
    await operator.look("fleet-alerts");
    await operator.follow("Trace");
    await operator.sees("EsaasDiskAlmostFull", operator.area.getByRole("listitem"));
    await viewer.open("Clusters", "orders");
    await viewer.sees("EsaasDiskAlmostFull");
    await viewer.misses(viewer.find("button", "Silence"));
  },

  async "silence it, and end the silence"() {
    await open();
    await silence(operator, "EsaasDiskAlmostFull");
    const [{ expires_at }] = (await api("GET", "/v1/alerts")).silences;
    assert.equal(Math.round((Date.parse(expires_at) - Date.now()) / 3_600_000), 6);
    await viewer.sees("Silenced");
    await viewer.look("overview-alerts");
    await endSilence(operator);
  },

  async "the controller's alerts are for the platform, and resolved ones go"() {
    const admin = await Person.signedIn("admin");
    await admin.follow("Alerts and silences");
    await silence(admin, "EsaasSinkStalled");
    await admin.look("alerts");
    await endSilence(admin);
    await report("resolved");
    await admin.sees("No alert is firing, but no Alertmanager is configured either (monitoring.alertmanager_url).");
    await admin.leave();
  },

  async "repair a finding, undo that, and find it in the history"() {
    await api("PUT", `${ORDERS}/settings`, { persistent: [{ key: THROTTLE, value: "1mb" }] });
    await until("a stored inspection", async () =>
      (await api("GET", `${ORDERS}/advice/history`)).items.some(({ check }) => check === "recovery_throttled"),
    );
    await viewer.walk("Monitoring", "Advice");
    await viewer.sees(THROTTLE);
    await viewer.misses(viewer.find("button", "Preview the repair"));
    await viewer.look("advice");
    await open("Monitoring", "Advice");
    await operator.sees("Still open", operator.row(/throttled|限速/));
    await operator.look("advice");
    await operator.press("Preview the repair", operator.area.getByRole("listitem").filter({ hasText: THROTTLE }));
    await operator.sees("Yes", operator.fact("Can be undone"));
    await operator.look("repair");
    await operator.apply("Repair");
    assert.equal(await throttle(), "40mb");
    await operator.press("Undo");
    await operator.submit("Undo");
    await until("the old setting", async () => (await throttle()) === "1mb");
  },

  async "set a policy, and accept its advice"() {
    await open("Configuration");
    await operator.fill({
      Autoscaling: true,
      "Fewest nodes": 2,
      "Most nodes": 1,
      "Disk (%)": 70,
      "Monthly budget": "900.50",
    });
    await operator.press("Add quiet hours");
    await operator.input("Most nodes").and(operator.page.locator("[aria-invalid=true]")).waitFor();
    await operator.look("policy");
    await operator.fill({ "Most nodes": 3, "Grow after (minutes)": 0.1 });
    await operator.save();
    assert.deepEqual((await policies()).data.quiet_hours, [{ from: "22:00", until: "06:00" }]);
    await operator.press("Remove");
    await operator.save();
    assert.equal((await policies()).data.budget, "900.50");
    await open();
    const advice = ["Advice: scale group {group} from {before} to {after}.", { group: "data", before: 1, after: 2 }];
    await operator.sees(operator.say(...advice));
    await operator.look("autoscaling");
    await operator.press("Preview");
    await operator.sees("€25.70 → €44.09", operator.fact("Per month"));
    await operator.press("Close");
    await viewer.sees(viewer.say(...advice));
    await viewer.misses(viewer.find("button", "Preview"));
    await viewer.look("autoscaling");
    await operator.open("Clusters");
    await operator.follow("Advice", operator.find("region", "Needs attention"));
    await operator.apply("Scale to {count} {node|nodes}", { count: 2 });
    await open("Configuration");
    await operator.fill({ Autoscaling: false });
    await operator.save();
    assert.deepEqual(await policies(), {});
  },

  async "add, update and remove a companion, which is no node"() {
    await open("Add a companion");
    await operator.add("New companion", "reporter", { Kind: "reporter", "Kafka cluster": "logs" });
    await operator.fill({ title: "Not Lower Case", Topics: "orders, returns" });
    await operator.sees(
      operator.reads("must be one line that matches", "的单行文本"),
      operator.area.getByRole("alert"),
    );
    await operator.fill({ title: "daily" });
    await operator.look("companion");
    await operator.apply();
    await open("Edit");
    await operator.fill({ title: "weekly", Instances: 2 });
    await operator.apply();
    await open();
    await operator.sees(operator.say("{healthy} of {count} healthy", { healthy: 2, count: 2 }));
    await operator.sees("title=weekly", operator.fact("reporter"));
    await operator.sees("2 / 2", operator.fact("Nodes"));
    await operator.look("overview-companion");
    await operator.open("Clusters");
    await operator.sees("2 / 2", operator.row("orders"));
    await open("Edit");
    await operator.fill({ Autoscaling: true, "Fewest nodes": 2, "Most nodes": 4, "Kafka lag (messages)": 500 });
    await operator.save();
    assert.equal((await policies()).reporter.lag, 500);
    await operator.fill({ "New companion": "reporter" });
    await operator.sees("This name is taken.");
    await operator.remove("reporter");
    await operator.apply();
    assert.deepEqual((await api("GET", `${ORDERS}/companions`)).items, []);
  },

  async "charts refresh, and their range is in the address"() {
    await open("Monitoring");
    await operator.sees("the controller's history");
    await operator.press("15 minutes");
    await operator.page.reload();
    assert.equal(await operator.find("button", "15 minutes").getAttribute("aria-pressed"), "true");
    await operator.sees(/^0$/, chart("Documents, with replicas"));
    await elasticsearch("orders", "PUT", "/notes/note/1?refresh=true", { text: "one" });
    await elasticsearch("orders", "GET", "/notes/_search");
    await operator.sees(/^2$/, chart("Documents, with replicas"));
    await operator.misses(chart("Kafka messages"));
    await operator.look("metrics");
    await viewer.follow("Monitoring");
    await viewer.look("metrics");
  },

  async "a gap has no value, and a missing Prometheus is named"() {
    const wave = (top) =>
      Array.from({ length: 120 }, (_, at) => (at > 40 && at < 80 && at !== 45 ? null : top * (2 + Math.sin(at / 7))));
    const series = [
      { name: "lag", unit: "count", values: wave(9000) },
      { name: "produce_rate", unit: "per_second", values: wave(500) },
      { name: "consume_rate", unit: "per_second", values: wave(300) },
    ];
    const json = { source: "controller", note: "Connection refused", from: startsAt, step_s: 720, series };
    await operator.page.route("**/signals?*", (route) => route.fulfill({ json }));
    await operator.press("1 day");
    await operator.sees("Prometheus was not used.");
    await operator.look("metrics-gap");
    await chart("Kafka lag (messages)").locator(".u-over").hover();
    await operator.sees(/^–$/, chart("Kafka messages"));
    await operator.page.unrouteAll();
  },

  async "in the past the charts end at that moment"() {
    const at = new Date(Date.now() - 86_400_000).toISOString();
    await operator.page.evaluate((hash) => (location.hash = hash), `/clusters/orders/metrics?at=${at}`);
    await operator.sees("A cluster is measured while it is open and its nodes answer.");
    await operator.walk("Monitoring", "Advice");
    await operator.sees("This is observed live and has no history.");
    await operator.misses(operator.area.getByRole("alert").or(operator.row(/throttled|限速/)));
  },

  async "the tenant's log has its silences and policies"() {
    await viewer.walk("History", "Audit");
    for (const action of ["Silence alert", "End silence", "Set autoscaling"])
      await viewer.row(action).first().waitFor();
  },
};

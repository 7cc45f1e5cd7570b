// Changes of many clusters, the calendar that they wait for, and the maintenance of machines.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { Person } from "../person.mjs";
import { api, createWaitingClusters, MARKUP, until } from "../setup.mjs";

const SETTING = { settings: { persistent: [{ key: "indices.recovery.max_bytes_per_sec", value: "90mb" }] } };
const LABEL = { label: { labels: [{ key: "stage", value: "live" }] } };
/** In the server's own sentences, the console would rewrite this time and this command. */
const AS_TYPED = "until 2030-01-01T00:00:00Z, see `esaas why fleet`";

const resources = { cpus_milli: 500, mem_mib: 512, disk_mib: 1024 };
const spec = { version: "2.3.3", node_groups: [{ name: "data", roles: ["master", "data"], count: 1, resources }] };
await api("POST", "/v1/clusters", { name: "reviews", tenant: "shop", spec });

const admin = await Person.signedIn("admin");
const operator = await Person.signedIn("operator");

const campaignOf = (person) => person.page.url().match(/campaign-\d+/)[0];
const wave = (person, number) => person.find("table", person.say("Wave {number}", { number }));
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 16);

async function ask(person, request) {
  await person.press("Any request");
  await person.find("textbox", "Request as JSON").fill(JSON.stringify(request));
}

async function watchFor(person, seconds) {
  await person.area.getByText(person.say("Advanced: waves and limits")).click();
  await person.fill({ "Watch each wave for": seconds, Unit: "seconds" }, person.area.locator("details"));
}

export default {
  async "find a version at its end of life, and preview its upgrade"() {
    await until("reviews is green", async () => (await api("GET", "/v1/clusters/reviews")).health?.status === "green");
    await operator.open("Clusters", "Versions");
    await operator.sees(operator.reads(/Reached/, /停止维护/), operator.row("Elasticsearch 2.3.3"));
    await operator.look("versions");
    await operator.follow("Upgrade these clusters");
    assert.equal(await operator.input("Current version").inputValue(), "2.3.3");
    assert.equal(await operator.input("Emergency reason").count(), 0);
    await operator.fill({ "New version": "Elasticsearch 2.4.6" });
    await operator.press("Preview");
    await operator.sees("Will change", operator.row("reviews"));
    await operator.look("campaign-upgrade");
  },

  async "a full restart needs the number of clusters, and a changed plan a new preview"() {
    const start = operator.find("button", "Start campaign");
    await operator.press("Restart");
    await operator.misses(start);
    await operator.fill({ "Full restart": true });
    await operator.press("Preview");
    await operator.sees("The whole cluster", operator.fact("Outage").first());
    const question = operator.say("Type the number of clusters, {total}, to confirm", { total: 2 });
    await operator.fill({ [question]: 3 });
    assert(await start.isDisabled());
    await operator.fill({ [question]: 2 });
    await start.click({ trial: true });
  },

  async "select clusters with the keyboard, and follow their waves"() {
    await operator.open("Clusters");
    await operator.input(operator.say("Select {name}", { name: "orders" })).press("Space");
    await operator.sees(operator.say("{count} {cluster|clusters} selected", { count: 1 }));
    await operator.look("fleet-selection");
    await operator.input("Select all on this page").press("Space");
    await operator.follow("Start campaign");
    assert.equal(await operator.input("Cluster names").inputValue(), "orders, reviews");
    await ask(operator, SETTING);
    await watchFor(operator, 5);
    await operator.fill({ "Growth factor": 1000, "Reason (optional)": MARKUP });
    await operator.press("Preview");
    await operator.input("Growth factor").and(operator.page.locator("[aria-invalid=true]")).waitFor();
    await operator.fill({ "Growth factor": "" });
    await operator.press("Preview");
    await operator.sees("Will change", operator.row("orders"));
    await operator.look("campaign-form");
    await operator.press("Start campaign");
    await operator.operationIs("Finished");
    await operator.sees("Succeeded", wave(operator, 2));
    await operator.sees("Green", wave(operator, 1));
    await operator.sees("Shop operator", operator.fact("Person"));
    await operator.look("campaign-finished");
    assert((await operator.area.boundingBox()).height < 1200);
    await operator.follow("Show every event");
    await operator.find("region", "Timeline").waitFor();
  },

  async "its operations and its entry in the audit lead to the campaign"() {
    const id = campaignOf(operator);
    await operator.follow(/^op-/, wave(operator, 1));
    await operator.follow(id, operator.fact("Campaign"));
    await operator.open("Audit", "Start campaign");
    assert.equal(campaignOf(operator), id);
  },

  async "undo it"() {
    await operator.follow("Undo");
    await operator.sees("Will change", operator.row("orders"));
    await operator.look("campaign-undo");
    await operator.press("Undo campaign");
    await operator.operationIs("Finished");
    await operator.sees("Succeeded", wave(operator, 2));
  },

  async "set the windows of a tenant and of a cluster"() {
    await admin.open("Admin");
    await admin.follow("Calendar", admin.row("shop"));
    await admin.press("Edit windows");
    await admin.submit("Save windows", { Opens: "01:00", "Time zone": "Europe/Berlin" });
    await operator.open("Clusters", "orders", "Maintenance");
    await operator.sees("01:00–06:00");
    await operator.follow("Edit windows");
    await operator.fill({ "Own windows": true });
    assert.equal(await operator.input("Opens").inputValue(), "01:00");
    assert.equal(await operator.input("Time zone").inputValue(), "Europe/Berlin");
    await operator.press("Add window");
    await operator.look("windows-form");
    await operator.press("Remove", operator.area.locator(".field-row:visible").first());
    await operator.fill({ Opens: "23:00" });
    await operator.save();
    await operator.follow("Maintenance");
    await operator.sees("23:00–06:00");
    const [{ windows, windows_of }] = (await api("GET", "/v1/calendars?cluster=orders")).items;
    assert.equal(windows.time_zone, "Europe/Berlin");
    assert.equal(windows_of, "cluster");
    assert.deepEqual(windows.items, [{ days: ["sat", "sun"], from: "23:00", until: "06:00" }]);
  },

  async "a freeze refuses a change, unless an administrator gives a reason"() {
    await admin.press("Declare freeze");
    await admin.fill({ Ends: inDays(3), Reason: `Sales week ${AS_TYPED}` });
    await admin.look("freeze-form");
    await admin.submit("Declare freeze");
    await admin.row("Sales week").waitFor();
    await admin.look("calendar");
    await operator.row("Sales week").waitFor();
    for (const person of [operator, admin]) {
      await person.open("Clusters", "reviews", "Maintenance", "Restart");
      await person.sees("Sales week", person.area.getByRole("alert"));
    }
    assert.equal(await operator.input("Emergency reason").count(), 0);
    await admin.look("change-frozen");
    await admin.fill({ "Emergency reason": MARKUP });
    await admin.apply("Restart one node at a time");
    assert.equal((await api("GET", "/v1/audit?action=override")).items[0].reason, MARKUP);
  },

  async "a campaign of the platform waits; a tenant sees it, but has no link to it"() {
    await admin.open("Campaigns", "Start campaign");
    await admin.fill({ Tenant: "shop" });
    await ask(admin, SETTING);
    await watchFor(admin, 0);
    await admin.press("Preview");
    await admin.sees("Waits for a window or the end of a freeze.", admin.row("orders"));
    await admin.press("Start campaign");
    await admin.sees("The campaign waits.");
    await admin.look("campaign-waiting");
    const id = campaignOf(admin);
    await admin.press("Skip", admin.row("reviews"));
    await admin.submit("Skip");
    await admin.sees("Skipped", admin.row("reviews"));

    await operator.open("Clusters", "orders", "Maintenance");
    await operator.row(id).waitFor();
    await operator.look("cluster-calendar");
    await operator.follow("Overview");
    for (const text of [`Sales week ${AS_TYPED}`, id]) await operator.sees(text, operator.area.locator(".conditions"));
    await operator.look("overview-frozen");
    await operator.open("Clusters");
    for (const mark of ["Frozen", "Planned"]) await operator.sees(mark, operator.row("orders"));
    await operator.open("Clusters", "reviews", "History");
    await operator.sees(id);
    await operator
      .find("link", /^campaign-/)
      .first()
      .waitFor();
    assert.equal(await operator.find("link", id).count(), 0);
    await operator.open("Audit");
    await operator.find("link", "Start campaign").first().waitFor();
    assert.equal(await operator.find("link", "Skip in campaign").count(), 0);
  },

  async "pause, override and continue it"() {
    await admin.press("Pause");
    await admin.submit("Pause", { "Reason (optional)": `Ask the shop first ${AS_TYPED}` });
    await admin.operationIs("Paused");
    await admin.open("Clusters");
    await admin.sees(`Ask the shop first ${AS_TYPED}`, admin.find("region", "Needs attention"));
    await admin.look("fleet-paused-campaign");
    await admin.follow("See the campaign");
    await admin.press("Override windows and freezes");
    await admin.submit("Override windows and freezes", { Reason: "Recoveries are too slow" });
    await admin.sees("Recoveries are too slow");
    await admin.look("campaign-paused");
    await admin.press("Continue");
    await admin.submit("Continue");
    await admin.operationIs("Finished");
  },

  async "reboot an agent in a freeze, then lift the freeze"() {
    await admin.open("Admin", "Agents");
    await admin.press("Reboot", admin.row("orders/"));
    await admin.press("Prepare reboot");
    await admin.fill({ "Emergency reason": "The kernel has a fault" });
    await admin.look("reboot-form");
    await admin.submit("Prepare reboot");
    await admin.sees("Safe to stop");
    await admin.look("agent-downtime");
    await admin.press("Return to service");
    await admin.submit("Return to service");
    await admin.open("Campaigns", "Calendar");
    await admin.press("Lift freeze");
    await admin.submit("Lift freeze", { "Reason (optional)": "The sale is over" });
    await admin.sees("No freezes.");
    assert.equal((await api("GET", "/v1/audit?limit=1")).items[0].reason, "The sale is over");
  },

  async "take an agent through maintenance, and cancel the campaign"() {
    const used = (await api("GET", "/v1/agents")).items.filter(({ nodes }) => nodes.length > 0);
    const all = await api("POST", "/v1/campaigns?dry_run=true", { agents: {} });
    const spare = all.items.find(({ target }) => !used.some(({ agent_id }) => agent_id === target));
    await admin.open("Admin", "Agents", "Maintain agents");
    await admin.fill({ "Host names or ids": spare.target });
    await admin.press("Preview");
    await admin.sees("Will change", admin.row(spare.hostname));
    await admin.look("campaign-agents-form");
    await admin.press("Start campaign");
    await admin.sees("Safe to stop", admin.find("table", "Agents in maintenance"));
    await admin.look("campaign-agents");
    await admin.press("Return to service");
    await admin.submit("Return to service");
    await admin.sees("Being watched", wave(admin, 1));
    await admin.press("Cancel campaign");
    await admin.submit("Cancel campaign");
    await admin.operationIs("Cancelled");
    await admin.open("Campaigns");
    await admin.look("campaigns");
  },

  async "a sink keeps its kinds of events"() {
    const receiver = createServer((_, response) => response.end()).unref();
    await once(receiver.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${receiver.address().port}`;
    await admin.open("Admin", "Sinks");
    await admin.press("Add sink");
    await admin.submit("Save sink", { Name: "machines", URL: `${url}/first`, "Kinds of events": "agent_ready" });
    await admin.press("Edit", admin.row("machines"));
    await admin.submit("Save sink", { URL: `${url}/second` });
    assert.deepEqual((await api("GET", "/v1/sinks")).items[0].kinds, ["agent_ready"]);
  },

  async "a long preview shows a part, and finds the rest"() {
    await createWaitingClusters(100);
    await admin.open("Campaigns", "Start campaign");
    await ask(admin, LABEL);
    await admin.press("Preview");
    await admin.sees(
      admin.say("The first {shown} of {total} are shown. Search to find the others.", { shown: 100, total: 102 }),
    );
    await admin.fill({ Search: "archive-99" });
    await admin.row("archive-99").waitFor();
    await admin.look("campaign-long-preview");
  },
};

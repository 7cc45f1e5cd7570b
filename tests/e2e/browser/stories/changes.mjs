// Every change of a cluster, and every way to steer its operation. Two people work on the same cluster.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch } from "../setup.mjs";
import nodeLogs from "./node_logs.mjs";

const ADVICE = { en: "Lower the replicas", zh: "请减少这些索引的副本数，或保留更多节点。" };
const SPEED = "indices.recovery.max_bytes_per_sec";

const operator = await Person.signedIn("operator");
const colleague = await Person.signedIn("shop-admin", { language: otherLanguage });

const change = (form, person = operator) => person.open("Clusters", "orders", "Maintenance", form);
const ask = (...request) => elasticsearch("orders", ...request);
const settings = async () => (await ask("GET", "/_cluster/settings?flat_settings")).persistent;

async function typeJson(text) {
  await operator.find("textbox", "Settings as JSON").press("Control+a");
  await operator.page.keyboard.insertText(text);
}

async function scaleTo(count) {
  await operator.fill({ "Number of nodes": count });
  await operator.press("Apply changes");
}

/** With one replica, a single node cannot hold all copies. */
async function getStuck() {
  await colleague.open("Clusters", "orders");
  await operator.configure("orders");
  await scaleTo(1);
  for (const person of [operator, colleague]) await person.sees(ADVICE[person.language]);
}

async function applyWithName(action, values) {
  await operator.settled();
  assert(await operator.find("button", operator.say(action, values)).isDisabled());
  await operator.confirm("orders");
  await operator.apply(action, values);
}

export default {
  ...nodeLogs,

  async "two people edit settings at once, and neither undoes the other"() {
    await change("Cluster settings");
    await change("Cluster settings", colleague);
    await colleague.fill({ "Concurrent recoveries per node": 3 });
    await colleague.apply("Apply settings");
    await operator.fill({ "Recovery speed per second": "60mb" });
    await operator.sees(`− ${SPEED}: 80mb`);
    await operator.look("settings");
    await operator.apply("Apply settings");
    const now = await settings();
    assert.deepEqual([now[SPEED], now["cluster.routing.allocation.node_concurrent_recoveries"]], ["60mb", "3"]);
    await colleague.open("Clusters", "orders");
  },

  async undo() {
    await operator.press("Undo");
    await operator.look("undo");
    await operator.submit("Undo");
    await operator.sees("80mb", operator.area.getByRole("heading", { level: 1 }));
    await operator.operationIs("Succeeded");
    assert.equal((await settings())[SPEED], "80mb");
  },

  async "node settings as JSON: validation, rehearsal and diff"() {
    await operator.configure("orders");
    await operator.toggle("Node settings");
    await operator.add("New setting", "cluster.name", { "cluster.name": "other" });
    await operator.sees("cluster.name", operator.area.getByRole("alert"));
    await operator.remove("cluster.name");
    await operator.add("New setting", "http.max_content_length", { "http.max_content_length": "much" });
    await operator.press("Rehearse on a throwaway node");
    await operator.sees("Failed", operator.area.getByRole("status"));
    await operator.press("Paste JSON");
    await typeJson('{"indices": ');
    await operator.sees("This is not valid JSON.");
    await typeJson('{"persistent": {"indices.recovery.max_bytes_per_sec": "1mb"}, "transient": {}}');
    await operator.sees(operator.say("This editor does not change {name} settings.", { name: "persistent" }));
    await typeJson('{"http": {"max_content_length": "50mb"}}');
    await operator.look("settings-json");
    await operator.press("Add these settings");
    await operator.sees(/http.max_content_length.*50mb/, operator.find("region", "What will happen"));
    await operator.apply();
    await colleague.sees("http.max_content_length=50mb", colleague.fact("Node settings"));
  },

  async "a pasted null removes a node setting"() {
    await operator.configure("orders");
    await operator.press("Paste JSON");
    await typeJson('{"http": {"max_content_length": null}}');
    await operator.press("Add these settings");
    await operator.find("button", operator.say("Keep {name}", { name: "http.max_content_length" })).waitFor();
    await operator.sees("http.max_content_length", operator.find("region", "What will happen"));
    await operator.press("Discard");
  },

  async "install and remove a plugin"() {
    for (const installs of [true, false]) {
      await operator.configure("orders", "Plugins");
      await operator.fill({ "delete-by-query": installs });
      await operator.look("plugins");
      await operator.apply();
      if (installs) await colleague.sees("delete-by-query", colleague.fact("Plugins"));
      else await colleague.misses(colleague.fact("Plugins"));
    }
  },

  async "set a policy"() {
    await operator.configure("orders", "Policies");
    await operator.fill({ "Maximum shards per node": 100, "Correct violations automatically": true });
    await operator.look("policies");
    await operator.apply();
    await colleague.sees("100", colleague.fact("Policies"));
  },

  async "a restart whose answer is lost is applied once"() {
    await change("Restart");
    await operator.page.route("**/v1/clusters/orders/restart", (route) => route.fetch().then(() => route.abort()), {
      times: 1,
    });
    await operator.press("Restart one node at a time");
    await operator.sees("The server does not answer. Check your connection.");
    await operator.apply("Restart one node at a time");
    assert.equal((await api("GET", "/v1/audit?action=restart")).count, 1);
  },

  async "close and open"() {
    for (const [action, state] of [
      ["Close cluster", "Stopped"],
      ["Open cluster", "Running"],
    ]) {
      await operator.open("Clusters", "orders");
      await operator.area.getByRole("switch").click();
      await operator.look("switch");
      await operator.apply(action);
      await colleague.sees(state, colleague.find("region", "Nodes"));
    }
  },

  async "a full restart asks for the name"() {
    await change("Restart");
    await operator.fill({ "Full restart": true });
    await operator.look("restart");
    await applyWithName("Restart all nodes at once");
  },

  async resize() {
    await operator.configure("orders");
    await operator.fill({ "Memory (GiB)": 0.75 });
    // The only master is replaced, as the preview says.
    await operator.sees("0", operator.fact("Nodes that restart"));
    await operator.sees("Yes", operator.fact("An address changes"));
    await operator.apply();
    await colleague.find("link", "data-1").waitFor();
    await colleague.sees("768 MiB", colleague.fact("Memory"));
  },

  async "learn why it cannot move to Kubernetes"() {
    await change("Move");
    await operator.page.getByText("esaas cluster follower create").first().waitFor();
    await operator.look("move");
  },

  async upgrade() {
    await change("Upgrade");
    await operator.look("upgrade");
    await applyWithName("Upgrade to {version}", { version: "Elasticsearch 2.4.6" });
    assert.equal((await ask("GET", "/")).version.number, "2.4.6");
  },

  async "watch shards move to a new node"() {
    for (let id = 0; id < 16; id++)
      await ask("PUT", `/receipts/doc/${id}`, { text: randomBytes(200_000).toString("base64") });
    await ask("POST", "/_flush");
    await ask("PUT", "/_cluster/settings", { transient: { [SPEED]: "50kb" } });
    await operator.configure("orders");
    await scaleTo(2);
    await operator.operationIs("In progress");
    await operator.open("Clusters", "orders", "Contents", "Shards");
    await operator.area
      .getByRole("img", { name: /data-\d → data-\d/ })
      .first()
      .waitFor();
    await operator.look("shards");
    await ask("PUT", "/_cluster/settings", { transient: { [SPEED]: "80mb" } });
    await operator.misses(operator.area.getByRole("img", { name: "→" }));
    await operator.open("Clusters", "orders", "Contents", "Replicas");
    await operator.fill({ Replicas: 1 });
    await operator.apply("Set replicas");
  },

  async "an operation that waits says why; pause, continue and cancel it"() {
    await getStuck();
    await operator.look("operation-held");

    await operator.press("Pause");
    await colleague.sees("Paused");
    await operator.press("Continue");
    await operator.operationIs("In progress");
    await operator.press("Cancel operation");
    await operator.submit("Cancel operation");
    await operator.operationIs("Cancelled");
    await colleague.sees("2 / 2", colleague.fact("Nodes"));
  },

  async "correct it"() {
    await getStuck();
    await operator.follow("Correct");
    await scaleTo(2);
    await operator.operationIs("Succeeded");
  },

  async "override its rule, and go below one replica after a warning"() {
    await getStuck();
    const hold = colleague.area.locator("details", { hasText: "too_few_nodes_for_replicas" });
    await hold.locator("summary").click();
    await colleague.press("Override rule", hold);
    await colleague.submit("Override rule", { Reason: "The replicas are about to go" });
    await operator.open("Clusters", "orders", "Contents", "Replicas");
    await operator.fill({ Replicas: 0 });
    await operator.sees("Without a replica, losing one node loses data.");
    await operator.look("replicas");
    await applyWithName("Set replicas");
    await colleague.sees("1 / 1", colleague.fact("Nodes"));
    assert.equal((await ask("GET", "/receipts/_count")).count, 16);
  },

  async "find operations again"() {
    await operator.open("Operations");
    await operator.look("operations");
    await operator.fill({ State: "Failed" });
    await operator.misses(operator.row("Succeeded"));
    await operator.row("much").waitFor();
    await operator.open("Clusters", "orders", "History", "Audit");
    await operator.look("cluster-log");
  },

  async delete() {
    await change("Delete");
    await operator.look("delete");
    await applyWithName("Delete cluster");
    await colleague.sees("Not found");
    await operator.open("Clusters");
    await operator.sees("No clusters yet");
    await operator.look("fleet-empty");
  },
};

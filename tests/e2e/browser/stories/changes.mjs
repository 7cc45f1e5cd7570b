// Every change of a cluster, and every way to steer its operation. Two people work on the same cluster.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch } from "../setup.mjs";
import nodeLogs from "./node_logs.mjs";

const SCALE = "Scale to {count} {node|nodes}";
const ADVICE = { en: "Lower the number of replicas", zh: "请减少副本数" };
const SPEED = "indices.recovery.max_bytes_per_sec";

const operator = await Person.signedIn("operator");
const colleague = await Person.signedIn("shop-admin", { language: otherLanguage });

const change = (form, person = operator) => person.open("Clusters", "orders", "Change", form);
const ask = (...request) => elasticsearch("orders", ...request);
const settings = async () => (await ask("GET", "/_cluster/settings?flat_settings")).persistent;

async function typeJson(text) {
  await operator.find("textbox", "Settings as JSON").press("Control+a");
  await operator.page.keyboard.insertText(text);
}

async function scaleTo(count) {
  await operator.fill({ "Number of nodes": count });
  await operator.press(operator.say(SCALE, { count }));
}

/** With one replica, a single node cannot hold all copies. */
async function getStuck() {
  await colleague.open("Clusters", "orders");
  await change("Scale");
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
    await change("Settings");
    await change("Settings", colleague);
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
    await change("Settings");
    await operator.fill({ "Applies to": "group=data" });
    await operator.press("All, as JSON");
    await typeJson('{"indices": ');
    await operator.sees("This is not valid JSON.");
    await typeJson('{"cluster.name": "other"}');
    await operator.sees("cluster.name", operator.area.getByRole("alert"));
    await typeJson('{"persistent": {"indices.recovery.max_bytes_per_sec": "1mb"}, "transient": {}}');
    await operator.sees(operator.say("This editor does not change {name} settings.", { name: "persistent" }));
    await typeJson('{"http.max_content_length": "much"}');
    await operator.press("Rehearse on a throwaway node");
    await operator.sees("Failed", operator.area.getByRole("status"));
    await operator.look("settings-json");
    await typeJson('{"http": {"max_content_length": "50mb"}}');
    await operator.sees("+ http.max_content_length: 50mb");
    await operator.apply("Apply settings");
    await colleague.sees("http.max_content_length=50mb", colleague.fact("Node settings"));
  },

  async "install and remove a plugin"() {
    for (const action of ["Install {name}", "Remove {name}"]) {
      await change("Plugins");
      await operator.area.getByRole("radio", { name: "delete-by-query" }).check();
      await operator.look("plugins");
      await operator.apply(action, { name: "delete-by-query" });
      if (action === "Install {name}") await colleague.sees("delete-by-query", colleague.fact("Plugins"));
      else await colleague.misses(colleague.fact("Plugins"));
    }
  },

  async "set a policy"() {
    await change("Policies");
    await operator.fill({ "Maximum shards per node": 100, "Correct violations automatically": true });
    await operator.look("policies");
    await operator.apply("Set policies");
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
    await change("Scale");
    await operator.fill({ "Memory (GiB)": 0.75 });
    await operator.sees("1", operator.fact("Nodes that restart"));
    await operator.apply("Resize {count} {node|nodes}", { count: 1 });
    await colleague.sees("768 MiB", colleague.fact("Memory"));
  },

  async "learn why it cannot move to Kubernetes"() {
    await change("Move");
    await operator.page.getByText("esaas cluster copy").first().waitFor();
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
    await change("Scale");
    await scaleTo(2);
    await operator.operationIs("In progress");
    await operator.open("Clusters", "orders", "Shards");
    await operator.area
      .getByRole("img", { name: /data-\d → data-\d/ })
      .first()
      .waitFor();
    await operator.look("shards");
    await ask("PUT", "/_cluster/settings", { transient: { [SPEED]: "80mb" } });
    await operator.misses(operator.area.getByRole("img", { name: "→" }));
    await change("Replicas");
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
    await change("Replicas");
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
    await operator.open("Clusters", "orders", "Audit");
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

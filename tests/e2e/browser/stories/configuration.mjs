// A cluster's tabs, its configuration as one merge patch, and what its overview says when it is red.
import assert from "node:assert/strict";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch, setup, until } from "../setup.mjs";

const DEFINITION = "/v1/clusters/orders/definition";

await api("PATCH", "/v1/people/operator", {
  grants: ["operator", "searcher"].map((role) => ({ tenant: "shop", role })),
});
const operator = await Person.signedIn("operator");
const { page } = operator;

const definition = () => api("GET", DEFINITION);
const isApplying = (request) => request.method() === "PATCH" && !request.url().includes("dry_run");
const preview = () => operator.find("region", "What will happen");

async function visit(address) {
  await page.goto(`${setup.server}/#/clusters/orders/${address}`);
  await operator.settled();
}

async function finish({ operations }) {
  for (const id of operations)
    await until(id, async () => (await api("GET", `/v1/operations/${id}`)).status === "succeeded");
}

/** Gives the patch that was sent, once its operations have ended. */
async function apply() {
  const [response] = await Promise.all([
    page.waitForResponse((one) => isApplying(one.request())),
    operator.press("Apply changes"),
  ]);
  await finish(await response.json());
  const { reason, ...patch } = response.request().postDataJSON();
  return patch;
}

export default {
  async "seven tabs stand on one line, in both languages"() {
    const other = await Person.signedIn("admin", { language: otherLanguage });
    for (const person of [operator, other]) {
      await person.configure("orders");
      const tabs = person.find("navigation", "Cluster").getByRole("link");
      const boxes = await tabs.evaluateAll((links) => links.map((link) => link.getBoundingClientRect().toJSON()));
      assert.equal(boxes.length, 7);
      assert(boxes.every(({ top, right }) => top === boxes[0].top && right < 1280));
      await person.look("configuration");
    }
    await other.leave();
  },

  async "earlier links still work"() {
    const pages = `overview timeline metrics advice queries nodes search indices shards lifecycle templates snapshots calendar
      cost log change/restart change/upgrade change/settings change/replicas change/copy change/delete`;
    for (const address of pages.split(/\s+/)) {
      await visit(address);
      assert(
        (await operator.area.locator("[aria-current=page]").last().getAttribute("href")).endsWith(address),
        address,
      );
    }
    for (const [address, text] of Object.entries({
      change: "Number of nodes",
      "change/labels": "New label",
      "change/scale?group=data": "Number of nodes",
      "change/policies": "Minimum replicas",
      "change/settings?group=data": "Node settings",
      "change/proxies": "Number of proxies",
      "change/protection": "Protect from deletion",
      autoscaling: "Autoscaling",
      security: "Off: the nodes answer anyone who reaches them.",
    })) {
      await visit(address);
      await operator.sees(text);
    }
    for (const address of ["change/switch", "change/move"]) {
      await visit(address);
      await operator.sees("No freezes.");
    }
    await visit("change/nothing");
    await operator.sees("This page does not exist, or is not available to you.");
  },

  async "2.3.3 is offered no pipeline, and a bucket asks for its plugin"() {
    await visit("change/restart");
    assert.equal(await operator.find("link", "Keystore").count(), 1);
    for (const [address, button, kinds] of [
      ["templates", "Declare one", ["template", "alias", "file", "query"]],
      ["snapshots", "Register repository", ["fs", "s3", "gcs", "azure"]],
    ]) {
      await visit(address);
      await operator.press(button);
      assert.deepEqual(
        await operator.input("Kind").evaluate(({ options }) => [...options].map(({ value }) => value)),
        kinds,
      );
      await operator.press("Close");
    }
    await operator.press("Register repository");
    await operator.fill({ Kind: "Amazon S3", "Bucket and path": "bucket/orders" });
    await operator.sees("esaas cluster plugin set orders cloud-aws");
    await operator.press("Close");
  },

  async "the patch has what was edited and nothing else"() {
    await api("PUT", "/v1/tenants/shop/policies", { policies: { node_start_s: 900 } });
    await operator.configure("orders");
    await operator.fill({ "Number of nodes": 2 });
    await operator.fill({ "Number of nodes": 1 });
    await operator.sees("This changes nothing.");
    assert(await operator.find("button", "Apply changes").isDisabled());
    await operator.press("Discard");
    await operator.toggle("Proxies", "Labels", "Policies");
    await operator.fill({ "Allowed networks": "10." });
    await operator.fill({ "Allowed networks": "", "Maximum shards per node": 100 });
    await operator.add("New label", "constructor", { constructor: "web" });
    await operator.add("New label", "mistake");
    await operator.remove("mistake");
    assert.deepEqual(await apply(), {
      labels: { constructor: "web" },
      spec: { policies: { shards_per_node_max: 100 } },
    });
    assert.equal((await definition()).spec.policies.node_start_s, 900);
    await operator.open("Clusters", "constructor=web");
    await operator.row("orders").waitFor();
    await operator.fill({ Label: "constructor=other" });
    await operator.sees("Nothing matches these filters.");
  },

  async "a label's link and filter find it, whatever signs it has"() {
    const labels = { "a=b": "c", "team:web": "x=y", url: "http://shop" };
    await api("PATCH", DEFINITION, { labels });
    for (const [key, value] of Object.entries(labels)) {
      await operator.open("Clusters", `${key}=${value}`);
      assert.equal(await operator.row("orders").count(), 1);
    }
    for (const Label of ["a\\=b=c", "team:web=x=y", "url=http://shop"]) {
      await operator.fill({ Label: "other" });
      await operator.sees("Nothing matches these filters.");
      await operator.fill({ Label });
      await operator.row("orders").waitFor();
    }
    await api("PATCH", DEFINITION, { labels: { "a=b": null, "team:web": null, url: null } });
  },

  async "saving a template keeps a colleague's new one, and drops what was deleted in the editor"() {
    const declare = async (name, body) => finish(await api("PATCH", DEFINITION, { content: { [name]: body } }));
    await declare("template/mine", { template: "mine-*", order: 1 });
    await visit("templates");
    await operator.press("Edit", operator.row("mine"));
    await operator.find("textbox", "Definition as JSON").press("Control+a");
    await page.keyboard.insertText('{"template": "my-*"}');
    await page.route(
      (url) => url.pathname.endsWith("/content") && !url.search,
      async (route) => {
        if (route.request().method() === "PUT") await declare("template/theirs", { template: "theirs-*" });
        await route.continue();
      },
    );
    await operator.press("Save");
    await operator.sees("Nothing was applied: the cluster has changed. Check the new preview.");
    await page.unrouteAll({ behavior: "wait" });
    await operator.apply("Save");
    assert.deepEqual((await definition()).content, {
      "template/mine": { template: "my-*" },
      "template/theirs": { template: "theirs-*" },
    });
  },

  async "a colleague's change between preview and click stops it, and is kept"() {
    await operator.configure("orders", "Labels");
    await operator.remove("constructor");
    await page.route("**/definition", async (route) => {
      if (isApplying(route.request())) await api("PATCH", DEFINITION, { labels: { stage: "live" } });
      await route.continue();
    });
    await operator.press("Apply changes");
    await operator.input("stage").waitFor();
    await preview().getByRole("alert").waitFor();
    await operator.look("configuration-conflict");
    await page.unroute("**/definition");
    assert.deepEqual((await definition()).labels, { constructor: "web", stage: "live" });
    await apply();
    assert.deepEqual((await definition()).labels, { stage: "live" });
  },

  async "lifecycle rules keep their order, and the preview names what they delete"() {
    await elasticsearch("orders", "PUT", "/_template/single", {
      template: "*",
      settings: { number_of_replicas: 0, number_of_shards: 1 },
    });
    await operator.configure("orders", "Lifecycle rules");
    await operator.add("New rule for a data stream, an alias, or a name without its date", "logs", {
      "Merge after": 2,
    });
    await operator.add("New rule for a data stream, an alias, or a name without its date", "404", { "Merge after": 3 });
    assert.equal(await operator.input("Move to warm nodes after").count(), 0);
    await apply();
    assert.deepEqual((await definition()).lifecycle_order, ["logs", "404"]);
    await operator.configure("orders", "Lifecycle rules");
    await operator.press("Move up");
    assert.deepEqual(await apply(), { lifecycle_order: ["404", "logs"] });
    assert.deepEqual((await definition()).lifecycle_order, ["404", "logs"]);
    for (const day of ["01", "02"])
      await elasticsearch("orders", "PUT", `/logs-2020.01.${day}/line/1?refresh=true`, {
        "@timestamp": `2020-01-${day}T18:00:00Z`,
      });
    await operator.configure("orders", "Lifecycle rules");
    await operator.remove("404");
    // The indices are new; only their dates are old.
    await operator.fill({ "Delete after": 30, "Spare fresh data for": 0 });
    await operator.sees("logs-2020.01.01", operator.fact("Data that is deleted"));
    assert(await operator.find("button", "Apply changes").isDisabled());
    await operator.look("configuration-deletes");
  },

  async "documents show the reader's time"() {
    await visit("search?indices=logs-*&range=between&from=2020-01-01T00:00:00Z&to=2020-01-03T00:00:00Z");
    await operator.sees(operator.reads("01/01/2020, 18:00:00", "2020/1/2 02:00:00"));
    await operator.look("search-times");
  },

  async "add a group and a limited proxy in one change"() {
    await operator.configure("orders");
    await operator.add("New node group", "extra", {
      data: true,
      "Number of nodes": 1,
      "Memory (GiB)": 0.5,
      "Disk (GiB)": 1,
    });
    await operator.toggle("Proxies", "Limits");
    await operator.fill({ "Number of proxies": 1, "Each of the others": true, "Requests a second": 50 });
    await operator.sees("€25.70 →", operator.fact("Per month"));
    await operator.look("configuration-group");
    await apply();
    await operator.sees("2 / 2", operator.fact("Nodes"));
    assert.equal((await definition()).proxies.access.limits.users[""].requests_per_s, 50);
  },

  async "change its placement, and remove it"() {
    await operator.configure("orders");
    await operator.toggle("Placement");
    await operator.fill({ "Disk type (optional)": "mount" });
    await operator.sees("mount", preview());
    await operator.press("Add constraint");
    await operator.fill({ "Attribute of the machine": "hostname", Rule: "differs for each node" });
    await operator.look("configuration-placement");
    await operator.fill({ "Disk type (optional)": "" });
    await apply();
    assert.equal((await definition()).spec.node_groups.extra.constraints[0].operator, "unique");
    await operator.configure("orders");
    await operator.remove("extra");
    await operator.confirm("orders");
    assert.deepEqual(await apply(), { spec: { node_groups: { extra: null } } });
    assert.equal((await elasticsearch("orders", "GET", "/logs-*/_count")).count, 2);
  },

  async "the overview and the advice of a red cluster name its index, among many yellow ones"() {
    for (let at = 0; at < 12; at++)
      await elasticsearch("orders", "PUT", `/a${at}`, { settings: { number_of_replicas: 1 } });
    await elasticsearch("orders", "PUT", "/stranded", {
      settings: { "index.routing.allocation.require._name": "nobody" },
    });
    for (const address of ["overview", "advice"]) {
      await visit(address);
      await operator.sees("stranded", operator.area.locator(".conditions"));
      await operator.look(`${address}-red`);
    }
    await page.goto(`${setup.server}/#/conditions`);
    await operator.sees("Critical");
  },

  async "a large amount stays on one line"() {
    await visit("cost");
    const heights = await page
      .locator(".figures dd")
      .evaluateAll((all) => all.map((one) => Object.assign(one, { textContent: "€1,273,730.00" }).offsetHeight));
    assert.deepEqual([...new Set(heights)], [28]);
  },
};

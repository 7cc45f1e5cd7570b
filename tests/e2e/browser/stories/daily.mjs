// The jobs of an ordinary day. The first five begin at the list of clusters, and their clicks are counted.
import assert from "node:assert/strict";
import { Person } from "../person.mjs";
import { api, elasticsearch, MARKUP, setup, until } from "../setup.mjs";

const admin = await Person.signedIn("admin");

async function inClicks(most, job) {
  await admin.open("Clusters");
  await admin.page.evaluate(() => {
    window.clicks = 0;
    window.onpointerdown = () => window.clicks++;
  });
  await job();
  const clicks = await admin.page.evaluate(() => window.clicks);
  console.log(`        ${clicks} clicks:`);
  assert(clicks > 0 && clicks <= most, `${clicks} clicks`);
}

async function finish(method, path, body) {
  const { operation_id } = await api(method, path, body);
  await until(path, async () => (await api("GET", `/v1/operations/${operation_id}`)).status === "succeeded");
}

export default {
  async "create a cluster with the defaults"() {
    await inClicks(2, async () => {
      await admin.follow("Create cluster");
      await admin.fill({ Name: "search" });
      await admin.sees(admin.reads("the agents have room for 3 nodes", /可以容纳.*3 个节点/));
      await admin.look("create-defaults");
      assert.equal(await admin.input("Memory (GiB)").inputValue(), "");
      await admin.apply("Create cluster");
    });
    const [{ resources }] = (await api("GET", "/v1/clusters/search")).spec.node_groups;
    assert.deepEqual(resources, { cpus_milli: 1000, mem_mib: 1024, disk_mib: 10_240 });
  },

  async "find why a node crashed yesterday"() {
    await inClicks(3, async () => {
      await admin.follow("orders");
      await admin.follow("History");
      await admin.sees(admin.reads(/data-0 crashed: it was killed with SIGKILL/, /data-0 .*崩溃.*SIGKILL/));
      await admin.look("timeline");
      await admin.follow("Read its log");
      await admin.sees(/started/, admin.find("log", "Node logs"));
      await admin.look("earlier-log");
    });
    const untranslated = (await api("GET", "/v1/clusters/orders/timeline")).items.map(({ text }) => text);
    await admin.follow("History");
    const shown = await admin.area.innerText();
    if (setup.language === "zh")
      assert.deepEqual(
        untranslated.filter((text) => shown.includes(text)),
        [],
      );
  },

  async "restore a deleted index"() {
    await elasticsearch("search", "PUT", "/books/book/1?refresh=true", { title: "Emma" });
    await elasticsearch("search", "PUT", "/notes/note/1?refresh=true", { text: "Stays" });
    await admin.open("Clusters", "search", "Contents", "Snapshots");
    await admin.press("Register repository");
    await admin.apply("Register repository");
    await admin.open("Clusters", "search", "Contents", "Snapshots");
    await admin.press("Take snapshot");
    await admin.fill({ Name: "monday" });
    await admin.apply("Take snapshot");
    await elasticsearch("search", "DELETE", "/books");
    await inClicks(4, async () => {
      await admin.follow("search");
      await admin.follow("Snapshots");
      await admin.look("snapshots");
      await admin.press("Restore", admin.row("monday"));
      await admin.sees("not in the cluster");
      await admin.look("restore");
      await admin.apply("Restore {count} {index|indices}", { count: 1 });
    });
    assert.equal((await elasticsearch("search", "GET", "/books/book/1"))._source.title, "Emma");
  },

  async "find how many more nodes fit"() {
    await inClicks(1, async () => {
      await admin.open("Capacity");
      await admin.sees(/^9$/, admin.fact("More nodes"));
      await admin.look("capacity");
    });
  },

  async "download a bill"() {
    await inClicks(3, async () => {
      await admin.open("Cost", "Monthly charges");
      const shop = admin.area.getByRole("region").filter({ hasText: "orders" }).first();
      const [file] = await Promise.all([admin.page.waitForEvent("download"), admin.press("Download CSV", shop)]);
      assert.match(await new Response(await file.createReadStream()).text(), /"orders","cpu","",[\d.]+,1,[\d.]+,EUR/);
    });
  },

  async "take the nearest number of nodes that fits"() {
    await admin.open("Clusters", "search", "Scale");
    await admin.fill({ "Number of nodes": 9 });
    const proposal = admin.say("Use {count} {node|nodes}", { count: 4 });
    await admin.find("button", proposal).waitFor();
    await admin.look("no-room");
    await admin.press(proposal);
    assert.equal(await admin.input("Number of nodes").inputValue(), "4");
  },

  async "see the indices and the load of the nodes, and change an index"() {
    await admin.open("Clusters", "search", "Contents");
    await admin.sees("Green", admin.row("books"));
    await admin.look("indices");
    await admin.press("Settings", admin.row("books"));
    await admin.press("Refresh interval");
    await admin.fill({ "Refresh interval": "30s" });
    await admin.apply("Apply settings");
    await admin.open("Clusters", "search", "Contents");
    await admin.sees("30s", admin.row("books"));
    await admin.follow("Overview");
    await admin.sees("Elected master");
    await admin.sees(/%/, admin.fact("Heap").first());
    await admin.look("overview-load");
  },

  async "schedule snapshots, and set a label"() {
    await admin.open("Clusters", "search", "Contents", "Snapshots");
    await admin.follow("Edit schedule");
    await admin.fill({ "Take snapshots on a schedule": true, "Snapshots to keep": 3 });
    await admin.apply();
    await admin.configure("search", "Labels");
    await admin.add("New label", "team", { team: "web" });
    await admin.look("labels");
    await admin.apply();
    const { labels, spec } = await api("GET", "/v1/clusters/search");
    assert.deepEqual(labels, [{ key: "team", value: "web" }]);
    assert.equal(spec.policies.snapshots.keep, 3);
  },

  async "restore into a new cluster"() {
    await elasticsearch("orders", "PUT", "/baskets/basket/1?refresh=true", { items: 2 });
    await finish("POST", "/v1/clusters/orders/repositories", { repository: "backups" });
    await finish("POST", "/v1/clusters/orders/snapshots", { repository: "backups", snapshot: "tuesday" });
    await admin.open("Clusters", "orders", "Contents", "Snapshots");
    await admin.press("Restore", admin.row("tuesday"));
    await admin.press("Into a new cluster");
    await admin.look("restore-into");
    await admin.apply("Restore {count} {index|indices}", { count: 1 });
    assert.equal((await elasticsearch("orders-restored", "GET", "/baskets/basket/1"))._source.items, 2);
  },

  async "set billing terms, book a credit, and export"() {
    await admin.open("Cost", "Billing terms");
    await admin.fill({ Tenant: "shop" });
    await admin.press("Edit terms");
    await admin.fill({ Customer: MARKUP, "Discount (%)": 12.5, Reason: "New contract" });
    await admin.look("terms-form");
    await admin.submit("Set billing terms");
    await admin.sees("12.5 %", admin.fact("Discount"));
    await admin.press("Book credit or charge");
    await admin.submit("Book", { Amount: 1.5, "Text on the invoice": "Goodwill", Reason: "Agreed" });
    await admin.sees(/-€1\.50/, admin.row("Goodwill"));
    await admin.look("terms");
    await admin.follow("Exports");
    await admin.look("all-exports");
    assert.match(await admin.download("Excel"), /^PK/);
    assert.match(await admin.download("Audit as CSV"), /New contract/);
  },
};

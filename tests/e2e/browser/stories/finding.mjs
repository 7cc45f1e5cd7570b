// Finding one's way: filters, pages, the jump box, the past, many tabs and a bad connection.
import assert from "node:assert/strict";
import { Person } from "../person.mjs";
import { api, createWaitingClusters, setup, until } from "../setup.mjs";

const admin = await Person.signedIn("admin");
const { page } = admin;

const hasRows = (count) => until(`${count} rows`, async () => (await page.locator("tbody tr").count()) === count);
const label = (value) => api("PATCH", "/v1/clusters/orders/labels", { labels: [{ key: "stage", value }] });

/** Opens every tab of every area that the person is offered, and those of a cluster. */
async function visitEverything(person, check = () => {}) {
  const addresses = (within) =>
    within.locator("nav:is(.tabs, .menu) a").evaluateAll((links) => links.map((link) => link.href));
  const pending = new Set(await addresses(person.header));
  pending.add([...pending][0].replace("/clusters", "/clusters/orders"));
  for (const address of pending) {
    await person.page.goto(address);
    await person.settled();
    assert.deepEqual(await person.area.getByRole("alert").allInnerTexts(), [], `${person.name} at ${address}`);
    await check(address);
    for (const tab of await addresses(person.area)) pending.add(tab);
  }
}

export default {
  async "each role is offered only pages that it may read"() {
    for (const name of ["viewer", "operator", "shop-admin", "billing"]) {
      const person = await Person.signedIn(name);
      await visitEverything(person);
      await person.leave();
    }
  },

  async "page through the fleet, with what needs attention on top"() {
    await createWaitingClusters(52);
    await hasRows(50);
    const blocked = admin.find("region", "Needs attention").getByRole("listitem").filter({ hasText: "archive-" });
    await admin.sees("Warning", blocked);
    await admin.sees(admin.reads("No agent has room for the node", "没有主机能容纳该节点"), blocked);
    await admin.look("fleet-attention");
    await admin.press("Next");
    await hasRows(3);
    await admin.press("Previous");
    await hasRows(50);
  },

  async "filters are part of the address"() {
    await admin.fill({
      Search: "archive-1",
      Tenant: "media",
      Version: "2.3.3",
      State: "Open",
      "Needs attention": true,
    });
    await hasRows(10);
    await page.reload();
    await hasRows(10);
    assert.equal(await admin.input("Search").inputValue(), "archive-1");
    await admin.fill({ Health: "Green" });
    await admin.sees("Nothing matches these filters.");
  },

  async "jump to an operation, a person and a cluster by keyboard"() {
    const { active_operation } = await api("GET", "/v1/clusters/archive-07");
    for (const [text, address] of [
      [active_operation, /operations\/op-/],
      ["Shop admin", /user=shop-admin/],
      ["archive-07", /clusters\/archive-07/],
    ]) {
      await admin.area.focus();
      await page.keyboard.type(`/${text}\n`);
      await page.waitForURL(address);
      await admin.settled();
    }
    await admin.sees("Waiting for room");
    await page.keyboard.type("/shop");
    await admin.header.getByRole("option").first().waitFor();
    await admin.look("jump-box");
    await page.keyboard.press("Escape");
  },

  async "page through the log, filter it, and open an entry's trace"() {
    await admin.open("Audit");
    await admin.fill({ Change: "Create cluster", Result: "In progress" });
    await admin.sees(admin.say("{count} {entry|entries}", { count: 52 }));
    for (const rows of [20, 12]) {
      await admin.press("Next");
      await admin.settled();
      await hasRows(rows);
    }
    await admin.open("Audit");
    await admin.fill({ Person: "shop-admin" });
    await hasRows(1);
    await admin.fill({ "Include sign-ins and refused requests": true });
    await admin.follow("Sign in");
    await admin.sees("Shop administrator", admin.find("region", "Timeline"));
    await admin.look("event");
  },

  async "every page as it was yesterday"() {
    await admin.open("Clusters");
    await admin.press("Time travel", admin.header);
    await admin.fill({ Moment: "2021-01-01T00:00" });
    await admin.press("Show this moment");
    await admin.area.getByRole("alert").waitFor();
    await admin.look("time-travel");
    await admin.press("Yesterday");
    await admin.submit("Show this moment");
    await admin.sees(admin.say("now: {value}", { value: 53 }), admin.fact("Clusters"));
    await admin.look("fleet-past");
    await visitEverything(admin, async (address) => {
      assert.equal(await admin.area.locator(".primary, .actions button, .switch").count(), 0, address);
      assert(!(await admin.area.innerText()).includes("archive-"), address);
    });
    await admin.open("Clusters");
    await admin.follow("Differences since then", admin.header);
    await admin.sees("Added", admin.row("archive-07"));
    await admin.look("differences");
    await admin.follow("Back to now", admin.header);
  },

  async "create a cluster with dedicated masters, and see the size that the server gave them"() {
    await admin.open("Clusters", "Create cluster");
    await admin.area.getByRole("radio", { name: admin.say("Large") }).check();
    await admin.fill({ Name: "videos", Tenant: "media", "Add three dedicated masters": true });
    await admin.sees(
      admin.reads(/\b6 nodes are placed and started/, "将为 6 个节点分配主机并启动"),
      admin.find("region", "What will happen"),
    );
    await admin.press("Create cluster");
    await admin.follow("Correct");
    const masters = admin.area.getByRole("group", { name: "master", exact: true });
    assert.equal(await admin.input("Memory (GiB)", masters).inputValue(), "0.5");
    await admin.walk("Maintenance", "Delete");
    await admin.confirm("videos");
    await admin.apply("Delete cluster");
  },

  async "eight tabs stay live, also when the one that reads the stream closes"() {
    const viewer = await Person.signedIn("viewer");
    const tabs = [];
    while (tabs.length < 8) {
      tabs.push(await viewer.page.context().newPage());
      await tabs.at(-1).goto(`${setup.server}/#/clusters/orders`);
    }
    await Promise.all([
      viewer.page.context().waitForEvent("request", (request) => request.url().endsWith("/v1/events")),
      viewer.page.close(),
    ]);
    await label("tabs");
    for (const tab of tabs) await tab.getByText("stage=tabs").waitFor();
    await viewer.leave();
  },

  async "without a stream the page polls, and without a server it says that it is behind"() {
    await page.goto(`${setup.server}/#/clusters/orders`);
    await page.route("**/v1/events", (route) => route.fulfill({ status: 503 }));
    await page.reload();
    await admin.sees("stage=tabs");
    await label("polling");
    await admin.sees("stage=polling");
    const warning = page.getByText(admin.say("Connection lost. This page may be out of date. Reconnecting…"));
    await page.route("**/v1/**", (route) => route.abort());
    await warning.waitFor();
    await label("back");
    await admin.sees("stage=polling");
    await admin.look("offline");
    await page.unrouteAll();
    await admin.sees("stage=back");
    await admin.misses(warning);
  },
};

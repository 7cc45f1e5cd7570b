// Someone with only the address and a password. A colleague watches on a telephone, in the other language.
import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { otherLanguage, Person } from "../person.mjs";
import { api, MARKUP, until } from "../setup.mjs";

const operator = await Person.arrives("operator");
const viewer = await Person.signedIn("viewer", { language: otherLanguage, width: 360 });

const daysAgo = (days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);

export default {
  async "sign in"() {
    await operator.offerPassword("not the password");
    await operator.sees("The user name or password is wrong.");
    await operator.look("sign-in");
    await operator.signIn();
    await operator.sees("€25.70", operator.row("orders"));
  },

  async "create a cluster, with its price shown first"() {
    await operator.follow("Create cluster");
    await operator.fill({ Name: "Not a name" });
    await operator.input("Name").and(operator.page.locator("[aria-invalid=true]")).waitFor();
    await operator.fill({ Name: "search", "Number of nodes": 1 });
    await operator.area.getByRole("radio", { name: operator.say("Trial") }).check();
    await operator.sees("€25.70", operator.fact("Per month"));
    await operator.look("create");
    await operator.apply("Create cluster");
    await viewer.sees("Green", viewer.row("search"));
    await viewer.look("fleet");
  },

  async "index a document with the command from the overview"() {
    await operator.follow("search");
    await operator.press("Copy", operator.fact("Index a document"));
    await operator.sees("Copied");
    const command = await operator.page.evaluate(() => navigator.clipboard.readText());
    assert(JSON.parse(execSync(`${command} --silent --noproxy '*'`)).created);
    await viewer.follow("search");
    await viewer.walk("Contents", "Shards");
    await viewer
      .row("notes")
      .getByRole("img", { name: viewer.say("Missing") })
      .first()
      .waitFor();
    await viewer.look("shards-missing");
  },

  async "a viewer is offered no change"() {
    await viewer.follow("Configuration");
    assert(await viewer.input("Number of nodes").isDisabled());
    await viewer.misses(viewer.area.getByRole("button").or(viewer.area.getByRole("switch")));
    await viewer.look("configuration-viewer");
    await viewer.walk("Contents", "Shards");
  },

  async "scale, while the colleague sees the replicas arrive"() {
    await operator.follow("Scale");
    await operator.fill({ "Number of nodes": 2, "Reason (optional)": MARKUP });
    await operator.sees("€25.70 → €44.09", operator.fact("Per month"));
    await operator.sees("None", operator.fact("Outage"));
    await operator.look("scale");
    await operator.apply();
    await operator.sees(MARKUP, operator.fact("Reason"));
    await operator.sees(operator.reads(/data-1 .*joined/, /data-1 已加入/), operator.find("region", "Timeline"));
    await operator.look("operation");
    await until("ten started copies", async () => (await viewer.page.locator(".shard.started").count()) === 10);
    await viewer.follow("Overview");
    await viewer.sees("2 / 2", viewer.fact("Nodes"));
    await viewer.look("overview");
  },

  async "see the cluster as it was before, read-only"() {
    await operator.follow("See the cluster before this change");
    await operator.sees(operator.say("now: {value}", { value: "2 / 2" }), operator.fact("Nodes"));
    await operator.misses(operator.find("link", "Scale").or(operator.area.getByRole("switch")));
    await operator.look("overview-past");
    await operator.follow("Back to now", operator.header);
    await operator.look("overview");
  },

  async "protect the cluster from deletion"() {
    await operator.configure("search", "Protection");
    await operator.fill({ "Protect from deletion": true });
    await operator.apply();
    await viewer.sees("Protected", viewer.page.locator(".page-head"));
    await operator.open("Clusters", "search", "Maintenance", "Delete");
    await operator.sees("This cluster is protected from deletion.");
  },

  async "find who changed a setting last week"() {
    await operator.open("Audit");
    await operator.look("log");
    await operator.fill({ Search: "max_bytes_per_sec", From: daysAgo(9), To: daysAgo(5) });
    await operator.page.waitForURL(/text=max_bytes/);
    await operator.sees(operator.say("{count} {entry|entries}", { count: 1 }));
    await operator.sees("Shop administrator", operator.row("80mb"));
    const csv = (await operator.download("Download CSV")).trim().split("\n");
    assert.equal(csv.length, 2);
    assert.match(csv[1], /Shop administrator.*80mb/);
  },

  async "download a bill"() {
    await api("POST", "/v1/invoices", { tenant: "shop", month: daysAgo(new Date().getUTCDate()).slice(0, 7) });
    await operator.open("Cost");
    await operator.page.locator("canvas").waitFor();
    await operator.look("usage");
    await operator.follow("Invoices");
    assert.match(await operator.download("Download"), /orders/);
  },
};

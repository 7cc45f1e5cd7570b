// Engines, security and copies. The copies run on 2.3.3, whose nodes start fastest.
import assert from "node:assert/strict";
import { execSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch, until } from "../setup.mjs";

const UNSECURED = "Off: the nodes answer anyone who reaches them.";

const operator = await Person.signedIn("operator");
const viewer = await Person.signedIn("viewer", { language: otherLanguage, width: 360 });
const downloads = mkdtempSync(`${tmpdir()}/esaas-downloads-`);
process.on("exit", () => rmSync(downloads, { recursive: true }));

const open = (...links) => operator.open("Clusters", ...links);
const shownCommand = () => operator.fact("Index a document").locator("code").innerText();

/** The HTTP status. Without a terminal curl reads the password from its input. */
function paste(command, password = "") {
  const options = { cwd: downloads, input: `${password}\n`, stdio: "pipe" };
  return Number(execSync(`setsid --wait ${command} -sS --noproxy '*' -o /dev/null -w '%{http_code}'`, options));
}

async function fillNewCluster(values) {
  await open("Create cluster");
  await operator.area.getByRole("radio", { name: operator.say("Trial") }).check();
  await operator.fill({ "Number of nodes": 1, ...values });
}

async function applyWithName(name, action) {
  await operator.confirm(name);
  await operator.apply(action);
}

async function openFollower(name) {
  await open(name);
  await operator.sees("Following the source", operator.fact("Stage"));
}

export default {
  async "engines have titles, and a forbidden upgrade is not offered"() {
    await open();
    await operator.sees("Elasticsearch 2.3.3", operator.row("orders"));
    await open("orders", "Maintenance", "Upgrade");
    await operator.sees(
      operator.say("The catalogue has no upgrade for {version}.", { version: "Elasticsearch 2.3.3" }),
    );
    await operator.look("upgrade-refused");
  },

  async "an old engine says that it has no security"() {
    await operator.configure("orders", "Security");
    await operator.sees(UNSECURED);
    await operator.sees(
      operator.say("{version} has no TLS or users in this installation.", { version: "Elasticsearch 2.3.3" }),
    );
    await operator.misses(operator.input("Require TLS and passwords"));
    await operator.toggle("Proxies");
    await operator.fill({ "Number of proxies": 1 });
    await operator.apply();
    await open("orders");
    assert.equal(paste(await shownCommand()), 201);
  },

  async "create tiers, in a cluster too large to start"() {
    await fillNewCluster({
      Name: "tiers",
      Version: "OpenSearch 2.19.1",
      "Memory (GiB)": 32,
      "Warm nodes": 1,
      "Cold nodes": 1,
    });
    assert.deepEqual(await operator.input("Version").locator("option").allTextContents(), [
      "Elasticsearch 8.19.0",
      "Elasticsearch 2.3.3",
      "OpenSearch 2.19.1",
    ]);
    await operator.look("create-tiers");
    await operator.press("Create cluster");
    await operator.follow("tiers");
    await operator.sees("OpenSearch 2.19.1", operator.fact("Version"));
    const { spec } = await api("GET", "/v1/clusters/tiers");
    assert(spec.security);
    assert.deepEqual(spec.node_groups.flatMap(({ roles }) => roles).sort(), ["cold", "hot", "master", "warm"]);
    await operator.follow("Scale");
    await operator.input("Number of nodes").nth(2).waitFor();
    await operator.walk("Maintenance", "Delete");
    await applyWithName("tiers", "Delete cluster");
  },

  async "start a standby"() {
    await fillNewCluster({ Name: "spare", Version: "Elasticsearch 2.3.3" });
    await operator.sees(UNSECURED);
    await operator.apply("Create cluster");
    await open("spare", "Maintenance", "Copy or standby");
    await operator.fill({
      "Source cluster": "A cluster outside ESaaS",
      "URL of the source": "http://old.example:9200",
    });
    await operator.sees(/\[\[remote\]\]/);
    await operator.look("copy-url");
    await operator.fill({
      "Source cluster": "orders",
      "Rate limit (MiB a second)": 20,
      "Keep following as a standby, without switching": true,
    });
    await operator.look("copy");
    await operator.apply("Start standby");
    await openFollower("spare");
    await operator.sees(/20 MiB/, operator.fact("Rate limit"));
    await open("spare", "Maintenance", "Rate limit");
    await operator.fill({ "Rate limit (MiB a second)": "" });
    await operator.apply("Set the rate limit");
    await openFollower("spare");
    await operator.sees("No limit", operator.fact("Rate limit"));
    await operator.sees("orders", operator.fact("Index a document"));
  },

  async "detach it, empty it, then copy and switch"() {
    await open("spare", "Release");
    await operator.fill({ "Detach: keep the data as an independent cluster": true });
    await applyWithName("spare", "Detach cluster");
    await elasticsearch("spare", "DELETE", "/notes");
    await open("spare", "Maintenance", "Copy or standby");
    await operator.fill({ "Source cluster": "orders" });
    await operator.apply("Copy and switch");
    await operator.sees("Move the address");
    await openFollower("orders");
    await operator.sees(/^0$/, operator.fact("Lost writes"));
    await viewer.open("Clusters", "orders");
    await viewer.sees("spare", viewer.fact("Source cluster"));
    await viewer.misses(viewer.find("link", "Switch"));
    await viewer.look("following");
  },

  async "switch back, although a query is answered differently"() {
    // A copy leaves out indices whose names begin with a dot.
    await elasticsearch("spare", "PUT", "/.internal/doc/1", {});
    const switchBack = async () => {
      await open("orders", "Switch");
      await operator.press("Add query");
      await operator.fill({ Path: "/.internal/_search" });
    };
    await switchBack();
    await operator.press("Switch to this cluster");
    await operator.operationIs("Failed");
    await open("orders");
    await operator.sees("/.internal/_search", operator.fact("Findings"));
    await operator.look("findings");
    await switchBack();
    await operator.fill({ "Accept the differences and switch anyway": true });
    await operator.look("switch");
    await operator.apply("Switch to this cluster");
  },

  async "force a switch while the source is closed"() {
    await openFollower("spare");
    await api("POST", "/v1/clusters/orders/suspend", {});
    await operator.sees(/copy is retried|复制会自动重试/);
    await operator.follow("Switch");
    await operator.fill({ "Force: do not wait for the source": true });
    await applyWithName("spare", "Force the switch");
    await open("orders");
    await operator.sees("Not counted yet", operator.fact("Lost writes"));
    await operator.area.getByRole("switch").click();
    await operator.apply("Open cluster");
    await openFollower("orders");
  },

  async "a released cluster is only an address"() {
    await open("orders", "Release");
    await applyWithName("orders", "Release cluster");
    await open("orders");
    await operator.sees("Released", operator.fact("Stage"));
    assert.equal(paste(await shownCommand()), 201);
    await until("both documents", async () => (await elasticsearch("spare", "GET", "/notes/_count")).count === 2);
    await operator.look("released");
    await operator.follow("Configuration");
    assert.deepEqual(
      await operator.area.locator("summary h2").allTextContents(),
      ["Proxies", "Maintenance windows", "Protection"].map((name) => operator.say(name)),
    );
  },

  async "a current engine is secured, without proxy users"() {
    await fillNewCluster({ Name: "vault", Version: "Elasticsearch 8.19.0" });
    await operator.apply("Create cluster");
    await operator.configure("vault", "Proxies");
    await operator.input("Number of proxies").waitFor();
    await operator.misses(operator.input("New proxy user"));
    await operator.walk("Maintenance", "Keystore");
  },

  async "add a user, and paste the command"() {
    await open("vault", "First add a user who may write");
    await operator.add("New user", "app@shop", { Role: "Writer", Password: "short" });
    await operator.sees(operator.reads("8 to 72", "8 至 72"), operator.area.getByRole("alert"));
    await operator.fill({ Password: "first password" });
    await operator.look("add-user");
    await operator.apply();
    await open("vault");
    const file = "vault-ca.pem";
    writeFileSync(`${downloads}/${file}`, await operator.download(operator.say("Download {file}", { file })));
    assert.equal(paste(await shownCommand(), "first password"), 201);
    await operator.look("secured");
    await viewer.configure("vault", "Security");
    assert.equal(await viewer.input("Role").inputValue(), "writer");
    await viewer.misses(viewer.area.getByRole("button"));
    await viewer.look("security");
  },

  async "change and remove the user"() {
    const command = await shownCommand();
    await operator.configure("vault", "Security");
    await operator.fill({ Role: "Reader", "New password": "second password" });
    await operator.apply();
    assert.equal(paste(command, "second password"), 403);
    await operator.configure("vault", "Security");
    await operator.remove("app@shop");
    await operator.apply();
    assert.equal(paste(command, "second password"), 401);
  },

  async "turn security off, and see what turning it on would do"() {
    await operator.configure("vault", "Security");
    await operator.fill({ "Require TLS and passwords": false });
    await operator.sees("Yes", operator.fact("Access is widened"));
    await applyWithName("vault");
    await open("vault");
    await operator.sees(UNSECURED);
    assert.equal(paste(await shownCommand()), 201);
    await operator.configure("vault", "Security");
    await operator.fill({ "Require TLS and passwords": true });
    await operator.sees("The whole cluster", operator.fact("Outage"));
    await operator.look("security-on");
  },
};

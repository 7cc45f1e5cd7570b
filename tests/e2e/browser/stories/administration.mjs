// The platform's administrator at work, followed by the tasks that need no node of their own.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { Person } from "../person.mjs";
import { api, until } from "../setup.mjs";
import accounts from "./accounts.mjs";
import cost from "./cost.mjs";
import finding from "./finding.mjs";

const admin = await Person.signedIn("admin");

export default {
  async "create and delete a tenant"() {
    await admin.open("Admin");
    await admin.press("Create tenant");
    await admin.submit("Create tenant", { Name: "travel" });
    await admin.row("travel").waitFor();
    await admin.look("tenants");
    await admin.press("Delete", admin.row("travel"));
    await admin.confirm("travel");
    await admin.submit("Delete");
    await admin.misses(admin.row("travel"));
  },

  async "set a quota"() {
    await admin.follow("Quota", admin.row("shop"));
    await admin.press("Set quota");
    await admin.fill({ "CPU (cores)": 4, "Memory (GiB)": 6 }, admin.find("group", "Limit"));
    await admin.submit("Set quota");
    await admin.sees("6 GiB", admin.row("Memory"));
    await admin.look("quotas");
    assert.deepEqual((await api("GET", "/v1/tenants/shop/quota")).quota.limit, { cpus_milli: 4000, mem_mib: 6144 });
  },

  async "issue and revoke a service's token"() {
    await admin.open("Admin", "Tokens");
    await admin.press("Issue token");
    await admin.fill({ Service: "deployment", Tenant: "shop", Role: "Operator" });
    await admin.press("Issue token");
    const token = await admin.area.locator("code").innerText();
    await admin.press("Close");
    assert.equal((await api("GET", "/v1/session", undefined, token)).role, "operator");
    await admin.look("tokens");
    assert(!(await admin.page.content()).includes(token));
    await admin.press("Revoke", admin.row("deployment"));
    await admin.submit("Revoke");
    await assert.rejects(api("GET", "/v1/session", undefined, token), /401/);
  },

  async "add, change and remove sinks"() {
    const paths = new Set();
    const receiver = createServer((request, response) => paths.add(request.url) && response.end()).unref();
    await once(receiver.listen(0, "127.0.0.1"), "listening");
    const address = `127.0.0.1:${receiver.address().port}`;
    await admin.open("Admin", "Sinks");
    await admin.press("Add sink");
    await admin.submit("Save sink", { Name: "alerts", URL: `http://${address}/first` });
    await admin.press("Edit", admin.row("alerts"));
    await admin.submit("Save sink", { URL: `http://${address}/second` });
    await admin.press("Add sink");
    await admin.press("Kafka");
    await admin.fill({ Name: "stream", Brokers: address, Topic: "events", "Security protocol": "sasl_plaintext" });
    await admin.look("sink-form");
    await admin.submit("Save sink", { "User name": "esaas", Password: "not a real broker" });
    await until("the webhook is called", () => paths.has("/second"));
    await admin.look("sinks");
    for (const sink of ["stream", "alerts"]) {
      await admin.press("Remove", admin.row(new RegExp(`^${sink}`)));
      await admin.submit("Remove");
    }
    await admin.sees("Nothing here yet.");
  },

  async "take a backup"() {
    await admin.open("Admin", "Backups");
    await admin.press("Take backup");
    await admin.submit("Take backup", { Name: "before-upgrade" });
    await admin.row("before-upgrade").waitFor();
    await admin.look("backups");
  },

  async "compare reservations with Mesos"() {
    await admin.open("Admin", "Reservations");
    await admin.sees("Matching", admin.row("orders"));
    await admin.look("reservations");
    await admin.fill({ State: "Missing" });
    await admin.sees("Nothing matches these filters.");
  },

  async "see what is unsafe in the installation"() {
    await admin.open("Admin", "Doctor");
    await admin.sees(
      admin.reads("Its nodes answer anyone who reaches them", "它的节点会响应任何能连上的请求方"),
      admin.row("orders"),
    );
    await admin.look("doctor");
  },

  async "evacuate an agent and return it; a living one cannot be declared lost"() {
    const [{ hostname }] = (await api("GET", "/v1/agents")).items;
    await admin.open("Admin", "Agents");
    await admin.sees("512 MiB", admin.row("orders/data-0"));
    await admin.press("Declare lost");
    await admin.look("agent-lost");
    await admin.confirm(hostname);
    await admin.press("Declare lost");
    await admin.area.getByRole("alert").waitFor();
    await admin.page.keyboard.press("Escape");
    await admin.press("Evacuate");
    await admin.sees(/orders\/data-0 .*127\.0\./);
    await admin.look("evacuation");
    await admin.submit("Evacuate", { "Reason (optional)": "New disks" });
    await admin.sees("Evacuated", admin.row(hostname));
    await admin.look("agents");
    await admin.press("Return to service");
    await admin.submit("Return to service");
    await admin.misses(admin.row("Evacuated"));
  },

  ...accounts,
  ...cost,
  ...finding,
};

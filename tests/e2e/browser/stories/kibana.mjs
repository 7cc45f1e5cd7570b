// Proxies with a password, and Kibana behind them.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { Person } from "../person.mjs";

const operator = await Person.signedIn("operator");
const password = randomUUID();

export default {
  async "add a proxy with a user"() {
    await operator.configure("orders", "Proxies");
    await operator.fill({ "Number of proxies": 1 });
    await operator.add("New proxy user", "reader", { Password: password });
    await operator.look("proxies");
    await operator.apply();
  },

  async "install Kibana and reach it from the overview"() {
    await operator.configure("orders", "Kibana");
    await operator.fill({ "Install Kibana": true });
    await operator.look("kibana");
    await operator.apply();
    await operator.follow("orders");
    const status = `${await operator.find("link", "Open Kibana").getAttribute("href")}/api/status`;
    assert.equal((await fetch(status)).status, 401);
    assert.equal(
      (await fetch(status, { headers: { Authorization: `Basic ${btoa(`reader:${password}`)}` } })).status,
      200,
    );
    await operator.look("overview-companions");
  },

  async "remove Kibana"() {
    await operator.configure("orders", "Kibana");
    await operator.fill({ "Install Kibana": false });
    await operator.apply();
    await operator.follow("orders");
    await operator.fact("Proxies").waitFor();
    await operator.misses(operator.fact("Kibana"));
  },
};

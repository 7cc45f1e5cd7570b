// A cluster that runs outside is read, watched and taken over.
import { Person } from "../person.mjs";
import { api, setup, until } from "../setup.mjs";

const operator = await Person.signedIn("operator");
const oldNode = () => operator.find("table", "Old nodes");

export default {
  async "read a cluster, and watch it"() {
    await operator.open("Clusters", "Adopt cluster");
    await operator.fill({ "URL of one node": setup.old_url });
    await operator.press("Read cluster");
    await operator.sees("Legacy_Search");
    await operator.fill({ Name: "legacy" });
    await operator.look("adopt");
    await operator.apply("Watch cluster");
    await operator.open("Clusters", "legacy");
    await operator.sees("In use", oldNode());
    await operator.look("watched");
  },

  async "take it over, and confirm that its old master is disabled"() {
    const resources = { cpus_milli: 500, mem_mib: 512, disk_mib: 1024 };
    await api("POST", "/v1/clusters/legacy/resize", { group: "data", resources });
    await operator.walk("Maintenance", "Move");
    await operator.press(operator.say("Move to {platform}", { platform: "mesos" }));
    await operator.open("Clusters", "legacy");
    await operator.sees("Safe to stop", oldNode());
    process.kill(setup.old_pid);
    await operator.find("button", "It is disabled").waitFor();
    await operator.look("old-node-stopped");
    await operator.press("It is disabled");
    await operator.submit("It is disabled");
    await operator.sees("Gone", oldNode());
  },

  async "the way back is offered"() {
    await until("the move ends", async () => !(await api("GET", "/v1/clusters/legacy")).active_operation);
    await operator.walk("Maintenance", "Move");
    await operator.find("button", operator.say("Move to {platform}", { platform: "outside" })).waitFor();
    await operator.look("way-back");
  },
};

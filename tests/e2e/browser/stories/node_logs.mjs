// The log of a node, on whichever Mesos the installation runs.
import { Person } from "../person.mjs";
import { elasticsearch } from "../setup.mjs";

export default {
  async "read a node's log while it grows"() {
    const viewer = await Person.signedIn("viewer");
    await viewer.open("Clusters", "orders", "Monitoring", "Node logs");
    await viewer.sees(/\] started/);
    await elasticsearch("orders", "PUT", "/receipts", { settings: { number_of_shards: 4, number_of_replicas: 0 } });
    await viewer.sees("[receipts] creating index");
    await viewer.look("node-logs");
    await viewer.fill({ Search: "receipts", Lines: "50" });
    await viewer.misses(viewer.area.getByText(/version\[/));
    await viewer.sees("[receipts] creating index");
    await viewer.fill({ Live: false });
    await viewer.press("Errors (stderr)");
    await viewer.sees("No lines.");
    await viewer.leave();
  },
};

// The pictures of the README and the tutorial, of the demo. .ci/screenshots runs this.
import { Person } from "../person.mjs";
import { setup } from "../setup.mjs";

let admin;

async function keep(name) {
  await admin.settled();
  await admin.page.mouse.move(0, 0);
  await admin.page.screenshot({ path: `${setup.pictures}/${name}.png` });
}

export default {
  async "a cluster"() {
    admin = await Person.signedIn("admin");
    await admin.open("Clusters", "demo");
    await admin.sees("Green");
    await keep("cluster");
  },

  async "the preview of a change"() {
    await admin.follow("Scale");
    await admin.fill({ "Number of nodes": 4 });
    await admin.sees(/It fits/);
    await keep("preview");
  },

  async "what happened to a cluster"() {
    await admin.open("Clusters", "demo", "History");
    await keep("timeline");
  },
};

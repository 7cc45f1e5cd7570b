// Second chances: a cluster that is set aside, protection, retention, undelete, kept data, and what a copy leaves out.
import assert from "node:assert/strict";
import { otherLanguage, Person } from "../person.mjs";
import { api, elasticsearch, MARKUP, until } from "../setup.mjs";

const admin = await Person.signedIn("admin");
const shopAdmin = await Person.signedIn("shop-admin");
const operator = await Person.signedIn("operator");
const viewer = await Person.signedIn("viewer", { language: otherLanguage, width: 360 });

const HUNG = /hung while it planned|制定计划时卡住/;
const PROTECTED = "This cluster is protected from deletion.";
const IMMEDIATE = "This deletes the cluster with all its data. It cannot be undone.";
const KEPT = "This deletes the cluster. It can be undeleted for {time}, and its disk is billed meanwhile.";

const open = (...links) => operator.open("Clusters", ...links);
const head = (person) => person.page.locator(".page-head");
const choice = (person, name) => person.area.getByRole("radio", { name: person.say(name) });
const OWN_POLICIES = operator.reads("keeps the policies of its own", "沿用自己的策略");
const uncopied = (index) => operator.reads(`index ${index} cannot be copied`, `无法复制索引 ${index}`);
const blocking = (within) => within.getByRole("listitem").filter({ hasText: operator.say("Blocking difference") });
const timeOf = ({ language }, amount, unit) =>
  new Intl.NumberFormat(language, { style: "unit", unit, unitDisplay: "long" }).format(amount);

async function change(method, path, body = {}) {
  const { operation_id } = await api(method, path, body);
  await until(path, async () => (await api("GET", `/v1/operations/${operation_id}`)).status === "succeeded");
}

async function addNote(cluster, index, id = 1) {
  await elasticsearch(cluster, "PUT", `/${index}/note/${id}?refresh=true`, { text: "hello" });
}

const hasNotes = (cluster, index) =>
  until(`${index} in ${cluster}`, async () => {
    const answer = await elasticsearch(cluster, "GET", `/${index}/_count`).catch(() => undefined);
    return answer?.count === 1;
  });

export default {
  async "a cluster is set aside, and only an administrator of all tenants reinstates it"() {
    await admin.sees("Set aside", admin.row("orders"));
    for (const text of ["orders", "Critical", HUNG]) await admin.sees(text, admin.find("region", "Needs attention"));
    await admin.look("fleet-set-aside");
    await shopAdmin.open("Clusters", "orders");
    await shopAdmin.sees(HUNG, shopAdmin.area.locator(".conditions"));
    await shopAdmin.misses(shopAdmin.find("button", "Reinstate cluster"));
    await admin.follow("orders");
    await admin.find("button", "Reinstate cluster").waitFor();
    await admin.look("set-aside");
    await admin.press("Reinstate cluster");
    await admin.look("reinstate");
    await admin.submit("Reinstate cluster");
    await shopAdmin.sees("Every shard has all its copies.");
    await shopAdmin.misses(head(shopAdmin).getByText(shopAdmin.say("Set aside")));
  },

  async "protect a cluster, and end that"() {
    await operator.configure("orders", "Protection");
    await operator.look("protection");
    await operator.fill({ "Protect from deletion": true });
    await operator.apply();
    await viewer.sees("Protected", viewer.row("orders"));
    await viewer.look("fleet-protected");
    await open("orders", "Maintenance", "Delete");
    await operator.sees(PROTECTED);
    await operator.sees("Protected", head(operator));
    await operator.misses(operator.find("button", "Delete cluster"));
    await operator.look("delete-protected");
    await operator.follow("End protection from deletion");
    await operator.fill({ "Protect from deletion": false });
    await operator.apply();
    await viewer.misses(viewer.row("Protected"));
  },

  async "without a retention a delete is immediate, unless it asks for a time"() {
    await open("orders", "Maintenance", "Delete");
    await operator.sees(IMMEDIATE);
    await operator.sees("€25.70 → €0.00", operator.fact("Per month"));
    await operator.look("delete-now");
    await choice(operator, "Keep for a while").check();
    await operator.fill({ "Keep for": 36, Unit: "hours" });
    await operator.sees(operator.say(KEPT, { time: timeOf(operator, 36, "hour") }));
    await operator.sees("€25.70 → €0.15", operator.fact("Per month"));
    await operator.fill({ "Keep for": 91, Unit: "days" });
    await operator.input("Keep for").and(operator.page.locator("[aria-invalid=true]")).waitFor();
  },

  async "set a retention, with its price shown first"() {
    await shopAdmin.open("Admin", "Retention");
    await shopAdmin.sees("A delete destroys the data at once, unless it asks to keep it.");
    await shopAdmin.press("Set retention");
    await shopAdmin.fill({ "Keep for": 7, "Reason (optional)": MARKUP });
    const time = timeOf(shopAdmin, 7, "day");
    const price = { size: 100, time, price: "€3.36", ssd: "€8.40" };
    await shopAdmin.sees(shopAdmin.say("Keeping {size} GiB for {time} costs {price}, or {ssd} on SSD.", price));
    await shopAdmin.look("set-retention");
    await shopAdmin.submit("Set retention");
    await shopAdmin.sees(time, shopAdmin.fact("Deleted clusters"));
    await shopAdmin.look("retention");
    await operator.open("Admin", "Retention");
    await operator.sees(time, operator.fact("Deleted clusters"));
    await operator.misses(operator.find("button", "Set retention"));
    await operator.open("Audit");
    await operator.sees(`${operator.say("not kept")} → ${time}`, operator.row(MARKUP));
  },

  async "an operator's delete is kept"() {
    await addNote("orders", "notes");
    await open("orders", "Maintenance", "Delete");
    await operator.sees(operator.say(KEPT, { time: timeOf(operator, 7, "day") }));
    assert(await choice(operator, "Destroy at once").isDisabled());
    await operator.look("delete-kept");
    await operator.confirm("orders");
    await operator.apply("Delete cluster");
    await operator.look("operation-delete");
    await viewer.sees("Deleted", viewer.row("orders"));
    await viewer.follow("Kept data");
    await viewer.sees("1 GiB", viewer.row("orders.data-0"));
    await viewer.misses(viewer.find("link", "Undelete"));
    await open("orders");
    await operator.sees("Deleted", head(operator));
    await operator.sees(operator.reads("The cluster was deleted.", "集群已删除"), operator.row("orders.data-0"));
    await operator.look("deleted");
    await open("orders", "Maintenance", "Delete");
    await operator.sees(/Only an administrator can destroy|只有管理员可以提前销毁/);
    await shopAdmin.open("Clusters", "orders", "Maintenance", "Delete");
    await shopAdmin.sees(IMMEDIATE);
  },

  async "undelete it from the list of kept data"() {
    await open("Kept data");
    await operator.look("kept-deleted");
    await operator.follow("Undelete");
    await operator.sees("€0.15 → €25.70", operator.fact("Per month"));
    await operator.look("undelete");
    await operator.apply("Undelete cluster");
    await hasNotes("orders", "notes");
    await viewer.sees("Nothing is kept.");
  },

  async "restore the volume of a node that was declared lost by mistake"() {
    await change("POST", "/v1/clusters/orders/suspend");
    await api("POST", "/v1/clusters/orders/nodes/data-0/lost", { reason: "By mistake" });
    await change("POST", "/v1/clusters/orders/resume");
    await viewer.sees(viewer.reads("It has no owner", "没有归属"), viewer.row("orders.data-0"));
    await viewer.misses(viewer.find("button", "Restore").or(viewer.find("button", "Purge")));
    await viewer.look("kept-viewer");
    await open("orders");
    await operator.press("Restore");
    await operator.sees(operator.reads("the only master, restarts on this volume", "将在此数据卷上重启"));
    await operator.look("restore-volume");
    await operator.apply("Restore");
    await hasNotes("orders", "notes");
  },

  async "a standby shows its lag, its limit and each index that it cannot copy"() {
    const { spec } = await api("GET", "/v1/clusters/orders");
    await change("POST", "/v1/clusters", { name: "spare", tenant: "shop", spec });
    await open("spare", "Maintenance", "Copy or standby");
    await operator.fill({
      "Source cluster": "orders",
      "Keep following as a standby, without switching": true,
      "Take over automatically if the source loses all its data nodes": true,
      "Lag limit": 5,
      Unit: "minutes",
    });
    await operator.look("standby-form");
    await operator.apply("Start standby");
    await open("spare");
    await operator.sees(timeOf(operator, 5, "minute"), operator.fact("Automatic failover"));
    await operator.sees(/\d|Less than a second/, operator.fact("Lag"));
    for (const index of ["clicks", "views"])
      await elasticsearch("orders", "PUT", `/${index}`, { mappings: { note: { _source: { enabled: false } } } });
    await operator.sees(uncopied("clicks"));
    await operator.sees(uncopied("views"));
    await operator.look("standby-trouble");
    await elasticsearch("orders", "DELETE", "/views");
  },

  async "restore one kept index, and purge another"() {
    await addNote("spare", "drafts");
    await addNote("spare", "scratch");
    await operator.sees(operator.reads("never was a copy", "不是复制而来的"), operator.row("scratch"));
    await operator.look("kept-of-cluster");
    await open("Kept data");
    await operator.row("drafts").waitFor();
    await operator.look("kept");
    await operator.press("Restore", operator.row("drafts"));
    await operator.apply("Restore");
    await hasNotes("orders", "drafts");
    await open("spare");
    await operator.press("Purge", operator.row("scratch"));
    await operator.sees(operator.reads("Data that exists only there is lost.", "仅存于其中的数据将丢失。"));
    assert(await operator.find("button", "Purge").isDisabled());
    await operator.look("purge");
    await operator.confirm("spare");
    await operator.fill({ "Reason (optional)": `${MARKUP} Warrant: none` });
    await operator.apply("Purge");
    const timeline = operator.find("region", "Timeline");
    await operator.sees(
      "Warrant",
      timeline.getByRole("listitem").filter({ hasText: operator.reads("is kept no longer", "不再保留") }),
    );
    await operator.sees(`${MARKUP} Warrant: none`, timeline);
    await operator.look("operation-purge");
    await open("Kept data");
    await operator.misses(operator.row("scratch"));
    await operator.open("Audit");
    await operator.sees(operator.say("Purge {name}", { name: "scratch" }));
    await operator.look("log");
  },

  async "a difference blocks the switch until it is accepted"() {
    await change("PUT", "/v1/clusters/orders/policies", { policies: { shards_per_node_max: 100 } });
    await change("PUT", "/v1/clusters/spare/policies", { policies: { shards_per_node_max: 200 } });
    await open("spare", "Switch");
    await operator.press("Switch to this cluster");
    await operator.operationIs("Failed");
    await operator.sees(uncopied("clicks"), blocking(operator.find("region", "Progress")));
    await operator.sees(OWN_POLICIES, operator.find("region", "Progress"));
    await operator.misses(blocking(operator.area).filter({ hasText: OWN_POLICIES }));
    await operator.look("switch-failed");
    await operator.follow("Review and switch");
    await operator.sees(uncopied("clicks"), blocking(operator.area));
    await operator.fill({ "Accept the differences and switch anyway": true });
    await operator.look("switch-accept");
    await operator.apply("Switch to this cluster");
    await operator.sees(uncopied("clicks"), blocking(operator.find("region", "Progress")));
    await operator.look("switched");
  },

  async "the former source and its release list what differed"() {
    await open("orders");
    await operator.sees("Following the source", operator.fact("Stage"));
    await operator.sees(uncopied("clicks"), blocking(operator.fact("Differences at the switch")));
    await operator.look("former-source");
    await operator.follow("Release");
    await operator.sees(uncopied("clicks"), blocking(operator.find("region", "What will happen")));
    await operator.look("release");
    await change("PUT", "/v1/clusters/orders/protection", { enabled: true });
    await operator.sees(PROTECTED);
    await operator.confirm("orders");
    assert(await operator.find("button", "Release cluster").isDisabled());
  },
};

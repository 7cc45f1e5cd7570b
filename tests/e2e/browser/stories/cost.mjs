// The billing office: charts, budgets, invoices, exports and prices.
import assert from "node:assert/strict";
import { Person } from "../person.mjs";
import { api } from "../setup.mjs";

const billing = await Person.signedIn("billing");

export default {
  async "cost by day, tenant and cluster"() {
    await billing.open("Cost");
    await billing.area.getByText(billing.say("Show as a table")).click();
    await billing.sees("€0.84", billing.find("table", "By day"));
    await billing.press("Core hours");
    await billing.sees(/^12\s*$/, billing.find("table", "By day"));
    await billing.follow("shop", billing.find("table", "By tenant"));
    await billing.follow("orders", billing.find("table", "By cluster"));
    await billing.sees("€0.0352", billing.fact("Per hour"));
    await billing.look("cluster-cost");
  },

  async "export in each format"() {
    await billing.press("Export");
    await billing.look("exports");
    for (const format of ["CSV", "FOCUS", "JSON Lines", "CloudEvents"])
      assert.match(await billing.download(format), /orders/);
    await billing.press("Close");
  },

  async "set and remove a budget"() {
    await billing.open("Cost", "Budgets");
    await billing.press("Set budget", billing.row("shop"));
    await billing.submit("Set budget", { "Monthly budget": 40.5 });
    await billing.sees("€40.50", billing.row("Within budget"));
    await billing.find("button", "Set budget", billing.row("media")).waitFor();
    await billing.look("budgets");
    await billing.press("Remove", billing.row("shop"));
    await billing.submit("Remove");
    await billing.misses(billing.row("€40.50"));
  },

  async "print this month's charges"() {
    await billing.open("Cost", "Monthly charges");
    await billing.sees("€0.04", billing.row("Core hours"));
    await billing.look("charges");
    await billing.page.emulateMedia({ media: "print" });
    await billing.misses(billing.header);
    await billing.sees("Core hours");
    await billing.page.emulateMedia({ media: null });
  },

  async "issue an invoice and open it; a right one has nothing to correct"() {
    await billing.open("Cost", "Invoices");
    await billing.press("Issue invoice");
    await billing.submit("Issue invoice", { Tenant: "shop" });
    const [invoice] = await Promise.all([billing.page.context().waitForEvent("page"), billing.follow("Open to print")]);
    await invoice.getByText("orders").first().waitFor();
    await invoice.close();
    await billing.look("invoices");
    await billing.press("Correct");
    await billing.fill({ Reason: "The tenant asked" });
    await billing.press("Correct");
    await billing.area.getByRole("alert").waitFor();
    await billing.press("Cancel");
  },

  async "publish a price list"() {
    await billing.open("Admin", "Price lists");
    await billing.press("Publish price list");
    await billing.press("Add surcharge");
    await billing.fill({ CPU: 0.055, Factor: 1.25, Description: "Dearer cores" });
    await billing.look("price-list-form");
    await billing.submit("Publish price list");
    await billing.sees("€0.055", billing.row("Dearer cores"));
    await billing.look("price-lists");
    const { items } = await api("GET", "/v1/price-lists");
    const [before, after] = ["", "Dearer cores"].map((note) => items.find((list) => list.note === note));
    assert.deepEqual(after.prices, { ...before.prices, cpu_hour_nanos: 55_000_000 });
  },
};

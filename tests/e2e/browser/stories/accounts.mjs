// The life of an account, as its administrator and its owner see it.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { otherLanguage, Person } from "../person.mjs";
import { api, MARKUP } from "../setup.mjs";

const admin = await Person.signedIn("admin");
const analyst = await Person.arrives("analyst");
const [firstPassword, password] = [randomUUID(), randomUUID()];

const openAccount = () => analyst.header.getByTitle(analyst.say("Your account")).click();
const isSignedOut = (person) => person.find("button", "Sign in").waitFor();

export default {
  async "create an account with two roles"() {
    await admin.open("Admin", "People");
    await admin.press("Create account");
    await admin.fill({ "User name": "analyst", "Full name": MARKUP, "New password": firstPassword, Tenant: "media" });
    await admin.press("Add role");
    await admin.fill({ Tenant: "shop", Role: "Operator" }, admin.find("group", "Roles").locator(".field-row").nth(1));
    await admin.look("account-form");
    await admin.submit("Create account");
    await admin.sees(MARKUP, admin.row("analyst"));
    await admin.look("people");
  },

  async "switch between them"() {
    await analyst.signIn(firstPassword);
    for (const [tenant, shown] of [
      ["media", "No clusters yet"],
      ["shop", "orders"],
    ]) {
      await openAccount();
      await analyst.press(new RegExp(tenant));
      await analyst.sees(tenant, analyst.header);
      await analyst.open("Clusters");
      await analyst.sees(shown);
    }
  },

  async "issue and revoke a personal token"() {
    await openAccount();
    await analyst.press("Issue token");
    await analyst.fill({ Description: "Laptop" });
    await analyst.press("Issue token");
    const token = await analyst.area.locator("code").innerText();
    assert.equal((await api("GET", "/v1/session", undefined, token)).user, "analyst");
    await analyst.press("Close");
    await analyst.look("account");
    await analyst.press("Revoke", analyst.row("Laptop"));
    await analyst.submit("Revoke");
    await assert.rejects(api("GET", "/v1/session", undefined, token), /401/);
  },

  async "change the password"() {
    await analyst.press("Change password");
    await analyst.fill({ "Current password": "not the password", "New password": password });
    await analyst.press("Change password");
    await analyst.area.getByRole("alert").waitFor();
    await analyst.fill({ "Current password": firstPassword });
    await analyst.press("Change password");
    await analyst.sees("Your password is changed, and your other sessions have ended.");
    await analyst.press("Close");
  },

  async "language and appearance outlast a reload"() {
    await analyst.press("Dark");
    await analyst.press(/中文|English/, analyst.header);
    analyst.language = otherLanguage;
    await analyst.sees("Personal tokens");
    await analyst.page.reload();
    await analyst.sees("Personal tokens");
    assert.equal(await analyst.page.locator("html").getAttribute("data-theme"), "dark");
  },

  async "sign out here, and everywhere"() {
    const elsewhere = await Person.arrives("analyst");
    await elsewhere.signIn(password);
    await analyst.press("Sign out");
    await analyst.signIn(password);
    await analyst.press("Sign out everywhere");
    await isSignedOut(analyst);
    await isSignedOut(elsewhere);
    await elsewhere.leave();
  },

  async "an administrator signs the person out, disables the account and removes it"() {
    await analyst.signIn(password);
    await admin.page.reload();
    await admin.press("Sign out everywhere", admin.row("analyst"));
    await admin.submit("Sign out everywhere");
    await isSignedOut(analyst);
    await admin.press("Edit", admin.row("analyst"));
    await admin.submit("Save account", { Disabled: true });
    await analyst.offerPassword(password);
    await analyst.sees("This account is disabled. Ask an administrator.");
    await admin.press("Remove", admin.row("analyst"));
    await admin.confirm("analyst");
    await admin.submit("Remove");
    await admin.misses(admin.row("analyst"));
    await Promise.all([admin.leave(), analyst.leave()]);
  },
};

// The provider is another site, so only a real browser shows that the cookies survive the way there and back.
// sign_in_test.py starts this story.
import assert from "node:assert/strict";
import { browser } from "../person.mjs";
import { PATIENCE_MS, setup } from "../setup.mjs";

export default {
  async "single sign-on returns to the page that was asked for"() {
    const page = await browser.newPage({ locale: "en-GB", ignoreHTTPSErrors: true });
    page.setDefaultTimeout(PATIENCE_MS);
    await page.goto(`${setup.server}/#/log?text=shop`);
    await page.getByRole("link", { name: "Single sign-on" }).click();
    await page.locator("[name=login]").fill(setup.subject);
    await page.locator("[name=password]").fill("any");
    await page.getByRole("button", { name: "Sign-in" }).click();
    await page.getByRole("button", { name: "Continue" }).click();
    await page.getByRole("banner").getByText(setup.display_name).waitFor();
    assert.equal(page.url(), `${setup.server}/#/log?text=shop`);
    assert.equal(await page.evaluate(() => document.cookie), "");
  },
};

// One person with a browser. Stories name what is on the page in English; it is found in the person's language.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { fromDriver, PATIENCE_MS, setup } from "./setup.mjs";

const AXE = readFileSync(fromDriver.resolve("axe-core/axe.min.js"), "utf8");
const CHINESE = JSON.parse(readFileSync(new URL("../../../api/console/src/i18n/zh.json", import.meta.url)));
const EVERY_WIDTH = [
  [360, "light"],
  [2560, "light"],
  [1280, "dark"],
  [1280, "light"],
];

export const browser = await fromDriver("playwright-core").chromium.launch({ executablePath: "/usr/bin/chromium" });
export const people = [];
export const otherLanguage = setup.language === "en" ? "zh" : "en";

/** Serves another build under the program's own headers. */
async function useBuild(context, dist) {
  const headers = { "Content-Security-Policy": (await fetch(setup.server)).headers.get("Content-Security-Policy") };
  await context.route(`${setup.server}/`, (route) => route.fulfill({ path: `${dist}/index.html`, headers }));
  await context.route("**/assets/*", (route) =>
    route.fulfill({ path: dist + new URL(route.request().url()).pathname }),
  );
}

/** Playwright ignores the letter case of plain text, and would find "Evacuated" in "EvacuateDeclare lost". */
const pattern = (text) => (text instanceof RegExp ? text : new RegExp(text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&")));

export class Person {
  faults = [];

  static async arrives(name, { language = setup.language, width = 1280 } = {}) {
    const context = await browser.newContext({
      viewport: { width, height: 800 },
      locale: language === "zh" ? "zh-CN" : "en-GB",
      timezoneId: language === "zh" ? "Asia/Shanghai" : "Europe/London",
      permissions: ["clipboard-read", "clipboard-write"],
    });
    context.setDefaultTimeout(PATIENCE_MS);
    if (setup.dist) await useBuild(context, setup.dist);
    const person = new Person(name, language, await context.newPage());
    await person.page.goto(setup.server);
    return person;
  }

  static async signedIn(name, options) {
    const person = await Person.arrives(name, options);
    await person.signIn();
    return person;
  }

  constructor(name, language, page) {
    Object.assign(this, { name, language, page });
    people.push(this);
    page.on("pageerror", (error) => this.faults.push(error.stack));
    // Violations of the content security policy arrive here too. Refusals are judged by their status, below.
    page.on("console", (message) => {
      if (message.type() === "error" && !message.text().startsWith("Failed to load resource"))
        this.faults.push(message.text());
    });
    page.on("request", (request) => {
      if (!request.url().startsWith(setup.server) && !request.url().startsWith("data:"))
        this.faults.push(`asks ${request.url()}`);
    });
    page.on("response", (response) => {
      const forbidden = response.status() === 403 && response.request().method() === "GET";
      if (forbidden || response.status() === 500) this.faults.push(`${response.status()} of ${response.url()}`);
    });
  }

  /** A message of the console as this person reads it; any other text stays as it is. */
  say(text, values = {}) {
    if (typeof text !== "string" || !Object.hasOwn(CHINESE, text)) return text;
    return (this.language === "zh" ? CHINESE[text] : text).replace(/\{([\w ]+)(?:\|([\w ]+))?\}/g, (_, name, plural) =>
      plural ? (values.count === 1 ? name : plural) : values[name],
    );
  }

  /** Words of the server, which the console has no message for. */
  reads(english, chinese) {
    return this.language === "zh" ? chinese : english;
  }

  /** Where the person can act: in the open dialog, or else on the page. */
  get area() {
    return this.page.locator("dialog[open], main:not(body:has(dialog[open]) *)");
  }

  get header() {
    return this.page.getByRole("banner");
  }

  find(role, name, within = this.area) {
    return within.getByRole(role, { name: this.say(name), exact: true });
  }

  row(text) {
    return this.area.getByRole("row").filter({ hasText: pattern(this.say(text)) });
  }

  fact(label, within = this.area) {
    return within.locator(`dt:text-is("${this.say(label)}") + dd`);
  }

  input(label, within = this.area) {
    return within
      .getByLabel(this.say(label), { exact: true })
      .and(this.page.locator(":is(input, select, textarea):visible"));
  }

  press(name, within) {
    return this.find("button", name, within).click();
  }

  async follow(name, within) {
    await this.find("link", name, within).first().click();
    await this.settled();
  }

  /** From the main navigation through links of the pages. */
  async open(area, ...links) {
    await this.follow(area, this.header);
    await this.walk(...links);
  }

  async walk(...links) {
    for (const link of links) await this.follow(link);
  }

  /** Opens a cluster's configuration with only this section unfolded. */
  async configure(cluster, section) {
    await this.open("Clusters", cluster, "Configuration");
    if (section) await this.toggle("Nodes", section);
  }

  async toggle(...summaries) {
    for (const text of summaries)
      await this.area.locator("summary:visible").getByText(this.say(text), { exact: true }).last().click();
  }

  /** Adds a member to a collection of the configuration, and fills in its inputs. */
  async add(label, name, values = {}) {
    await this.fill({ [label]: name });
    await this.input(label).press("Enter");
    await this.fill(values, this.area.getByRole("group", { name, exact: true }));
  }

  remove(name) {
    return this.press(this.say("Remove {name}", { name }));
  }

  /** For changes of the configuration that need no operation. */
  async save() {
    await this.press("Apply changes");
    await this.sees("The changes are saved.");
  }

  async fill(values, within) {
    for (const [label, value] of Object.entries(values)) {
      const input = this.input(label, within);
      if (typeof value === "boolean") await input.setChecked(value);
      else if (await input.evaluate((element) => element.matches("select"))) await input.selectOption(this.say(value));
      else await input.fill(String(value));
    }
  }

  confirm(name) {
    return this.fill({ [this.say("Type {name} to confirm", { name })]: name });
  }

  /** Submits the open dialog, which closes when the server has accepted. */
  async submit(action, values = {}) {
    await this.page.getByRole("dialog").waitFor();
    await this.fill(values);
    await this.press(action);
    await this.page.getByRole("dialog").waitFor({ state: "detached" });
  }

  sees(text, within = this.area) {
    return within
      .getByText(pattern(this.say(text)))
      .locator("visible=true")
      .first()
      .waitFor();
  }

  misses(locator) {
    return locator.first().waitFor({ state: "detached" });
  }

  /** On the page of an operation. */
  operationIs(state) {
    return this.sees(state, this.page.locator(".page-head").getByRole("status"));
  }

  async apply(action = "Apply changes", values) {
    await this.press(this.say(action, values));
    await this.operationIs("Succeeded");
  }

  async download(link, within) {
    const [download] = await Promise.all([this.page.waitForEvent("download"), this.follow(link, within)]);
    return readFileSync(await download.path(), "utf8");
  }

  async offerPassword(password) {
    await this.fill({ "User name": this.name, Password: password });
    await this.press("Sign in");
  }

  async signIn(password = setup.passwords[this.name]) {
    await this.offerPassword(password);
    await this.header.waitFor();
  }

  async settled() {
    await this.page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await this.misses(this.page.locator("[aria-busy=true]"));
  }

  /** Keeps a screenshot, and checks that the page fits its window and that axe-core finds nothing serious. */
  async look(name) {
    const { page } = this;
    const viewport = page.viewportSize();
    // Not as a script of the page, whose policy runs none but its own.
    if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
    const everyWidth = setup.every_width && this.language === setup.language;
    for (const [width, colorScheme] of everyWidth ? EVERY_WIDTH : [[viewport.width, "light"]]) {
      const view = `${name}-${this.language}-${width}-${colorScheme}`;
      await page.setViewportSize({ ...viewport, width });
      await page.emulateMedia({ colorScheme });
      await page.evaluate(() => scrollTo(0, 0)); // or a sticky panel is pictured halfway down
      await this.settled();
      await page.screenshot({ path: `${setup.pictures}/${view}.png`, fullPage: true, caret: "initial" });
      if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth))
        this.faults.push(`${view}: too wide`);
      const violations = await page.evaluate(async () => (await axe.run({ resultTypes: ["violations"] })).violations);
      for (const { id, impact, nodes } of violations) {
        if (impact === "serious" || impact === "critical") this.faults.push(`${view}: ${id}: ${nodes[0].html}`);
      }
    }
    await page.setViewportSize(viewport);
  }

  assertNoFaults() {
    assert.deepEqual(this.faults, [], `in the browser of ${this.name}:\n${this.faults.join("\n")}`);
  }

  async reportFailure() {
    await this.page.screenshot({ path: `${setup.pictures}/failure-${this.name}.png`, fullPage: true });
    const text = (await this.area.innerText()).replace(/\s+/g, " ").slice(0, 1500);
    console.error(`${this.name} is at ${this.page.url()} and reads: ${text}`, this.faults);
  }

  leave() {
    return this.page.context().close();
  }
}

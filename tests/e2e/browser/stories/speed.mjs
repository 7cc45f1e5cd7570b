// Reports the weight of the first page, and the time until its table is painted. Only the weight is a test.
import assert from "node:assert/strict";
import { browser, Person } from "../person.mjs";
import { createWaitingClusters, setup } from "../setup.mjs";

const RUNS = 9;
const NETWORK = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };

/** Runs in the page. A task that is queued in an animation frame runs after that frame is painted. */
function watchForTable() {
  window.painted = new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      if (!document.querySelector("tbody tr")) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
    }).observe(document, { childList: true, subtree: true });
  });
}

/** In a new profile, so with nothing in any cache. */
async function load(storageState, rate) {
  const context = await browser.newContext({ storageState, locale: setup.language });
  const page = await context.newPage();
  // A new window loads scripts of the browser itself, which would compete with the page for the processor.
  await page.waitForTimeout(2000);
  const devtools = await context.newCDPSession(page);
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", NETWORK);
  await devtools.send("Emulation.setCPUThrottlingRate", { rate });
  await page.addInitScript(watchForTable);
  await page.goto(setup.server, { waitUntil: "commit" });
  const result = await page.evaluate(async () => ({
    ms: await window.painted,
    bytes: performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0),
  }));
  await context.close();
  return result;
}

export default {
  async "the first page, with 50 clusters, weighs less than 200 kB"() {
    await createWaitingClusters(49);
    const admin = await Person.signedIn("admin");
    const storageState = await admin.page.context().storageState();
    await admin.leave();
    for (const rate of [1, 4]) {
      const runs = [];
      while (runs.length < RUNS) runs.push(await load(storageState, rate));
      const times = runs.map(({ ms }) => Math.round(ms)).sort((one, other) => one - other);
      const bytes = Math.max(...runs.map((run) => run.bytes));
      console.log(
        `CPU slowed ${rate}x: ${bytes} bytes, median ${times[(RUNS - 1) / 2]} ms (${times[0]} to ${times.at(-1)})`,
      );
      assert(bytes < 200_000);
    }
  },
};

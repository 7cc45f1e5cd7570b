// Runs the tasks of one story in order; each builds on what the earlier ones did. console_test.py starts this.
import { browser, people } from "./person.mjs";
import { setup } from "./setup.mjs";

try {
  const { default: tasks } = await import(`./stories/${setup.story}.mjs`);
  for (const [name, task] of Object.entries(tasks)) {
    await task();
    people.forEach((person) => person.assertNoFaults());
    console.log(`${process.uptime().toFixed(0).padStart(4)} s  ${name}`);
  }
  console.log(`${Object.keys(tasks).length} passed, 0 failed`);
} catch (error) {
  console.error(error);
  await Promise.allSettled(people.map((person) => person.reportFailure()));
  process.exitCode = 1;
} finally {
  await browser.close();
}

// Days and months of the cost pages. They are those of UTC, as in the exports.
import { momentTime } from "../../api/moment";
import { DAY_MS } from "../../i18n/format";
import { param } from "../../router";

const dayOf = (ms: number) => new Date(ms).toISOString().slice(0, 10);
const today = () => dayOf(Date.parse(momentTime.value) || Date.now());
const dayParam = (name: string) =>
  /^2\d{3}-\d\d-\d\d$/.test(param(name)) && Date.parse(param(name)) ? param(name) : undefined;

export const addDays = (day: string, days: number) => dayOf(Date.parse(day) + days * DAY_MS);

export const currentMonth = () => today().slice(0, 7);

/** The current month and those before it, newest first. */
export function recentMonths(): string[] {
  const months: string[] = [];
  for (let month = currentMonth(); months.length < 36; month = addDays(`${month}-01`, -1).slice(0, 7))
    months.push(month);
  return months;
}

/** The first and the last day that the address names; the last 30 by default. */
export function chosenDays(): { first: string; last: string } {
  const last = dayParam("to") ?? today();
  return { first: dayParam("from") ?? addDays(last, -29), last };
}

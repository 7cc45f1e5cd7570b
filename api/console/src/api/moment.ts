// The time of the moment that the pages show. For an event number, the server has to be asked.
import { effect, signal } from "@preact/signals";
import { moment } from "../router";
import { may } from "./access";
import { get } from "./client";

export const isEventNumber = (at: string) => /^\d+$/.test(at);

/** Empty for now, and while it is not known. */
export const momentTime = signal("");

effect(() => {
  const at = moment.value;
  momentTime.value = isEventNumber(at) ? "" : at;
  if (!isEventNumber(at) || !may("get_diff")) return;
  const stop = new AbortController();
  get("get_diff", { from: at, to: at }, stop.signal).then(
    ({ from }) => (momentTime.value = from.at),
    () => {}, // The page itself says what is wrong with the moment.
  );
  return () => stop.abort();
});

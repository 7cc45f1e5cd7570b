// The state of a page is its address: #/clusters/search/log?text=heap&at=2026-11-03T09:00:00Z
import { computed, signal } from "@preact/signals";

type Values = Record<string, string | number | undefined>;

const hash = signal(location.hash);
addEventListener("hashchange", () => (hash.value = location.hash));

export const path = computed(() => hash.value.slice(1).split("?")[0] || "/");
export const segments = computed(() => path.value.split("/").filter(Boolean));
const query = computed(() => new URLSearchParams(hash.value.replace(/^[^?]*/, "")));

export const param = (name: string): string => query.value.get(name) ?? "";

/** A parameter that has to be one of the keys of `choices`. */
export function choiceParam<Key extends string>(name: string, choices: Record<Key, unknown>): Key | undefined {
  return Object.hasOwn(choices, param(name)) ? (param(name) as Key) : undefined;
}

/** The moment that every page shows: a time or an event number; empty for now. */
export const moment = computed(() => param("at"));

/** Links keep the moment, unless `values` has an `at` of its own. */
export function href(to: string, values: Values = {}): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries({ at: moment.value, ...values })) {
    if (value) search.set(name, String(value));
  }
  return String(search) ? `#${to}?${search}` : `#${to}`;
}

/** This page with other parameters. Its list starts again at the first page, unless `values` names one. */
export function hrefWith(values: Values): string {
  return href(path.value, { ...Object.fromEntries(query.value), pages: "", ...values });
}

export function go(address: string): void {
  location.hash = address;
  hash.value = location.hash;
}

/** For filters, which add no entry to the browser's history. */
export function setParams(values: Values): void {
  history.replaceState(null, "", hrefWith(values));
  hash.value = location.hash;
}

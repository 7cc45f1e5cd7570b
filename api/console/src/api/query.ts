// Reading for components: live in the present; in the past, together with today's answer to compare with.
import { useLayoutEffect, useState } from "preact/hooks";
import routes from "../generated/routes.json";
import { language } from "../i18n";
import { moment } from "../router";
import { may } from "./access";
import { ApiError, get, urlOf } from "./client";
import { onChange } from "./events";
import type { Answer, Item, Params, Route } from "./types";

/** However busy the fleet is, a query rests this long between two requests. */
const REST_MS = 750;

export interface Query<T> {
  /** The last answer. It stays while the next one loads, and when the server is away. */
  data?: T;
  /** Only in the past: the answer as of now. */
  today?: T;
  error?: ApiError;
  loading?: boolean;
  loadedAt?: number;
  /** The page shows the past, and the log does not record this. */
  unrecorded?: boolean;
}

interface Options {
  /** For what changes without an event, such as costs and shards. */
  everyMs?: number;
  /** For what is expensive to compute, or independent of the event log. */
  ignoreEvents?: boolean;
  /** Only events of this cluster matter. By default, that of the parameters. */
  cluster?: string;
  skip?: boolean;
}

/** Runs `load` now, periodically and after events: never twice at once, and not again while the tab is hidden. */
function keepFresh(load: () => Promise<void>, options: Options, signal: AbortSignal): void {
  let busy = false;
  let due = false;
  const run = async () => {
    busy = true;
    due = false;
    await load();
    await new Promise((resolve) => setTimeout(resolve, REST_MS));
    busy = false;
    if (due) wake();
  };
  const wake = () => {
    due = true;
    if (!busy && !document.hidden && !signal.aborted) void run();
  };
  const timer = setInterval(wake, options.everyMs ?? 20_000);
  const unsubscribe = onChange((changed) => {
    const concerned = typeof changed === "string" || !options.cluster || changed.has(options.cluster);
    if (changed === "all" || (concerned && !options.ignoreEvents)) wake();
  });
  signal.addEventListener("abort", () => {
    clearInterval(timer);
    unsubscribe();
  });
  void run();
}

type Reader<R extends Route, T> = (route: R, params: Params<R>, signal: AbortSignal) => Promise<T>;

/** `read` may adapt the parameters of each request, as for a range that moves with the clock. */
export function useReader<R extends Route, T>(
  read: Reader<R, T>,
  route: R,
  params: Params<R>,
  options: Options,
): Query<T> {
  const at = routes[route].hasPast ? moment.value : "";
  const key = options.skip || !may(route) ? "" : urlOf(route, { ...params, at });
  const [state, setState] = useState<Query<T> & { key?: string }>({});

  // Not useEffect, which would hold the request back until the empty page is painted.
  useLayoutEffect(() => {
    if (!key) return;
    const stop = new AbortController();
    const { signal } = stop;
    let past: T | undefined;
    const load = async () => {
      try {
        if (at) past ??= await read(route, { ...params, at }, signal);
        const present = read(route, params, signal);
        // What existed then may be gone today.
        const answers = at ? { data: past, today: await present.catch(() => undefined) } : { data: await present };
        if (!signal.aborted) setState({ key, ...answers, loadedAt: Date.now() });
      } catch (thrown) {
        const error = ApiError.from(thrown);
        const temporary = error.status === 0 || error.status >= 429;
        if (!signal.aborted) setState((last) => ({ ...(temporary && last.key === key && last), key, error }));
      }
    };
    const { cluster } = params as { cluster?: string };
    keepFresh(load, { cluster, ...options }, signal);
    return () => stop.abort();
    // In another language the answer has other messages.
  }, [key, language.value]);

  return { ...state, loading: key !== "" && key !== state.key };
}

/** Asks nothing that the role may not ask. A route without a past always answers for the present. */
export function useQuery<R extends Route>(route: R, params: Params<R>, options: Options = {}): Query<Answer<R>> {
  return useReader(get, route, params, options);
}

/** For what Elasticsearch, Mesos or a disk reports, which would mislead on a page of the past. */
export function useObservation<R extends Route>(route: R, params: Params<R>, options: Options = {}): Query<Answer<R>> {
  const query = useQuery(route, params, { ...options, skip: options.skip || moment.value !== "" });
  return moment.value ? { unrecorded: true } : query;
}

async function getAll<R extends Route>(route: R, params: Params<R>, signal: AbortSignal): Promise<Item<R>[]> {
  const items: Item<R>[] = [];
  let cursor: string | undefined;
  do {
    const page = (await get(route, { ...params, cursor }, signal)) as { items: Item<R>[]; next_cursor?: string };
    items.push(...page.items);
    cursor = page.next_cursor;
  } while (cursor);
  return items;
}

/** All pages of a list that does not grow with the number of clusters. */
export function useList<R extends Route>(route: R, params: Params<R>, options: Options = {}): Query<Item<R>[]> {
  return useReader(getAll, route, params, options);
}

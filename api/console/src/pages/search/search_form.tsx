// What to search for. The page's address holds all of it, so a search can be passed on.
import { useState } from "preact/hooks";
import { ask } from "../../api/client";
import { useReader } from "../../api/query";
import type { Body } from "../../api/types";
import { t } from "../../i18n";
import { localInput } from "../../i18n/format";
import { choiceParam, param, setParams } from "../../router";
import { Loaded } from "../../ui/feedback";
import { Checkbox, Input, optionsOf, Select, useFields } from "../../ui/fields";
import { Found, PAGE_SIZE } from "./found";

const RANGES = {
  "15m": "Last 15 minutes",
  "1h": "Last hour",
  "24h": "Last 24 hours",
  "7d": "Last 7 days",
  "30d": "Last 30 days",
  all: "Any time",
  between: "Between",
} as const;
const LIVE_MS = 2000;
/** The longest that a timer can wait. */
const NEVER_MS = 2 ** 31 - 1;

const chosenRange = () => choiceParam("range", RANGES) ?? "1h";
const asInput = (at: string, otherwise: number) => localInput(new Date(Date.parse(at) || otherwise));

function searchOfAddress(): Body<"search_documents"> {
  const range = chosenRange();
  return {
    indices: param("indices"),
    query: param("query"),
    time_field: param("time_field") || undefined,
    from: range === "all" ? undefined : range === "between" ? param("from") : range,
    to: range === "between" ? param("to") : undefined,
    size: PAGE_SIZE,
    offset: Number(param("offset")) || 0,
  };
}

function Results({ cluster, search, live }: { cluster: string; search: Body<"search_documents">; live: boolean }) {
  const query = useReader(
    (route, params, signal) => ask(route, params, search, signal),
    "search_documents",
    { cluster },
    { everyMs: live ? LIVE_MS : NEVER_MS, ignoreEvents: true },
  );
  return <Loaded query={query}>{(found) => <Found found={found} offset={search.offset ?? 0} />}</Loaded>;
}

function Inputs({ onSubmit }: { onSubmit: () => void }) {
  const shown = { from: asInput(param("from"), Date.now() - 3_600_000), to: asInput(param("to"), Date.now()) };
  const [values, bind] = useFields({
    query: param("query"),
    indices: param("indices"),
    time_field: param("time_field"),
    range: chosenRange(),
    ...shown,
  });
  // An input has only minutes, and a click on the histogram may have chosen seconds.
  const bound = (name: "from" | "to") => {
    if (values.range !== "between") return "";
    return (values[name] === shown[name] && param(name)) || new Date(values[name]).toISOString();
  };
  const submit = (event: Event) => {
    event.preventDefault();
    setParams({ ...values, from: bound("from"), to: bound("to"), offset: "" });
    onSubmit();
  };
  return (
    <form class="filters" role="search" onSubmit={submit}>
      <Input label={t("Query")} placeholder='level:error AND "connection refused"' {...bind("query")} />
      <Input label={t("Indices")} placeholder="*" {...bind("indices")} />
      <Input label={t("Time field")} placeholder="@timestamp" {...bind("time_field")} />
      <Select label={t("Time range")} options={optionsOf(RANGES)} {...bind("range")} />
      {values.range === "between" && (
        <>
          <Input label={t("From")} type="datetime-local" required {...bind("from")} />
          <Input label={t("To")} type="datetime-local" required {...bind("to")} />
        </>
      )}
      <button class="primary">{t("Search")}</button>
    </form>
  );
}

export function SearchForm({ cluster }: { cluster: string }) {
  const [submitted, setSubmitted] = useState(0);
  const [wantsLive, setLive] = useState(false);
  const search = searchOfAddress();
  const key = JSON.stringify(search);
  const canFollow = !search.to && !search.offset;
  const live = wantsLive && canFollow;
  return (
    <>
      <Inputs key={key} onSubmit={() => setSubmitted(submitted + 1)} />
      <Checkbox label={t("Follow new documents")} disabled={!canFollow} value={live} onValue={setLive} />
      <Results key={`${key} ${submitted} ${live}`} cluster={cluster} search={search} live={live} />
    </>
  );
}

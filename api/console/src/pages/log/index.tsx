// The operation log: who changed what and when, and what came of it.
import { may } from "../../api/access";
import { urlOf } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { labelOf, locale, t } from "../../i18n";
import { exactDuration, NONE } from "../../i18n/format";
import { said } from "../../i18n/server";
import { choiceParam, href, hrefWith, moment, param, setParams } from "../../router";
import { Loaded } from "../../ui/feedback";
import { Checkbox, Input, optionsOf } from "../../ui/fields";
import { bindParam, ChoiceFilter, Filters, TenantFilter, TextFilter } from "../../ui/filters";
import { PageHead, Time } from "../../ui/layout";
import { pageCursor, Pager } from "../../ui/pager";
import { Said } from "../../ui/sentences";
import { OUTCOMES, State, stateText } from "../../ui/status";
import { Table, type Column } from "../../ui/table";
import { campaignAddress, isCampaign } from "../campaigns/link";
import { actionOf, ACTIONS, sentenceOf } from "../operations/sentences";

type Entry = Schema<"audit_entry">;

const PAGE_SIZE = 20;

/** Midnight in the reader's time zone, `later` days after a date. */
function midnight(day: string, later = 0): string | undefined {
  const date = new Date(`${day}T00:00`);
  date.setDate(date.getDate() + later);
  return date.toJSON() ?? undefined;
}

function Values({ entry: { action, tenant, request, before, after } }: { entry: Entry }) {
  if (action !== "set_retention") return <>{`${before} → ${after || NONE}`}</>;
  const text = (seconds: unknown) => (seconds ? exactDuration(Number(seconds)) : t("not kept"));
  return <>{`${tenant}: ${text(request?.keep_s_before)} → ${text(request?.keep_s_after)}`}</>;
}

function addressOf({ operation_id, seq }: Entry): string | undefined {
  if (!may("get_trace")) return undefined;
  if (isCampaign(operation_id)) return campaignAddress(operation_id);
  return href(operation_id ? `/operations/${operation_id}` : `/log/${seq}`);
}

function Change({ entry }: { entry: Entry }) {
  const request = entry.request as Schema<"model.Request"> | undefined;
  const isOperation = Boolean(entry.operation_id) && actionOf(request) === entry.action;
  const sentence = isOperation ? sentenceOf(request) : labelOf(ACTIONS, entry.action);
  const trace = addressOf(entry);
  const wentWrong = ["failed", "refused", "rejected"].includes(entry.outcome ?? "");
  return (
    <>
      {trace ? (
        <a class="name" href={trace} title={entry.url && `${entry.method} ${entry.url}`}>
          {sentence}
        </a>
      ) : (
        <strong>{sentence}</strong>
      )}
      {entry.reason && <q>{entry.reason}</q>}
      <p class="quiet small">
        {entry.url && entry.action === "request" && <code>{`${entry.method} ${entry.url}`}</code>}{" "}
        {entry.before ? <Values entry={entry} /> : !isOperation && said(entry.change)}
      </p>
      {wentWrong && <Said class="invalid small words" text={entry.detail} />}
    </>
  );
}

function columns(ofOneCluster: boolean): Column<Entry>[] {
  const subject: Column<Entry> = {
    label: t("Cluster"),
    view: ({ cluster }) => (cluster ? <a href={href(`/clusters/${cluster}`)}>{cluster}</a> : NONE),
  };
  return [
    { label: t("Time"), view: ({ at }) => <Time at={at} /> },
    {
      label: t("Person"),
      view: ({ user, user_name, address }) =>
        user ? (
          <a href={hrefWith({ user })} title={address}>
            {user_name || user}
          </a>
        ) : (
          NONE
        ),
    },
    ...(ofOneCluster ? [] : [subject]),
    { label: t("Change"), wrap: true, view: (entry) => <Change entry={entry} /> },
    { label: t("Result"), text: ({ outcome }) => stateText(outcome), view: ({ outcome }) => <State of={outcome} /> },
  ];
}

function countText({ count, count_is_exact }: Schema<"audit">): string {
  return count_is_exact ? t("{count} {entry|entries}", { count }) : t("At least {count} entries", { count });
}

export function Log({ cluster }: { cluster?: string }) {
  const everything = param("all") === "true";
  const filters = {
    cluster,
    text: param("text"),
    user: param("user"),
    tenant: param("tenant"),
    action: choiceParam("action", ACTIONS),
    outcome: choiceParam("outcome", OUTCOMES),
    from: midnight(param("from")),
    to: midnight(param("to"), 1),
    changes_only: !everything && !param("action") && !param("outcome"),
  };
  const query = useQuery("list_audit", { ...filters, details: true, cursor: pageCursor(), limit: PAGE_SIZE });
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const actions = optionsOf(ACTIONS).sort(([, one], [, other]) => one.localeCompare(other, locale()));
  return (
    <>
      <Filters>
        <TextFilter name="text" label={t("Search")} placeholder={t("Setting, reason, error…")} />
        <TextFilter name="user" label={t("Person")} placeholder={t("User name")} />
        {!cluster && <TenantFilter />}
        <ChoiceFilter name="action" label={t("Change")} options={actions} />
        <ChoiceFilter name="outcome" label={t("Result")} options={optionsOf(OUTCOMES)} />
        <Input type="date" label={t("From")} {...bindParam("from")} />
        <Input type="date" label={t("To")} {...bindParam("to")} />
      </Filters>
      <div class="stack tight entries">
        <div class="row spread">
          <Checkbox
            label={t("Include sign-ins and refused requests")}
            value={everything}
            onValue={(on) => setParams({ all: on ? "true" : "" })}
          />
          <a
            class="button"
            download="operation-log.csv"
            href={urlOf("list_audit", { ...filters, format: "csv", time_zone: timeZone, at: moment.value })}
          >
            {t("Download CSV")}
          </a>
        </div>
        <Loaded query={query}>
          {(page, today) => (
            <>
              {today && today.count > page.count && (
                <p>
                  <mark>{t("{count} added since", { count: today.count - page.count })}</mark>
                </p>
              )}
              <Table
                label={t("Audit")}
                columns={columns(Boolean(cluster))}
                rows={page.items}
                id={({ seq }) => seq}
                today={today?.items}
                partial
                empty={t("Nothing matches these filters.")}
              />
              <Pager next={page.next_cursor} summary={countText(page)} />
            </>
          )}
        </Loaded>
      </div>
    </>
  );
}

export default function LogPage() {
  return (
    <>
      <PageHead title={t("Audit")} hint={t("Who asked for what, and what came of it.")} />
      <Log />
    </>
  );
}

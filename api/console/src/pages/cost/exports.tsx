// Usage and the audit as files.
import { useState } from "preact/hooks";
import { download, urlOf } from "../../api/client";
import { momentTime } from "../../api/moment";
import type { Params } from "../../api/types";
import { t, type Label } from "../../i18n";
import { href, moment, param } from "../../router";
import { Problem } from "../../ui/feedback";
import { Checkbox, Input } from "../../ui/fields";
import { bindParam, TenantFilter } from "../../ui/filters";
import { useAction } from "../../ui/form";
import { Section } from "../../ui/layout";
import { addDays, chosenDays } from "./period";

const FORMATS: { format: Params<"export_usage">["format"]; name: string; suffix: string; purpose: Label }[] = [
  { format: "xlsx", name: "Excel", suffix: "xlsx", purpose: "Usage, as a workbook" },
  { format: "csv", name: "CSV", suffix: "csv", purpose: "Usage, for spreadsheets" },
  { format: "focus", name: "FOCUS", suffix: "focus.csv", purpose: "Usage with costs, for FinOps tools" },
  { format: "focus-1.1", name: "FOCUS 1.1", suffix: "focus-1.1.csv", purpose: "Usage with costs, for FinOps tools" },
  { format: "jsonl", name: "JSON Lines", suffix: "jsonl", purpose: "Usage, for scripts" },
  { format: "cloudevents", name: "CloudEvents", suffix: "events.jsonl", purpose: "Usage, for billing systems" },
];

export function Exports(range: Params<"export_usage">) {
  const [isCompressed, setCompressed] = useState(false);
  const { busy, error, run } = useAction();
  // An export cannot reach beyond the moment shown; without an end it reaches to now.
  const isOver = Date.parse(range.to ?? "") < (Date.parse(momentTime.value) || Date.now());
  const to = isOver ? range.to : momentTime.value;
  return (
    <div class="stack tight" aria-busy={busy}>
      <ul class="lines panel">
        {FORMATS.map(({ format, name, suffix, purpose }) => {
          const compression = isCompressed && format !== "xlsx" ? ("zstd" as const) : undefined;
          const file = `usage-${range.from}.${suffix}${compression ? ".zst" : ""}`;
          const params = { ...range, format, to, compression };
          // The other formats are streams of any length, which the browser writes straight to the disk.
          const fetchWorkbook = (event: Event) => {
            event.preventDefault();
            void run(() => download("export_usage", params, file));
          };
          return (
            <li class="row spread">
              <a
                class="name"
                download={file}
                href={urlOf("export_usage", params)}
                onClick={format === "xlsx" ? fetchWorkbook : undefined}
              >
                {name}
              </a>
              <span class="quiet">{t(purpose)}</span>
            </li>
          );
        })}
      </ul>
      <Checkbox label={t("Compress with zstd")} value={isCompressed} onValue={setCompressed} />
      <Problem error={error} />
    </div>
  );
}

export function ExportsPage() {
  const { first, last } = chosenDays();
  const range = { from: first, to: addDays(last, 1), tenant: param("tenant") };
  return (
    <>
      <div class="filters">
        <TenantFilter />
        <Input type="date" label={t("From")} {...bindParam("from", first)} />
        <Input type="date" label={t("To")} {...bindParam("to", last)} />
      </div>
      <div class="columns top-aligned">
        <Section title={t("Usage")}>
          <Exports {...range} />
        </Section>
        <Section title={t("Records")}>
          <ul class="lines panel">
            <li class="row spread">
              <a
                class="name"
                download={`audit-${first}.csv`}
                href={urlOf("list_audit", { ...range, format: "csv", at: moment.value })}
              >
                {t("Audit as CSV")}
              </a>
              <span class="quiet">{t("Who asked for what, and what came of it.")}</span>
            </li>
            <li>
              <a href={href("/cost/bills", { tenant: range.tenant })}>{t("A month's charges as CSV or PDF")}</a>
            </li>
          </ul>
        </Section>
      </div>
    </>
  );
}

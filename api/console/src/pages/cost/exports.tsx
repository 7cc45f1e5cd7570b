import { urlOf } from "../../api/client";
import { momentTime } from "../../api/moment";
import type { Params } from "../../api/types";
import { t, type Label } from "../../i18n";

const FORMATS: { format: Params<"export_usage">["format"]; name: string; suffix: string; purpose: Label }[] = [
  { format: "csv", name: "CSV", suffix: "csv", purpose: "Usage, for spreadsheets" },
  { format: "focus", name: "FOCUS", suffix: "focus.csv", purpose: "Usage with costs, for FinOps tools" },
  { format: "jsonl", name: "JSON Lines", suffix: "jsonl", purpose: "Usage, for scripts" },
  { format: "cloudevents", name: "CloudEvents", suffix: "events.jsonl", purpose: "Usage, for billing systems" },
];

export function Exports(range: Params<"export_usage">) {
  // An export cannot reach beyond the moment shown; without an end it reaches to now.
  const isOver = Date.parse(range.to ?? "") < (Date.parse(momentTime.value) || Date.now());
  const to = isOver ? range.to : momentTime.value;
  return (
    <ul class="lines panel">
      {FORMATS.map(({ format, name, suffix, purpose }) => (
        <li class="row spread">
          <a
            class="name"
            download={`usage-${range.from}.${suffix}`}
            href={urlOf("export_usage", { ...range, format, to })}
          >
            {name}
          </a>
          <span class="quiet">{t(purpose)}</span>
        </li>
      ))}
    </ul>
  );
}

// Choosing the moment that all pages show, and the banner that says it is not now.
import { may } from "../api/access";
import { get } from "../api/client";
import { isEventNumber, momentTime } from "../api/moment";
import { t, type Label } from "../i18n";
import { DAY_MS, exactTime, list, localInput } from "../i18n/format";
import { go, href, hrefWith, moment, segments } from "../router";
import { DialogButton } from "../ui/dialog";
import { Input, useFields } from "../ui/fields";
import { Form } from "../ui/form";

const SHORTCUTS: [Label, number][] = [
  ["10 minutes ago", 600_000],
  ["An hour ago", 3_600_000],
  ["Yesterday", DAY_MS],
  ["A week ago", 7 * DAY_MS],
];

function MomentForm() {
  const start = new Date(momentTime.value || Date.now());
  const [values, bind] = useFields({ at: localInput(start) });
  const travel = async () => {
    const at = new Date(values.at).toISOString();
    // A moment outside the log is refused here, beside the input, rather than on every page.
    await get("list_tenants", { at, limit: 1 });
    go(hrefWith({ at }));
  };
  return (
    <Form action={t("Show this moment")} onSubmit={travel}>
      <p class="quiet">{t("See every page as it was, with later differences marked.")}</p>
      <Input type="datetime-local" step={1} required label={t("Moment")} {...bind("at")} />
      <div class="row">
        {SHORTCUTS.map(([label, ago]) => (
          <button type="button" onClick={() => bind("at").onValue(localInput(new Date(Date.now() - ago)))}>
            {t(label)}
          </button>
        ))}
      </div>
    </Form>
  );
}

export function MomentButton() {
  return (
    <DialogButton label={t("Time travel")}>
      <MomentForm />
    </DialogButton>
  );
}

export function PastBanner() {
  const at = moment.value;
  const event = isEventNumber(at) ? t("event {seq}", { seq: at }) : "";
  const [area, name] = segments.value;
  return (
    <div class="past">
      <strong>{t("As of {moment}", { moment: list([momentTime.value && exactTime(momentTime.value), event]) })}</strong>
      <span>{t("Read-only. Later differences are marked.")}</span>
      {may("get_diff") && (
        <a href={href("/differences", { cluster: area === "clusters" ? name : "" })}>{t("Differences since then")}</a>
      )}
      <a href={hrefWith({ at: "" })}>{t("Back to now")}</a>
    </div>
  );
}

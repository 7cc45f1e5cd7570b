// Maintenance windows: as a list, and the form that sets them.
import type { Body, Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, utcWeekday } from "../../i18n/format";
import { Checkbox, Input, ReasonInput, Rows, useFields, type Binding } from "../../ui/fields";
import { Form } from "../../ui/form";

type Windows = Schema<"model.Windows">;

const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
export const BLANK_WINDOW = { days: ["sat", "sun"], from: "02:00", until: "06:00" };

/** 2024 began on a Monday. */
const dayName = (day: string) => utcWeekday(Date.UTC(2024, 0, 1 + DAYS.indexOf(day)));

export function WindowList({ windows }: { windows?: Windows }) {
  if (!windows?.items.length) return <p class="panel padded quiet">{t("No windows: any time will do.")}</p>;
  return (
    <ul class="lines panel">
      {windows.items.map(({ days, from, until }) => (
        <li class="row">
          <strong>{days.length % DAYS.length === 0 ? t("Every day") : list(days.map(dayName))}</strong>
          <span>{`${from}–${until}`}</span>
          <span class="quiet">{windows.time_zone}</span>
        </li>
      ))}
    </ul>
  );
}

/** No days are every day, so the last one cannot be taken away. */
function Days({ value: days, onValue }: Binding<string[]>) {
  const value = days?.length ? days : DAYS;
  return (
    <div class="days row" role="group" aria-label={t("Days")}>
      {DAYS.map((day) => (
        <Checkbox
          label={dayName(day)}
          value={value.includes(day)}
          disabled={String(value) === day}
          onValue={(on) => onValue(DAYS.filter((one) => (one === day ? on : value.includes(one))))}
        />
      ))}
    </div>
  );
}

export const WindowRows = (items: Binding<Windows["items"]>) => (
  <>
    <p class="quiet">{t("A window lasts at least 30 minutes, and belongs to the day on which it opens.")}</p>
    <Rows label={t("Maintenance windows")} add={t("Add window")} blank={BLANK_WINDOW} {...items}>
      {(bind) => (
        <>
          <Days {...bind("days")} />
          <Input type="time" label={t("Opens")} required {...bind("from")} />
          <Input type="time" label={t("Closes")} required {...bind("until")} />
        </>
      )}
    </Rows>
  </>
);

interface FormProps {
  windows?: Windows;
  /** What holds without any window. */
  hint: string;
  save: (body: Body<"set_cluster_windows">) => Promise<unknown>;
}

export function WindowsForm({ windows, hint, save }: FormProps) {
  const [values, bind] = useFields({
    items: windows?.items.length ? windows.items : [BLANK_WINDOW],
    time_zone: windows?.time_zone || Intl.DateTimeFormat().resolvedOptions().timeZone,
    reason: "",
  });
  return (
    <Form action={t("Save windows")} onSubmit={() => save(values)}>
      <p>{hint}</p>
      <WindowRows {...bind("items")} />
      <Input label={t("Time zone")} required {...bind("time_zone")} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

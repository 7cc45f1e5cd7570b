// A length of time as a number and a unit. The API takes seconds.
import { t } from "../i18n";
import { NumberInput, optionsOf, scaled, Select, type Binding } from "./fields";

const UNITS = { day: "days", hour: "hours", minute: "minutes", second: "seconds" } as const;
const SECONDS = { day: 86_400, hour: 3600, minute: 60, second: 1 };

type Unit = keyof typeof UNITS;
export interface DurationFields {
  amount: string;
  unit: Unit;
}

/** In the largest unit that gives a whole number. */
export function durationFields(seconds: number): DurationFields {
  const unit = (Object.keys(SECONDS) as Unit[]).find((one) => seconds % SECONDS[one] === 0) ?? "second";
  return { amount: String(seconds / SECONDS[unit]), unit };
}

export const secondsOf = ({ amount, unit }: DurationFields) => scaled(amount, SECONDS[unit]);

type Props = { label: string; hint?: string; required?: boolean } & Binding<DurationFields>;

export function DurationInput({ value, onValue, ...input }: Props) {
  return (
    <div class="field-row duration">
      <NumberInput {...input} step="any" value={value.amount} onValue={(amount) => onValue({ ...value, amount })} />
      <Select
        label={t("Unit")}
        options={optionsOf(UNITS)}
        value={value.unit}
        onValue={(unit) => onValue({ ...value, unit })}
      />
    </div>
  );
}

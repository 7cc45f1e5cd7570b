// The checkboxes of a table whose rows can be selected. Rows are known by name, also those of other pages.
import { t } from "../i18n";
import type { Binding } from "./fields";

export type Selection = Pick<Binding<string[]>, "value" | "onValue">;

function Box({ label, names, value, onValue }: Selection & { label: string; names: string[] }) {
  const others = value.filter((name) => !names.includes(name));
  const count = value.length - others.length;
  return (
    <input
      type="checkbox"
      aria-label={label}
      checked={count === names.length}
      indeterminate={count > 0 && count < names.length}
      onChange={(event) => onValue(event.currentTarget.checked ? [...others, ...names] : others)}
    />
  );
}

export const SelectOne = ({ name, ...selection }: Selection & { name: string }) => (
  <Box label={t("Select {name}", { name })} names={[name]} {...selection} />
);

export const SelectAll = (props: Selection & { names: string[] }) => (
  <Box label={t("Select all on this page")} {...props} />
);

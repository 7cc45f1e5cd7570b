// The resources of one node, typed in cores and GiB.
import type { Resources } from "../../api/types";
import { t } from "../../i18n";
import { NumberInput, scaled, unscaled, type Binding } from "../../ui/fields";
import type { Adopt } from "./fit";

export type SizeFields = Record<keyof Resources, string>;

export const sizeFields = (of: Partial<Resources> = {}): SizeFields => ({
  cpus_milli: unscaled(of.cpus_milli, 1000),
  mem_mib: unscaled(of.mem_mib, 1024),
  disk_mib: unscaled(of.disk_mib, 1024),
});

export const sizeOf = (fields: SizeFields): Partial<Resources> => ({
  cpus_milli: scaled(fields.cpus_milli, 1000),
  mem_mib: scaled(fields.mem_mib, 1024),
  disk_mib: scaled(fields.disk_mib, 1024),
});

export function isSize(fields: SizeFields, size?: Resources): boolean {
  const { cpus_milli, mem_mib, disk_mib } = sizeOf(fields);
  return cpus_milli === size?.cpus_milli && mem_mib === size?.mem_mib && disk_mib === size?.disk_mib;
}

export function SizeInputs({
  label,
  empty,
  name,
  value,
  onValue,
}: { label: string; empty?: string } & Binding<SizeFields>) {
  const input = (key: keyof Resources, label: string) => (
    <NumberInput
      label={label}
      name={`${name}.${key}`}
      step="any"
      placeholder={empty}
      value={value[key]}
      onValue={(text) => onValue({ ...value, [key]: text })}
    />
  );
  return (
    <fieldset>
      <legend>{label}</legend>
      <div class="field-row">
        {input("cpus_milli", t("CPU (cores)"))}
        {input("mem_mib", t("Memory (GiB)"))}
        {input("disk_mib", t("Disk (GiB)"))}
      </div>
    </fieldset>
  );
}

/** For a group whose count and size are these fields of a form. */
export const adoptInto = (count: Binding, size: Binding<SizeFields>): Adopt => ({
  count: (nodes) => count.onValue(String(nodes)),
  resources: (resources) => size.onValue(sizeFields(resources)),
});

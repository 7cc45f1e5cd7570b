import { useList } from "../../api/query";
import type { Resources, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { resources } from "../../i18n/format";
import { href } from "../../router";
import { Empty, Loaded, Problem } from "../../ui/feedback";
import { Checkbox, Input, NumberInput, Select, useFields, type Binding } from "../../ui/fields";
import { PageHead } from "../../ui/layout";
import { releases, useCatalogue } from "./catalogue";
import { ChangeForm } from "./change_form";
import { isSize, sizeFields, SizeInputs, sizeOf, type SizeFields } from "./size";

const SMALL: Resources = { cpus_milli: 1000, mem_mib: 2048, disk_mib: 10_240 };
const SIZES: [Label, Resources][] = [
  ["Trial", { cpus_milli: 500, mem_mib: 512, disk_mib: 1024 }],
  ["Small", SMALL],
  ["Medium", { cpus_milli: 2000, mem_mib: 8192, disk_mib: 102_400 }],
  ["Large", { cpus_milli: 8000, mem_mib: 32_768, disk_mib: 512_000 }],
];
const MASTERS: Schema<"asked.NodeGroup"> = {
  name: "master",
  roles: ["master"],
  count: 3,
  resources: { cpus_milli: 500, mem_mib: 1024, disk_mib: 1024 },
};

function Sizes({ value, onValue }: Binding<SizeFields>) {
  return (
    <fieldset>
      <legend>{t("Size")}</legend>
      <div class="choices">
        {SIZES.map(([label, size]) => (
          <label>
            <input type="radio" name="size" checked={isSize(value, size)} onChange={() => onValue(sizeFields(size))} />
            <strong>{t(label)}</strong>
            <small>{resources(size)}</small>
          </label>
        ))}
      </div>
    </fieldset>
  );
}

function CreateForm({ tenants }: { tenants: string[] }) {
  const catalogue = useCatalogue();
  const versions = releases(catalogue.data, "elasticsearch").map(({ version }) => version);
  const [values, bind] = useFields({
    name: "",
    tenant: tenants[0] ?? "",
    version: versions[0] ?? "",
    count: "3",
    resources: sizeFields(SMALL),
    disk_type: "",
    masters: false,
  });
  const { name, tenant, version, disk_type, masters } = values;
  const data: Schema<"asked.NodeGroup"> = {
    name: "data",
    roles: masters ? ["data"] : ["master", "data"],
    count: Number(values.count),
    resources: sizeOf(values.resources),
    disk_type,
  };
  const spec = { version, node_groups: masters ? [data, MASTERS] : [data] };
  return (
    <ChangeForm
      route="create_cluster"
      params={{}}
      cluster={{ name }}
      body={name && version ? { name, tenant, spec } : undefined}
      action={t("Create cluster")}
    >
      <Problem error={catalogue.error} />
      <Input label={t("Name")} hint={t("Lower-case letters, digits and hyphens.")} required {...bind("name")} />
      <div class="field-row">
        <Select label={t("Tenant")} options={tenants} {...bind("tenant")} />
        <Select label={t("Version")} options={versions} {...bind("version")} />
        <NumberInput label={t("Number of nodes")} min={1} required {...bind("count")} />
      </div>
      <Sizes {...bind("resources")} />
      <SizeInputs label={t("Each node")} {...bind("resources")} />
      <Input
        label={t("Disk type (optional)")}
        hint={t("path, mount, or a disk profile that the agents offer.")}
        {...bind("disk_type")}
      />
      <Checkbox label={t("Add three dedicated masters")} {...bind("masters")} />
    </ChangeForm>
  );
}

export default function CreatePage() {
  const query = useList("list_tenants", { limit: 500 }, { ignoreEvents: true });
  return (
    <>
      <PageHead title={t("Create cluster")} above={<a href={href("/clusters")}>{t("Clusters")}</a>} />
      <Loaded query={query}>
        {(tenants) =>
          tenants.length > 0 ? (
            <CreateForm tenants={tenants.map(({ name }) => name)} />
          ) : (
            <Empty title={t("A cluster belongs to a tenant, and there is none yet.")}>
              <a href={href("/admin/tenants")}>{t("Go to the tenants")}</a>
            </Empty>
          )
        }
      </Loaded>
    </>
  );
}

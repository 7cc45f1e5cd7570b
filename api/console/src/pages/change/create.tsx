import { engineOptions } from "../../api/engines";
import { useList } from "../../api/query";
import type { Resources, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { resources } from "../../i18n/format";
import { href } from "../../router";
import { Empty, Loaded, Problem } from "../../ui/feedback";
import { Checkbox, Input, NumberInput, Select, useFields, type Binding } from "../../ui/fields";
import { PageHead } from "../../ui/layout";
import { securityText } from "../cluster/connection";
import { engineNames, findEngine, useCatalogue, usePlatforms } from "./catalogue";
import { ChangeForm } from "./change_form";
import { adoptInto, isSize, sizeFields, SizeInputs, sizeOf, type SizeFields } from "./size";

const SIZES: [Label, Resources?][] = [
  ["Default"],
  ["Trial", { cpus_milli: 500, mem_mib: 512, disk_mib: 1024 }],
  ["Small", { cpus_milli: 1000, mem_mib: 2048, disk_mib: 10_240 }],
  ["Medium", { cpus_milli: 2000, mem_mib: 8192, disk_mib: 102_400 }],
  ["Large", { cpus_milli: 8000, mem_mib: 32_768, disk_mib: 512_000 }],
];
const MASTERS: Schema<"asked.NodeGroup"> = { name: "master", roles: ["master"], count: 3 };

const TIERS = [
  { role: "warm", count: "Warm nodes", size: "Each warm node" },
  { role: "cold", count: "Cold nodes", size: "Each cold node" },
] as const;

/** The server fills in what is left out. */
const asked = (fields: SizeFields) => (isSize(fields) ? undefined : sizeOf(fields));

function Sizes({ value, onValue }: Binding<SizeFields>) {
  return (
    <fieldset>
      <legend>{t("Size")}</legend>
      <div class="choices">
        {SIZES.map(([label, size]) => (
          <label>
            <input type="radio" name="size" checked={isSize(value, size)} onChange={() => onValue(sizeFields(size))} />
            <strong>{t(label)}</strong>
            {(size ? resources(size) : t("Chosen for the engine")).split(" · ").map((amount) => (
              <small>{amount}</small>
            ))}
          </label>
        ))}
      </div>
    </fieldset>
  );
}

function CreateForm({ tenants }: { tenants: string[] }) {
  const catalogue = useCatalogue();
  const platforms = usePlatforms().data?.items ?? [];
  const versions = engineOptions(engineNames(catalogue.data));
  const [values, bind] = useFields({
    name: "",
    tenant: tenants[0] ?? "",
    version: versions[0]?.[0] ?? "",
    count: "3",
    resources: sizeFields(),
    disk_type: "",
    platform: "",
    masters: false,
    security: true,
    warm: "0",
    cold: "0",
  });
  const [tierSizes, bindTierSize] = useFields({ warm: values.resources, cold: values.resources });
  const { name, tenant, version, disk_type, masters } = values;
  const securable = findEngine(catalogue.data, version)?.has_security ?? false;
  const security = securable && values.security;
  const tiers = TIERS.filter(({ role }) => Number(values[role]) > 0);
  const dataRole = tiers.length > 0 ? "hot" : "data";
  const data: Schema<"asked.NodeGroup"> = {
    name: "data",
    roles: masters ? [dataRole] : ["master", dataRole],
    count: Number(values.count),
    resources: asked(values.resources),
    disk_type,
  };
  const tierGroups = tiers.map(({ role }) => ({
    name: role,
    roles: [role],
    count: Number(values[role]),
    resources: asked(tierSizes[role]),
  }));
  const platform = values.platform || undefined;
  const node_groups = [data, ...tierGroups, ...(masters ? [MASTERS] : [])];
  const spec = { version, security, platform, node_groups };
  const fieldOf = (group: string, field: string) =>
    `node_groups[${spec.node_groups.findIndex((one) => one.name === group)}].${field}`;
  const adopt = (group: string) => {
    if (group === "warm" || group === "cold") return adoptInto(bind(group), bindTierSize(group));
    return group === "data" ? adoptInto(bind("count"), bind("resources")) : undefined;
  };
  return (
    <ChangeForm
      route="create_cluster"
      params={{}}
      cluster={{ name }}
      body={name && version ? { name, tenant, spec } : undefined}
      action={t("Create cluster")}
      adopt={adopt}
    >
      <Problem error={catalogue.error} />
      <Input label={t("Name")} hint={t("Lower-case letters, digits and hyphens.")} required {...bind("name")} />
      <div class="field-row">
        <Select label={t("Tenant")} options={tenants} {...bind("tenant")} />
        <Select label={t("Version")} options={versions} {...bind("version")} />
        <NumberInput label={t("Number of nodes")} min={1} required {...bind("count")} name={fieldOf("data", "count")} />
      </div>
      {platforms.length > 1 && (
        <Select
          label={t("Runs on")}
          options={platforms.map(({ name, is_default }): [string, string] => [is_default ? "" : name, name])}
          {...bind("platform")}
        />
      )}
      <fieldset>
        <legend>{t("Security")}</legend>
        {securable && <Checkbox label={t("Require TLS and passwords")} {...bind("security")} />}
        <p class="quiet">{securityText(security)}</p>
      </fieldset>
      <Sizes {...bind("resources")} />
      <SizeInputs
        label={t("Each node")}
        empty={t("default")}
        {...bind("resources")}
        name={fieldOf("data", "resources")}
      />
      <Input
        label={t("Disk type (optional)")}
        hint={t("path, mount, a disk profile that the agents offer, or a storage class.")}
        {...bind("disk_type")}
      />
      <Checkbox label={t("Add three dedicated masters")} {...bind("masters")} />
      <fieldset>
        <legend>{t("Data tiers (optional)")}</legend>
        <p class="quiet">{t("For older indices. The nodes above become the hot tier.")}</p>
        <div class="field-row">
          {TIERS.map(({ role, count }) => (
            <NumberInput label={t(count)} {...bind(role)} name={fieldOf(role, "count")} />
          ))}
        </div>
      </fieldset>
      {tiers.map(({ role, size }) => (
        <SizeInputs
          key={role}
          label={t(size)}
          empty={t("default")}
          {...bindTierSize(role)}
          name={fieldOf(role, "resources")}
        />
      ))}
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

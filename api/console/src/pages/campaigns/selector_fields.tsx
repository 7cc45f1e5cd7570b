// Which clusters a campaign is for. The address gives the first values, so that other pages can lead here.
import { session } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { param } from "../../router";
import { Input, Select, splitList, useFields } from "../../ui/fields";
import { TenantScope } from "../../ui/filters";
import { LabelRows, type Pair } from "./label_rows";

export function useSelector() {
  const [{ clusters, tenant, ...values }, bind] = useFields({
    clusters: splitList(param("clusters")).join(", "),
    tenant: param("tenant"),
    engine: param("engine"),
    version: param("version"),
    labels: [] as Pair[],
  });
  // An empty list would select nothing, and an empty input means any.
  const given = Object.entries({ ...values, clusters: splitList(clusters), tenants: splitList(tenant) }).filter(
    ([, value]) => value.length > 0,
  );
  const selector: Schema<"asked.Selector"> = given.length > 0 ? Object.fromEntries(given) : { all: true };
  const inputs = (
    <>
      <Input label={t("Cluster names")} placeholder={t("All")} {...bind("clusters")} />
      <div class="field-row">
        {!session.value?.tenant && <TenantScope {...bind("tenant")} />}
        <Select
          label={t("Engine")}
          options={[
            ["", t("All")],
            ["elasticsearch", "Elasticsearch"],
            ["opensearch", "OpenSearch"],
          ]}
          {...bind("engine")}
        />
        <Input
          label={t("Current version")}
          placeholder={t("All")}
          hint={t("Such as 7, 7.17.28 or <8.")}
          {...bind("version")}
          name="selector.version"
        />
      </div>
      <LabelRows label={t("Labels")} add={t("Add label")} {...bind("labels")} />
    </>
  );
  return { selector, inputs };
}

import { useState } from "preact/hooks";
import { t } from "../../i18n";
import { Input, Rows } from "../../ui/fields";
import type { ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

const BLANK = { key: "", value: "" };

export function Labels({ cluster }: ClusterProps) {
  // Only what was edited here is sent, so that a colleague's change in the meantime is not taken back.
  const [opened] = useState(cluster.labels);
  const [rows, setRows] = useState(opened.length > 0 ? opened : [BLANK]);
  const filled = rows.filter(({ key }) => key);
  const labels = [
    ...filled.filter(({ key, value }) => (opened.find((one) => one.key === key)?.value ?? "") !== value),
    ...opened.filter(({ key }) => !filled.some((one) => one.key === key)).map(({ key }) => ({ key, value: "" })),
  ];
  return (
    <ChangeForm
      route="label_cluster"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={labels.length > 0 ? { labels } : undefined}
      action={t("Set labels")}
    >
      <p>{t("Labels find clusters, and are the tags of their costs in a FOCUS export.")}</p>
      <Rows label={t("Labels")} add={t("Add label")} blank={BLANK} value={rows} onValue={setRows}>
        {(bind) => (
          <>
            <Input label={t("Key")} {...bind("key")} />
            <Input label={t("Value")} {...bind("value")} />
          </>
        )}
      </Rows>
    </ChangeForm>
  );
}

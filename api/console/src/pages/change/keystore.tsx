// Secure settings of the nodes. Their values can be set, and never be read.
import { t } from "../../i18n";
import { Checkbox, Input, Rows, TextArea, useFields } from "../../ui/fields";
import type { ClusterProps } from "../cluster/model";
import { ChangeForm } from "./change_form";

export function Keystore({ cluster }: ClusterProps) {
  const present = cluster.spec?.keystore?.keys ?? [];
  const [{ rows, visible }, bind] = useFields({ rows: present.map((key) => ({ key, value: "" })), visible: false });
  const removed = present.filter((key) => rows.every((row) => row.key.trim() !== key));
  const changes = [
    ...removed.map((key) => [key, null]),
    ...rows.filter(({ value }) => value.trim()).map(({ key, value }) => [key.trim(), value.trim()]),
  ];
  const isComplete = rows.every(({ key, value }) => key && (value.trim() || present.includes(key.trim())));
  return (
    <ChangeForm
      route="change_keystore"
      params={{ cluster: cluster.name }}
      cluster={cluster}
      body={isComplete && changes.length > 0 ? { values: Object.fromEntries(changes) } : undefined}
      action={t("Change keystore")}
    >
      <p>{t("For credentials, such as s3.client.default.secret_key. An empty value stays as it is.")}</p>
      <Rows label={t("Keystore")} add={t("Add key")} blank={{ key: "", value: "" }} {...bind("rows")}>
        {(bind) => (
          <>
            <Input label={t("Key")} required {...bind("key")} />
            {visible ? (
              <TextArea label={t("New value")} {...bind("value")} />
            ) : (
              <Input label={t("New value")} type="password" autocomplete="new-password" {...bind("value")} />
            )}
          </>
        )}
      </Rows>
      <Checkbox label={t("Show what I type, on several lines")} {...bind("visible")} />
    </ChangeForm>
  );
}

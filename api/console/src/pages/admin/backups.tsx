import { send } from "../../api/client";
import { useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { bytes, number } from "../../i18n/format";
import { said } from "../../i18n/server";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Checkbox, Input, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { Section, Time } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import type { Column } from "../../ui/table";

function BackupForm() {
  const [{ name, secrets }, bind] = useFields({ name: "", secrets: false });
  return (
    <Form action={t("Take backup")} onSubmit={() => send("take_backup", {}, { name: name || undefined, secrets })}>
      <Input label={t("Name")} hint={t("Leave empty to name it by the time.")} {...bind("name")} />
      <Checkbox label={t("Include keys and password hashes")} {...bind("secrets")} />
    </Form>
  );
}

const columns = (): Column<Schema<"backup">>[] => [
  {
    label: t("Name"),
    view: ({ name, has_secrets }) => (
      <>
        <strong>{name}</strong> {has_secrets && <span class="tag">{t("with secrets")}</span>}
      </>
    ),
  },
  { label: t("Time"), view: (backup) => <Time at={backup.taken_at} /> },
  { label: t("Events"), numeric: true, minor: true, text: (backup) => number(backup.through_seq) },
  { label: t("Data"), numeric: true, text: (backup) => bytes(backup.bytes) },
];

export function Backups() {
  const query = useObservation("list_backups", { cursor: pageCursor() });
  const { under_way, failed } = query.data ?? {};
  return (
    <Section
      title={t("Backups")}
      hint={t("Copies of the controller's event log. They do not contain the clusters' data.")}
      actions={
        <DialogButton class="primary" label={t("Take backup")} needs="take_backup">
          <BackupForm />
        </DialogButton>
      }
    >
      {under_way && <Notice>{t("Backup {name} is in progress.", { name: under_way.name ?? "" })}</Notice>}
      {failed && (
        <Notice tone="bad">
          {t("Backup {name} failed: {why}", { name: failed.name ?? "", why: said(failed.why) })}
        </Notice>
      )}
      <PagedTable query={query} label={t("Backups")} columns={columns()} id={({ name }) => name} />
    </Section>
  );
}

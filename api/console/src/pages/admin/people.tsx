import { send, session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { list, time } from "../../i18n/format";
import { grantText, ROLES } from "../../i18n/roles";
import { href, param } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { DialogButton } from "../../ui/dialog";
import { Checkbox, Input, optionsOf, Rows, Select, useFields, type Binding } from "../../ui/fields";
import { TenantScope, TextFilter } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import type { Column } from "../../ui/table";

type Person = Schema<"person">;
type Grant = Schema<"grant">;

const firstGrant = (): Grant => ({ tenant: session.value?.tenant ?? "", role: "viewer" });

export function NewPassword(props: Binding & { required?: boolean }) {
  const hint = props.required ? t("At least 12 characters.") : t("Leave empty to keep the current one.");
  return (
    <Input
      label={t("New password")}
      hint={hint}
      type="password"
      autocomplete="new-password"
      minLength={12}
      {...props}
    />
  );
}

function Grants(binding: Binding<Grant[]>) {
  return (
    <Rows label={t("Roles")} add={t("Add role")} blank={firstGrant()} {...binding}>
      {(bind) => (
        <>
          <TenantScope {...bind("tenant")} />
          <Select
            label={t("Role")}
            options={optionsOf(ROLES).filter(([role]) => role !== "gateway")}
            {...bind("role")}
          />
        </>
      )}
    </Rows>
  );
}

function NewAccount() {
  const [values, bind] = useFields({ name: "", display_name: "", password: "", grants: [firstGrant()] });
  return (
    <Form action={t("Create account")} onSubmit={() => send("create_account", {}, values)}>
      <div class="field-row">
        <Input label={t("User name")} required {...bind("name")} />
        <Input label={t("Full name")} {...bind("display_name")} />
      </div>
      <NewPassword required {...bind("password")} />
      <Grants {...bind("grants")} />
    </Form>
  );
}

function EditAccount({ name, display_name, grants, disabled, source }: Person) {
  const [values, bind] = useFields({ display_name, grants, disabled, password: "" });
  const change =
    source === "local" ? { ...values, password: values.password || undefined } : { disabled: values.disabled };
  return (
    <Form action={t("Save account")} onSubmit={() => send("change_account", { person: name }, change)}>
      {source === "local" ? (
        <>
          <Input label={t("Full name")} {...bind("display_name")} />
          <NewPassword {...bind("password")} />
          <Grants {...bind("grants")} />
        </>
      ) : (
        <p class="quiet">{t("Name and roles come from the identity provider.")}</p>
      )}
      <Checkbox label={t("Disabled")} {...bind("disabled")} />
    </Form>
  );
}

const SOURCES = { local: "Password", oidc: "Single sign-on" } as const;

const columns = (): Column<Person>[] => [
  {
    label: t("User name"),
    view: ({ name }) => (
      <a class="name" href={href("/log", { user: name })}>
        {name}
      </a>
    ),
  },
  { label: t("Full name"), minor: true, text: (person) => person.display_name },
  { label: t("Roles"), wrap: true, text: (person) => list(person.grants.map(grantText)) },
  { label: t("Signs in with"), text: (person) => t(person.disabled ? "Disabled" : SOURCES[person.source]) },
  { label: t("Last sign-in"), minor: true, text: (person) => time(person.signed_in_at) },
];

function actions(person: Person) {
  const target = { subject: person.name, params: { person: person.name } };
  return (
    <>
      {person.sessions.length > 0 && (
        <ConfirmButton
          label={t("Sign out everywhere")}
          route="end_sessions"
          {...target}
          consequence={t("All sessions of this person end. Their tokens keep working.")}
        />
      )}
      <DialogButton label={t("Edit")} title={`${t("Edit")} · ${person.name}`} needs="change_account">
        <EditAccount {...person} />
      </DialogButton>
      <ConfirmButton
        label={t("Remove")}
        route="remove_account"
        irreversible
        {...target}
        consequence={t("The account is removed with its sessions and personal tokens.")}
      />
    </>
  );
}

export function People() {
  const query = useQuery("list_people", { text: param("text"), cursor: pageCursor(), limit: 50 });
  return (
    <Section
      title={t("People")}
      hint={t("Who can sign in, and in which roles.")}
      actions={
        <DialogButton class="primary" label={t("Create account")} needs="create_account">
          <NewAccount />
        </DialogButton>
      }
    >
      <div class="filters">
        <TextFilter name="text" label={t("Search")} />
      </div>
      <PagedTable
        query={query}
        label={t("People")}
        columns={columns()}
        id={({ name }) => name}
        actions={actions}
        empty={t("Nothing matches these filters.")}
      />
    </Section>
  );
}

// API tokens: all that an administrator may see, or a person's own.
import { useState } from "preact/hooks";
import { send, session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { DAY_MS, time } from "../../i18n/format";
import { grantText, ROLES } from "../../i18n/roles";
import { ConfirmButton } from "../../ui/confirm";
import { Copyable } from "../../ui/copy";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Input, NumberInput, optionsOf, Select, useFields } from "../../ui/fields";
import { TenantScope } from "../../ui/filters";
import { Form } from "../../ui/form";
import { Section } from "../../ui/layout";
import { PagedTable } from "../../ui/paged_table";
import { pageCursor } from "../../ui/pager";
import type { Column } from "../../ui/table";

type Role = Schema<"role">;

/** The roles that a role can give to a token, the least first. */
const GIVES: Record<Role, [Role, ...Role[]]> = {
  viewer: ["viewer"],
  searcher: ["viewer", "searcher"],
  operator: ["viewer", "operator"],
  billing: ["billing"],
  admin: ["viewer", "searcher", "operator", "billing", "admin", "gateway"],
  gateway: ["gateway"],
};

function TokenForm({ personal }: { personal?: boolean }) {
  const roles = GIVES[session.value?.role ?? "viewer"];
  const [{ days, service, ...values }, bind] = useFields({
    service: "",
    description: "",
    tenant: session.value?.tenant ?? "",
    role: roles[0],
    days: "90",
  });
  const [secret, setSecret] = useState("");
  const issue = async () => {
    const wanted = { ...values, expires_at: new Date(Date.now() + Number(days) * DAY_MS).toISOString() };
    const issued = await (personal
      ? send("issue_own_token", {}, wanted)
      : send("issue_token", {}, { ...wanted, service }));
    setSecret(issued.token);
  };
  if (secret)
    return (
      <div class="stack">
        <Notice tone="warn">
          <p role="alert">{t("Copy the token now. It is not shown again.")}</p>
        </Notice>
        <Copyable block text={secret} />
      </div>
    );
  return (
    <Form stay action={t("Issue token")} onSubmit={issue}>
      {!personal && (
        <Input
          label={t("Service")}
          hint={t("The log shows this name for what the token does.")}
          required
          {...bind("service")}
        />
      )}
      <Input label={t("Description")} {...bind("description")} />
      <div class="field-row">
        <TenantScope {...bind("tenant")} />
        <Select
          label={t("Role")}
          options={optionsOf(ROLES).filter(([role]) => roles.includes(role))}
          {...bind("role")}
        />
        <NumberInput label={t("Valid for (days)")} min={1} max={3650} required {...bind("days")} />
      </div>
    </Form>
  );
}

const columns = (): Column<Schema<"state.Token">>[] => [
  { label: t("Token"), view: (token) => <code>{token.token_id}</code> },
  { label: t("Owner"), text: (token) => token.person || token.service },
  { label: t("Description"), wrap: true, minor: true, text: (token) => token.description },
  { label: t("Role"), text: grantText },
  { label: t("First used"), minor: true, text: (token) => time(token.used_at) },
  { label: t("Expires"), minor: true, text: (token) => time(token.expires_at) },
];

export function Tokens({ personal }: { personal?: boolean }) {
  const query = useQuery(personal ? "list_own_tokens" : "list_tokens", { cursor: pageCursor(), limit: 50 });
  const title = personal ? t("Personal tokens") : t("Tokens");
  return (
    <Section
      title={title}
      hint={t("For scripts and the command line.")}
      actions={
        <DialogButton class="primary" label={t("Issue token")} needs={personal ? "issue_own_token" : "issue_token"}>
          <TokenForm personal={personal} />
        </DialogButton>
      }
    >
      <PagedTable
        query={query}
        label={title}
        columns={columns()}
        id={(token) => token.token_id}
        actions={({ token_id }) => (
          <ConfirmButton
            label={t("Revoke")}
            subject={token_id}
            danger
            route={personal ? "revoke_own_token" : "revoke_token"}
            params={{ token: token_id }}
            consequence={t("Whatever uses this token loses access at once.")}
          />
        )}
      />
    </Section>
  );
}

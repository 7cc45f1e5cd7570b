// The tab with a cluster's TLS and users.
import { may } from "../../api/access";
import { engineTitle } from "../../api/engines";
import type { Schema } from "../../api/types";
import { labelOf, t, type Label } from "../../i18n";
import { href } from "../../router";
import { DialogButton } from "../../ui/dialog";
import { Notice } from "../../ui/feedback";
import { Input, optionsOf, Select, useFields } from "../../ui/fields";
import { Section } from "../../ui/layout";
import { Facts, Table } from "../../ui/table";
import { findEngine, useCatalogue } from "../change/catalogue";
import { ChangeForm } from "../change/change_form";
import { securityFacts } from "./connection";
import { isSecured, usersOf, type ClusterProps } from "./model";

type User = Schema<"model.ClusterUser">;

const USER_ROLES: Record<NonNullable<User["role"]>, Label> = {
  reader: "Reader",
  writer: "Writer",
  admin: "Administrator",
};

function UserForm({ cluster, user }: ClusterProps & { user?: User }) {
  const [{ name, role, password }, bind] = useFields({
    name: user?.name ?? "",
    role: user?.role ?? "writer",
    password: "",
  });
  // The same request adds and changes, so adding would replace that user's password.
  const taken = !user && usersOf(cluster).some((one) => one.name === name);
  const complete = user ? password || role !== user.role : name && password && !taken;
  return (
    <ChangeForm
      route="set_user"
      params={{ cluster: cluster.name, user: name }}
      cluster={cluster}
      body={complete ? { role, password: password || undefined } : undefined}
      action={user ? t("Save user {name}", user) : t("Add user")}
    >
      {!user && <Input label={t("User name")} required {...bind("name")} />}
      {taken && <Notice tone="bad">{t("This user already exists.")}</Notice>}
      <Select
        label={t("Role")}
        hint={t("Readers search. Writers also change documents and indices. Administrators may do everything.")}
        options={optionsOf(USER_ROLES)}
        {...bind("role")}
      />
      <Input
        label={user ? t("New password") : t("Password")}
        hint={user ? t("Leave empty to keep the password.") : t("8 to 72 ASCII characters.")}
        type="password"
        autocomplete="new-password"
        required={!user}
        {...bind("password")}
      />
    </ChangeForm>
  );
}

function Users({ cluster, today }: ClusterProps) {
  const { following } = cluster;
  const editable = may("set_user") && !following;
  const actions = (user: User) => (
    <>
      <DialogButton label={t("Edit")} title={`${t("Edit")} · ${user.name}`}>
        <UserForm cluster={cluster} user={user} />
      </DialogButton>
      <DialogButton label={t("Remove")} title={t("Remove user {name}", user)}>
        <ChangeForm
          route="remove_user"
          params={{ cluster: cluster.name, user: user.name }}
          cluster={cluster}
          body={{}}
          action={t("Remove user {name}", user)}
        >
          <p>{t("Clients that connect as this user will be refused.")}</p>
        </ChangeForm>
      </DialogButton>
    </>
  );
  return (
    <Section
      title={t("Users")}
      hint={following && t("This cluster takes its users from {source}.", following)}
      actions={
        editable && (
          <DialogButton label={t("Add user")} class="primary">
            <UserForm cluster={cluster} />
          </DialogButton>
        )
      }
    >
      <Table
        label={t("Users")}
        rows={usersOf(cluster)}
        today={today && usersOf(today)}
        id={({ name }) => name}
        columns={[
          { label: t("User name"), text: ({ name }) => name },
          { label: t("Role"), text: ({ role }) => labelOf(USER_ROLES, role) },
        ]}
        actions={editable ? actions : undefined}
        empty={t("There are no users yet, so no client can connect.")}
      />
    </Section>
  );
}

function SecurityButton({ cluster }: ClusterProps) {
  const enabled = !isSecured(cluster);
  const action = enabled ? t("Turn security on") : t("Turn security off");
  // The key closes the dialog, which must not turn into its opposite when a colleague is faster.
  return (
    <DialogButton key={enabled} label={action} title={`${action} · ${cluster.name}`} needs="set_security">
      <ChangeForm
        route="set_security"
        params={{ cluster: cluster.name }}
        cluster={cluster}
        body={{ enabled }}
        confirm
        action={action}
      >
        <Notice tone="warn">
          {enabled
            ? t("All nodes restart at once. Then clients need HTTPS, the CA certificate and a user.")
            : t("All nodes restart at once. Then they answer anyone who reaches them, over plain HTTP.")}
        </Notice>
      </ChangeForm>
    </DialogButton>
  );
}

export default function Security({ cluster, today }: ClusterProps) {
  const engine = findEngine(useCatalogue().data, cluster.spec?.version);
  const secured = isSecured(cluster);
  const changeable = (secured || engine?.has_security) && !cluster.following;
  return (
    <>
      <Section title={t("Security")} actions={changeable && <SecurityButton cluster={cluster} />}>
        <Facts of={cluster} today={today} facts={securityFacts(cluster)} />
      </Section>
      {secured ? (
        <Users cluster={cluster} today={today} />
      ) : (
        <Notice tone="warn">
          {engine && !engine.has_security && (
            <strong>
              {t("{version} has no TLS or users in this installation.", { version: engineTitle(engine.version) })}
            </strong>
          )}
          <p>{t("Keep the nodes on a private network, and let clients in only through proxies with passwords.")}</p>
          {may("put_proxies") && <a href={href(`/clusters/${cluster.name}/change/proxies`)}>{t("Set proxies")}</a>}
        </Notice>
      )}
    </>
  );
}

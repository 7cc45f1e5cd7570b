// One's own account: role in use, appearance, password, sessions and personal tokens.
import { useState } from "preact/hooks";
import { send, session } from "../api/client";
import { useQuery } from "../api/query";
import { t } from "../i18n";
import { grantText } from "../i18n/roles";
import { ThemeSwitch } from "../shell/preferences";
import { signOut, switchGrant } from "../shell/session";
import { DialogButton } from "../ui/dialog";
import { Notice, Problem } from "../ui/feedback";
import { Input, useFields } from "../ui/fields";
import { Form, useAction } from "../ui/form";
import { PageHead, Section, Time } from "../ui/layout";
import { Table } from "../ui/table";
import { NewPassword } from "./admin/people";
import { Tokens } from "./admin/tokens";

function PasswordForm() {
  const [values, bind] = useFields({ current_password: "", password: "" });
  const [changed, setChanged] = useState(false);
  if (changed)
    return (
      <Notice>
        <p role="status">{t("Your password is changed, and your other sessions have ended.")}</p>
      </Notice>
    );
  return (
    <Form
      stay
      action={t("Change password")}
      onSubmit={() => send("change_own_password", {}, values).then(() => setChanged(true))}
    >
      <Input
        label={t("Current password")}
        type="password"
        autocomplete="current-password"
        required
        {...bind("current_password")}
      />
      <NewPassword required {...bind("password")} />
    </Form>
  );
}

export default function AccountPage() {
  const caller = useQuery("get_session", {}).data ?? session.value;
  const { run, error } = useAction();
  if (!caller?.person) return null;
  const { person } = caller;
  return (
    <>
      <PageHead title={person.display_name || person.name} above={`${t("Your account")} · ${person.name}`}>
        {person.source === "local" && (
          <DialogButton label={t("Change password")} needs="change_own_password">
            <PasswordForm />
          </DialogButton>
        )}
        <button onClick={() => run(signOut)}>{t("Sign out")}</button>
      </PageHead>
      <Problem error={error} />
      <div class="columns">
        <Section title={t("Act as")}>
          <div class="segments">
            {person.grants.map((grant) => (
              <button
                aria-pressed={grant.role === caller.role && grant.tenant === caller.tenant}
                onClick={() => run(() => switchGrant(grant))}
              >
                {grantText(grant)}
              </button>
            ))}
          </div>
        </Section>
        <Section title={t("Appearance")}>
          <ThemeSwitch />
        </Section>
      </div>
      <Section
        title={t("Sessions")}
        actions={<button onClick={() => run(() => signOut(true))}>{t("Sign out everywhere")}</button>}
      >
        <Table
          label={t("Sessions")}
          rows={person.sessions}
          id={(one) => one.seq}
          columns={[
            {
              label: t("Address"),
              view: (one) => (
                <>
                  {one.address} {one.seq === caller.session && <span class="tag">{t("This browser")}</span>}
                </>
              ),
            },
            { label: t("Signed in"), view: (one) => <Time at={one.began_at} /> },
            { label: t("Expires"), minor: true, view: (one) => <Time at={one.ends_at} /> },
          ]}
        />
      </Section>
      <Tokens personal />
    </>
  );
}

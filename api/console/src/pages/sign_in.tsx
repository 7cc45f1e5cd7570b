import { ApiError, urlOf } from "../api/client";
import { useQuery } from "../api/query";
import { labelOf, t, type Label } from "../i18n";
import { param, path } from "../router";
import { LanguageSwitch } from "../shell/preferences";
import { signIn } from "../shell/session";
import { Notice } from "../ui/feedback";
import { Input, useFields } from "../ui/fields";
import { Form } from "../ui/form";
import { PageHead } from "../ui/layout";

const REFUSALS: Record<string, Label> = {
  wrong_password: "The user name or password is wrong.",
  sign_in_locked: "Too many attempts. Try again in a few minutes.",
  account_disabled: "This account is disabled. Ask an administrator.",
  no_role: "This account has no role yet. Ask an administrator.",
  name_is_taken: "Another account already has your name. Ask an administrator.",
  sign_in_expired: "Signing in took too long. Try again.",
  provider_failed: "The identity provider could not sign you in. Try again.",
};

function translated(error: ApiError): never {
  throw Object.hasOwn(REFUSALS, error.rule) ? new ApiError(labelOf(REFUSALS, error.rule), error.status) : error;
}

export function SignInPage() {
  const [credentials, bind] = useFields({ name: "", password: "" });
  const provider = useQuery("get_sign_in_methods", {}).data?.single_sign_on;
  const returnTo = path.value === "/sign-in" ? "" : location.hash.slice(1);
  // Only known refusals: a link must not be able to put its own words on this page.
  const refusal = Object.hasOwn(REFUSALS, param("error")) && labelOf(REFUSALS, param("error"));
  return (
    <main class="sign-in">
      <div class="row spread">
        <span class="brand">ESaaS</span>
        <LanguageSwitch />
      </div>
      <div class="panel padded stack">
        <PageHead title={t("Sign in")} />
        {refusal && <Notice tone="bad">{refusal}</Notice>}
        <Form action={t("Sign in")} onSubmit={() => signIn(credentials).catch(translated)}>
          <Input
            label={t("User name")}
            autocomplete="username"
            autocapitalize="off"
            autofocus
            required
            {...bind("name")}
          />
          <Input label={t("Password")} type="password" autocomplete="current-password" required {...bind("password")} />
        </Form>
        {provider && (
          <a class="button" href={urlOf("start_single_sign_on", { return_to: returnTo })}>
            {t("Sign in with {provider}", { provider })}
          </a>
        )}
      </div>
    </main>
  );
}

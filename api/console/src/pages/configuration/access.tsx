// Who reaches a cluster: its TLS and users, and its proxies.
import { engineTitle, hasTransportClients } from "../../api/engines";
import { t } from "../../i18n";
import { Checkbox, Input, NumberInput, optionsOf, Select } from "../../ui/fields";
import { securityText } from "../cluster/connection";
import type { Part } from "./draft";
import { More, Named, Optional, type SectionProps } from "./parts";

const USER_ROLES = { "": "Choose", reader: "Reader", writer: "Writer", admin: "Administrator" } as const;

const Password = ({ of }: { of: Part }) => (
  <Input
    label={of.saved ? t("New password") : t("Password")}
    hint={of.saved ? t("Leave empty to keep the password.") : undefined}
    type="password"
    autocomplete="new-password"
    {...of.at("password").text()}
  />
);

export function Security({ cluster: { following, spec }, can, root }: SectionProps) {
  const secured = root.at("spec", "security").flag();
  return (
    <>
      {can.security || spec?.security ? (
        <Checkbox label={t("Require TLS and passwords")} disabled={Boolean(following)} {...secured} />
      ) : (
        <p>{t("{version} has no TLS or users in this installation.", { version: engineTitle(spec?.version) })}</p>
      )}
      <p class="quiet">
        {securityText(secured.value)}{" "}
        {secured.value
          ? t("Readers search. Writers also change documents and indices. Administrators may do everything.")
          : t("Keep the nodes on a private network, and let clients in only through proxies with passwords.")}
      </p>
      {secured.value && following && <p>{t("This cluster takes its users from {source}.", following)}</p>}
      {(secured.value || root.at("users").patch) && !following && (
        <Named of={root.at("users")} label={t("New user")}>
          {(user) => (
            <div class="field-row">
              <Select label={t("Role")} options={optionsOf(USER_ROLES)} {...user.at("role").text()} />
              <Password of={user} />
              <Input label={t("Indices")} hint={t("Names or patterns. Leave empty to allow all.")} {...user.at("indices").words()} />
              {(spec?.platform || user.at("publish").exists) && (
                <Checkbox label={t("Publish the password in a Kubernetes Secret")} {...user.at("publish").flag()} />
              )}
            </div>
          )}
        </Named>
      )}
    </>
  );
}

const limit = (of: Part) => (
  <div class="field-row">
    <NumberInput label={t("Requests a second")} {...of.at("requests_per_s").number()} />
    <NumberInput label={t("Requests at once")} {...of.at("concurrent").number()} />
  </div>
);

function AddressOptions({
  of,
  hasGateways,
  isSecured,
  isOld,
}: {
  of: Part;
  hasGateways: boolean;
  isSecured?: boolean;
  isOld: boolean;
}) {
  const transport = of.at("transport").flag();
  return (
    <More label={t("Address")} isSet={Boolean(of.saved)}>
      <Input label={t("Further names")} hint={t("They are added to the certificates.")} {...of.at("names").words()} />
      <NumberInput
        label={t("Time limit of a request, in seconds")}
        hint={t("Leave empty for 600.")}
        {...of.at("request_timeout_s").number()}
      />
      {hasGateways && !isSecured && <Checkbox label={t("Serve TLS at the gateways")} {...of.at("tls").flag()} />}
      {((hasGateways && isOld && !isSecured) || transport.value) && (
        <Checkbox label={t("Open a port for transport clients, which bypasses passwords and limits")} {...transport} />
      )}
    </More>
  );
}

export function Proxies({ cluster, root }: SectionProps) {
  const isSecured = root.at("spec", "security").value<boolean>();
  const access = root.at("proxies", "access");
  const limits = access.at("limits", "users");
  return (
    <>
      <p class="quiet">
        {isSecured
          ? t("Proxies give the cluster stable addresses. The nodes check the passwords.")
          : t("Proxies give the cluster stable addresses and can ask for a password.")}
      </p>
      <NumberInput label={t("Number of proxies")} {...root.at("proxies", "count").number()} />
      <Input
        label={t("Allowed networks")}
        hint={t("Such as 10.0.0.0/8. Leave empty to allow all.")}
        {...access.at("allowed").words()}
      />
      {(!isSecured || access.at("users").keys.length > 0) && (
        <Named of={access.at("users")} label={t("New proxy user")}>
          {(user) => <Password of={user} />}
        </Named>
      )}
      <AddressOptions
        of={access.at("address")}
        hasGateways={Boolean(cluster.addresses?.items.some(({ port }) => port))}
        isSecured={isSecured}
        isOld={hasTransportClients(cluster.spec?.version ?? "")}
      />
      <More label={t("Limits")} isSet={limits.keys.length > 0}>
        <p class="quiet">{t("For each user at each proxy. Requests beyond them get the status 429.")}</p>
        <Named
          of={limits}
          except=""
          label={t("User to limit")}
          suggestions={[...root.at("users").keys, ...access.at("users").keys]}
        >
          {limit}
        </Named>
        <Optional of={limits.at("")} label={t("Each of the others")}>
          {limit(limits.at(""))}
        </Optional>
      </More>
    </>
  );
}

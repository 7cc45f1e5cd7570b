import { may } from "../api/access";
import { session } from "../api/client";
import { t } from "../i18n";
import { grantText } from "../i18n/roles";
import { href, segments } from "../router";
import { Tabs, type Tab } from "../ui/layout";
import { JumpBox } from "./jump_box";
import { LanguageSwitch } from "./preferences";
import { MomentButton } from "./time_travel";

export function Header() {
  const caller = session.value;
  const areas: (Tab | false)[] = [
    { id: "clusters", label: "Clusters" },
    may("list_operations") && { id: "operations", label: "Operations" },
    may("list_campaigns") && { id: "campaigns", label: "Campaigns" },
    may("get_capacity") && { id: "capacity", label: "Capacity" },
    { id: "cost", label: "Cost" },
    { id: "log", label: "Audit" },
    { id: "admin", label: "Admin" },
  ];
  return (
    <div class="top">
      <a class="brand" href={href("/")}>
        ESaaS
      </a>
      <Tabs
        label={t("Main")}
        base=""
        tabs={areas.filter((area) => area !== false)}
        current={segments.value[0] ?? "clusters"}
      />
      <div class="tools">
        <JumpBox />
        <MomentButton />
      </div>
      <LanguageSwitch />
      {caller && (
        <a class="account" href={href("/account", { at: "" })} title={t("Your account")}>
          <span>{caller.person?.display_name || caller.user}</span>
          <span class="quiet small">{grantText(caller)}</span>
        </a>
      )}
    </div>
  );
}

// The buttons for what can be done with a campaign now.
import { session } from "../../api/client";
import type { Campaign } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { ConfirmButton } from "../../ui/confirm";
import { isOpen, mayControl } from "./model";

export function Controls({ campaign }: { campaign: Campaign }) {
  const { id, status, plan, emergency } = campaign;
  if (!mayControl(campaign)) return null;
  if (!isOpen(campaign))
    return plan?.request ? (
      <a class="button" href={href(`/campaigns/${id}/undo`)}>
        {t("Undo")}
      </a>
    ) : null;
  const target = { subject: id, params: { campaign: id }, body: (reason: string) => ({ reason }) };
  // A tenant's emergency leaves the freezes of the platform in force.
  const isOverridden = emergency && (emergency.by_platform || session.value?.tenant);
  return (
    <>
      {status === "paused" ? (
        <ConfirmButton
          key="continue"
          label={t("Continue")}
          route="continue_campaign"
          {...target}
          consequence={t("What has failed is tried again, and what is worse than before is accepted.")}
        />
      ) : (
        <ConfirmButton
          key="pause"
          label={t("Pause")}
          route="pause_campaign"
          {...target}
          consequence={t("Nothing further begins. Operations that have begun go on.")}
        />
      )}
      {!isOverridden && (
        <ConfirmButton
          label={t("Override windows and freezes")}
          route="override_campaign"
          danger
          reasonRequired
          {...target}
          consequence={t(
            "Only in an emergency: the campaign no longer waits for windows and freezes. The audit records it.",
          )}
        />
      )}
      <ConfirmButton
        label={t("Cancel campaign")}
        route="cancel_campaign"
        danger
        {...target}
        consequence={t("The campaign ends. Operations that have begun go on, and nothing is taken back.")}
      />
    </>
  );
}

// Starts a campaign that takes agents through maintenance.
import { t } from "../../i18n";
import { href } from "../../router";
import { durationFields, secondsOf } from "../../ui/duration_input";
import { Input, optionsOf, Segments, splitList, useFields } from "../../ui/fields";
import { PageHead, Section } from "../../ui/layout";
import { CampaignForm } from "./campaign_form";
import { DeadlineInput, ManualReturn } from "./downtime";
import { LabelRows, type Pair } from "./label_rows";
import { useWaves } from "./wave_fields";

const KINDS = { reboot: "Short reboot", service: "Longer service" } as const;

export function StartForAgents() {
  const [{ kind, ...values }, bind] = useFields({
    kind: "reboot" as keyof typeof KINDS,
    agents: "",
    attributes: [] as Pair[],
    by: "",
    reboot_s: durationFields(600),
    manual_return: false,
  });
  const { waves, inputs: waveInputs } = useWaves();
  const reboots = kind === "reboot";
  const agents = {
    ...values,
    agents: splitList(values.agents),
    by: values.by.trim(),
    reboot_s: reboots ? secondsOf(values.reboot_s) : undefined,
  };
  return (
    <>
      <PageHead
        title={t("Maintain agents")}
        hint={t("The campaign makes agents safe to stop, in waves. You or your script stop the machines.")}
        above={<a href={href("/campaigns")}>{t("Campaigns")}</a>}
      />
      <CampaignForm
        route="start_campaign"
        params={{}}
        body={{ agents, waves }}
        action={t("Start campaign")}
        advanced={waveInputs}
      >
        <Section title={t("Agents")}>
          <Input label={t("Host names or ids")} placeholder={t("All")} {...bind("agents")} />
          <Input
            label={t("Down together by")}
            hint={t("An attribute such as rack, or @zone. Without it, one agent at a time.")}
            {...bind("by")}
          />
          <LabelRows label={t("Attributes")} add={t("Add attribute")} {...bind("attributes")} />
        </Section>
        <Section title={t("Change")}>
          <Segments label={t("Change")} options={optionsOf(KINDS)} {...bind("kind")} />
          <p class="quiet">
            {reboots
              ? t("Nodes stop and wait on their volumes.")
              : t("All nodes move to other agents first, and there is no deadline.")}
          </p>
          {reboots && <DeadlineInput {...bind("reboot_s")} />}
          <ManualReturn {...bind("manual_return")} />
        </Section>
      </CampaignForm>
    </>
  );
}

// Starts a campaign for clusters.
import { t } from "../../i18n";
import { href } from "../../router";
import { PageHead, Section } from "../../ui/layout";
import { CampaignForm } from "./campaign_form";
import { useSelector } from "./selector_fields";
import { useWaves } from "./wave_fields";
import { useWork } from "./work_fields";

export function StartForClusters() {
  const { selector, inputs: selectorInputs } = useSelector();
  const { request, inputs: workInputs } = useWork();
  const { waves, inputs: waveInputs } = useWaves();
  return (
    <>
      <PageHead title={t("Start campaign")} above={<a href={href("/campaigns")}>{t("Campaigns")}</a>} />
      <CampaignForm
        route="start_campaign"
        params={{}}
        body={request === undefined ? undefined : { selector, request, waves }}
        action={t("Start campaign")}
        advanced={waveInputs}
      >
        <Section title={t("Clusters")} hint={t("A cluster must fit everything that is filled in.")}>
          {selectorInputs}
        </Section>
        <Section title={t("Change")}>{workInputs}</Section>
      </CampaignForm>
    </>
  );
}

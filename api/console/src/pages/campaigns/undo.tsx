// Starts the campaign that takes an ended one back.
import { useQuery } from "../../api/query";
import type { Campaign } from "../../api/types";
import { t } from "../../i18n";
import { href } from "../../router";
import { Loaded } from "../../ui/feedback";
import { NumberInput, scaled, useFields } from "../../ui/fields";
import { PageHead } from "../../ui/layout";
import { CampaignForm } from "./campaign_form";
import { workOf } from "./model";
import { useWaves } from "./wave_fields";

function UndoForm({ campaign }: { campaign: Campaign }) {
  const { waves, inputs } = useWaves(campaign.plan?.waves ?? {});
  // The dry run of an undo does not say that it needs this: its clusters refuse, each with its reason.
  const [{ confirm }, bind] = useFields({ confirm: "" });
  const advanced = (
    <>
      {inputs}
      <NumberInput
        label={t("Number of clusters")}
        hint={t("Only if clusters refuse because they need a confirmation.")}
        {...bind("confirm")}
      />
    </>
  );
  return (
    <CampaignForm
      route="undo_campaign"
      params={{ campaign: campaign.id }}
      body={{ waves, confirm: scaled(confirm) }}
      action={t("Undo campaign")}
      advanced={advanced}
      previewsAtOnce
    >
      <p>{t("A new campaign takes back “{change}”, last cluster first.", { change: workOf(campaign) })}</p>
    </CampaignForm>
  );
}

export function UndoPage({ id }: { id: string }) {
  const query = useQuery("get_campaign", { campaign: id }, { ignoreEvents: true });
  const above = (
    <>
      <a href={href("/campaigns")}>{t("Campaigns")}</a>
      <a href={href(`/campaigns/${id}`)}>{id}</a>
    </>
  );
  return (
    <>
      <PageHead title={t("Undo campaign")} above={above} />
      <Loaded query={query}>{({ campaign }) => <UndoForm campaign={campaign} />}</Loaded>
    </>
  );
}

// A cluster's calendar: when campaigns may change it, and what they have planned.
import { may } from "../../api/access";
import { session } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { time } from "../../i18n/format";
import { href } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { Section } from "../../ui/layout";
import { Said } from "../../ui/sentences";
import { Table, type Column } from "../../ui/table";
import { CampaignLink } from "../campaigns/link";
import type { ClusterProps } from "../cluster/model";
import { EditLink } from "../configuration/link";
import { FreezeButton, freezeColumns, liftButton } from "./freezes";
import { WindowList } from "./windows";

type Calendar = Schema<"calendar">;

const STATUSES = { waiting: "Waiting", paused: "Paused", begun: "In progress" } as const;

const plannedColumns = (): Column<Calendar["planned"][number]>[] => [
  {
    label: t("Change"),
    wrap: true,
    view: ({ work, node, reason, is_emergency }) => (
      <>
        <Said as="strong" text={work} /> {node && <span class="tag">{node}</span>}{" "}
        {is_emergency && <span class="tag">{t("Emergency")}</span>}
        {reason && <q>{reason}</q>}
      </>
    ),
  },
  {
    label: t("Campaign"),
    view: ({ campaign, by_platform }) => (
      <>
        {by_platform && session.value?.tenant ? campaign : <CampaignLink id={campaign} />}{" "}
        {by_platform && <span class="tag">{t("Platform")}</span>}
      </>
    ),
  },
  { label: t("State"), text: ({ status }) => t(STATUSES[status]) },
];

function Opening({ calendar: { is_open, opens_at } }: { calendar: Calendar }) {
  if (is_open) return <p class="lead">{t("Campaigns and automatic restarts may change this cluster now.")}</p>;
  return (
    <Notice>
      <p class="lead">
        {opens_at
          ? t("Campaigns and automatic restarts wait until {time}.", { time: time(opens_at) })
          : t("Campaigns and automatic restarts wait, and no opening is in sight.")}
      </p>
    </Notice>
  );
}

function Sections({ calendar, ...props }: ClusterProps & { calendar: Calendar }) {
  const { cluster, tenant, windows, windows_of, freezes, planned } = calendar;
  return (
    <>
      <div role="status">
        <Opening calendar={calendar} />
      </div>
      <Section
        title={t("Maintenance windows")}
        hint={windows_of === "tenant" ? t("These are the windows of tenant {tenant}.", { tenant }) : undefined}
        actions={
          <>
            <a href={href("/campaigns/calendar", { tenant })}>{t("The tenant's calendar")}</a>
            <EditLink {...props} section="windows" label={t("Edit windows")} />
          </>
        }
      >
        <WindowList windows={windows} />
      </Section>
      <Section
        title={t("Freezes")}
        hint={t("Also those of its tenant and of all clusters.")}
        actions={<FreezeButton cluster={cluster} tenant={tenant} />}
      >
        <Table
          label={t("Freezes")}
          columns={freezeColumns()}
          rows={freezes.map((freeze) => ({ freeze }))}
          id={({ freeze }) => freeze.id}
          actions={may("lift_freeze") ? liftButton : undefined}
          empty={t("No freezes.")}
        />
      </Section>
      <Section title={t("Planned")}>
        <div class="stacked">
          <Table
            label={t("Planned")}
            columns={plannedColumns()}
            rows={planned}
            id={({ campaign, node }) => `${campaign}/${node}`}
            empty={t("No campaign has plans for this cluster.")}
          />
        </div>
      </Section>
    </>
  );
}

export default function ClusterCalendar({ cluster }: ClusterProps) {
  // Events of its tenant, of the fleet and of campaigns matter too.
  const query = useQuery("list_calendars", { cluster: cluster.name }, { cluster: "" });
  return (
    <Loaded query={query}>
      {({ items: [calendar] }) => calendar && <Sections cluster={cluster} calendar={calendar} />}
    </Loaded>
  );
}

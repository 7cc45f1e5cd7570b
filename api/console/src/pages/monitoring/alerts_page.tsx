import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { href } from "../../router";
import { Loaded, Notice } from "../../ui/feedback";
import { PageHead } from "../../ui/layout";
import { Firing, Silences } from "./alerts";

export default function AlertsPage() {
  const query = useQuery("list_alerts", { limit: 500 });
  return (
    <>
      <PageHead title={t("Alerts and silences")} above={<a href={href("/clusters")}>{t("Clusters")}</a>} />
      <Loaded query={query}>
        {(alerts, today) => (
          <>
            {alerts.firing > alerts.items.length && (
              <Notice>
                {t("These are the {shown} most severe of {count} alerts.", {
                  shown: alerts.items.length,
                  count: alerts.firing,
                })}
              </Notice>
            )}
            <Firing alerts={alerts} today={today} />
            <Silences alerts={alerts} today={today} />
          </>
        )}
      </Loaded>
    </>
  );
}

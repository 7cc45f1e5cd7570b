// The trace of an entry that is not an operation.
import { useQuery } from "../../api/query";
import { t } from "../../i18n";
import { href } from "../../router";
import { PageHead } from "../../ui/layout";
import { Timeline } from "./timeline";

export default function EventPage({ seq }: { seq: number }) {
  const query = useQuery("get_event_trace", { event: seq }, { ignoreEvents: true });
  return (
    <>
      <PageHead title={t("Event {seq}", { seq: String(seq) })} above={<a href={href("/log")}>{t("Audit")}</a>} />
      <Timeline query={query} />
    </>
  );
}

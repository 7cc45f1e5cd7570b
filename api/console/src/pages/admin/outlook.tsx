// What a request about an agent would come to, shown before it is sent.
import { useEffect, useState } from "preact/hooks";
import { ApiError, dryRun } from "../../api/client";
import type { Query } from "../../api/query";
import type { Preview } from "../../api/types";
import { Notice, Placeholder } from "../../ui/feedback";
import { Said, Sentences } from "../../ui/sentences";
import { Impact } from "../change/consequences";
import { Fit } from "../change/fit";

export function useOutlook(route: "evacuate_agent" | "reboot_agent" | "declare_agent_lost", agent: string) {
  const [outlook, setOutlook] = useState<Query<Preview>>({ loading: true });
  useEffect(() => {
    const stop = new AbortController();
    dryRun(route, { agent }, {}, stop.signal).then(
      (data) => setOutlook({ data }),
      (error) => setOutlook({ error: ApiError.from(error) }),
    );
    return () => stop.abort();
  }, [route, agent]);
  return outlook;
}

export function Outlook({ of: { data, error } }: { of: Query<Preview> }) {
  if (error) {
    return (
      <Notice tone="warn">
        <Said text={error.message} quotes />
      </Notice>
    );
  }
  if (!data) return <Placeholder />;
  return (
    <>
      <Fit fit={data.fit} />
      <Impact of={data.impact} />
      <Sentences of={data.consequences ?? []} />
    </>
  );
}

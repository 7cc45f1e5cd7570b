// What a request about an agent would come to, shown before it is sent.
import { useEffect, useState } from "preact/hooks";
import { ApiError, dryRun } from "../../api/client";
import type { Query } from "../../api/query";
import type { Preview } from "../../api/types";
import { Loaded } from "../../ui/feedback";
import { Sentences } from "../../ui/sentences";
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

export const Outlook = ({ of }: { of: Query<Preview> }) => (
  <Loaded query={of}>
    {({ fit, impact, consequences = [] }) => (
      <>
        <Fit fit={fit} />
        <Impact of={impact} />
        <Sentences of={consequences} />
      </>
    )}
  </Loaded>
);

// From a topic to a search in one form.
import { useState } from "preact/hooks";
import { may } from "../../api/access";
import { ask, get } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Item, Params } from "../../api/types";
import { t } from "../../i18n";
import { Problem } from "../../ui/feedback";
import { Input, NumberInput, Select, useFields } from "../../ui/fields";
import { useAction } from "../../ui/form";
import { useAbilities } from "../change/catalogue";
import type { ClusterProps } from "../cluster/model";
import { PatchForm } from "../configuration/patch_form";

const DAY_S = 86_400;

function Sample({ params }: { params: Params<"sample_topic"> }) {
  const [items, setItems] = useState<Item<"sample_topic">[]>();
  const { busy, error, run } = useAction();
  const read = () => run(async () => setItems((await ask("sample_topic", params, undefined as never)).items));
  return (
    <>
      <div>
        <button type="button" disabled={busy} onClick={read}>
          {t("Show the last messages")}
        </button>
      </div>
      <Problem error={error} />
      {items?.length === 0 && <p class="quiet">{t("The topic has no messages.")}</p>}
      <div class="scrolled" tabIndex={items?.length ? 0 : undefined}>
        {items?.map(({ document }) => (
          <pre>{JSON.stringify(document, null, 2)}</pre>
        ))}
      </div>
    </>
  );
}

export function SetupForm({ cluster }: ClusterProps) {
  const { pipelines } = useAbilities();
  const { kafkas = [] } = useQuery("list_companion_kinds", {}, { ignoreEvents: true }).data ?? {};
  const [{ name, days, ...source }, bind] = useFields({
    name: "",
    kafka: kafkas[0] ?? "",
    topics: "",
    line_format: "",
    charset: "",
    days: "",
  });
  const hasSource = source.kafka && source.topics;
  const sampled = { cluster: cluster.name, ...source };
  const params = { ...sampled, name, delete_after_s: Math.round(Number(days) * DAY_S) };
  return (
    <PatchForm
      cluster={cluster}
      action={t("Index the topic")}
      subject={hasSource && name ? params : undefined}
      patch={async (signal) => (await get("get_indexer_setup", params, signal)).patch}
    >
      <Input
        label={t("Name")}
        hint={t("Of the indexer, its alias, its template and its rule.")}
        required
        {...bind("name")}
      />
      <Select label={t("Kafka cluster")} options={kafkas} {...bind("kafka")} />
      <Input label={t("Topics")} hint={t("Separate them with commas.")} required {...bind("topics")} />
      {pipelines && (
        <Select
          label={t("Parse the lines as")}
          options={[["", t("None")], "nginx", "java", "syslog", "json"]}
          {...bind("line_format")}
        />
      )}
      <Input label={t("Character set")} placeholder="utf-8" {...bind("charset")} />
      <NumberInput label={t("Delete after (days)")} hint={t("Empty: never.")} step="any" {...bind("days")} />
      {hasSource && may("sample_topic") && <Sample key={JSON.stringify(source)} params={sampled} />}
    </PatchForm>
  );
}

// Kibana, and the companions of the catalogue's kinds.
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { said } from "../../i18n/server";
import { Checkbox, Input, Select } from "../../ui/fields";
import type { Part } from "./draft";
import { Autoscaling, Constraints, More, Named, Optional, Size, type SectionProps } from "./parts";

type Kind = Schema<"companion_kind">;

export function Kibana({ root, can }: SectionProps) {
  const kibana = root.at("kibana");
  return (
    <Optional of={kibana} label={t("Install Kibana")}>
      <p class="quiet">{t("Kibana is reached through the cluster's proxies.")}</p>
      {!kibana.saved && (
        <Select label={t("Version")} options={[["", t("default")], ...can.kibanas]} {...kibana.at("version").text()} />
      )}
    </Optional>
  );
}

function Inputs({ of, kind, kafkas }: { of: Part; kind: Kind; kafkas: string[] }) {
  return (
    <>
      <p class="quiet">{said(kind.description)}</p>
      {kind.consumes_kafka && (
        <div class="field-row">
          <Select
            label={t("Kafka cluster")}
            options={[["", t("Choose")], ...kafkas]}
            {...of.at("kafka", "name").text()}
          />
          <Input label={t("Topics")} hint={t("Separate them with commas.")} {...of.at("kafka", "topics").words()} />
          <Input label={t("Consumer group (optional)")} {...of.at("kafka", "group").text()} />
        </div>
      )}
      {kind.parameters.map((one) => {
        const input = { label: one.name, hint: said(one.description), ...of.at("parameters", one.name).text() };
        return one.pattern === "true|false" ? (
          <Select {...input} options={[["", t("default")], "true", "false"]} />
        ) : (
          <Input {...input} placeholder={one.default} />
        );
      })}
    </>
  );
}

export function Companions({ root, can }: SectionProps) {
  const { items = [], kafkas = [] } = useQuery("list_companion_kinds", {}, { ignoreEvents: true }).data ?? {};
  const offered = items
    .filter(
      (kind) => !kind.fixed_name && can.companions.includes(kind.name) && (!kind.consumes_kafka || kafkas.length > 0),
    )
    .map(({ name }) => name);
  if (offered.length + root.at("companions").keys.length === 0)
    return <p class="quiet">{t("No kind of companion is available for this cluster.")}</p>;
  return (
    <Named of={root.at("companions")} beside={root.at("autoscaling")} label={t("New companion")}>
      {(one, name) => {
        const kind = items.find(({ name }) => name === one.at("kind").value());
        return (
          <>
            {/* Another kind has other parameters, so choosing one begins afresh. */}
            {!one.saved && (
              <Select
                label={t("Kind")}
                options={[["", t("Choose")], ...offered]}
                {...one.at("kind").text()}
                onValue={(kind) => one.set({ kind })}
              />
            )}
            {kind && <Inputs of={one} kind={kind} kafkas={kafkas} />}
            <Size of={one} count={t("Instances")} />
            <More label={t("Placement")} isSet={one.at("preemptible").exists || one.at("constraints").exists}>
              {can.isOnMesos && (
                <Checkbox
                  label={t("Use revocable resources, which Mesos may take back")}
                  {...one.at("preemptible").flag()}
                />
              )}
              <Constraints of={one} />
            </More>
            {kind?.consumes_kafka && <Autoscaling of={root.at("autoscaling", name)} targets="lag" />}
          </>
        );
      }}
    </Named>
  );
}

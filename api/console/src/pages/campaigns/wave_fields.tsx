// How fast a campaign goes, and when it pauses. An empty input leaves the value to the server.
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { durationFields, DurationInput, secondsOf, type DurationFields } from "../../ui/duration_input";
import { Input, NumberInput, scaled, splitList, unscaled, useFields } from "../../ui/fields";

type Waves = Schema<"asked.Waves">;

/** An undo begins with the values of its campaign, and has no canaries. */
export function useWaves(undone?: Waves) {
  const [values, bind] = useFields({
    canaries: "",
    growth: unscaled(undone?.growth),
    size_max: unscaled(undone?.size_max),
    per_tenant_max: unscaled(undone?.per_tenant_max),
    per_agent_max: unscaled(undone?.per_agent_max),
    watch_s: undone?.watch_s
      ? durationFields(undone.watch_s)
      : ({ amount: unscaled(undone?.watch_s), unit: "minute" } as DurationFields),
    latency_percent_max: unscaled(undone?.latency_percent_max),
    rejections_per_minute_max: unscaled(undone?.rejections_per_minute_max),
  });
  const waves: Waves = {
    canaries: splitList(values.canaries),
    growth: scaled(values.growth),
    size_max: scaled(values.size_max),
    per_tenant_max: scaled(values.per_tenant_max),
    per_agent_max: scaled(values.per_agent_max),
    watch_s: secondsOf(values.watch_s),
    latency_percent_max: scaled(values.latency_percent_max),
    rejections_per_minute_max: scaled(values.rejections_per_minute_max),
  };
  const inputs = (
    <>
      {!undone && (
        <Input
          label={t("First wave")}
          hint={t("Names, separated by commas. Without any, one is chosen.")}
          {...bind("canaries")}
        />
      )}
      <div class="field-row">
        <NumberInput label={t("Growth factor")} placeholder="2" {...bind("growth")} />
        <NumberInput label={t("Largest wave")} placeholder="100" {...bind("size_max")} />
        <NumberInput label={t("At once per tenant")} placeholder="5" {...bind("per_tenant_max")} />
        <NumberInput label={t("At once per agent")} placeholder="2" {...bind("per_agent_max")} />
      </div>
      <DurationInput
        label={t("Watch each wave for")}
        hint={t("The default is 5 minutes. With 0, no load is compared.")}
        {...bind("watch_s")}
      />
      <div class="field-row">
        <NumberInput
          label={t("Pause above latency (% of before)")}
          placeholder="200"
          {...bind("latency_percent_max")}
        />
        <NumberInput
          label={t("Pause above rejections a minute")}
          placeholder="1"
          hint={t("Beyond twice those before.")}
          {...bind("rejections_per_minute_max")}
        />
      </div>
    </>
  );
  return { waves, inputs };
}

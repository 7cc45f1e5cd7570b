// What a campaign does to each cluster.
import { engineOptions } from "../../api/engines";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { Notice } from "../../ui/feedback";
import { Checkbox, Input, optionsOf, Segments, Select, useFields } from "../../ui/fields";
import { lazy } from "../../ui/lazy";
import { engineNames, useCatalogue } from "../change/catalogue";

type Request = Schema<"asked.Request">;

const JsonEditor = lazy(() => import("../../ui/json_editor"));

const KINDS = { upgrade: "Upgrade", restart: "Restart", json: "Any request" } as const;
const EXAMPLE = JSON.stringify({ label: { labels: [{ key: "stage", value: "test" }] } }, null, 2);

/** What it holds is for the server to judge. */
function parse(text: string): Request | undefined {
  try {
    return JSON.parse(text) ?? undefined;
  } catch {
    return undefined;
  }
}

export function useWork() {
  const versions = engineOptions(engineNames(useCatalogue().data));
  const [{ kind, version, repository, full, json }, bind] = useFields({
    kind: "upgrade" as keyof typeof KINDS,
    version: "",
    repository: "",
    full: false,
    json: EXAMPLE,
  });
  const requests: Record<typeof kind, Request | undefined> = {
    upgrade: version ? { upgrade: { version, repository } } : undefined,
    restart: { restart: { full } },
    json: parse(json),
  };
  const inputs = (
    <>
      <Segments label={t("Change")} options={optionsOf(KINDS)} {...bind("kind")} />
      {kind === "upgrade" && (
        <div class="field-row">
          <Select
            label={t("New version")}
            hint={t("An upgrade cannot be undone.")}
            options={[["", t("Choose a version")], ...versions]}
            {...bind("version")}
            name="upgrade.version"
          />
          <Input
            label={t("Snapshot first")}
            placeholder={t("No snapshot")}
            hint={t("The name of a repository that each cluster has.")}
            {...bind("repository")}
          />
        </div>
      )}
      {kind === "restart" && <Checkbox label={t("Full restart")} {...bind("full")} />}
      {kind === "restart" && full && (
        <Notice tone="warn">{t("The cluster answers no requests during a full restart.")}</Notice>
      )}
      {kind === "json" && (
        <>
          <JsonEditor label={t("Request as JSON")} {...bind("json")} />
          <p class={requests.json === undefined ? "invalid" : "quiet"}>
            {requests.json === undefined
              ? t("This is not valid JSON.")
              : t("Any request of the API that changes a cluster.")}
          </p>
        </>
      )}
    </>
  );
  return { request: requests[kind], inputs };
}

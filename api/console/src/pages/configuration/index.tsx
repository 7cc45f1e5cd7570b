// A cluster's definition as one form. The server works out what the edits take, and what that will do.
import type { FunctionComponent } from "preact";
import { useEffect, useState } from "preact/hooks";
import { may } from "../../api/access";
import { ApiError, dryRun, send } from "../../api/client";
import { useQuery } from "../../api/query";
import type { Body, Schema } from "../../api/types";
import { t, type Label } from "../../i18n";
import { go, href } from "../../router";
import { Loaded } from "../../ui/feedback";
import { Checkbox } from "../../ui/fields";
import { useAbilities } from "../change/catalogue";
import { PreviewForm } from "../change/change_form";
import type { Adopt } from "../change/fit";
import { isReleased, type ClusterProps } from "../cluster/model";
import { isRehearsable } from "../operations/sentences";
import { Proxies, Security } from "./access";
import { Companions, Kibana } from "./companions";
import { useDraft, type Part } from "./draft";
import { Nodes, Plugins } from "./nodes";
import { Texts, type SectionProps } from "./parts";
import { Steps, type Plan } from "./patch_form";
import { Lifecycle, Policies, Windows } from "./policies";

const Labels = ({ root }: SectionProps) => (
  <>
    <p class="quiet">{t("Labels find clusters, and are the tags of their costs in a FOCUS export.")}</p>
    <Texts of={root.at("labels")} label={t("New label")} />
  </>
);

const Protection = ({ root }: SectionProps) => (
  <>
    <p class="quiet">{t("A protected cluster cannot be deleted or released. Its indices can still be deleted.")}</p>
    <Checkbox label={t("Protect from deletion")} {...root.at("is_protected").flag()} />
  </>
);

function sectionsOf({ cluster, can, root }: SectionProps) {
  const hasNodes = !isReleased(cluster);
  const all: [id: string, Label, FunctionComponent<SectionProps>, members: string, isOffered: boolean][] = [
    ["nodes", "Nodes", Nodes, "spec.node_groups autoscaling", hasNodes],
    [
      "plugins",
      "Plugins",
      Plugins,
      "spec.plugins",
      hasNodes && can.plugins.length + root.at("spec", "plugins").keys.length > 0,
    ],
    ["security", "Security", Security, "spec.security users", hasNodes],
    ["proxies", "Proxies", Proxies, "proxies", true],
    [
      "kibana",
      "Kibana",
      Kibana,
      "kibana",
      Boolean(root.at("kibana").saved) || (can.kibanas.length > 0 && !cluster.following),
    ],
    ["companions", "Companions", Companions, "companions", hasNodes || root.at("companions").keys.length > 0],
    ["policies", "Policies", Policies, "spec.policies", hasNodes],
    ["lifecycle", "Lifecycle rules", Lifecycle, "lifecycle lifecycle_order", hasNodes],
    ["windows", "Maintenance windows", Windows, "windows", true],
    ["labels", "Labels", Labels, "labels", hasNodes],
    ["protection", "Protection", Protection, "is_protected", true],
  ];
  return all.filter(([, , , , isOffered]) => isOffered);
}

function Sections({ part = "nodes", ...props }: SectionProps & { part?: string }) {
  useEffect(() => {
    // After the frame, which scrolls each new page to its top.
    if (part !== "nodes") setTimeout(() => document.getElementById(part)?.scrollIntoView({ block: "nearest" }));
  }, [part]);
  return (
    // Enter in one of so many inputs must not apply them all.
    <div
      class="sections panel"
      onKeyDown={(event) => event.key === "Enter" && event.target instanceof HTMLInputElement && event.preventDefault()}
    >
      {sectionsOf(props).map(([id, label, Inputs, members]) => (
        <details key={id} id={id} open={id === part} aria-label={t(label)}>
          <summary>
            <h2>{t(label)}</h2>
            {members.split(" ").some((one) => props.root.at(...one.split(".")).patch !== undefined) && (
              <span class="tag">{t("Edited")}</span>
            )}
          </summary>
          <fieldset disabled={!may("patch_definition")}>
            <Inputs {...props} />
          </fieldset>
        </details>
      ))}
    </div>
  );
}

function adopterOf(root: Part) {
  return (name: string): Adopt | undefined => {
    const group = [root.at("spec", "node_groups", name), root.at("companions", name)].find(({ exists }) => exists);
    return (
      group && { count: (count) => group.at("count").set(count), resources: (size) => group.at("resources").set(size) }
    );
  };
}

async function rehearse({ cluster, steps }: Plan, reason: string, emergency: string): Promise<string[]> {
  const operations = steps
    .filter(({ request }) => isRehearsable(request))
    .map(({ request }) => ({ cluster, reason, request: { ...request, rehearsal: "only" } as Schema<"request"> }));
  const { results } = await send("submit_batch", {}, { operations }, emergency);
  return results.map(({ accepted, problem, status }) => {
    if (!accepted) throw new ApiError(problem?.detail ?? "", status);
    return accepted.operation_id;
  });
}

function Editor({ saved, ...props }: Omit<SectionProps, "root"> & { saved: object; part?: string }) {
  const { cluster } = props;
  const root = useDraft(saved);
  const [wasSaved, setSaved] = useState(false);
  const patch = root.patch as Body<"patch_definition">;
  const sections = <Sections {...props} root={root} />;
  if (!may("patch_definition")) return <div class="plan">{sections}</div>;
  return (
    <PreviewForm<Plan>
      isLong
      cluster={cluster}
      subject={patch}
      basis={saved}
      action={t("Apply changes")}
      idle={wasSaved ? t("The changes are saved.") : undefined}
      ask={({ confirm, emergency }, signal) =>
        dryRun("patch_definition", { cluster: cluster.name, confirm }, patch, signal, emergency)
      }
      show={(plan) => <Steps plan={plan} adopt={adopterOf(root)} />}
      isEmpty={({ steps }) => steps.length === 0}
      rehearsal={(plan) =>
        plan.steps.some(({ request }) => isRehearsable(request)) &&
        (({ reason, emergency }) => rehearse(plan, reason, emergency))
      }
      onDiscard={() => {
        root.revert();
        setSaved(false);
      }}
      apply={async ({ confirm, reason, emergency }, { etag }) => {
        // With the ETag of the preview, the server does what was shown or nothing.
        const { operations } = await send(
          "patch_definition",
          { cluster: cluster.name, confirm },
          { ...patch, reason },
          emergency,
          etag,
        );
        if (operations.length > 0)
          return go(href(operations.length === 1 ? `/operations/${operations[0]}` : `/clusters/${cluster.name}`));
        root.revert();
        setSaved(true);
      }}
    >
      {sections}
      {!isReleased(cluster) && (
        <p class="row quiet">
          {t("Under Maintenance:")}
          <a href={href(`/clusters/${cluster.name}/change/settings`)}>{t("Cluster settings")}</a>
          <a href={href(`/clusters/${cluster.name}/change/upgrade`)}>{t("Upgrade")}</a>
        </p>
      )}
    </PreviewForm>
  );
}

export default function Configuration({ cluster, part }: ClusterProps & { part?: string }) {
  const definition = useQuery("get_definition", { cluster: cluster.name });
  // They apply while it has none of its own, and a patch starts from them.
  const policies = useQuery("get_tenant_policies", { tenant: cluster.tenant }, { ignoreEvents: true }).data?.policies;
  const can = useAbilities();
  return (
    <Loaded query={definition}>
      {(own) => <Editor cluster={cluster} can={can} part={part} saved={{ ...own, spec: { policies, ...own.spec } }} />}
    </Loaded>
  );
}

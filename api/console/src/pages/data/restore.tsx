// Restores indices of one snapshot, into their cluster or into a new one.
import { useObservation } from "../../api/query";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { Loaded, Notice } from "../../ui/feedback";
import { Checkbox, Input, optionsOf, Segments, useFields } from "../../ui/fields";
import { ChangeForm } from "../change/change_form";
import type { ClusterProps } from "../cluster/model";

type Snapshot = Schema<"snapshot_with_indices">;

const TARGETS = { here: "Into this cluster", new: "Into a new cluster" } as const;
const STATES = {
  absent: "not in the cluster",
  closed: "closed: it is overwritten",
  open: "open: close it to restore it here",
} as const;
const LISTED_MAX = 100;
const SEARCHED_FROM = 8;

function RestoreForm({ cluster, snapshot }: ClusterProps & { snapshot: Snapshot }) {
  const [values, bind] = useFields({
    target: "here" as keyof typeof TARGETS,
    name: `${cluster.name}-restored`,
    prefix: "",
    text: "",
    choices: {} as Record<string, boolean>,
  });
  const isHere = values.target === "here";
  const keepsNames = isHere && !values.prefix;
  const found = snapshot.indices.filter(({ index }) => index.includes(values.text.trim()));
  const mayRestore = ({ in_cluster }: Snapshot["indices"][number]) => !keepsNames || in_cluster !== "open";
  // Nothing is overwritten unless somebody ticks it.
  const isChosen = (one: Snapshot["indices"][number]) =>
    mayRestore(one) && (values.choices[one.index] ?? (!isHere || one.in_cluster === "absent"));
  const chosen = found.filter(isChosen).map(({ index }) => index);
  const indices = !isHere && chosen.length === snapshot.indices.length ? [] : chosen;
  const form = {
    params: { cluster: cluster.name, repository: snapshot.repository, snapshot: snapshot.snapshot },
    cluster,
    action: t("Restore {count} {index|indices}", { count: chosen.length }),
    children: (
      <>
        <Segments label={t("Restore")} options={optionsOf(TARGETS)} {...bind("target")} />
        {!isHere && (
          <Input
            label={t("Name")}
            hint={t("It gets this cluster's version, nodes and plugins, but no users or proxies.")}
            required
            {...bind("name")}
          />
        )}
        {isHere && (
          <Input
            label={t("Prefix (optional)")}
            hint={t("With one, the originals stay as they are.")}
            {...bind("prefix")}
          />
        )}
        {snapshot.indices.length >= SEARCHED_FROM && (
          <Input type="search" label={t("Only indices with this in their name")} {...bind("text")} />
        )}
        <fieldset class="scrolled">
          <legend>{t("Indices")}</legend>
          {found.slice(0, LISTED_MAX).map((one) => (
            <div key={one.index} class="row spread">
              <Checkbox
                label={one.index}
                disabled={!mayRestore(one)}
                value={isChosen(one)}
                onValue={(on) => bind("choices").onValue({ ...values.choices, [one.index]: on })}
              />
              {keepsNames && <small>{t(STATES[one.in_cluster])}</small>}
            </div>
          ))}
          {found.length > LISTED_MAX && <small>{t("and {count} more", { count: found.length - LISTED_MAX })}</small>}
        </fieldset>
        {snapshot.state !== "success" && <Notice tone="warn">{t("This snapshot is not complete.")}</Notice>}
      </>
    ),
  };
  return isHere ? (
    <ChangeForm
      route="restore_snapshot"
      body={chosen.length > 0 ? { indices, prefix: values.prefix || undefined } : undefined}
      {...form}
    />
  ) : (
    <ChangeForm
      route="restore_into"
      body={chosen.length > 0 && values.name ? { name: values.name, indices } : undefined}
      {...form}
    />
  );
}

export function Restore({ cluster, repository, snapshot }: ClusterProps & { repository: string; snapshot: string }) {
  const query = useObservation("get_snapshot", { cluster: cluster.name, repository, snapshot }, { ignoreEvents: true });
  return <Loaded query={query}>{(shown) => <RestoreForm cluster={cluster} snapshot={shown} />}</Loaded>;
}

import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { useQuery } from "../../api/query";
import type { Cluster, Schema } from "../../api/types";

type Catalogue = Schema<"catalogue"> | undefined;

export const useCatalogue = () => useQuery("get_catalogue", {}, { ignoreEvents: true });
export const usePlatforms = () => useQuery("list_platforms", {}, { ignoreEvents: true });

const engines = (catalogue: Catalogue) => catalogue?.items.filter(({ product }) => product !== "kibana") ?? [];

export const engineNames = (catalogue: Catalogue) => engines(catalogue).map(({ version }) => version);

export const findEngine = (catalogue: Catalogue, name?: string) =>
  engines(catalogue).find(({ version }) => version === name);

/** What the server says that a cluster's engine and platform can do. Nothing else is offered. */
export function abilitiesOf(cluster?: Cluster, catalogue?: Catalogue, platforms: Schema<"platform">[] = []) {
  const engine = findEngine(catalogue, cluster?.spec?.version);
  const platform = platforms.find(({ name }) => name === (cluster?.spec?.platform ?? "mesos"));
  return {
    // A cluster whose engine has left the catalogue still needs a way to another. The dry run judges it.
    upgrades: engineNames(catalogue),
    kibanas: [] as string[],
    companions: [] as string[],
    ...engine?.can,
    plugins: engine?.plugins ?? [],
    security: engine?.has_security,
    sharedFolder: engine?.has_repositories && platform?.has_snapshot_folder,
    moves: cluster?.spec?.outside
      ? platforms.map(({ name }) => name)
      : [...(platform?.reaches ?? []), ...(cluster?.has_way_back ? ["outside"] : [])],
    isOnMesos: platform?.kind === "mesos",
  };
}

export type Abilities = ReturnType<typeof abilitiesOf>;
export const ClusterAbilities = createContext(abilitiesOf());
export const useAbilities = () => useContext(ClusterAbilities);

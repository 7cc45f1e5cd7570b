import { compareVersions } from "../../api/engines";
import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";

type Catalogue = Schema<"catalogue"> | undefined;

export const useCatalogue = () => useQuery("get_catalogue", {}, { ignoreEvents: true });
export const usePlatforms = () => useQuery("list_platforms", {}, { ignoreEvents: true });

const engines = (catalogue: Catalogue) => catalogue?.items.filter(({ product }) => product !== "kibana") ?? [];

export const engineNames = (catalogue: Catalogue) => engines(catalogue).map(({ version }) => version);

export const findEngine = (catalogue: Catalogue, name?: string) =>
  engines(catalogue).find(({ version }) => version === name);

/** Newest first. */
export function kibanas(catalogue: Catalogue) {
  return (catalogue?.items ?? [])
    .filter(({ product }) => product === "kibana")
    .sort((one, other) => compareVersions(other.version, one.version));
}

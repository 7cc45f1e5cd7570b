import { useQuery } from "../../api/query";
import type { Schema } from "../../api/types";

export const useCatalogue = () => useQuery("get_catalogue", {}, { ignoreEvents: true });

export const compareVersions = new Intl.Collator("en", { numeric: true }).compare;

/** Newest first. */
export function releases(catalogue: Schema<"catalogue"> | undefined, product: "elasticsearch" | "kibana") {
  return (catalogue?.items ?? [])
    .filter((item) => item.product === product)
    .sort((one, other) => compareVersions(other.version, one.version));
}

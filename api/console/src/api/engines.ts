// Engines as the API names them: "8.19.0" is Elasticsearch, and "opensearch 2.19.4" is OpenSearch.
export const productOf = (engine: string) => (engine.startsWith("opensearch ") ? "OpenSearch" : "Elasticsearch");

export const numberOf = (engine: string) => engine.slice(engine.indexOf(" ") + 1);

export const engineTitle = (engine = "") => engine && `${productOf(engine)} ${numberOf(engine)}`;

export const compareVersions = new Intl.Collator("en", { numeric: true }).compare;

/** Names with their titles: by product, and the newest of each first. */
export function engineOptions(engines: string[]): [string, string][] {
  return [...engines]
    .sort((one, other) => productOf(one).localeCompare(productOf(other)) || compareVersions(other, one))
    .map((engine) => [engine, engineTitle(engine)]);
}

/** Before Elasticsearch 6.2 the name of a type cannot begin with an underscore. */
export const documentType = (engine: string) =>
  productOf(engine) === "Elasticsearch" && compareVersions(engine, "6.2") < 0 ? "doc" : "_doc";

export const hasTransportClients = (version: string) => /^[2-6]\./.test(version);

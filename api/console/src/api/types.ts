// The types of the API, derived from its OpenAPI document. A route is named by its operationId.
import type { components, operations } from "../generated/schema";

export type Route = keyof operations;
export type Schema<Name extends keyof components["schemas"]> = components["schemas"][Name];

type Present<T> = [NonNullable<T>] extends [never] ? unknown : NonNullable<T>;
type Json<T> = T extends { content: { "application/json": infer Value } } ? Value : never;
type Responses<R extends Route> = operations[R]["responses"];
type Status<R extends Route> = [keyof Responses<R> & (201 | 202)] extends [never] ? 200 : 201 | 202;

/** The parameters of the path and of the query, in one object. */
export type Params<R extends Route> = object &
  Present<operations[R]["parameters"]["path"]> &
  Present<operations[R]["parameters"]["query"]>;
export type Body<R extends Route> = Json<operations[R]["requestBody"]>;
/** For a change, the answer of the real request rather than that of its dry run. */
export type Answer<R extends Route> = Json<Responses<R>[keyof Responses<R> & Status<R>]>;
export type Item<R extends Route> = Answer<R> extends { items?: (infer One)[] } ? One : never;

export type Campaign = Schema<"model.Campaign">;
export type Cluster = Answer<"get_cluster">;
export type ClusterNode = Schema<"state.Node">;
export type NodeGroup = Schema<"model.NodeGroup">;
export type Operation = Schema<"operation">;
export type Preview = Schema<"preview"> & Schema<"undone">;
export type Resources = Schema<"model.Resources">;

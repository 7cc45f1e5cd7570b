// What to offer, by the roles that the OpenAPI document gives each route. The server enforces them.
import routes from "../generated/routes.json";
import { moment } from "../router";
import { session } from "./client";
import type { Route } from "./types";

/**
 * Roles are initials; a small letter also requires access to all tenants.
 * A searcher is a viewer too. Nobody may change the past.
 */
export function may(route: Route): boolean {
  const { method, roles } = routes[route];
  if (roles === "open") return true;
  if (!session.value || (moment.value && method !== "GET")) return false;
  const { role, tenant, is_searcher } = session.value;
  const held = role === "searcher" ? "sv" : role.charAt(0) + (is_searcher ? "s" : "");
  return [...held].some((initial) => roles.includes(initial.toUpperCase()) || (roles.includes(initial) && !tenant));
}

// What to offer, by the roles that the OpenAPI document gives each route. The server enforces them.
import routes from "../generated/routes.json";
import { moment } from "../router";
import { session } from "./client";
import type { Route } from "./types";

/** Roles are initials; a small letter also requires access to all tenants. Nobody may change the past. */
export function may(route: Route): boolean {
  const { method, roles } = routes[route];
  if (roles === "open") return true;
  if (!session.value || (moment.value && method !== "GET")) return false;
  const initial = session.value.role.charAt(0);
  return roles.includes(initial.toUpperCase()) || (roles.includes(initial) && !session.value.tenant);
}

import { t, type Label } from ".";
import type { Schema } from "../api/types";

export const ROLES: Record<Schema<"role">, Label> = {
  viewer: "Viewer",
  searcher: "Searcher",
  operator: "Operator",
  billing: "Billing",
  admin: "Administrator",
  gateway: "Gateway",
};

export function grantText({ tenant, role = "viewer" }: Partial<Schema<"grant">>): string {
  if (role === "admin" && !tenant) return t("Platform administrator");
  return `${t(ROLES[role])} · ${tenant || t("All tenants")}`;
}

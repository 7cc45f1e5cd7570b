// Inputs whose value is a parameter of the page's address.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { session } from "../api/client";
import { useList } from "../api/query";
import { t } from "../i18n";
import { param, setParams } from "../router";
import { Input, Select, type Binding, type Option } from "./fields";

export const TYPING_PAUSE_MS = 250;

/** On a telephone only the first is shown until the others are asked for. */
export function Filters({ children }: { children: ComponentChildren }) {
  const [open, setOpen] = useState(false);
  return (
    <div class={open ? "filters" : "filters folded"}>
      {children}
      <button type="button" class="unfold" aria-expanded={open} onClick={() => setOpen(!open)}>
        {t("Filters")}
      </button>
    </div>
  );
}

export function bindParam(name: string, fallback = ""): Binding {
  return { value: param(name) || fallback, onValue: (value) => setParams({ [name]: value }) };
}

export function TextFilter({ name, ...rest }: { name: string; label: string; placeholder?: string }) {
  const [draft, setDraft] = useState<string>();
  useEffect(() => {
    if (draft === undefined) return;
    const timer = setTimeout(() => {
      setParams({ [name]: draft });
      setDraft((newest) => (newest === draft ? undefined : newest));
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [draft]);
  return <Input type="search" {...rest} value={draft ?? param(name)} onValue={setDraft} />;
}

export function ChoiceFilter({ name, label, options }: { name: string; label: string; options: Option[] }) {
  return <Select label={label} options={[["", t("All")], ...options]} {...bindParam(name)} />;
}

export function useTenantNames(): string[] {
  return useList("list_tenants", { limit: 500 }, { ignoreEvents: true }).data?.map(({ name }) => name) ?? [];
}

export function TenantFilter() {
  const tenants = useTenantNames();
  return session.value?.tenant ? null : <ChoiceFilter name="tenant" label={t("Tenant")} options={tenants} />;
}

/** In a form: one tenant or, for those who have access to all, all of them. */
export function TenantScope(binding: Binding) {
  const all: Option[] = session.value?.tenant ? [] : [["", t("All tenants")]];
  return <Select label={t("Tenant")} options={[...all, ...useTenantNames()]} {...binding} />;
}

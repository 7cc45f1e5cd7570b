// What a page shows while it loads, when it has nothing, and when something went wrong.
import type { ComponentChildren } from "preact";
import type { ApiError } from "../api/client";
import { refresh } from "../api/events";
import type { Query } from "../api/query";
import { t } from "../i18n";
import { clock } from "../i18n/format";
import { said } from "../i18n/server";
import { Said } from "./sentences";

export function Notice({ tone = "info", children }: { tone?: "info" | "warn" | "bad"; children: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : undefined}>
      {children}
    </div>
  );
}

export function Problem({ error }: { error?: ApiError }) {
  return error ? (
    <Notice tone="bad">
      <Said text={error.message} quotes />
    </Notice>
  ) : null;
}

export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="empty">
      <strong>{title}</strong>
      {children}
    </div>
  );
}

export function Placeholder() {
  return <div class="placeholder" role="status" aria-busy="true" aria-label={t("Loading")} />;
}

export function Loaded<T>({
  query,
  children,
}: {
  query: Query<T>;
  children: (data: T, today?: T) => ComponentChildren;
}) {
  const { data, today, error } = query;
  if (query.unrecorded) return <Empty title={t("This is observed live and has no history.")} />;
  if (data !== undefined) {
    return (
      <div class="loaded" aria-busy={query.loading}>
        {children(data, today)}
        {error && (
          <p class="quiet small">
            {t("Last updated at {time}.", { time: clock(query.loadedAt) })} {said(error.message)}
          </p>
        )}
      </div>
    );
  }
  if (!error) return query.loading ? <Placeholder /> : null;
  return (
    <Empty title={error.status === 404 ? t("Not found") : t("This could not be loaded")}>
      <div role="alert">
        <Said text={error.message} quotes />
      </div>
      <button type="button" onClick={() => refresh()}>
        {t("Try again")}
      </button>
    </Empty>
  );
}

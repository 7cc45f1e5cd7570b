// The parts that every page is arranged with.
import type { ComponentChildren } from "preact";
import { useEffect, useId } from "preact/hooks";
import { t, type Label } from "../i18n";
import { exactTime, time } from "../i18n/format";
import { href } from "../router";
import { Empty } from "./feedback";

interface HeadProps {
  title: string;
  hint?: string;
  above?: ComponentChildren;
  status?: ComponentChildren;
  /** The actions of the page. */
  children?: ComponentChildren;
}

export function PageHead({ title, hint, above, status, children }: HeadProps) {
  useEffect(() => void (document.title = `${title} · ESaaS`), [title]);
  return (
    <div class="page-head">
      <div>
        {above && <p class="crumbs">{above}</p>}
        <div class="row">
          <h1>{title}</h1>
          {status}
        </div>
        {hint && <p class="quiet">{hint}</p>}
      </div>
      <div class="row">{children}</div>
    </div>
  );
}

export function Section(props: {
  title: string;
  hint?: string;
  actions?: ComponentChildren;
  children: ComponentChildren;
}) {
  const id = useId();
  return (
    <section aria-labelledby={id}>
      <div class="section-head">
        <div>
          <h2 id={id}>{props.title}</h2>
          {props.hint && <p class="quiet">{props.hint}</p>}
        </div>
        {props.actions && <div class="row">{props.actions}</div>}
      </div>
      {props.children}
    </section>
  );
}

export interface Tab {
  id: string;
  label: Label;
}

export function Tabs(props: { label: string; base: string; tabs: Tab[]; current?: string; class?: string }) {
  return (
    <nav class={props.class ?? "tabs"} aria-label={props.label}>
      {props.tabs.map(({ id, label }) => (
        <a key={id} href={href(`${props.base}/${id}`)} aria-current={id === props.current ? "page" : undefined}>
          {t(label)}
        </a>
      ))}
    </nav>
  );
}

/** The tab that the address names, or the first if it names none. */
export const currentTab = <T extends Tab>(tabs: T[], id?: string) => (id ? tabs.find((tab) => tab.id === id) : tabs[0]);

export function Time({ at }: { at?: string }) {
  return (
    <time dateTime={at} title={exactTime(at)}>
      {time(at)}
    </time>
  );
}

export function NotFound() {
  return (
    <Empty title={t("This page does not exist, or is not available to you.")}>
      <a href={href("/")}>{t("Go to the clusters")}</a>
    </Empty>
  );
}

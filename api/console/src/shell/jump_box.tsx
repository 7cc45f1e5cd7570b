// Finds a cluster, tenant, operation or person from any page. The key / leads here.
import { useEffect, useRef, useState } from "preact/hooks";
import { useQuery } from "../api/query";
import type { Item } from "../api/types";
import { t, type Label } from "../i18n";
import { said } from "../i18n/server";
import { go, href } from "../router";

type Match = Item<"search">;

const KINDS: Record<Match["kind"], { label: Label; address: (name: string) => string }> = {
  cluster: { label: "Cluster", address: (name) => href(`/clusters/${name}`) },
  tenant: { label: "Tenant", address: (tenant) => href("/clusters", { tenant }) },
  operation: { label: "Operation", address: (id) => href(`/operations/${id}`) },
  person: { label: "Person", address: (user) => href("/log", { user }) },
};

function isTyping(event: Event): boolean {
  const [target] = event.composedPath();
  return target instanceof HTMLElement && (target.isContentEditable || target.matches("input, select, textarea"));
}

export function JumpBox() {
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const [active, setActive] = useState(0);
  const [entered, setEntered] = useState(false);
  const open = text.trim() !== "";
  const found = useQuery("search", { text: text.trim() }, { skip: !open, ignoreEvents: true });
  const matches = (open && found.data?.items) || [];

  const type = (value: string) => {
    setText(value);
    setActive(0);
    setEntered(false);
  };
  const jump = (match: Match) => {
    type("");
    go(KINDS[match.kind].address(match.name));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.isComposing) return;
    if (event.key === "ArrowDown") setActive(Math.max(Math.min(active + 1, matches.length - 1), 0));
    else if (event.key === "ArrowUp") setActive(Math.max(active - 1, 0));
    else if (event.key === "Enter") setEntered(true);
    else if (event.key === "Escape") type("");
    else return;
    event.preventDefault();
  };

  // Enter may come before the answer to what was typed.
  useEffect(() => {
    if (entered && !found.loading && matches[active]) jump(matches[active]);
  }, [entered, found.loading]);
  useEffect(() => void document.getElementById(`jump-${active}`)?.scrollIntoView({ block: "nearest" }), [active]);
  useEffect(() => {
    const focus = (event: KeyboardEvent) => {
      if (event.key !== "/" || isTyping(event)) return;
      event.preventDefault();
      input.current?.focus();
    };
    addEventListener("keydown", focus);
    return () => removeEventListener("keydown", focus);
  }, []);

  return (
    <div class="jump" role="search">
      <input
        ref={input}
        role="combobox"
        aria-label={t("Jump to…")}
        placeholder={t("Jump to…")}
        aria-keyshortcuts="/"
        aria-autocomplete="list"
        aria-controls="jump-matches"
        aria-expanded={matches.length > 0}
        aria-activedescendant={matches[active] && `jump-${active}`}
        autocomplete="off"
        value={text}
        onInput={(event) => type(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        onBlur={() => type("")}
      />
      <kbd aria-hidden="true">/</kbd>
      <ul
        id="jump-matches"
        class="popup"
        role="listbox"
        aria-label={t("Matches")}
        hidden={matches.length === 0}
        onMouseDown={(event) => event.preventDefault()}
      >
        {matches.map((match, index) => (
          <li id={`jump-${index}`} role="option" aria-selected={index === active} onClick={() => jump(match)}>
            <strong>{match.name}</strong> <span class="quiet">{match.detail}</span>{" "}
            <span class="tag">{t(KINDS[match.kind].label)}</span>
          </li>
        ))}
      </ul>
      {open && !found.loading && matches.length === 0 && (
        <p class="popup quiet" role="status">
          {said(found.error?.message) || t("Nothing has this name.")}
        </p>
      )}
    </div>
  );
}

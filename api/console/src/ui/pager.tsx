// The server's cursors only lead forward, so the address keeps those of all earlier pages.
import { t } from "../i18n";
import { go, hrefWith, param } from "../router";

const cursors = () => param("pages").split(" ").filter(Boolean);

export const pageCursor = () => cursors().at(-1);

export function Pager({ next, summary }: { next?: string; summary?: string }) {
  const earlier = cursors();
  if (!summary && !next && earlier.length === 0) return null;
  const turn = (pages: string[]) => go(hrefWith({ pages: pages.join(" ") }));
  return (
    <div class="pager">
      <span class="quiet">{summary}</span>
      {(next || earlier.length > 0) && (
        <nav class="row" aria-label={t("Pages")}>
          <button disabled={earlier.length === 0} onClick={() => turn(earlier.slice(0, -1))}>
            {t("Previous")}
          </button>
          <span>{t("Page {number}", { number: earlier.length + 1 })}</span>
          <button disabled={!next} onClick={() => next && next !== pageCursor() && turn([...earlier, next])}>
            {t("Next")}
          </button>
        </nav>
      )}
    </div>
  );
}

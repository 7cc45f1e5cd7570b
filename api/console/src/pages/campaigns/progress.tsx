// How far a campaign is, and why it gets no further.
import type { Campaign } from "../../api/types";
import { t } from "../../i18n";
import { clock, list, time } from "../../i18n/format";
import { Notice } from "../../ui/feedback";
import { Said } from "../../ui/sentences";
import { isOpen, progressOf } from "./model";

function countsText({ counts }: Campaign): string {
  const named = [
    [t("Succeeded"), counts?.succeeded],
    [t("Worse than before"), counts?.regressed],
    [t("Skipped"), counts?.skipped],
    [t("Refused"), counts?.refused],
  ].filter(([, count]) => count);
  return named.length > 0 ? list(named.map(([name, count]) => `${name}: ${count}`)) : "";
}

export function Progress({ campaign }: { campaign: Campaign }) {
  const { status, why, waits, wave, wave_size, watched_until_at, finished_at, emergency } = campaign;
  const { done, total } = progressOf(campaign);
  return (
    <div class="panel padded stack">
      <progress
        class={status === "finished" ? "succeeded" : status}
        aria-label={t("Progress")}
        max={total}
        value={done}
      />
      <div>
        <p class="lead">{t("{done} of {total} done", { done, total })}</p>
        <p class="quiet">{countsText(campaign)}</p>
      </div>
      {status === "running" && wave_size > 0 && watched_until_at && (
        <p>{t("Wave {number} is watched until {time}.", { number: wave, time: clock(watched_until_at) })}</p>
      )}
      {status === "paused" && (
        <Notice tone="warn">
          <strong>{t("The campaign is paused.")}</strong>
          <Said class="words" text={why} quotes />
        </Notice>
      )}
      {status === "running" && waits && (
        <Notice>
          <strong>{t("The campaign waits.")}</strong>
          <Said class="words" text={waits} />
        </Notice>
      )}
      {!isOpen(campaign) && (
        <div>
          <p>{t("It ended on {time}.", { time: time(finished_at) })}</p>
          <Said class="quiet" text={why} quotes />
        </div>
      )}
      {emergency && (
        <Notice tone="warn">
          <strong>{t("Emergency: windows and freezes are overridden.")}</strong>
          <q>{emergency.reason}</q>
        </Notice>
      )}
    </div>
  );
}

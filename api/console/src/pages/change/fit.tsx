// Whether the agents have room for a change, with the nearest one that fits a click away.
import type { Preview, Resources } from "../../api/types";
import { t } from "../../i18n";
import { resources as sizeText } from "../../i18n/format";
import { Notice } from "../../ui/feedback";
import { Said } from "../../ui/sentences";

/** Puts the server's proposal into the form. */
export interface Adopt {
  count: (count: number) => void;
  resources: (resources: Resources) => void;
}

export function Fit({ fit, adopt }: { fit: Preview["fit"]; adopt?: (group: string) => Adopt | undefined }) {
  if (fit?.fits !== false) return <Said class="quiet small" text={fit?.text} />;
  const { count, resources, group = "" } = fit;
  const form = adopt?.(group);
  return (
    <Notice tone="warn">
      <Said text={fit.text} />
      <div class="row proposals">
        {form && count && (
          <button type="button" onClick={() => form.count(count)}>
            {t("Use {count} {node|nodes}", { count })}
          </button>
        )}
        {form && resources && (
          <button type="button" onClick={() => form.resources(resources)}>
            {t("Use {size}", { size: sizeText(resources) })}
          </button>
        )}
      </div>
    </Notice>
  );
}

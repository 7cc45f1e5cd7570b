// Labels of clusters or attributes of agents that a campaign selects by.
import { t } from "../../i18n";
import { Input, Rows, type Binding } from "../../ui/fields";

export type Pair = { key: string; value: string };

export const LabelRows = (props: Binding<Pair[]> & { label: string; add: string }) => (
  <Rows blank={{ key: "", value: "" }} {...props}>
    {(bind) => (
      <>
        <Input label={t("Key")} required {...bind("key")} />
        <Input label={t("Value")} required {...bind("value")} />
      </>
    )}
  </Rows>
);

// A component whose code is fetched when it is first shown.
import { signal } from "@preact/signals";
import type { FunctionComponent } from "preact";
import { t } from "../i18n";
import { Empty, Placeholder } from "./feedback";

export function Broken() {
  return (
    <Empty title={t("This could not be loaded")}>
      <p>{t("The connection was lost, or the console has been updated.")}</p>
      <button type="button" onClick={() => location.reload()}>
        {t("Reload")}
      </button>
    </Empty>
  );
}

export function lazy<Props extends object = {}>(load: () => Promise<{ default: FunctionComponent<Props> }>) {
  const component = signal<FunctionComponent<Props>>(Placeholder);
  let loading: Promise<unknown> | undefined;
  return (props: Props) => {
    loading ??= load().then(
      (module) => (component.value = module.default),
      () => (component.value = Broken),
    );
    return <component.value {...props} />;
  };
}

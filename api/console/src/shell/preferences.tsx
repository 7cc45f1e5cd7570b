// Language and colours, remembered by the browser.
import { effect, signal } from "@preact/signals";
import { chooseLanguage, language, t } from "../i18n";
import { optionsOf, Segments } from "../ui/fields";

const STORED = "esaas.theme";
const choice = signal(localStorage.getItem(STORED) ?? "system");
const prefersDark = matchMedia("(prefers-color-scheme: dark)");

/** The theme in effect, for what is drawn on a canvas. */
export const theme = signal("light");

function applyTheme(): void {
  const system = prefersDark.matches ? "dark" : "light";
  theme.value = document.documentElement.dataset.theme = choice.value === "system" ? system : choice.value;
}
effect(applyTheme);
prefersDark.addEventListener("change", applyTheme);

export function ThemeSwitch() {
  const choose = (value: string) => {
    localStorage.setItem(STORED, value);
    choice.value = value;
  };
  return (
    <Segments
      label={t("Appearance")}
      options={optionsOf({ system: "System", light: "Light", dark: "Dark" })}
      value={choice.value}
      onValue={choose}
    />
  );
}

export function LanguageSwitch() {
  const other = language.value === "en" ? "zh" : "en";
  return (
    <button type="button" class="plain" lang={other} onClick={() => chooseLanguage(other)}>
      {other === "zh" ? "中文" : "English"}
    </button>
  );
}

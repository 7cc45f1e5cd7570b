import { render } from "preact";
import { restoreLanguage } from "./i18n";
import { App } from "./shell/app";
import { restoreSession } from "./shell/session";
import "./styles/index.css";

// Whichever fails, there is a page to show: the sign-in form, or the console in English.
void Promise.allSettled([restoreSession(), restoreLanguage()]).then(() => {
  render(<App />, document.getElementById("console")!);
});

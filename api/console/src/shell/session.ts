// Signing in and out. All tabs share one cookie, so each tells the others when it has changed.
import { get, send, session } from "../api/client";
import type { Schema } from "../api/types";

const otherTabs = new BroadcastChannel("esaas.session");
otherTabs.onmessage = () => restoreSession().catch(() => (session.value = undefined));

function become(caller?: Schema<"session">): void {
  session.value = caller;
  otherTabs.postMessage(null);
}

export async function restoreSession(): Promise<void> {
  session.value = await get("get_session", {});
}

export async function signIn(credentials: Schema<"credentials">): Promise<void> {
  become(await send("sign_in", {}, credentials));
}

export async function switchGrant(grant: Schema<"grant">): Promise<void> {
  become(await send("switch_grant", {}, grant));
}

export async function signOut(everywhere = false): Promise<void> {
  await send("sign_out", { everywhere });
  become();
}

// The reason with which an administrator overrides a freeze.
import { useRef, useState } from "preact/hooks";
import { session, type ApiError } from "../api/client";
import { t } from "../i18n";
import { Input, type Binding } from "./fields";

export function EmergencyInput(props: Binding & { hint: string }) {
  if (session.value?.role !== "admin") return null;
  return <Input {...props} name="emergency" maxLength={500} label={t("Emergency reason")} />;
}

/** For a form that offers it only once a freeze has refused its request. */
export function useEmergency() {
  const [text, setText] = useState("");
  // Typing ends the refusal, and the input must not go with it.
  const wasFrozen = useRef(false);
  const inputAfter = (error?: ApiError) => {
    wasFrozen.current ||= error?.rule === "frozen";
    const hint = t("With a reason the change passes the freeze. The audit records it.");
    return wasFrozen.current && <EmergencyInput hint={hint} value={text} onValue={setText} />;
  };
  return { reason: text.trim(), inputAfter };
}

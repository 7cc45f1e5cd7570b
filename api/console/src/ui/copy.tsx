import { useRef, useState } from "preact/hooks";
import { t } from "../i18n";

export function Copyable({ text, block }: { text: string; block?: boolean }) {
  const code = useRef<HTMLElement>(null);
  const [copied, setCopied] = useState(false);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      // Plain HTTP has no clipboard API.
      if (code.current) getSelection()?.selectAllChildren(code.current);
      setCopied(document.execCommand("copy"));
    }
  };
  return (
    <div class={block ? "copyable block" : "copyable"}>
      <code ref={code}>{text}</code>
      <button type="button" class="plain" aria-live="polite" onClick={copy} onBlur={() => setCopied(false)}>
        {copied ? t("Copied") : t("Copy")}
      </button>
    </div>
  );
}

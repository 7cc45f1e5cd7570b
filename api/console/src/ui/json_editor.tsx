// CodeMirror for JSON. In a shadow root it adopts its style sheet, which the content security policy allows.
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { json, jsonParseLinter } from "@codemirror/lang-json";
import { bracketMatching, HighlightStyle, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { linter } from "@codemirror/lint";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Binding } from "./fields";

const EXTENSIONS = [
  json(),
  linter(jsonParseLinter()),
  lineNumbers(),
  history(),
  indentOnInput(),
  bracketMatching(),
  keymap.of([...defaultKeymap, ...historyKeymap]),
  syntaxHighlighting(HighlightStyle.define([{ tag: tags.propertyName, color: "var(--accent)" }])),
  EditorView.lineWrapping,
  EditorView.theme({
    "&.cm-focused": { outline: "none" },
    ".cm-scroller": { font: "13px/20px var(--mono)" },
    ".cm-content": { minHeight: "200px", caretColor: "var(--text)" },
    ".cm-gutters, .cm-tooltip": { background: "var(--sunken)", color: "var(--quiet)", borderColor: "var(--line)" },
  }),
];

/** `value` is the text to begin with; from then on the editor owns it. */
export default function JsonEditor({ label, value, onValue }: Binding & { label: string }) {
  const host = useRef<HTMLDivElement>(null);
  const report = useRef(onValue);
  report.current = onValue;
  useLayoutEffect(() => {
    const view = new EditorView({
      doc: value,
      parent: host.current?.attachShadow({ mode: "open" }),
      extensions: [
        EXTENSIONS,
        EditorView.contentAttributes.of({ "aria-label": label }),
        EditorView.updateListener.of((update) => update.docChanged && report.current(update.state.doc.toString())),
      ],
    });
    return () => view.destroy();
  }, []);
  return <div class="editor" ref={host} />;
}

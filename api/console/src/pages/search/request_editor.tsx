// A request as the engine takes it, and its answer.
import { useState } from "preact/hooks";
import { ask } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { Input, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { lazy } from "../../ui/lazy";
import { Status } from "../../ui/status";

const JsonEditor = lazy(() => import("../../ui/json_editor"));

/** The engine indents its answer itself: parsing it here would round long numbers. */
function indented(path: string): string {
  return /[?&]pretty\b/.test(path) ? path : `${path}${path.includes("?") ? "&" : "?"}pretty`;
}

export function RequestEditor({ cluster }: { cluster: string }) {
  const [{ path, body }, bind] = useFields({ path: "/_search", body: '{\n  "query": { "match_all": {} }\n}' });
  const [answer, setAnswer] = useState<Schema<"engine_answer">>();
  const takesBody = /\/_(search|count|mget|explain|validate|analyze|field_caps)\b/.test(path);
  const send = async () => {
    setAnswer(undefined);
    const sent = takesBody && body.trim() ? ({ method: "POST", body } as const) : {};
    setAnswer(await ask("send_request", { cluster }, { path: indented(path.trim()), ...sent }));
  };
  return (
    <div class="columns top-aligned">
      <Form action={t("Send")} onSubmit={send}>
        <Input
          label={t("Path")}
          hint={t("Only requests that read, such as /logs/_search, /logs/_mapping or /_cat/indices?v.")}
          required
          {...bind("path")}
        />
        {takesBody && <JsonEditor label={t("Request body")} {...bind("body")} />}
      </Form>
      {answer && (
        <section class="stack tight" aria-label={t("Answer")}>
          <Status tone={answer.status < 300 ? "good" : "bad"}>HTTP {answer.status}</Status>
          <pre class="answer panel padded" tabIndex={0}>
            {answer.body}
          </pre>
        </section>
      )}
    </div>
  );
}

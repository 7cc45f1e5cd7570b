// Adds or changes a sink. The server never returns a secret, and keeps it when none is sent.
import { ApiError, send } from "../../api/client";
import type { Schema } from "../../api/types";
import { t } from "../../i18n";
import { Input, Segments, Select, splitList, TextArea, useFields, type Binding } from "../../ui/fields";
import { TenantScope } from "../../ui/filters";
import { Form } from "../../ui/form";

export type Sink = Schema<"sink_status">;
type Webhook = Required<NonNullable<Schema<"sink">["webhook"]>>;
type Kafka = Required<NonNullable<Schema<"sink">["kafka"]>>;

function Secret({ isSet, ...rest }: Binding & { label: string; isSet?: boolean }) {
  return (
    <Input
      type="password"
      autocomplete="new-password"
      hint={isSet ? t("Leave empty to keep the current one.") : undefined}
      {...rest}
    />
  );
}

function useWebhook(known: Sink["webhook"] = {}) {
  const [values, bind] = useFields({
    url: known.url ?? "",
    secret: "",
    format: (known.format ?? "") as Webhook["format"],
    secret_use: (known.sends_token ? "bearer" : "") as Webhook["secret_use"],
  });
  const inputs = (
    <>
      <Input label={t("URL")} type="url" required {...bind("url")} />
      <Select label={t("Format")} options={[["", "ESaaS"], "cloudevents", "cloudevents-batch"]} {...bind("format")} />
      <div class="field-row">
        <Secret label={t("Secret (optional)")} isSet={known.signed || known.sends_token} {...bind("secret")} />
        <Select
          label={t("Use of the secret")}
          options={[
            ["", t("Sign each request")],
            ["bearer", t("Send as bearer token")],
          ]}
          {...bind("secret_use")}
        />
      </div>
    </>
  );
  return { inputs, body: { webhook: { ...values, secret: values.secret || undefined } } };
}

function useKafka(known: Sink["kafka"] = {}) {
  const [values, bind] = useFields({
    brokers: known.brokers ?? "",
    topic: known.topic ?? "",
    security_protocol: (known.security_protocol || "plaintext") as Kafka["security_protocol"],
  });
  const [tls, bindTls] = useFields({ ca_certificates: known.ca_certificates ?? "" });
  const [sasl, bindSasl] = useFields({
    sasl_mechanism: (known.sasl_mechanism || "PLAIN") as Kafka["sasl_mechanism"],
    sasl_username: known.sasl_username ?? "",
    sasl_password: "",
  });
  const usesTls = values.security_protocol.endsWith("ssl");
  const usesSasl = values.security_protocol.startsWith("sasl");
  const inputs = (
    <>
      <div class="field-row">
        <Input label={t("Brokers")} placeholder="HOST:PORT" required {...bind("brokers")} />
        <Input label={t("Topic")} required {...bind("topic")} />
      </div>
      <Select
        label={t("Security protocol")}
        options={["plaintext", "ssl", "sasl_plaintext", "sasl_ssl"]}
        {...bind("security_protocol")}
      />
      {usesTls && <TextArea label={t("CA certificates (PEM, optional)")} {...bindTls("ca_certificates")} />}
      {usesSasl && (
        <div class="field-row">
          <Select label="SASL" options={["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"]} {...bindSasl("sasl_mechanism")} />
          <Input label={t("User name")} required {...bindSasl("sasl_username")} />
          <Secret label={t("Password")} isSet={known.has_password} {...bindSasl("sasl_password")} />
        </div>
      )}
    </>
  );
  const credentials = { ...sasl, sasl_password: sasl.sasl_password || undefined };
  return { inputs, body: { kafka: { ...values, ...(usesTls && tls), ...(usesSasl && credentials) } } };
}

export function SinkForm({ sink, taken }: { sink?: Sink; taken?: string[] }) {
  const [{ name, kind, kinds, ...scope }, bind] = useFields({
    name: sink?.name ?? "",
    kind: sink?.kafka ? "kafka" : "webhook",
    kinds: sink?.kinds?.join(", ") ?? "",
    tenant: sink?.tenant ?? "",
    cluster: sink?.cluster ?? "",
  });
  const webhook = useWebhook(sink?.webhook);
  const kafka = useKafka(sink?.kafka);
  const { inputs, body } = kind === "kafka" ? kafka : webhook;
  const save = async () => {
    // The request would replace the other sink without a word.
    if (taken?.includes(name)) throw new ApiError(t("This name is taken."), 409, "name");
    await send("put_sink", { sink: name }, { ...scope, kinds: splitList(kinds), ...body });
  };
  return (
    <Form action={t("Save sink")} onSubmit={save}>
      {!sink && <Input label={t("Name")} required {...bind("name")} />}
      <Segments
        label={t("Destination")}
        options={[
          ["webhook", "Webhook"],
          ["kafka", "Kafka"],
        ]}
        {...bind("kind")}
      />
      {inputs}
      <div class="field-row">
        <TenantScope {...bind("tenant")} />
        <Input label={t("Cluster")} placeholder={t("All")} {...bind("cluster")} />
      </div>
      <Input
        label={t("Kinds of events")}
        placeholder={t("All")}
        hint={t("Separated by commas, such as agent_ready.")}
        {...bind("kinds")}
      />
    </Form>
  );
}

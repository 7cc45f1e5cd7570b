// A button that says what will happen and asks before it acts.
import { send } from "../api/client";
import type { Body, Params, Route } from "../api/types";
import { DialogButton } from "./dialog";
import { NameCheck, ReasonInput, useFields } from "./fields";
import { Form } from "./form";

interface Props<R extends Route> {
  label: string;
  /** What is acted on. */
  subject: string;
  consequence: string;
  route: R;
  params: Params<R>;
  /** Asks for a reason, and makes the request's body of it. */
  body?: (reason: string) => Body<R>;
  reasonRequired?: boolean;
  danger?: boolean;
  /** The subject has to be typed. */
  irreversible?: boolean;
}

function Question<R extends Route>(props: Props<R>) {
  const [{ reason, typed }, bind] = useFields({ reason: "", typed: "" });
  return (
    <Form
      action={props.label}
      danger={props.danger || props.irreversible}
      disabled={props.irreversible && typed !== props.subject}
      onSubmit={(emergency) => send(props.route, props.params, props.body?.(reason), emergency)}
    >
      <p>{props.consequence}</p>
      {props.irreversible && <NameCheck expected={props.subject} {...bind("typed")} />}
      {props.body && <ReasonInput required={props.reasonRequired} {...bind("reason")} />}
    </Form>
  );
}

export function ConfirmButton<R extends Route>(props: Props<R>) {
  return (
    <DialogButton label={props.label} title={`${props.label} · ${props.subject}`} needs={props.route}>
      <Question {...props} />
    </DialogButton>
  );
}

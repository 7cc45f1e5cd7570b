// Makes one agent safe for a short reboot.
import { send } from "../../api/client";
import { t } from "../../i18n";
import { durationFields, secondsOf } from "../../ui/duration_input";
import { ReasonInput, useFields } from "../../ui/fields";
import { Form } from "../../ui/form";
import { DeadlineInput, ManualReturn } from "../campaigns/downtime";
import { Outlook, useOutlook } from "./outlook";

export function RebootForm({ agent }: { agent: string }) {
  const [values, bind] = useFields({ deadline_s: durationFields(600), manual_return: false, reason: "" });
  const outlook = useOutlook("reboot_agent", agent);
  const body = { ...values, deadline_s: secondsOf(values.deadline_s) ?? 0 };
  return (
    <Form action={t("Prepare reboot")} onSubmit={(emergency) => send("reboot_agent", { agent }, body, emergency)}>
      <p>
        {t(
          "Its nodes stop and wait; one that its cluster cannot spare moves first. Reboot the machine yourself when the agent is safe to stop.",
        )}
      </p>
      <Outlook of={outlook} />
      <DeadlineInput {...bind("deadline_s")} />
      <ManualReturn {...bind("manual_return")} />
      <ReasonInput {...bind("reason")} />
    </Form>
  );
}

/**
 * Forms that take a reason: refusal by a registrar or a required approver, objection by others, withdrawal by the
 * applicant.
 */

import { refuseSet } from "@attestry/core/internal/signing";
import { type AnswerKind, answerHash, type RegisterParty, stepHash } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Checkbox } from "../../../parts/checkbox.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { Icon } from "../../../parts/icons.tsx";
import { canSignAt, readOwnPasskeys, signWithPasskey } from "../../../passkeys.ts";
import { hasPermission, type Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import type { ApplicationWords } from "../display-context.ts";
import { createRegistersClient, registers } from "../register-client.ts";
import type { ApplicationData } from "./load-application.ts";
import { ReasonForm } from "./reason-form.tsx";

export interface DeclineFormProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  readonly session: Session | undefined;
  /** All parties to the application. */
  readonly involvedParties: ReadonlySet<RegisterParty>;
  /** Whether the approval of the person at this device is missing. */
  readonly needsViewerApproval: boolean;
  /** Makes the page reload from the notary. */
  onDone(): Promise<void>;
}

export function DeclineForm({
  words,
  applicationData,
  session,
  involvedParties,
  needsViewerApproval,
  onDone,
}: DeclineFormProps): VNode | null {
  const { busy, error, run } = useAction();
  const [refusesSet, setRefusesSet] = useState(false);
  const { application, step, rules } = applicationData;
  const ownParties = readOwnPasskeys().map(({ party }) => party);
  const isRegistrar = session !== undefined && hasPermission(session, "register:decide");
  // A visitor without a known passkey was sent the link, and is most likely a required approver.
  const awaitsNamedParty =
    application.withheld !== true && application.missing?.some(({ party }) => party !== undefined);
  const mayBeApprover = needsViewerApproval || (ownParties.length === 0 && awaitsNamedParty);
  const isApplicant = ownParties.includes(step.applicant);
  const hasObjected = !isApplicant && application.objections?.some(({ party }) => ownParties.includes(party)) === true;
  let kind: AnswerKind = "objection";
  if (isApplicant || hasObjected) kind = "withdrawal";
  else if (mayBeApprover || isRegistrar) kind = "refusal";
  if (!isRegistrar && !canSignAt(rules.page)) return null;
  const partyAction = hasObjected ? "takeBack" : kind;
  const isDecision = isRegistrar && kind === "refusal";
  const labels = words.decline[isDecision ? "decision" : partyAction];
  const submit = async (reason: string): Promise<void> => {
    const applicationRef = [step.register, application.application] as const;
    if (isDecision && refusesSet) await refuseSet(createRegistersClient(session), ...applicationRef, reason);
    else if (isDecision) await createRegistersClient(session).refuse(...applicationRef, reason);
    else {
      const hash = answerHash({ kind, about: stepHash(step), reason });
      const approval = await signWithPasskey(hash, new Set([...involvedParties, ...ownParties]));
      if (kind === "refusal") await registers.refuse(...applicationRef, reason, approval);
      else await registers[kind === "objection" ? "object" : "withdraw"](...applicationRef, { reason, approval });
    }
    await onDone();
  };
  return (
    <details key={labels.heading} class="panel">
      <summary>
        <h3>{labels.heading}</h3>
        <Icon name="chevron" />
      </summary>
      <div class="panel__body">
        <p>{labels.text}</p>
        {isDecision && application.set !== undefined && (
          <Checkbox label={words.relatedApplications.refuseAll} isChecked={refusesSet} onChange={setRefusesSet} />
        )}
        {error && <FailureAlert words={words} error={error} />}
        <ReasonForm
          id={`reason-for-${partyAction}`}
          words={words.reason}
          submitLabel={labels.submit}
          busy={busy}
          onReason={(reason) => run(() => submit(reason))}
        />
      </div>
    </details>
  );
}

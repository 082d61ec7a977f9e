/** The approval: one button, and the passkey that signs the step on this page. */

import { isAttestryError } from "@attestry/core";
import type { RegisterParty } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { canSignAt } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import type { ApplicationWords } from "../display-context.ts";
import { signPass } from "../pass.ts";
import { comparisonTextOf } from "../terms.ts";
import { WrongOriginNotice } from "../wrong-origin-notice.tsx";
import { approveApplication } from "./approve-application.ts";
import type { ApplicationData } from "./load-application.ts";
import { ReasonForm } from "./reason-form.tsx";

export interface ApproveSectionProps {
  readonly words: ApplicationWords;
  readonly applicationData: ApplicationData;
  /** The possible approvers, among whom the passkey's owner is looked up. */
  readonly involvedParties: ReadonlySet<RegisterParty>;
  /**
   * How the person at this device is involved. `yours`: must approve. `barred`: may not approve, being the applicant or a party.
   * `done`: has approved. `unchecked`: has approved, and the office must still check who they are.
   * `asked`: must answer a request for more. `unsent`: must send documents again. `others`: is not involved.
   */
  readonly viewerStatus: "yours" | "barred" | "done" | "asked" | "unsent" | "unchecked" | "others";
  /** Whether the page lacks something that a pass would show. The pass is then asked for in place of the approval. */
  readonly needsPass: boolean;
  onSigned(): Promise<void>;
}

export function ApproveSection({
  words,
  applicationData,
  involvedParties,
  viewerStatus,
  needsPass,
  onSigned,
}: ApproveSectionProps): VNode {
  const { busy, error, run } = useAction();
  const [question, setQuestion] = useState<string>();
  const { application, rules } = applicationData;
  const { sign } = words;
  if (!canSignAt(rules.page)) return <WrongOriginNotice words={words.terms.elsewhere} passkeyOrigin={rules.page} />;
  const approve = (answer?: string): Promise<boolean> =>
    run(async () => {
      try {
        await approveApplication(applicationData, involvedParties, answer);
      } catch (refusal) {
        if (!isAttestryError(refusal) || refusal.code !== "POLICY_QUESTION") throw refusal;
        return setQuestion(comparisonTextOf(refusal));
      }
      setQuestion(undefined);
      await onSigned();
    });
  const presentPass = (): Promise<boolean> => run(() => signPass().then(onSigned));
  const { heading, text } = sign[needsPass && viewerStatus === "yours" ? "unseen" : viewerStatus];
  const approveLabel = viewerStatus === "yours" ? sign.approve : sign.approveAsOther;
  if (question !== undefined)
    return (
      <section class="sign" aria-labelledby="sign">
        <h2 id="sign">{words.question.heading}</h2>
        <Alert tone="warning" isSlim text={question} />
        {error && <FailureAlert words={words} error={error} />}
        <ReasonForm
          id="answer"
          words={words.question}
          submitLabel={words.question.submit}
          busy={busy}
          onReason={approve}
        />
      </section>
    );
  return (
    <section class="sign" aria-labelledby="sign">
      <h2 id="sign">{heading}</h2>
      <p>{text}</p>
      {application.set !== undefined && <p>{words.relatedApplications.onlyOne(application.record)}</p>}
      {error && <FailureAlert words={words} error={error} />}
      <Button
        variant={viewerStatus === "yours" ? "big" : "outline"}
        disabled={busy}
        onClick={needsPass ? presentPass : () => approve()}
        label={needsPass ? words.terms.identify.showPasskey : approveLabel}
      />
    </section>
  );
}

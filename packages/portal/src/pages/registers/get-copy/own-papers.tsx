/** A person's records in one register, with their papers, once the person has shown a passkey. */
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Alert } from "../../../parts/alert.tsx";
import { Button } from "../../../parts/button.tsx";
import { FailureAlert } from "../../../parts/failure-alert.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { canSignAt } from "../../../passkeys.ts";
import { useAction } from "../../../use-action.ts";
import { useRemote } from "../../../use-remote.ts";
import type { words as en } from "../../../words/en/get-copy.ts";
import { OwnRecordList } from "../mine/own-records.tsx";
import { clearPass, readCurrentPass, signPass } from "../pass.ts";
import { pollUntilIndexed, registers } from "../register-client.ts";
import { WrongOriginNotice } from "../wrong-origin-notice.tsx";

interface OwnPapersProps {
  readonly words: typeof en;
  readonly rules: Rules;
  /** Whether the office approves each paper first. */
  readonly needsApproval: boolean;
}

export function OwnPapers({ words, rules, needsApproval }: OwnPapersProps): VNode {
  const { terms } = words;
  const [pass, setPass] = useState(readCurrentPass);
  const { busy, error, run } = useAction();
  const heading = useRef<HTMLHeadingElement>(null);
  const shownPass = useRef(pass);
  useEffect(() => {
    if (shownPass.current !== pass) heading.current?.focus();
    shownPass.current = pass;
  }, [pass]);
  const togglePass = (): Promise<boolean> =>
    run(async () => {
      if (pass === undefined) await signPass();
      else clearPass();
      setPass(readCurrentPass());
    });
  if (!canSignAt(rules.page)) return <WrongOriginNotice words={terms.elsewhere} passkeyOrigin={rules.page} />;
  return (
    <section aria-labelledby="own-papers">
      <h2 id="own-papers" ref={heading} tabIndex={-1}>
        {pass === undefined ? words.online : words.yours}
      </h2>
      {pass === undefined ? (
        <ol>
          {words.steps[needsApproval ? "order" : "download"].map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      ) : (
        <FoundRecords key={pass} words={words} register={rules.register} />
      )}
      {error && <FailureAlert words={words} error={error} />}
      <div class="buttons">
        <Button
          variant={pass === undefined ? "big" : "outline"}
          disabled={busy}
          onClick={togglePass}
          label={pass === undefined ? words.start : words.application.myRecords.hide}
        />
      </div>
    </section>
  );
}

function FoundRecords({ words, register }: { readonly words: typeof en; readonly register: string }): VNode {
  const { value, problem } = useRemote(() => pollUntilIndexed(() => registers.ownRecords(register)), register);
  if (value === undefined)
    return problem ? <ProblemAlert error={problem} /> : <p role="status">{words.application.loading}</p>;
  if (value.records.length === 0) return <Alert tone="info" text={words.notLinked} />;
  return <OwnRecordList words={words.application} register={register} records={value.records} />;
}

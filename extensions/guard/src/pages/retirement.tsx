/** Why a guard is not watching, the form that retires it, and who has retired it. */
import type { GuardClient } from "@attestry/core/client";
import { useDraft, useDraftState } from "@attestry/portal/internal/app";
import { ActionForm, TextField } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import { Decision } from "./alarms.tsx";
import type { GuardProps } from "./guard-words.ts";

export function GuardProblems({ words, guard: { problems = [], retired } }: GuardProps): VNode {
  if (retired !== undefined) return <Decision label={words.retire.retiredBy} decision={retired} />;
  return (
    <>
      {problems.map((problem) => (
        <p key={problem}>{words.problems[problem]}</p>
      ))}
    </>
  );
}

export function RetireForm({ words, guard, retire }: GuardProps & Pick<GuardClient, "retire">): VNode {
  const id = `retire-${encodeURIComponent(`${guard.name} ${guard.issuer}`)}`;
  const draft = useDraft(id);
  const [reason, setReason] = useDraftState(draft, "reason", "");
  return (
    <details>
      <summary>{words.retire.title}</summary>
      <ActionForm
        class="guard__form"
        words={words}
        label={words.retire.button}
        variant="secondary"
        draft={draft}
        isIncomplete={reason.trim() === ""}
        action={() => retire(guard, reason)}
      >
        <p>{words.retire.text}</p>
        <TextField id={id} label={words.retire.why} hint={words.retire.hint} value={reason} onInput={setReason} />
      </ActionForm>
    </details>
  );
}

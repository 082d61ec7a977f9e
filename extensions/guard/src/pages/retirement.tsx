/** Why a guard is not watching, the form that retires it, and who has retired it. */
import type { GuardClient, GuardState } from "@attestry/core/client";
import { useDraft, useDraftState } from "@attestry/portal/internal/app";
import { ActionForm, TextField, Time } from "@attestry/portal/internal/parts";
import type { VNode } from "preact";
import type { GuardWords } from "./guard-words.ts";

interface RetirementProps {
  readonly words: GuardWords;
  readonly guard: GuardState;
}

export function GuardProblems({ words, guard: { problems = [], retired } }: RetirementProps): VNode {
  if (retired === undefined)
    return (
      <>
        {problems.map((problem) => (
          <p key={problem}>{words.problems[problem]}</p>
        ))}
      </>
    );
  return (
    <p>
      <a href={`/entry/${retired.entry}`}>
        {words.retire.retiredBy} <bdi>{retired.who}</bdi>
      </a>
      , <Time at={retired.time} />:{" "}
      <strong>
        <bdi>{retired.reason}</bdi>
      </strong>
    </p>
  );
}

export function RetireForm({ words, guard, retire }: RetirementProps & Pick<GuardClient, "retire">): VNode {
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

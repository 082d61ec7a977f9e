/** After a restore: asks for each register's last number, and says what is skipped without it. */
import type { LastNumberQuestion } from "@attestry/core/client";
import { createRestoreClient, type RestoreClient } from "@attestry/core/internal/restore-client";
import type { VNode } from "preact";
import { SubmitButton } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { TextField } from "../../parts/field.tsx";
import { fetchAs } from "../../session.ts";
import { useShell } from "../../shell.ts";
import { useAction } from "../../use-action.ts";
import { useDraft, useDraftState } from "../../use-draft.ts";
import { useRegisterTitles } from "../../use-profiles.ts";
import { useReloadable, useRemote } from "../../use-remote.ts";
import type { words as englishWords } from "../../words/en/restore-numbers.ts";
import type { AdminContext } from "./admin-context.ts";

const dictionaries = {
  en: () => import("../../words/en/restore-numbers.ts"),
  es: () => import("../../words/es/restore-numbers.ts"),
};

export function LastNumbers({ context }: { readonly context: AdminContext }): VNode | null {
  const { language } = useShell();
  const client = createRestoreClient({ url: location.origin, fetch: fetchAs(context.session) });
  const { value: words } = useRemote(async () => (await dictionaries[language]()).words, language);
  const { value: questions = [], problem, reload } = useReloadable(client.lastNumbers);
  const titleOf = useRegisterTitles(questions.map(({ register }) => register));
  if (problem) return <FailureAlert words={context.words} error={problem} />;
  if (words === undefined || questions.length === 0) return null;
  return (
    <>
      <h3>{words.heading}</h3>
      <p>{words.text}</p>
      {questions.map((question) => (
        <LastNumberForm
          key={`${question.register} ${question.year}`}
          context={context}
          client={client}
          words={words}
          question={question}
          title={[titleOf(question.register), question.year].filter(Boolean).join(", ")}
          onSaved={reload}
        />
      ))}
    </>
  );
}

interface LastNumberFormProps {
  readonly context: AdminContext;
  readonly client: RestoreClient;
  readonly words: typeof englishWords;
  readonly question: LastNumberQuestion;
  readonly title: string;
  onSaved(): void;
}

function LastNumberForm({ context, client, words, question, title, onSaved }: LastNumberFormProps): VNode {
  const { register, kind, year, known, next, isAnswered } = question;
  const draft = useDraft(`last number of ${question.register} ${question.year}`);
  const [lastNumber, setLastNumber] = useDraftState(draft, "lastNumber", "");
  const { busy, error, run } = useAction(draft);
  const faults: Partial<Record<string, string>> = words.faults;
  const fault = faults[String(error?.data["fault"])];
  const submit = (event: Event): void => {
    event.preventDefault();
    if (!busy) void run(() => client.giveLastNumber({ register, ...(year && { year }), lastNumber }).then(onSaved));
  };
  return (
    <form onSubmit={submit} aria-label={title}>
      <TextField
        id={`last-number-${register}-${year ?? ""}`}
        label={words.labels[kind](title)}
        hint={`${known === undefined ? words.noneKnown : words.known(known)} ${isAnswered ? "" : words.skips(next)}`}
        error={fault}
        value={lastNumber}
        onInput={setLastNumber}
      />
      {error && fault === undefined && <FailureAlert words={context.words} error={error} />}
      <div role="status">{isAnswered && <p>{words.answered(next)}</p>}</div>
      {lastNumber.trim() !== "" && <SubmitButton label={words.save} />}
    </form>
  );
}

/** Says that the registration is replaced although storing the new version has failed, and offers to finish that. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Alert } from "../../parts/alert.tsx";
import { Button } from "../../parts/button.tsx";
import { FailureAlert } from "../../parts/failure-alert.tsx";
import { Progress } from "../../parts/progress.tsx";
import { useAction } from "../../use-action.ts";
import type { EntryWords } from "./entry-words.ts";
import type { UnfinishedStoring } from "./stored-version.ts";

interface UnfinishedAlertProps {
  readonly words: EntryWords["amend"];
  readonly storing: UnfinishedStoring;
}

export function UnfinishedAlert({ words, storing }: UnfinishedAlertProps): VNode {
  const { store } = words;
  const [unfinished, setUnfinished] = useState<UnfinishedStoring | undefined>(storing);
  const { busy, run } = useAction();
  if (unfinished === undefined) return <Alert tone="info" text={store.done} />;

  const { caseNumbers, error, retry } = unfinished;
  const { heading, text } = caseNumbers === undefined ? store.unstored : store.unfiled(caseNumbers.join(", "));
  return (
    <Alert tone="warning" heading={heading} text={text}>
      {busy ? <Progress label={store.sending} fraction={undefined} /> : <FailureAlert words={words} error={error} />}
      <p class="buttons">
        <Button label={store.retry} disabled={busy} onClick={() => run(async () => setUnfinished(await retry()))} />
      </p>
    </Alert>
  );
}

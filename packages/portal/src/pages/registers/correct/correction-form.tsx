/** The form that cancels one entry of a record's history, or gives its right values and documents. */

import { maxDocumentBytes, type RegisterRecord, type RegisterStep } from "@attestry/core/client";
import type { Rules } from "@attestry/core/register";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { hashFile } from "../../../hash/hash-file.ts";
import { Alert } from "../../../parts/alert.tsx";
import { Button, SubmitButton } from "../../../parts/button.tsx";
import { TextField } from "../../../parts/field.tsx";
import { FileDrop } from "../../../parts/file-drop.tsx";
import type { Session } from "../../../session.ts";
import { useShell } from "../../../shell.ts";
import { useAction } from "../../../use-action.ts";
import { useDraft, useDraftState } from "../../../use-draft.ts";
import { setPendingFiles } from "../application/pending-files.ts";
import type { CorrectionWords } from "../display-context.ts";
import { createRegistersClient } from "../register-client.ts";
import { applicationHref, recordHref } from "../register-hrefs.ts";
import { describeRefusal } from "../terms.ts";
import { ActionChoice, type CorrectionAction } from "./action-choice.tsx";
import { CancelImport } from "./cancel-import.tsx";
import { createCorrectionDraft, readCorrectionDraft } from "./correction-draft.ts";
import { CorrectionRefusal } from "./correction-refusal.tsx";
import { RightValues } from "./right-values.tsx";

interface CorrectionFormProps {
  readonly words: CorrectionWords;
  readonly session: Session;
  readonly rules: Rules;
  readonly record: RegisterRecord;
  readonly step: RegisterStep;
}

export function CorrectionForm({ words, session, rules, record, step }: CorrectionFormProps): VNode {
  const { register, number } = record;
  const { navigate } = useShell();
  const initialValues = createCorrectionDraft(rules, record, step, words.terms.profile);
  const isAtCounter = rules.kind === "recorder";
  const canOnlyCancel = isAtCounter || step.corrects !== undefined;

  const formDraft = useDraft(`correct version ${record.version}`);
  const [reason, setReason] = useDraftState(formDraft, "reason", "");
  const [action, setAction] = useDraftState<CorrectionAction>(
    formDraft,
    "action",
    canOnlyCancel ? "cancel" : "giveValues",
  );
  const [draft, setDraft] = useDraftState(formDraft, "values", initialValues);
  const [files, setFiles] = useDraftState<readonly File[]>(formDraft, "files", []);
  const [showsErrors, setShowsErrors] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  const { busy, error, run } = useAction();

  const isCancellation = action === "cancel";
  const { values, invalidIds } = readCorrectionDraft(initialValues, draft);
  const lacksReason = reason.trim() === "";
  const takesDocuments = !isCancellation || rules.held.length > 0;
  const rightFiles = takesDocuments ? files : [];
  const isComplete = !lacksReason && rightFiles.every(canStore) && (isCancellation || invalidIds.size === 0);

  async function fileCorrection(): Promise<void> {
    const documents = [...new Set(await Promise.all(rightFiles.map((file) => hashFile(file))))];
    const filed = await createRegistersClient(session).correctMistake(register, number, {
      application: step.application,
      reason,
      ...(isCancellation ? { cancel: true } : values),
      ...(documents.length > 0 && { documents }),
    });
    if (filed.state === "refused") return setRefusal(describeRefusal(words.terms, filed));

    formDraft.discard();
    setPendingFiles(register, filed.application, rightFiles);
    navigate(applicationHref(register, filed.application));
  }
  const submit = (event: Event): void => {
    event.preventDefault();
    setShowsErrors(true);
    setRefusal(undefined);
    if (isComplete && !busy) void run(fileCorrection);
  };

  const entryForm = (
    <form class="apply" onSubmit={submit}>
      {isCancellation && <p>{step.version === 1 ? words.cancelsRecord : words.cancelsEntry}</p>}
      {isAtCounter && (
        <p>
          <a href={recordHref(register, number)}>{words.useCounter}</a>
        </p>
      )}
      {!isCancellation && (
        <>
          <h2>{words.rightValues}</h2>
          <RightValues
            words={words}
            rules={rules}
            initial={initialValues}
            draft={draft}
            invalidIds={showsErrors ? invalidIds : new Set()}
            onChange={setDraft}
          />
        </>
      )}
      {takesDocuments && (
        <RightDocuments
          words={{ ...words, ...(isCancellation && words.cancellationDocuments) }}
          files={files}
          onChange={setFiles}
        />
      )}
      <TextField
        id="reason"
        label={words.reason}
        hint={words.reasonHint}
        error={showsErrors && lacksReason ? words.faults.reason : undefined}
        value={reason}
        onInput={setReason}
      />
      {showsErrors && !isComplete && !lacksReason && <p role="alert">{words.checkInputs}</p>}
      {error && <CorrectionRefusal words={words} record={record} error={error} />}
      {refusal !== undefined && <Alert tone="warning" text={refusal} />}
      <p>{words.approvers}</p>
      {rules.held.length > 0 && <p>{words.takesRight}</p>}
      <SubmitButton
        variant="primary"
        label={isCancellation ? words.submitCancellation : words.submit}
        disabled={busy}
      />
    </form>
  );
  return (
    <>
      <ActionChoice
        words={words}
        register={register}
        step={step}
        canOnlyCancel={canOnlyCancel}
        action={action}
        onChange={setAction}
      />
      {action === "cancelImport" ? (
        <CancelImport words={words} session={session} record={record} formDraft={formDraft} />
      ) : (
        entryForm
      )}
    </>
  );
}

const canStore = ({ size }: File): boolean => size > 0 && size <= maxDocumentBytes;

interface RightDocumentsProps {
  readonly words: CorrectionWords;
  readonly files: readonly File[];
  onChange(files: readonly File[]): void;
}

function RightDocuments({ words, files, onChange }: RightDocumentsProps): VNode {
  const { apply } = words;
  return (
    <>
      <h2>{words.rightDocuments}</h2>
      <FileDrop
        label={words.drop}
        action={apply.choose}
        hint={words.dropHint}
        multiple
        compact
        onFiles={(addedFiles) => onChange([...files, ...addedFiles])}
      />
      <ul class="files">
        {files.map((file, index) => (
          <li key={index}>
            <bdi>{file.name}</bdi>{" "}
            <Button variant="unstyled" onClick={() => onChange(files.toSpliced(index, 1))}>
              {apply.remove} <span class="usa-sr-only">{file.name}</span>
            </Button>
            {!canStore(file) && <p class="field__error">{words.cannotStore}</p>}
          </li>
        ))}
      </ul>
    </>
  );
}

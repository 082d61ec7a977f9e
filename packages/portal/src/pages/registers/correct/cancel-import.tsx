/** Counts the records that were imported with this one, and files a cancellation for each. */

import type { CanceledImport, RegisterRecord } from "@attestry/core/client";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { Progress } from "../../../parts/progress.tsx";
import type { Session } from "../../../session.ts";
import { useAction } from "../../../use-action.ts";
import type { Draft } from "../../../use-draft.ts";
import { useRemote } from "../../../use-remote.ts";
import { ReasonForm } from "../application/reason-form.tsx";
import { CorrectionSetNotice } from "../correction-set-notice.tsx";
import type { CorrectionWords } from "../display-context.ts";
import { createRegistersClient } from "../register-client.ts";
import { CorrectionRefusal, RefusedRecords } from "./correction-refusal.tsx";

interface CancelImportProps {
  readonly words: CorrectionWords;
  readonly session: Session;
  readonly record: RegisterRecord;
  /** Discarded once the cancellations are filed. */
  readonly formDraft: Draft;
}

export function CancelImport({ words, session, record, formDraft }: CancelImportProps): VNode {
  const { register, number } = record;
  const { wholeImport, set } = words;
  const cancel = (reason: string, dryRun: boolean): Promise<CanceledImport> =>
    createRegistersClient(session).cancelImport(register, number, { reason, dryRun });

  const { value: preview, problem } = useRemote(() => cancel("preview", true), number);
  const [result, setResult] = useState<CanceledImport>();
  const { busy, error, run } = useAction(formDraft);
  if (problem) return <CorrectionRefusal words={words} record={record} error={problem} />;
  if (!preview) return <Progress label={wholeImport.counting} fraction={undefined} />;

  const isOffered = !result && preview.filed > 0;
  return (
    <>
      <div role="status">
        {isOffered ? (
          <p>
            {wholeImport.effect(preview.filed)} {set.approvers}
          </p>
        ) : (
          <CorrectionSetNotice words={set} register={register} corrections={result ?? preview} />
        )}
        {preview.filed + preview.pending === 0 && <p>{wholeImport.nothing}</p>}
      </div>
      {isOffered && (
        <ReasonForm
          id="import-reason"
          words={set.reason}
          submitLabel={wholeImport.submit(preview.filed)}
          busy={busy}
          onReason={(reason) => run(async () => setResult(await cancel(reason, false)))}
        />
      )}
      {busy && <Progress label={wholeImport.filing} fraction={undefined} />}
      {error && <CorrectionRefusal words={words} record={record} error={error} />}
      {error && <p>{set.interrupted}</p>}
      <RefusedRecords words={words} register={register} refused={(result ?? preview).refused} />
    </>
  );
}

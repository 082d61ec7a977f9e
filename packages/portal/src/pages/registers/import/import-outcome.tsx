/** How a preview or an import has ended, and what the registrar can do next. */

import type { AttestryError } from "@attestry/core";
import { applyAnswer, isReason } from "@attestry/intake";
import type { VNode } from "preact";
import { Button } from "../../../parts/button.tsx";
import { ProblemAlert } from "../../../parts/problem-alert.tsx";
import { CorrectionSetNotice } from "../correction-set-notice.tsx";
import type { ImportWords } from "../display-context.ts";
import { CorrectionOffer } from "./correction-offer.tsx";
import { formatImportReason } from "./format-reason.ts";
import { ImportQuestions } from "./import-questions.tsx";
import { ImportFindings, SampleRecords } from "./import-report.tsx";
import type { ImportReadResult } from "./use-import.ts";
import type { ImportReport, ImportRequest } from "./worker.ts";

interface ImportFailureProps {
  readonly words: ImportWords;
  readonly error: AttestryError;
  readonly isImporting: boolean;
}

export function ImportFailure({ words, error, isImporting }: ImportFailureProps): VNode {
  const reason = error.data["reason"];
  return (
    <>
      {error.code.startsWith("USAGE") ? (
        <p class="stopped" role="alert">
          {isReason(reason) ? formatImportReason(words, reason) : <span lang="en">{error.message}</span>}
        </p>
      ) : (
        <ProblemAlert error={error} />
      )}
      {isImporting && <p>{words.interrupted}</p>}
    </>
  );
}

interface ReportProps {
  readonly words: ImportWords;
  readonly request: ImportRequest;
  readonly report: ImportReport;
}

export function ImportCounts({ words, request, report }: ReportProps): VNode {
  const { corrections, imported, inForce } = report;
  const isCorrecting = request.correctionReason !== undefined;
  return (
    <>
      {corrections && (isCorrecting || corrections.filed === 0) && (
        <CorrectionSetNotice words={words.set} register={request.register} corrections={corrections} />
      )}
      {(!isCorrecting || imported > 0) && (
        <h2>{request.dryRun ? words.importable(imported) : words.imported(imported)}</h2>
      )}
      {inForce !== undefined && imported > 0 && <p>{words.inForceCount(inForce, imported - inForce)}</p>}
    </>
  );
}

interface ImportDetailsProps extends ReportProps {
  readonly readResult: ImportReadResult | undefined;
  /** Whether the settings were edited after the preview. */
  readonly hasNewSettings: boolean;
  onMapping(mapping: string): void;
  onRequest(request: ImportRequest): void;
}

export function ImportDetails(props: ImportDetailsProps): VNode {
  const { words, request, report, readResult, hasNewSettings, onMapping, onRequest } = props;
  const isPreview = request.dryRun;
  return (
    <>
      {report.unchanged > 0 && <p>{words.unchanged(report.unchanged)}</p>}
      {isPreview && readResult && (
        <ImportQuestions
          words={words}
          questions={report.questions}
          refused={report.refused}
          onAnswer={(answer) => onMapping(JSON.stringify(applyAnswer(JSON.parse(readResult.mapping), answer)))}
        />
      )}
      {isPreview && (
        <CorrectionOffer
          words={words}
          report={report}
          isDisabled={hasNewSettings}
          onCorrect={(correctionReason) => onRequest({ ...request, dryRun: false, correctionReason })}
        />
      )}
      <ImportFindings words={words} report={report} />
      {request.correctionReason === undefined && (
        <SampleRecords words={words} records={report.sample} register={isPreview ? undefined : request.register} />
      )}
      {isPreview && report.imported > 0 && (
        <>
          <p>{hasNewSettings ? words.settingsChanged : words.permanenceNote}</p>
          <Button
            variant="primary"
            label={words.submit(report.imported)}
            disabled={hasNewSettings}
            onClick={() => onRequest({ ...request, dryRun: false })}
          />
        </>
      )}
    </>
  );
}

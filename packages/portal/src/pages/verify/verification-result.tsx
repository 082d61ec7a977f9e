/** The result of a verification: the verdict, who, when and where, every check, and the next steps. */

import { encodeHex } from "@attestry/core";
import type { LogGap } from "@attestry/core/client";
import { formatSize } from "@attestry/core/internal/units";
import type { ComponentChildren, Ref, VNode } from "preact";
import { useMemo, useState } from "preact/hooks";
import { Alert } from "../../parts/alert.tsx";
import { Button } from "../../parts/button.tsx";
import { FileDrop } from "../../parts/file-drop.tsx";
import { HashText } from "../../parts/hash-text.tsx";
import { LoadError } from "../../parts/load-error.tsx";
import { saveFile } from "../../parts/save-file.ts";
import { describeSigner, isKeyName } from "../../parts/signer-label.ts";
import { VerdictBanner } from "../../parts/verdict-banner.tsx";
import { VerdictExplanation } from "../../parts/verdict-explanation.tsx";
import { VerdictSummary } from "../../parts/verdict-summary.tsx";
import { useShell } from "../../shell.ts";
import { useRemote } from "../../use-remote.ts";
import type { VerifyResult } from "../../verify/verify-messages.ts";
import { Attachments } from "./attachments.tsx";
import { headlineOf } from "./headline.ts";
import { hasLeads, LazyLeads } from "./lazy-leads.tsx";
import type { CopyOfRecordProps } from "./pdf-related.tsx";
import { isWaitingForFile, type VerificationSubject } from "./use-verification.ts";
import { VerdictNotes } from "./verdict-notes.tsx";
import type { VerifyWords } from "./verify-words.ts";

export interface VerificationResultProps {
  readonly words: VerifyWords;
  readonly subject: VerificationSubject;
  readonly result: VerifyResult;
  /** Receives the focus. */
  readonly headingRef: Ref<HTMLHeadingElement>;
}

export function VerificationResult({
  words,
  subject,
  result,
  headingRef,
  children,
}: VerificationResultProps & { readonly children?: ComponentChildren }): VNode {
  const { outcome, report } = result;
  const { file, proof, link } = subject;
  const proofName = `${file?.name ?? (link !== undefined && "index" in link ? `entry-${link.index}` : "file")}.proof`;
  const verdictWords = words.verdicts;
  const [hashWithCode, setHashWithCode] = useState<string>();
  const headline = headlineOf(words, result, useShell().language, file !== undefined && file.hash === hashWithCode);
  const recording = useMemo(() => withNamedSigners(words, result), [words, result]);

  // Few files are recordings, so their views are loaded on demand.
  const isRecording = Boolean(recording ?? report?.statement?.isRecording);
  const needsViews = isRecording || report?.statement?.recipe !== undefined;
  const { value: views, problem } = useRemote(
    async () => (needsViews ? import("./file-recording.tsx") : undefined),
    String(needsViews),
  );
  return (
    <>
      <VerdictBanner words={verdictWords} result={result} headline={headline} headingRef={headingRef}>
        <VerdictNotes words={words} result={result} />
        {views && isRecording && report?.statement && <views.SameNameRecordings statement={report.statement} />}
        {file !== undefined && result.revisionLength !== undefined && (
          <SaveRevisionButton words={words} file={file.content} revisionLength={result.revisionLength} />
        )}
      </VerdictBanner>
      {children}
      <VerificationWarnings words={words} result={result} />
      {file !== undefined && hasLeads(result, file.content) && (
        <LazyLeads
          key={file.hash}
          file={file.content}
          copyOf={result.copyOf}
          onOwnCode={() => setHashWithCode(file.hash)}
        />
      )}
      {result.copyOf
        ?.filter(({ entries }) => entries.length > 0 || !hasLeads(result, file?.content))
        .map((source) => (
          <LazyCopyOfRecord key={source.address ?? source.subject} words={words} source={source} />
        ))}
      {result.attachments && <Attachments words={words} attachments={result.attachments} />}
      {result.row && <LazyDisclosedValues result={result} />}
      <VerdictSummary
        words={verdictWords}
        result={result}
        file={result.row === undefined ? file : undefined}
        proofName={result.hasNewAnchor || (proof === undefined && !result.isProofInside) ? proofName : undefined}
      />
      {result.credential && <LazyDisclosedValues result={result} />}
      {problem && <LoadError />}
      {views && outcome === "verified" && report?.statement?.recipe && (
        <views.FileRecipe recipe={report.statement.recipe} />
      )}
      {views && recording !== undefined && subject.file !== undefined && (
        <views.FileRecording recording={recording} content={subject.file.content} />
      )}
    </>
  );
}

/** The recording's report, with a name in place of each key that signed a redacted file or its source. */
function withNamedSigners(words: VerifyWords, { recording, report }: VerifyResult): VerifyResult["recording"] {
  if (recording?.redacted === undefined) return recording;
  const { facts } = words.verdicts;
  const nameOf = (issuer: string, signed: VerifyResult["report"]): string => {
    if (!isKeyName(issuer)) return issuer;
    return signed === undefined ? facts.unnamedSigner : describeSigner(facts, signed);
  };
  const redactedBy = nameOf(recording.redacted.redactedBy, report);
  const recordedBy = nameOf(recording.redacted.recordedBy, report?.source);
  return { ...recording, redacted: { ...recording.redacted, redactedBy, recordedBy } };
}

/** Offers to save the registered revision of a PDF: the file without the bytes that were appended later. */
function SaveRevisionButton({
  words,
  file,
  revisionLength,
}: {
  words: VerifyWords;
  file: File;
  revisionLength: number;
}): VNode {
  const onClick = (): void =>
    saveFile(file.slice(0, revisionLength, "application/pdf"), `${file.name.replace(/\.pdf$/i, "")}.registered.pdf`);
  return (
    <p>
      <Button variant="primary" label={words.added.save} onClick={onClick} />
    </p>
  );
}

/** For experts: all facts, what was compared, and every check. */
export function VerificationDetails({ words, subject, result }: Omit<VerificationResultProps, "headingRef">): VNode {
  const { report, basis, record } = result;
  const { facts, checks } = words.verdicts;
  const { value: code, problem } = useRemote(async () => report && import("./report-details.ts"), String(!report));
  return (
    <>
      <VerdictExplanation result={result} />
      {result.outcome === "not_found" && (
        <p>
          {words.whyNotFound} {result.unchecked?.includes("closed_records") && words.unchecked.closed_records}
        </p>
      )}
      {problem && <LoadError />}
      {report?.statement && code && <code.VerificationFacts words={facts} report={report} record={record} />}
      <ComparedValues words={words} subject={subject} result={result} />
      {result.gap && <LazyGapNote gap={result.gap} />}
      {report && code && <code.CheckList words={checks} checks={report.checks} basis={basis} />}
    </>
  );
}

function LazyGapNote(props: { readonly gap: LogGap }): VNode | undefined {
  const { value: code } = useRemote(() => import("./gap-note.tsx"), "gap");
  return code && <code.GapNote {...props} />;
}

/** Few proofs disclose values, so their view is loaded on demand. */
function LazyDisclosedValues({ result }: Pick<VerificationResultProps, "result">): VNode | null {
  const { value: code } = useRemote(() => import("./disclosed-values.tsx"), "values");
  return code === undefined ? null : <code.DisclosedValues result={result} />;
}

function LazyCopyOfRecord(props: CopyOfRecordProps): VNode | undefined {
  const { value: code } = useRemote(() => import("./pdf-related.tsx"), "copy");
  return code && <code.CopyOfRecord {...props} />;
}

function VerificationWarnings({
  words,
  result: { warnings },
}: Pick<VerificationResultProps, "words" | "result">): VNode {
  return (
    <>
      {warnings.map((warning) => (
        <Alert key={warning} tone="error" text={words.cautions[warning]} />
      ))}
    </>
  );
}

/** Shows the compared values: names, size, hashes. */
function ComparedValues({
  words,
  subject: { file, proof },
  result,
}: Pick<VerificationResultProps, "words" | "subject" | "result">): VNode | null {
  const signedHash = result.behindSteps
    ? undefined
    : result.report?.statement && encodeHex(result.report.statement.digest);
  const { facts } = words.verdicts;
  if (file === undefined && proof === undefined && signedHash === undefined) return null;
  return (
    <dl class="compared">
      {file !== undefined && (
        <>
          <dt>{words.file}</dt>
          <dd>
            {file.name} <span class="compared__size">({formatSize(file.size)})</span>
          </dd>
        </>
      )}
      {result.report !== undefined && (
        <>
          <dt>{words.proofFile}</dt>
          <dd>{proof?.name ?? (result.isProofInside ? words.proofInside : words.proofFromNotary)}</dd>
        </>
      )}
      {file !== undefined && (
        <>
          <dt>{facts.fileHash}</dt>
          <dd>
            <HashText hex={file.hash} />
          </dd>
        </>
      )}
      {signedHash !== undefined && signedHash !== file?.hash && (
        <>
          <dt>{facts.signedHash}</dt>
          <dd>
            <HashText hex={signedHash} />
          </dd>
        </>
      )}
    </dl>
  );
}

export interface NextStepsProps extends Omit<VerificationResultProps, "headingRef"> {
  onFiles(files: readonly File[]): void;
  /** Called when the user wants to check another file. */
  onStartOver(): void;
}

/** The next steps: add what is missing, or check another file. */
export function NextSteps({ words, subject, result, onFiles, onStartOver }: NextStepsProps): VNode {
  const { file, proof } = subject;
  const waitsForFile = isWaitingForFile({ subject, result });
  const waitsForProof = proof === undefined && file !== undefined && result.report === undefined;
  const dropLabels = words.dropMore;
  const otherLabel = waitsForProof ? dropLabels.proof : dropLabels.anotherFile;
  return (
    <div class="next">
      <FileDrop
        label={waitsForFile ? dropLabels.file : otherLabel}
        action={words.choose}
        multiple
        compact={!waitsForFile}
        onFiles={onFiles}
      />
      <div class="buttons">
        <Button label={words.startOver} onClick={onStartOver} />
      </div>
    </div>
  );
}

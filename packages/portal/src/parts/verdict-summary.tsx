/** The summary beside the verdict: signer, record and date, the verified file, and the downloads. */

import type { VNode } from "preact";
import { isMirror } from "../mirror.ts";
import { useShell } from "../shell.ts";
import type { JudgeOutcome, VerifyResult } from "../verify/verify-messages.ts";
import { timeLabelOf } from "./later-statement.tsx";
import { Preview } from "./preview.tsx";
import { describeSigner, signerLabelOf } from "./signer-label.ts";
import { Time } from "./time.tsx";
import { useBlobUrl } from "./use-blob-url.ts";
import type { VerdictWords } from "./verdict-banner.tsx";
import { isInThisLog } from "./verdict-basis.ts";
import { extractOf } from "./verdict-box.ts";

export interface VerdictSummaryProps {
  readonly words: VerdictWords;
  readonly result: VerifyResult;
  readonly file: { readonly content: File; readonly hash: string } | undefined;
  /** The name that the proof is saved under; undefined when the user already has the proof file. */
  readonly proofName: string | undefined;
}

/** Captions that mark facts as unproven, or as being about another file. */
const captions: { readonly [outcome in JudgeOutcome]?: "ofProof" | "claims" } = {
  altered: "ofProof",
  other_file: "ofProof",
  untrusted: "claims",
  invalid: "claims",
};

export function VerdictSummary({ words, result, file, proofName }: VerdictSummaryProps): VNode {
  const { language } = useShell();
  const { report, record, outcome, proof } = result;
  const { facts, summary } = words;
  const caption = captions[outcome];
  const extract = extractOf(report);
  const isOwnEntry = result.behindSteps === undefined; // a step's signer and certificate are not those of its paper
  // The PDF certificate is fetched by entry index, so it is offered only if the entry is in this notary's log. In
  // another log, or a rewritten one, that index would be a different entry.
  // A row has none: the certificate would call its scan in force.
  const hasCertificate = caption === undefined && isInThisLog(result) && !isMirror && result.row === undefined;
  const certificateHref =
    hasCertificate && isOwnEntry && report?.entry && `/v1/entries/${report.entry.index}/certificate.pdf`;
  const recordText = extract === undefined ? record : words.extract.of(...extract, result.registerTitle);
  return (
    <>
      <div class="summary">
        {report?.statement !== undefined && (
          <div>
            {caption !== undefined && <h3>{facts[caption]}</h3>}
            <dl>
              <dt>{isOwnEntry ? signerLabelOf(words, report.issuedBy) : facts.registeredBy}</dt>
              <dd>
                {describeSigner(facts, { ...report, ...(result.registeredBy && { issuedBy: result.registeredBy }) })}
              </dd>
              {recordText !== undefined && (
                <>
                  <dt>{summary.record}</dt>
                  <dd>{recordText}</dd>
                </>
              )}
              <dt>{timeLabelOf(facts, report)}</dt>
              <dd>{report.notAfter === undefined ? facts.noTime : <Time at={report.notAfter.time} />}</dd>
            </dl>
            <p class="buttons">
              {certificateHref && (
                <a class="usa-button" href={certificateHref} target="_blank" rel="noopener">
                  {summary.certificate}
                </a>
              )}
              {certificateHref && language === "es" && (
                <a
                  class="usa-button usa-button--outline"
                  href={`${certificateHref}?lang=es`}
                  target="_blank"
                  rel="noopener"
                >
                  {summary.translatedCertificate}
                </a>
              )}
              {proof !== undefined && proofName !== undefined && (
                <ProofDownloadLink label={summary.proof} proof={proof} name={proofName} />
              )}
            </p>
          </div>
        )}
        {file !== undefined && <Preview words={summary} file={file.content} />}
      </div>
      <p class="on-paper">
        {location.host}.{file && ` ${facts.fileHash}: ${file.hash}`}
      </p>
    </>
  );
}

function ProofDownloadLink({ label, proof, name }: { label: string; proof: Uint8Array; name: string }): VNode {
  return (
    <a class="usa-button usa-button--outline" href={useBlobUrl(proof)} download={name}>
      {label}
    </a>
  );
}

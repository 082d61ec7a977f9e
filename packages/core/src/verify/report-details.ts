/** Builds the descriptive parts of a report. Nothing here affects the verdict. */
import { leafHash } from "../merkle/hash.ts";
import type { ProofFile } from "../statement/proof-file.ts";
import { type PaperRecord, standingMarksOf } from "../statement/standing-marks.ts";
import type { Statement } from "../statement/statement.ts";
import type { OperatorKeys } from "./check-authority.ts";
import type { TreeFinding } from "./check-tree.ts";
import type { Check, Confirmation, LateConfirmation, Report, TimeBound } from "./verify-report.ts";

/** The results of the checks that need only the proof file. */
export interface ProofFindings {
  readonly checks: readonly Check[];
  readonly tree: TreeFinding | undefined;
  readonly operators: OperatorKeys;
  /** The time of registration, by the log's own clock. */
  readonly registrationTime: TimeBound | undefined;
  readonly notAfter: TimeBound | undefined;
  readonly notBefore: TimeBound | undefined;
  readonly confirmations: readonly Confirmation[];
  readonly lateConfirmation: LateConfirmation | undefined;
}

export function buildReportDetails(
  proof: ProofFile,
  { tree, registrationTime, notAfter, notBefore, confirmations, lateConfirmation }: ProofFindings,
): Pick<
  Report,
  "statement" | "entry" | "registeredAt" | "notAfter" | "notBefore" | "confirmedBy" | "lateConfirmation"
> {
  const { issuer, subject, issuedAt, digest, contentType, relation, after, key, algorithm, entry } = proof.statement;
  return {
    statement: {
      issuer,
      subject,
      issuedAt,
      digest,
      keyThumbprint: key.thumbprint,
      algorithm,
      ...(contentType === undefined ? {} : { contentType }),
      ...(relation === undefined ? {} : { relation }),
      ...(after === undefined ? {} : { after }),
      ...(proof.statement.recording && { isRecording: true }),
      ...(standingMarksOf(proof.statement).isCopyOfStored && { isCopyOfStored: true }),
      ...(isListed(proof) && { isListed: true }),
      ...(proof.statement.recipe && { recipe: proof.statement.recipe }),
      ...(proof.statement.redaction && { redaction: proof.statement.redaction }),
    },
    ...(tree && {
      entry: { origin: tree.origin, index: tree.receipt.index, treeSize: tree.receipt.size, leafHash: leafHash(entry) },
    }),
    ...(registrationTime && { registeredAt: registrationTime.time }),
    ...(notAfter && { notAfter }),
    ...(notBefore && { notBefore }),
    ...(confirmations.length > 0 && { confirmedBy: confirmations }),
    ...(lateConfirmation && { lateConfirmation }),
  };
}

/** Whether a manifest lists the file. The subjects of a package's own documents say so too (docs/format/package.md). */
function isListed({ statement, evidence }: ProofFile): boolean {
  return statement.isListed ?? evidence.isListed ?? /^Package [\da-f]{20}\//.test(statement.subject);
}

/**
 * Undefined for anything but an extract, a PDF whose claims are not opened, or a statement with marks.
 * @param shownRecord what the extract's history shows, if it was checked
 */
export function paperRecordOf(statement: Statement, shownRecord: PaperRecord | undefined): PaperRecord | undefined {
  // It may be the extract of a record that has ended, so its force is unknown.
  if (statement.hidden && statement.contentType === "application/pdf") return {};
  const { force, term, isInstrument, isLand, list } = standingMarksOf(statement);
  const marked: PaperRecord = {
    ...term,
    ...(isInstrument && { isInstrument }),
    ...(list && { listsInstruments: true }),
  };
  if (statement.extract !== undefined) return { ...marked, ...(isLand && { isLand }), ...shownRecord };
  // The notary issues a certificate or credential only of a record in force, unless it marks another force.
  const isMarked = (force ?? term ?? isInstrument) !== undefined && statement.relation === undefined;
  return isMarked ? { force: force ?? "full", ...marked } : undefined;
}

/** A report as JSON, for `attestry verify --json` and `POST /v1/verify`. */
import { encodeHex } from "../../bytes.ts";
import { thumbprintUri } from "../../cose/cose-key.ts";
import { formatIsoTime } from "../../verify/run-check.ts";
import type { Check, Report } from "../../verify/verify-report.ts";
import type { FileReport } from "./file-report.ts";

/** A JSON object with at least these members. */
type JsonWith<Members> = Members & Readonly<Record<string, unknown>>;
type CheckJson = JsonWith<Pick<Check, "status" | "detail"> & { readonly name: string }>;
type StatementJson = JsonWith<{ readonly issuer: string; readonly subject: string }>;

/** The members that the HTTP API describes. */
interface ReportJson extends Pick<FileReport, "isReliable" | "verdict" | "standing" | "summary" | "warnings"> {
  readonly hash: string | undefined;
  readonly issuedBy: FileReport["issuedBy"];
  readonly registeredBy: FileReport["registeredBy"];
  readonly unchecked: FileReport["unchecked"];
  readonly checks: readonly CheckJson[];
  readonly statement?: StatementJson;
  readonly entry?: JsonWith<{ readonly index: number; readonly origin: string }>;
  readonly notAfter?: JsonWith<{ readonly time: string; readonly basis: string }>;
}

/** Has bytes as hexadecimal, times as ISO 8601. */
export function reportToJson(file: string | undefined, report: FileReport): JsonWith<ReportJson> {
  const { verdict, summary, vouchedBy, checks, statement, entry, notAfter, notBefore, later, warnings } = report;
  const { proof, ended, ownEntry, ownProof, segments, source, credential, camera } = report;
  return {
    file,
    hash: report.hash && encodeHex(report.hash),
    isReliable: report.isReliable,
    verdict,
    standing: report.standing,
    isGenuine: report.isGenuine,
    summary,
    issuedBy: report.issuedBy,
    unanswered: report.unanswered,
    vouchedBy,
    confirmedBy: report.confirmedBy?.map(({ since, ...confirmation }) => ({
      ...confirmation,
      since: formatIsoTime(since),
    })),
    lateConfirmation: report.lateConfirmation && {
      ...report.lateConfirmation,
      claimedAt: formatIsoTime(report.lateConfirmation.claimedAt),
      confirmedAt: formatIsoTime(report.lateConfirmation.confirmedAt),
    },
    hasNewAnchor: report.hasNewAnchor,
    currentAsOf: report.currentAsOf === undefined ? undefined : formatIsoTime(report.currentAsOf),
    mirrorAsOf: report.mirrorAsOf === undefined ? undefined : formatIsoTime(report.mirrorAsOf),
    unsignedSearch: report.unsignedSearch,
    ended,
    ownEntry,
    ownProof,
    revisionLength: report.revisionLength,
    isCutShort: report.isCutShort,
    unchecked: report.unchecked,
    lesserClaims: report.lesserClaims?.map((claim) =>
      claim.kind === "entry" ? { kind: claim.kind, ...sourceToJson(claim.report), verdict: claim.verdict } : claim,
    ),
    seals: report.seals?.map(({ verdict, decides, isNamed, isCertified, report: seal }) => ({
      ...(seal && sourceToJson(seal)),
      verdict,
      decides,
      isNamed,
      isCertified,
    })),
    copyOf: report.copyOf?.map(({ entries, ...record }) => ({
      ...record,
      entries: entries.map(({ status, standing, report: { entry, issuedBy } }) => ({
        index: entry?.index,
        status,
        standing,
        issuedBy,
      })),
    })),
    asked: report.asked,
    outdatedTrust: report.outdatedTrust,
    attachments: report.attachments?.map((attachment) => reportToJson(attachment.name, attachment)),
    segments,
    ...(source && { source: sourceToJson(source) }),
    manifest: report.manifest,
    container: report.container,
    credential,
    row: report.row,
    behindSteps: report.behindSteps,
    registeredBy: report.registeredBy,
    camera,
    checks: checks.map(checkToJson),
    ...(statement && { statement: statementToJson(statement) }),
    ...(entry && { entry: { ...entry, leafHash: encodeHex(entry.leafHash) } }),
    ...(notAfter && { notAfter: { ...notAfter, time: formatIsoTime(notAfter.time) } }),
    ...(notBefore && { notBefore: { ...notBefore, time: formatIsoTime(notBefore.time) } }),
    later: later.map((laterStatement) => ({ ...laterStatement, issuedAt: formatIsoTime(laterStatement.issuedAt) })),
    ...(proof === undefined ? {} : { proof }),
    warnings,
  };
}

/** What a file was made from: the recording of a redacted file, or a sealed document inside a PDF. */
function sourceToJson({ verdict, vouchedBy, statement, entry, notAfter, notBefore, checks }: Report): object {
  return {
    verdict,
    vouchedBy,
    ...(statement && { statement: statementToJson(statement) }),
    ...(entry && { entry: { ...entry, leafHash: encodeHex(entry.leafHash) } }),
    ...(notAfter && { notAfter: { ...notAfter, time: formatIsoTime(notAfter.time) } }),
    ...(notBefore && { notBefore: { ...notBefore, time: formatIsoTime(notBefore.time) } }),
    checks: checks.map(checkToJson),
  };
}

function statementToJson(statement: NonNullable<Report["statement"]>): StatementJson {
  const { digest, keyThumbprint, relation, after, redaction, issuedAt, ...rest } = statement;
  return {
    ...rest,
    ...(issuedAt !== undefined && { issuedAt: formatIsoTime(issuedAt) }),
    hash: encodeHex(digest),
    key: thumbprintUri(keyThumbprint),
    ...(relation && { relation: { ...relation, target: encodeHex(relation.target) } }),
    ...(redaction && { redaction: { ...redaction, source: encodeHex(redaction.source) } }),
    ...(after && { after: { ...after, rootHash: encodeHex(after.rootHash) } }),
  };
}

function checkToJson(check: Omit<Check, "name"> & { name: string }): CheckJson {
  const { evidence, ...rest } = check;
  return evidence === undefined || Object.keys(evidence).length === 0 ? rest : { ...rest, evidence };
}

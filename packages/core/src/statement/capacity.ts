/**
 * In which capacity the notary signed a register's PDF, which sealed documents a copy was made from, and whether its
 * instrument is void (docs/format/authority.md). All are subjects in the claim `also`, where a verifier passes over
 * those that it does not know.
 */
import { decodeHex, encodeHex } from "../bytes.ts";
import type { StatementClaims } from "./statement-claims.ts";

/** A sealed document that a copy was made from: its entry in the copy's log, or "elsewhere" for one of another log. */
export type CopySource = LoggedSource | "elsewhere";

interface LoggedSource {
  readonly index: number;
  /** The hash that its seal covers. */
  readonly digest: Uint8Array;
  /** The hash of the file with its seal, of which its signer may have an entry too. */
  readonly sealedDigest: Uint8Array;
}

/** `unknown` means that the statement names no capacity. It may then be a copy or a certificate's page. */
export type Capacity = "author" | "copy" | "unknown";

/** The subject of the PDF in which the notary reports on its own audit. */
export const auditReportSubject = "Audit report";

const sourcePattern = /^source:(0|[1-9]\d{0,14}):([0-9a-f]{64}):([0-9a-f]{64})$/;

/**
 * The subjects that mark the notary as a PDF's author. Each subject ends with a hash, because the map keeps a list of
 * entries for each subject, and the list of a subject that all PDFs shared would grow without limit.
 */
export function authorSubjects(digest: Uint8Array): string[] {
  return [`author:${encodeHex(digest)}`];
}

/** @param digest the hash of the copy itself */
export function copySubjects(digest: Uint8Array, sources: readonly CopySource[]): string[] {
  const sourceSubjects = sources.map((source) =>
    source === "elsewhere"
      ? `source:elsewhere:${encodeHex(digest)}`
      : `source:${source.index}:${encodeHex(source.digest)}:${encodeHex(source.sealedDigest)}`,
  );
  return [`copy:${encodeHex(digest)}`, ...new Set(sourceSubjects)];
}

/** The subject of the PDF that certifies the entry with this index. */
export function certificateSubject(index: number): string {
  return `Certificate of entry ${index}`;
}

/** The index that `certificateSubject` names. */
export function certifiedEntryOf({ subject }: Pick<StatementClaims, "subject">): number | undefined {
  const index = /^Certificate of entry (\d{1,15})$/.exec(subject)?.[1];
  return index === undefined ? undefined : Number(index);
}

/** Whether the subject is that of an exhibit's certificate in an evidence package (docs/format/package.md). */
export function isPackageCertificate({ subject }: Pick<StatementClaims, "subject">): boolean {
  return /^Package [\da-f]{20}\/[^/]+\/certificate\.pdf$/.test(subject);
}

/** @param order the number under which the court's order is recorded @param digest the hash of the paper itself */
export function voidSubject(order: string, digest: Uint8Array): string {
  return `void:${order}:${encodeHex(digest)}`;
}

/** The order that `voidSubject` names. */
export function voidingOrderOf({ also = [] }: Pick<StatementClaims, "also">): string | undefined {
  return also.find((subject) => subject.startsWith("void:"))?.slice(5, -65);
}

/** @param claims of a statement that the notary signed */
export function capacityOf(claims: Pick<StatementClaims, "subject" | "contentType" | "extract" | "also">): Capacity {
  const { subject, contentType, extract, also = [] } = claims;
  if (also.some((other) => other.startsWith("copy:"))) return "copy";
  const isRegisterPdf = subject.startsWith("register:") && contentType === "application/pdf";
  if (!isRegisterPdf || extract !== undefined) return "author";
  return also.some((other) => other.startsWith("author:")) ? "author" : "unknown";
}

/**
 * The documents that a copy was made from. A source in a form that this version does not know cannot be followed, so it
 * is returned as "elsewhere", like a source in another log.
 */
export function sourcesOf({ also = [] }: Pick<StatementClaims, "also">): CopySource[] {
  return also
    .filter((subject) => subject.startsWith("source:"))
    .map((subject) => {
      const [, index, hash, sealedHash] = sourcePattern.exec(subject) ?? [];
      if (hash === undefined || sealedHash === undefined) return "elsewhere";
      return { index: Number(index), digest: decodeHex(hash), sealedDigest: decodeHex(sealedHash) };
    });
}

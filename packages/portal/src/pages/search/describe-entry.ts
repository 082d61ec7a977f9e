/** An entry in a citizen's words: what it is about, what kind of document it is, and who signed it. */
import { closedVaultSubject, custodyContentType, decodeBase64, thumbprintUri } from "@attestry/core";
import type { EntrySummary } from "@attestry/core/client";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { checkOperatorStatement } from "@attestry/core/internal/proofs";
import { notary } from "../../notary-api.ts";
import { officeRegisters } from "../../office.ts";
import { fetchRegisterTitles } from "../../use-profiles.ts";
import type { words as en } from "../../words/en/entry-list.ts";

type Words = typeof en;

/** The agency that runs the notary, and the issuer names of the notary's own keys. */
export interface Operator {
  /** The title of one of its registers. */
  registerTitleOf(register: string): string;
  readonly name: string | undefined;
  readonly issuers: readonly string[];
}

/** @throws UNAVAILABLE_SERVER, MALFORMED_COSE */
export async function fetchOperator(): Promise<Operator> {
  const [{ operator }, registerTitleOf] = await Promise.all([notary.status(), fetchRegisterTitles(officeRegisters)]);
  if (operator === undefined) return { name: undefined, issuers: [], registerTitleOf };
  const { name, keys } = await checkOperatorStatement(decodeBase64(operator, "MALFORMED_COSE"));
  return { name, issuers: keys.map(thumbprintUri), registerTitleOf };
}

/** Kinds by media type; the first that matches counts. */
const kindsByMediaType: readonly (readonly [keyof Words["kinds"], RegExp])[] = [
  ["step", /^application\/vnd\.attestry\.register-step/],
  ["event", /^application\/(vnd\.attestry[.-]|cose-key)/],
  ["folder", /^text\/vnd\.attestry\.manifest/],
  ["credential", /^application\/dc\+sd-jwt/],
  ["pdf", /^application\/pdf/],
  ["picture", /^image\//],
  ["video", /^video\//],
  ["sound", /^audio\//],
  ["mail", /^message\//],
  ["table", /^text\/csv|spreadsheet|ms-excel/],
  ["text", /^text\/|wordprocessing|msword|opendocument\.text|rtf$/],
  ["archive", /zip$|tar$/],
];

export interface EntryDescription {
  /** Undefined if the entry has no record number. */
  readonly title: string | undefined;
  readonly kind: string;
  readonly signer: string;
}

export function describeEntry(
  words: Words,
  { subject, issuer, contentType = "" }: EntrySummary,
  operator: Operator,
): EntryDescription {
  const isByNotary = operator.issuers.includes(issuer);
  // Only the notary's own entries are called a register's: anybody can write such a subject.
  const [, register, record] = (isByNotary && /^register:([^/]+)\/(.+)$/s.exec(subject)) || [];
  const [kind] = kindsByMediaType.find(([, type]) => type.test(contentType)) ?? ["file" as const];
  const isUnnumbered = subject.startsWith("ni:///") || ["register:*", closedVaultSubject].includes(subject); // RFC 6920: it only repeats the hash
  const issuerName = issuer === storedFileIssuer ? words.storedSigner : issuer;
  const issuerLabel = issuer.startsWith("urn:ietf:params:oauth:ckt:") ? words.unnamedSigner : issuerName;
  const plainTitle = isUnnumbered ? undefined : subject;
  return {
    title: register && record ? words.record(operator.registerTitleOf(register), record) : plainTitle,
    kind:
      contentType === custodyContentType
        ? words.custodyEvent
        : words.kinds[record && kind === "pdf" ? "extract" : kind],
    signer: isByNotary ? (operator.name ?? words.ownNotary) : issuerLabel,
  };
}

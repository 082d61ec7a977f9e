/** The main facts of an extract, signed, as its QR code holds them after the "#" (docs/format/paper.md). */
import { decodeBase64Url, encodeBase64Url, encodeUtf8 } from "../bytes.ts";
import { asArray, asBytes, asInteger, asText, type CborValue, decodeCbor, encodeCbor } from "../cose/cbor.ts";
import { coseAlgorithm } from "../cose/cose-key.ts";
import { critLabel, encodeSign1, parseSign1, sigStructure } from "../cose/sign1.ts";
import { type Signer, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { headerLabels } from "../statement/header-labels.ts";
import { findExtraItems, findUnknownCritical, type UnknownFeature } from "../unknown-feature.ts";

/**
 * Texts that a reader compares with one line of the paper. A text that was shortened ends in "…", and an unknown one is
 * empty or absent.
 */
export type PaperRow = readonly string[];

export interface PaperSection {
  /** The number of rows on the printed extract. It exceeds the length of `rows` if the QR code had no room for all. */
  readonly count: number;
  readonly rows: readonly PaperRow[];
}

export interface PaperFacts {
  readonly register: string;
  readonly record: string;
  readonly version: number;
  /** Whole seconds of Unix time. */
  readonly issuedAt: number;
  readonly state: string;
  /** Share and name. */
  readonly holders: PaperSection;
  /** Kind, name, amount in the currency's minor unit, and currency. */
  readonly entries: PaperSection;
  /** Number, area in square meters, and stated area. */
  readonly parcels: PaperSection;
  /** Name and value. */
  readonly fields: PaperSection;
}

export interface SignedPaper {
  /** The part of the QR code's URL after the "#". */
  readonly fragment: string;
  /** SHA-256 of the signed facts. They contain a salt, so the hash reveals nothing about them. */
  readonly digest: Uint8Array;
}

export interface ParsedPaper extends Pick<SignedPaper, "digest"> {
  readonly facts: PaperFacts;
  readonly toBeSigned: Uint8Array;
  readonly signature: Uint8Array;
  /** What the facts have beyond this version. They are then not the whole truth. */
  readonly unknownFeature?: UnknownFeature | undefined;
}

const code = "MALFORMED_COSE";
const fragmentPrefix = "facts=";
const contentType = "application/vnd.attestry.paper";
const sectionNames = ["holders", "entries", "parcels", "fields"] as const;
const saltLength = 16;
/** The longest fragment that is parsed, in characters: about the most that a QR code holds. */
const maxFragmentLength = 3000;
/**
 * Before rows are left out, texts are shortened: first to `maxTextBytes` bytes of UTF-8, then in steps down to
 * `minTextBytes`.
 */
const maxTextBytes = 480;
const minTextBytes = 80;

/**
 * Signs as many of the facts as fit: the longest texts are shortened first, and then the largest section loses its last
 * rows.
 * @param maxLength the most characters of the fragment; exceeded only if not even the counts of the rows fit
 */
export async function signPaper(facts: PaperFacts, signer: Signer, maxLength: number): Promise<SignedPaper> {
  const { algorithm } = signer.publicKey;
  if (algorithm === "ML-DSA-44") throw new AttestryError("VERIFY_ALGORITHM");
  const protectedBytes = encodeCbor(
    new Map<number, CborValue>([
      [headerLabels.alg, coseAlgorithm[algorithm]],
      [headerLabels.contentType, contentType],
    ]),
  );
  const salt = crypto.getRandomValues(new Uint8Array(saltLength));
  const encodeEnvelope = (payload: Uint8Array, signature: Uint8Array): Uint8Array =>
    encodeSign1({ protectedBytes, unprotected: new Map(), payload, signature });
  const placeholderSignature = new Uint8Array(algorithm === "ES384" ? 96 : 64);
  const fits = (candidate: PaperFacts): boolean =>
    fragmentOf(encodeEnvelope(encodeFacts(candidate, salt), placeholderSignature)).length <= maxLength;
  const payload = encodeFacts(shrinkToFit(facts, fits), salt);
  const signedBytes = encodeEnvelope(payload, await signer.sign(sigStructure(protectedBytes, payload)));
  return { fragment: fragmentOf(signedBytes), digest: sha256(signedBytes) };
}

/** Checks no signature. @throws MALFORMED_COSE */
export function parsePaper(fragment: string): ParsedPaper {
  if (!fragment.startsWith(fragmentPrefix) || fragment.length > maxFragmentLength)
    throw new AttestryError(code, "The address has no signed facts.");
  const signedBytes = decodeBase64Url(fragment.slice(fragmentPrefix.length), code);
  const { protectedBytes, protectedHeader, payload, signature } = parseSign1(signedBytes, code, {
    understood: "deferred",
  });
  if (payload === null || protectedHeader.get(headerLabels.contentType) !== contentType)
    throw new AttestryError(code, "These are not the facts of an extract.");
  const items = asArray(decodeCbor(payload, { code }), "The payload", code);
  const [salt, register, record, version, issuedAt, state, holders, entries, parcels, fields] = items;
  const unknownFeature =
    findUnknownCritical("QR code", protectedHeader.get(critLabel)) ?? findExtraItems("QR code", items, 10);
  asBytes(salt, "The salt", code, saltLength);
  const facts = {
    register: asText(register, "The register", code),
    record: asText(record, "The record", code),
    version: asInteger(version, "The version", code, 1),
    issuedAt: asInteger(issuedAt, "The time", code),
    state: asText(state, "The state", code),
    holders: parseSection(holders),
    entries: parseSection(entries),
    parcels: parseSection(parcels),
    fields: parseSection(fields),
  };
  return {
    facts,
    digest: sha256(signedBytes),
    toBeSigned: sigStructure(protectedBytes, payload),
    signature,
    ...(unknownFeature && { unknownFeature }),
  };
}

function parseSection(value: CborValue | undefined): PaperSection {
  const [count, ...rows] = asArray(value, "A section", code);
  return {
    count: asInteger(count, "A section's count", code, rows.length),
    rows: rows.map((row) => asArray(row, "A row", code).map((text) => asText(text, "A row's part", code))),
  };
}

function fragmentOf(signedBytes: Uint8Array): string {
  return fragmentPrefix + encodeBase64Url(signedBytes);
}

function encodeFacts(facts: PaperFacts, salt: Uint8Array): Uint8Array {
  const { register, record, version, issuedAt, state } = facts;
  const lists = sectionNames.map((name) => [facts[name].count, ...facts[name].rows.map((row) => [...row])]);
  return encodeCbor([salt, register, record, version, issuedAt, state, ...lists]);
}

function shrinkToFit(allFacts: PaperFacts, fits: (facts: PaperFacts) => boolean): PaperFacts {
  if (fits(allFacts)) return allFacts;
  let facts = withRows(allFacts, (rows) => rows.slice(0, 100)); // more rows cannot fit, and dropping them now keeps the loop below fast
  for (let limit = maxTextBytes; limit >= minTextBytes && !fits(facts); limit -= 20)
    facts = withRows(facts, (rows) => rows.map((row) => row.map((text) => shorten(text, limit))));
  while (!fits(facts)) {
    const [largest] = sectionNames.map((name) => facts[name].rows).sort((a, b) => sizeOf(b) - sizeOf(a));
    if (largest === undefined || largest.length === 0) break;
    facts = withRows(facts, (rows) => (rows === largest ? rows.slice(0, -1) : rows));
  }
  return facts;
}

function withRows(facts: PaperFacts, transformRows: (rows: readonly PaperRow[]) => readonly PaperRow[]): PaperFacts {
  const changedSections = sectionNames.map((name) => [name, { ...facts[name], rows: transformRows(facts[name].rows) }]);
  return { ...facts, ...Object.fromEntries(changedSections) };
}

function sizeOf(rows: readonly PaperRow[]): number {
  return encodeUtf8(rows.flat().join()).length + rows.length;
}

/** Shortens a text without separating a letter from its combining marks. @param maxBytes bytes of UTF-8 */
function shorten(text: string, maxBytes: number): string {
  if (encodeUtf8(text).length <= maxBytes) return text;
  let shortened = "";
  let length = encodeUtf8("…").length;
  for (const { segment } of new Intl.Segmenter().segment(text)) {
    length += encodeUtf8(segment).length;
    if (length > maxBytes) break;
    shortened += segment;
  }
  return `${shortened}…`;
}

/**
 * `DIR/notary.mark` summarizes data that the notary stores beside its log and that no entry covers: the issuers that it
 * enrolled, the number of final anchors, the newest cosigned size, the number of heads. The notary signs the file with
 * its own key, so that changes to that data in the databases can be detected. The file is deterministic CBOR (RFC 8949
 * §4.2.1): the data, and a signed statement with the data's hash. That statement is not registered in any log.
 */
import { readFile } from "node:fs/promises";
import {
  AttestryError,
  type CborMap,
  type CborValue,
  decodeCbor,
  encodeCbor,
  equalBytes,
  keyThumbprint,
  type PublicKey,
  parseStatement,
  sha256,
  thumbprintUri,
  verifySignature,
} from "@attestry/core";
import { checkJson, type Schema, v } from "@attestry/core/internal/schema";
import type { HeadRun } from "../log/head-run.ts";

/** Counts of what is stored beside the log. They only grow. */
export interface MarkCounts {
  /** Whether `notary.mark` has existed since the notary's first start, so that `issuers` is complete. */
  readonly isWhole: boolean;
  /** Final anchors and time stamps, by the name of their ledger or authority. */
  readonly anchors: ReadonlyMap<string, number>;
  /** Size of the newest stored checkpoint with cosignatures; 0 for none. */
  readonly cosigned: number;
  /** The latest run of consecutive heads that this notary signed. */
  readonly heads?: HeadRun | undefined;
}

export interface NotaryMark extends MarkCounts {
  /** The issuers that this notary enrolled, by id. */
  readonly issuers: ReadonlyMap<string, MarkedIssuer>;
  /** When each issuer that this notary has accepted was enrolled, by id; whole seconds of Unix time. */
  readonly enrolledAt: ReadonlyMap<string, number>;
}

export interface MarkedIssuer {
  /** `iss` of the statements; undefined for a root whose certificates may use any of their own names. */
  readonly issuer: string | undefined;
  readonly isRevoked: boolean;
}

export const markContentType = "application/vnd.attestry.mark+cbor";

/** Encodes the counts, for `notary.mark` and for the event of each administrative action. */
export function encodeCounts({ isWhole, anchors, cosigned, heads }: MarkCounts): CborMap {
  return new Map<string, CborValue>([
    ["whole", isWhole],
    ["anchors", new Map(anchors)],
    ["cosigned", cosigned],
    ...(heads === undefined ? [] : [["heads", [heads.from, heads.size, heads.count]] as [string, CborValue]]),
  ]);
}

const numbers = v.map(v.string(), v.number());
const members: Schema<unknown> = v.pipe(
  v.map(v.string(), v.unknown()),
  v.transform((map) => Object.fromEntries(map)),
);
const counts = v.object({
  whole: v.boolean(),
  anchors: numbers,
  cosigned: v.number(),
  heads: v.optional(v.tuple([v.number(), v.number(), v.number()])),
});
const enrollments = v.object({
  issuers: v.map(v.string(), v.tuple([v.nullable(v.string()), v.boolean()])),
  enrolled: v.optional(numbers, () => new Map()),
});

/** @throws FATAL_CORRUPT */
export function parseCounts(value: CborValue | undefined): MarkCounts {
  const { whole: isWhole, heads, ...rest } = checkJson(value, v.pipe(members, counts), damaged);
  return { isWhole, ...rest, ...(heads && { heads: { from: heads[0], size: heads[1], count: heads[2] } }) };
}

/** The data whose hash is in the signed statement. */
export function encodeMark(mark: NotaryMark): Uint8Array {
  const issuers = [...mark.issuers].map(([id, { issuer, isRevoked }]): [string, CborValue] => [
    id,
    [issuer ?? null, isRevoked],
  ]);
  return encodeCbor(
    new Map<string, CborValue>([
      ...(encodeCounts(mark) as Map<string, CborValue>),
      ["issuers", new Map(issuers)],
      ["enrolled", new Map(mark.enrolledAt)],
    ]),
  );
}

export function encodeMarkFile(note: Uint8Array, statement: Uint8Array): Uint8Array {
  return encodeCbor([note, statement]);
}

/**
 * Reads the mark; undefined when the file does not exist.
 * @param keys the notary's own keys, including earlier ones
 * @throws FATAL_CORRUPT when it is damaged, VERIFY_SIGNATURE when none of the keys signed it, UNAVAILABLE_STORAGE
 */
export async function readNotaryMark(path: string, keys: readonly PublicKey[]): Promise<NotaryMark | undefined> {
  let bytes: Uint8Array;
  try {
    bytes = await readFile(path);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw new AttestryError("UNAVAILABLE_STORAGE", `${path} cannot be read.`, { cause });
  }
  const file = decodeCbor(bytes, { code: "FATAL_CORRUPT" });
  const [note, signed] = Array.isArray(file) ? file : [];
  if (!(note instanceof Uint8Array) || !(signed instanceof Uint8Array)) throw damaged();
  await checkSigned(note, signed, keys);
  return parseNote(note);
}

async function checkSigned(note: Uint8Array, signed: Uint8Array, keys: readonly PublicKey[]): Promise<void> {
  const statement = parseStatement(signed);
  const key = keys.find((own) => thumbprintUri(keyThumbprint(own)) === statement.issuer);
  const isSigned =
    key !== undefined &&
    key.algorithm === statement.algorithm &&
    statement.contentType === markContentType &&
    equalBytes(statement.digest, sha256(note)) &&
    (await verifySignature(key, statement.toBeSigned, statement.signature));
  if (!isSigned) throw new AttestryError("VERIFY_SIGNATURE", "notary.mark is not signed by the notary's own key.");
}

function parseNote(note: Uint8Array): NotaryMark {
  const value = decodeCbor(note, { code: "FATAL_CORRUPT" });
  const { issuers, enrolled } = checkJson(value, v.pipe(members, enrollments), damaged);
  const marked = [...issuers].map(
    ([id, [issuer, isRevoked]]) => [id, { issuer: issuer ?? undefined, isRevoked }] as const,
  );
  return { ...parseCounts(value), issuers: new Map(marked), enrolledAt: enrolled };
}

function damaged(): AttestryError {
  return new AttestryError("FATAL_CORRUPT", "notary.mark is damaged.");
}

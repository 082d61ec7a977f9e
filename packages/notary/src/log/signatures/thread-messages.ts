/** Messages to and from the threads: one CBOR item for many statements, whose buffer is transferred and not copied. */
import {
  AttestryError,
  type CborValue,
  decodeCbor,
  type ErrorCode,
  encodeCbor,
  encodeHex,
  type PublicKey,
  publicKey,
  type Statement,
} from "@attestry/core/statement";
import type { StatementCheckResult } from "./check-statement.ts";

export type KnownKeyEntry = readonly [thumbprint: Uint8Array, key: PublicKey];

/** Statements to check, and keys that the thread does not know yet. */
export interface CheckJob {
  readonly keys: readonly KnownKeyEntry[];
  readonly statements: readonly Uint8Array[];
}

export function encodeCheckJob({ keys, statements }: CheckJob): Uint8Array<ArrayBuffer> {
  const encodedKeys = keys.map(([thumbprint, { algorithm, bytes }]): CborValue => [thumbprint, algorithm, bytes]);
  return encode([encodedKeys, [...statements]]);
}

/** The statements in the result are views of `message`. */
export function decodeCheckJob(message: Uint8Array): CheckJob {
  const [keys, statements] = decodeCbor(message) as [[Uint8Array, PublicKey["algorithm"], Uint8Array][], Uint8Array[]];
  return { keys: keys.map(([thumbprint, algorithm, bytes]) => [thumbprint, publicKey(algorithm, bytes)]), statements };
}

export function encodeCheckResults(results: readonly StatementCheckResult[]): Uint8Array<ArrayBuffer> {
  const signers = new Map<string, MessageSigner>();
  const rows = results.map((result): CborValue => {
    if ("error" in result) return [result.error.code, result.error.message];
    const {
      entry,
      leafHash,
      issuedAt,
      lookUpKeys,
      issuer,
      algorithm,
      key,
      chainId,
      isSigned = null,
      isReserved = false,
      namesOtherFile,
    } = result;
    const id = `${algorithm} ${key.kind} ${encodeHex(key.thumbprint)} ${issuer}`;
    const signer = signers.get(id) ?? { position: signers.size, issuer, algorithm, key };
    signers.set(id, signer);
    return [entry, leafHash, issuedAt, lookUpKeys, signer.position, chainId, isSigned, isReserved, namesOtherFile];
  });
  const signerRows = [...signers.values()].map(({ issuer, algorithm, key }): CborValue => {
    return [issuer, algorithm, key.kind, key.thumbprint];
  });
  return encode([signerRows, rows]);
}

/** Byte strings in the result are views of `message`. */
export function decodeCheckResults(message: Uint8Array): StatementCheckResult[] {
  const [signerRows, rows] = decodeCbor(message) as [SignerRow[], (RefusalRow | StatementRow)[]];
  const signers = signerRows.map(([issuer, algorithm, kind, thumbprint]) => ({
    issuer,
    algorithm,
    key: { kind, thumbprint },
  }));
  return rows.map((row): StatementCheckResult => {
    if (row.length === 2) return { error: new AttestryError(row[0], row[1]) };
    const [entry, leafHash, issuedAt, lookUpKeys, position, chainId, isSigned, isReserved, namesOtherFile] = row;
    const { issuer, algorithm, key } = signers[position] as Omit<MessageSigner, "position">;
    const checked = {
      entry,
      leafHash,
      issuedAt,
      lookUpKeys,
      issuer,
      algorithm,
      key,
      chainId,
      isSigned: isSigned ?? undefined,
      namesOtherFile,
    };
    return isReserved ? { ...checked, isReserved } : checked;
  });
}

/**
 * A signer of a message's statements. There are few, so each is written once, and statements refer to its `position`.
 */
interface MessageSigner extends Pick<Statement, "issuer" | "algorithm" | "key"> {
  readonly position: number;
}

type SignerRow = [
  issuer: string,
  algorithm: Statement["algorithm"],
  kind: Statement["key"]["kind"],
  thumbprint: Uint8Array,
];
type RefusalRow = [code: ErrorCode, message: string];
type StatementRow = [
  entry: Uint8Array,
  leafHash: Uint8Array,
  issuedAt: number,
  keys: Uint8Array,
  signer: number,
  chainId: string,
  isSigned: boolean | null,
  isOwned: boolean,
  namesOtherFile: boolean,
];

function encode(value: CborValue): Uint8Array<ArrayBuffer> {
  return encodeCbor(value) as Uint8Array<ArrayBuffer>; // a copy, so that its buffer can be transferred
}

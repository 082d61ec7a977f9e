/** The parts of a statement's protected header that signing tools write in several forms (RFC 9943 §6.1). */
import { asArray, asBytes, asInteger, asText, type CborMap, type CborValue, Float } from "../cose/cbor.ts";
import { critLabel, parseSign1, type Sign1 } from "../cose/sign1.ts";
import { sha256 } from "../crypto/index.ts";
import { AttestryError, type ErrorCode } from "../errors.ts";
import { findUnknownCritical, type UnknownFeature } from "../unknown-feature.ts";
import { headerLabels, sha256Algorithm } from "./header-labels.ts";

const code = "MALFORMED_STATEMENT";

const understoodLabels: ReadonlySet<unknown> = new Set([
  headerLabels.alg,
  headerLabels.kid,
  headerLabels.cwtClaims,
  headerLabels.x5chain,
  headerLabels.x5t,
  headerLabels.payloadHashAlg,
  headerLabels.preimageContentType,
  headerLabels.relation,
  headerLabels.after,
  headerLabels.extract,
  headerLabels.hidden,
  headerLabels.recording,
  headerLabels.frames,
  headerLabels.redaction,
]);

/**
 * Parses the COSE_Sign1 of a statement or proof file. Its `crit` header may list only headers that the verifier
 * understands.
 */
export function parseStatementEnvelope(bytes: Uint8Array, errorCode: ErrorCode = code): Sign1 {
  return parseSign1(bytes, errorCode, { understood: understoodLabels });
}

/** As `parseStatementEnvelope`, for a verifier: it leaves unknown critical headers to `findUnknownHeader`. */
export function readStatementEnvelope(bytes: Uint8Array, errorCode: ErrorCode = code): Sign1 {
  return parseSign1(bytes, errorCode, { understood: "deferred" });
}

export function findUnknownHeader(header: CborMap): UnknownFeature | undefined {
  return findUnknownCritical("statement", header.get(critLabel), (label) => understoodLabels.has(label));
}

/** How the signed header names the key. */
export interface KeyReference {
  /** By its COSE key thumbprint (RFC 9679), or by the SHA-256 of its certificate (RFC 9360). */
  readonly kind: "kid" | "x5t";
  readonly thumbprint: Uint8Array;
}

/**
 * The certificates of the signed header (RFC 9360 §2); undefined without an x5chain. A malformed x5chain yields no
 * certificates instead of an error, because logs may hold such entries and they must stay readable.
 */
export function parseSignedChain(header: CborMap): Uint8Array[] | undefined {
  const value = header.get(headerLabels.x5chain);
  if (value === undefined) return undefined;
  const items = Array.isArray(value) ? value : [value];
  return items.every((item) => item instanceof Uint8Array) ? items : [];
}

/**
 * @param leafCertificate the first certificate of the signed header.
 * @throws MALFORMED_STATEMENT
 */
export function parseKeyReference(header: CborMap, leafCertificate: Uint8Array | undefined): KeyReference {
  const kid = header.get(headerLabels.kid);
  const x5t = header.get(headerLabels.x5t);
  if (leafCertificate === undefined && (kid === undefined) === (x5t === undefined))
    throw new AttestryError(code, "The signed header needs an x5chain, or else a kid or an x5t, and not both.");
  if (x5t !== undefined) {
    const [algorithm, hash, ...rest] = asArray(x5t, "The x5t", code);
    if (algorithm !== sha256Algorithm || rest.length > 0)
      throw new AttestryError(code, "The x5t is not a SHA-256 hash.");
    return { kind: "x5t", thumbprint: asBytes(hash, "The x5t's hash", code, 32) };
  }
  // Beside certificates, a kid that is not a key thumbprint is only a hint (RFC 9052 §3.1).
  const isThumbprint = kid instanceof Uint8Array && kid.length === 32;
  if (leafCertificate !== undefined && !isThumbprint) return { kind: "x5t", thumbprint: sha256(leafCertificate) };
  return { kind: "kid", thumbprint: asBytes(kid, "The kid", code, 32) };
}

/** Whole seconds of a NumericDate, which may have a fraction (RFC 8392 §2). @throws MALFORMED_STATEMENT */
export function parseIssuedAt(value: CborValue | undefined): number | undefined {
  if (value === undefined) return undefined;
  const seconds = value instanceof Float ? Math.floor(value.float) : value;
  return asInteger(Number.isSafeInteger(seconds) ? seconds : undefined, "The time (iat)", code);
}

/** The numbers from IANA's "CoAP Content-Formats" that stand for media types of files. */
const contentFormats: Readonly<Record<number, string>> = {
  0: "text/plain; charset=utf-8",
  21: "image/gif",
  22: "image/jpeg",
  23: "image/png",
  41: "application/xml",
  42: "application/octet-stream",
  50: "application/json",
  60: "application/cbor",
  258: "application/swid+cbor",
  30000: "image/svg+xml",
};

/** The file's media type, given as text or by number (RFC 9995); undefined for an unknown number. @throws MALFORMED_STATEMENT */
export function parseContentType(value: CborValue | undefined): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value === "number" && value >= 0) return contentFormats[value];
  return asText(value, "The file's content type", code);
}

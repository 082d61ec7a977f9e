/**
 * The signed statement about a file: a SCITT Signed Statement (RFC 9943 §6) whose payload is the file's SHA-256 hash
 * (COSE Hash Envelope, RFC 9995), with the issuer, the subject and the time as CWT claims (RFC 9597), signed by the
 * issuer. The log holds it with its unprotected header emptied: that is the entry.
 */
import { encodeBase64Url } from "../bytes.ts";
import { asArray, asBytes, asInteger, asMap, asText, type CborMap, type CborValue, encodeCbor } from "../cose/cbor.ts";
import { algorithmFromCose, coseAlgorithm, keyThumbprint } from "../cose/key.ts";
import { encodeSign1, type Sign1, sigStructure } from "../cose/sign1.ts";
import { type Algorithm, type Signer, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { type QuotedCheckpoint, quotedFromCbor, quotedToCbor } from "../note/quoted.ts";
import { checkRecordingHead, type RecordingHead, recordingHeadFromCbor } from "../recording/head.ts";
import { type Redaction, redactionFromCbor, redactionToCbor } from "../recording/redaction.ts";
import { isAllSeen } from "../unseen.ts";
import { type Evidence, encodeEvidence } from "./evidence.ts";
import { encodeFacts, parseFacts, parseFurtherSubjects, type StatedFact } from "./facts.ts";
import { claim, label, sha256Algorithm } from "./labels.ts";
import { encodeMapRootClaim, type MapRootClaim, parseMapRootClaim } from "./map-root.ts";
import {
  type KeyName,
  parseContentType,
  parseEnvelope,
  parseIssuedAt,
  parseKeyName,
  parseSignedChain,
} from "./signed-header.ts";

export type { QuotedCheckpoint } from "../note/quoted.ts";

/** What an issuer says of a file. */
export interface StatementClaims {
  /** CWT `iss`: a URI of the issuer; 1 to 8,192 characters. */
  readonly issuer: string;
  /** CWT `sub`: an opaque record number, never personal data; 1 to 512 characters. */
  readonly subject: string;
  /** CWT `iat`: whole seconds since 1970 by the issuer's clock. */
  readonly issuedAt: number;
  /** SHA-256 of the file: 32 bytes. */
  readonly digest: Uint8Array;
  /** Media type of the file (RFC 9995 label 259). */
  readonly contentType?: string;
  /** What this statement does to an earlier one. */
  readonly relation?: Relation;
  /** A checkpoint that the issuer had seen: nobody knows a root hash before its tree exists, so it was signed after that. */
  readonly after?: QuotedCheckpoint;
  /** The record that the file is an extract of, for extracts from a register. */
  readonly extract?: ExtractedRecord;
  /** For a recording: the tree of its segments (`recording/`). */
  readonly recording?: RecordingHead;
  /** For a recording that is a video: the tree of its frames (`frames/`). */
  readonly frames?: RecordingHead;
  /** For a redacted file: the recording that it was made from, and why. */
  readonly redaction?: Redaction;
  /** For an event: what it adds to the map of current state (`map/`). */
  readonly facts?: readonly StatedFact[];
  /** For an event: further subjects that the map lists it under. */
  readonly also?: readonly string[];
  /** For the log's own statement of its map's root. */
  readonly mapRoot?: MapRootClaim;
}

/** A record as an extract has it; the history beside the statement must lead to it. */
export interface ExtractedRecord {
  /** "land"; 1 to 512 characters. */
  readonly register: string;
  /** The record's number; 1 to 512 characters. */
  readonly record: string;
  /** At least 1. */
  readonly version: number;
  /** SHA-256 of the last registered step: 32 bytes. */
  readonly step: Uint8Array;
}

/** A later statement that replaces or takes back an earlier one. */
export interface Relation {
  readonly kind: "supersedes" | "revokes";
  /** Leaf hash of the earlier entry: 32 bytes. */
  readonly target: Uint8Array;
  /** Why, for people; 1 to 512 characters, no personal data. */
  readonly reason: string;
}

/** The claims of a statement that any tool may have signed. */
interface ParsedClaims extends Omit<StatementClaims, "issuedAt"> {
  /** CWT `iat`, in whole seconds; undefined when the issuer states no time. */
  readonly issuedAt: number | undefined;
}

export interface Statement extends ParsedClaims {
  /** COSE_Sign1 with its unprotected header emptied: the log's entry. */
  readonly entry: Uint8Array;
  readonly algorithm: Exclude<Algorithm, "ML-DSA-44">;
  readonly key: KeyName;
  /** The issuer's certificates (DER), where they are in the signed header and not beside it. */
  readonly signedChain?: readonly Uint8Array[] | undefined;
  readonly toBeSigned: Uint8Array;
  readonly signature: Uint8Array;
  /** The unsigned header; `parseEvidence` reads the key or chain from it. */
  readonly unprotected: CborMap;
}

/** An entry bundle gives each entry a 16-bit length (C2SP tlog-tiles). */
export const maxEntryLength = 65_535;
const maxText = 512;
/** RFC 9943 §6. */
const maxIssuer = 8192;
/** The subject of a file that has no record number: its hash, as RFC 6920 names it. */
export function defaultSubject(digest: Uint8Array): string {
  return `ni:///sha-256;${encodeBase64Url(digest)}`;
}

/**
 * Signs a statement; the result carries the key or the chain beside it.
 * @throws MALFORMED_STATEMENT when a claim is out of bounds
 */
export async function signStatement(
  claims: StatementClaims,
  signer: Signer,
  options: { readonly chain?: readonly Uint8Array[] } = {},
): Promise<Uint8Array> {
  checkClaims(claims);
  const { algorithm } = signer.publicKey;
  if (algorithm === "ML-DSA-44")
    throw new AttestryError("VERIFY_ALGORITHM", "Statements are signed with ES256, ES384, EdDSA or RSA.");
  const leaf = options.chain?.[0];
  const header: CborMap = new Map<number | string, CborValue>([
    [label.alg, coseAlgorithm[algorithm]],
    [
      label.cwtClaims,
      new Map<number, CborValue>([
        [claim.iss, claims.issuer],
        [claim.sub, claims.subject],
        [claim.iat, claims.issuedAt],
      ]),
    ],
    [label.payloadHashAlg, sha256Algorithm],
  ]);
  if (leaf === undefined) header.set(label.kid, keyThumbprint(signer.publicKey));
  else header.set(label.x5t, [sha256Algorithm, sha256(leaf)]); // RFC 9360 §2: over the DER bytes
  if (claims.contentType !== undefined) header.set(label.preimageContentType, claims.contentType);
  if (claims.relation !== undefined) {
    header.set(label.relation, [claims.relation.kind, claims.relation.target, claims.relation.reason]);
  }
  if (claims.extract !== undefined) {
    const { register, record, version, step } = claims.extract;
    header.set(label.extract, [register, record, version, step]);
  }
  if (claims.after !== undefined) header.set(label.after, quotedToCbor(claims.after));
  if (claims.recording !== undefined) header.set(label.recording, [claims.recording.size, claims.recording.rootHash]);
  if (claims.frames !== undefined) header.set(label.frames, [claims.frames.size, claims.frames.rootHash]);
  if (claims.redaction !== undefined) header.set(label.redaction, redactionToCbor(claims.redaction));
  if (claims.facts !== undefined) header.set(label.facts, encodeFacts(claims.facts));
  if (claims.also !== undefined) header.set(label.also, [...claims.also]);
  if (claims.mapRoot !== undefined) header.set(label.mapRoot, encodeMapRootClaim(claims.mapRoot));
  const protectedBytes = encodeCbor(header);
  const signature = await signer.sign(sigStructure(protectedBytes, claims.digest));
  const evidence: Evidence = options.chain === undefined ? { coseKey: signer.publicKey } : { chain: options.chain };
  return encodeSign1({ protectedBytes, unprotected: encodeEvidence(evidence), payload: claims.digest, signature });
}

/** Encodes the statement with the given map as its whole unprotected header. */
export function withUnprotected(statement: Statement, unprotected: CborMap): Uint8Array {
  const { protectedBytes, payload, signature } = parseEnvelope(statement.entry);
  return encodeSign1({ protectedBytes, unprotected, payload, signature });
}

/**
 * Reads a signed statement strictly; checks no signature. Unknown headers are allowed: they are signed, and the log
 * stores them.
 * @throws MALFORMED_STATEMENT, MALFORMED_KEY, VERIFY_ALGORITHM
 */
export function parseStatement(bytes: Uint8Array): Statement {
  return statementFromSign1(parseEnvelope(bytes));
}

/** Reads a statement strictly, like `parseStatement`, from a COSE_Sign1 message that is already parsed. */
export function statementFromSign1(sign1: Sign1): Statement {
  const { protectedBytes, protectedHeader: header, unprotected, payload, signature } = sign1;
  const code = "MALFORMED_STATEMENT";
  const entry = encodeSign1({ protectedBytes, unprotected: new Map(), payload, signature });
  if (entry.length > maxEntryLength)
    throw new AttestryError("POLICY_TOO_LARGE", `An entry has at most ${maxEntryLength} bytes.`);
  if (header.get(label.payloadHashAlg) !== sha256Algorithm) {
    throw new AttestryError(code, "The statement is not a SHA-256 hash envelope (RFC 9995).");
  }
  // RFC 9995: label 3 would describe the hash, not the file, and is not allowed beside 258.
  if (header.has(label.contentType)) throw new AttestryError(code, "A hash envelope has no content type (label 3).");
  const digest = asBytes(payload, "The payload", code, 32);
  const cwt = asMap(header.get(label.cwtClaims), "The CWT claims", code);
  // RFC 8392 §3.1.4, §3.1.5: a verifier must enforce these claims, but a proof has to stay valid for decades.
  if (cwt.has(claim.exp) || cwt.has(claim.nbf))
    throw new AttestryError(code, "A statement must not have exp or nbf claims: it does not expire.");
  const contentType = parseContentType(header.get(label.preimageContentType));
  const relation = header.get(label.relation);
  const after = header.get(label.after);
  const extract = header.get(label.extract);
  const recording = header.get(label.recording);
  const [frames, redaction] = [header.get(label.frames), header.get(label.redaction)];
  const facts = parseFacts(header.get(label.facts));
  const also = parseFurtherSubjects(header.get(label.also));
  const mapRoot = parseMapRootClaim(header.get(label.mapRoot));
  const issuedAt = parseIssuedAt(cwt.get(claim.iat));
  if (issuedAt === undefined && (relation ?? extract ?? recording) !== undefined)
    throw new AttestryError(code, "A replacement, revocation, extract or recording needs a time (iat).");
  const claims: ParsedClaims = {
    issuer: asText(cwt.get(claim.iss), "The issuer (iss)", code),
    subject: asText(cwt.get(claim.sub), "The subject (sub)", code),
    issuedAt,
    digest,
    ...(contentType === undefined ? {} : { contentType }),
    ...(relation === undefined ? {} : { relation: parseRelation(relation) }),
    ...(extract === undefined ? {} : { extract: parseExtract(extract) }),
    ...(after === undefined ? {} : { after: quotedFromCbor(after, code) }),
    ...(recording === undefined ? {} : { recording: recordingHeadFromCbor(recording, code) }),
    ...(frames === undefined ? {} : { frames: recordingHeadFromCbor(frames, code) }),
    ...(redaction === undefined ? {} : { redaction: redactionFromCbor(redaction) }),
    ...(facts === undefined ? {} : { facts }),
    ...(also === undefined ? {} : { also }),
    ...(mapRoot === undefined ? {} : { mapRoot }),
  };
  checkClaims(claims);
  const signedChain = parseSignedChain(header);
  return {
    ...claims,
    entry,
    algorithm: algorithmFromCose(header.get(label.alg)),
    key: parseKeyName(header, signedChain?.[0]),
    signedChain,
    toBeSigned: sigStructure(protectedBytes, digest),
    signature,
    unprotected,
  };
}

function parseRelation(value: CborValue): Relation {
  const code = "MALFORMED_STATEMENT";
  const [kind, target, reason, ...more] = asArray(value, "The relation", code);
  if ((kind !== "supersedes" && kind !== "revokes") || more.length > 0) {
    throw new AttestryError(code, "A relation is [supersedes or revokes, leaf hash, reason].");
  }
  return {
    kind,
    target: asBytes(target, "The relation's target", code, 32),
    reason: asText(reason, "The relation's reason", code),
  };
}

function parseExtract(value: CborValue): ExtractedRecord {
  const code = "MALFORMED_STATEMENT";
  const [register, record, version, step, ...more] = asArray(value, "The extract", code);
  if (more.length > 0) throw new AttestryError(code, "An extract is [register, record, version, step].");
  return {
    register: asText(register, "The extract's register", code),
    record: asText(record, "The extract's record", code),
    version: asInteger(version, "The extract's version", code, 1),
    step: asBytes(step, "The extract's last step", code, 32),
  };
}

/**
 * Variation selectors choose the form of a character, which names in Japanese registers need (UTS #37). They are not
 * allowed in names that identify a key or an issuer.
 */
const variants = /\p{Variation_Selector}/gu;

/** @throws MALFORMED_STATEMENT */
export function checkClaims(claims: ParsedClaims): void {
  checkText("issuer", claims.issuer, undefined, maxIssuer);
  checkText("subject", claims.subject, variants);
  if (claims.contentType !== undefined) checkText("contentType", claims.contentType);
  if (claims.relation !== undefined) checkText("reason", claims.relation.reason, variants);
  if (claims.after !== undefined) checkText("quoted origin", claims.after.origin);
  if (claims.extract !== undefined) checkText("extract's record", claims.extract.record, variants);
  if (claims.digest.length !== 32) throw new AttestryError("MALFORMED_STATEMENT", "The digest must have 32 bytes.");
  if (claims.relation !== undefined && claims.relation.target.length !== 32) {
    throw new AttestryError("MALFORMED_STATEMENT", "The relation's target must be a leaf hash of 32 bytes.");
  }
  if (claims.recording !== undefined) checkRecordingHead(claims.recording);
  if (claims.frames !== undefined) checkRecordingHead(claims.frames);
  if (claims.redaction !== undefined) checkText("subject", claims.redaction.subject, variants);
  if (claims.redaction?.reason !== undefined) checkText("reason", claims.redaction.reason, variants);
  if (claims.after === undefined) return;
  if (!Number.isSafeInteger(claims.after.size) || claims.after.size < 1)
    throw new AttestryError("MALFORMED_STATEMENT", "A quoted checkpoint is of a tree of at least one entry.");
  if (claims.after.rootHash.length !== 32)
    throw new AttestryError("MALFORMED_STATEMENT", "A quoted checkpoint's root hash must have 32 bytes.");
}

/** Whether a statement can have that subject. */
export function isSubject(text: string): boolean {
  return isSignable(text, variants, maxText);
}

/** A lone surrogate is refused too: it would be signed as U+FFFD. */
function isSignable(text: string, allowed: RegExp | undefined, most: number): boolean {
  const fits = text.length > 0 && text.length <= most;
  return fits && (isAllSeen(text) || (allowed !== undefined && isAllSeen(text.replaceAll(allowed, ""))));
}

/** @param allowed invisible characters that it may contain */
function checkText(name: string, text: string, allowed?: RegExp, most = maxText): void {
  if (isSignable(text, allowed, most)) return;
  throw new AttestryError(
    "MALFORMED_STATEMENT",
    `The ${name} must have 1 to ${most} characters, without control or invisible characters.`,
  );
}

/**
 * The signed statement about a file: a SCITT Signed Statement (RFC 9943 §6) whose payload is the file's SHA-256 hash
 * (COSE Hash Envelope, RFC 9995), with the issuer, the subject and the time as CWT claims (RFC 9597), signed by the
 * issuer. The log holds it with its unprotected header emptied: that is the entry.
 */
import { encodeBase64Url } from "../bytes.ts";
import { asBytes, asMap, asText, type CborMap, type CborValue, encodeCbor } from "../cose/cbor.ts";
import { algorithmFromCose, coseAlgorithm, keyThumbprint } from "../cose/cose-key.ts";
import { critLabel, encodeSign1, type Sign1, sigStructure } from "../cose/sign1.ts";
import { type Algorithm, type Signer, sha256 } from "../crypto/index.ts";
import { AttestryError } from "../errors.ts";
import { quotedCheckpointFromCbor, quotedCheckpointToCbor } from "../note/quoted-checkpoint.ts";
import { recordingHeadFromCbor } from "../recording/recording-head.ts";
import { redactionFromCbor, redactionToCbor } from "../recording/redaction.ts";
import { editsFromCbor, editsToCbor } from "../recording/redaction-edits.ts";
import { encodingToCbor, recipeFromCbor, recipeToCbor } from "../recording/redaction-recipe.ts";
import { findExtraItems, parseUnproven, type UnknownFeature } from "../unknown-feature.ts";
import { closedSubject, cwtClaimKeys, headerLabels, sha256Algorithm } from "./header-labels.ts";
import { encodeMapRootClaim, mapRootItemCount, parseMapRootClaim } from "./map-root.ts";
import {
  findUnknownHeader,
  type KeyReference,
  parseContentType,
  parseIssuedAt,
  parseKeyReference,
  parseSignedChain,
  parseStatementEnvelope,
  readStatementEnvelope,
} from "./signed-header.ts";
import { encodeFacts, parseAdditionalSubjects, parseFacts } from "./stated-facts.ts";
import { checkClaims, type ParsedClaims, parseExtract, parseRelation } from "./statement-claims.ts";
import { type Evidence, encodeEvidence } from "./statement-evidence.ts";

export interface Statement extends ParsedClaims {
  /** COSE_Sign1 with its unprotected header emptied: the log's entry. */
  readonly entry: Uint8Array;
  readonly algorithm: Exclude<Algorithm, "ML-DSA-44">;
  readonly key: KeyReference;
  /** The issuer's certificates (DER), if they are in the signed header instead of the unprotected one. */
  readonly signedChain?: readonly Uint8Array[] | undefined;
  readonly toBeSigned: Uint8Array;
  readonly signature: Uint8Array;
  /** The unsigned header; `parseEvidence` reads the key or chain from it. */
  readonly unprotected: CborMap;
  /**
   * Set only in a proof file: a feature of the statement that this version does not know. The statement's claims may
   * then be incomplete.
   */
  readonly unknownFeature?: UnknownFeature | undefined;
}

/** An entry bundle gives each entry a 16-bit length (C2SP tlog-tiles). */
const maxEntryLength = 65_535;

/** The subject of a file that has no record number: its hash, as RFC 6920 names it. */
export function defaultSubject(digest: Uint8Array): string {
  return `ni:///sha-256;${encodeBase64Url(digest)}`;
}

/**
 * Signs a statement; the key or the certificate chain goes into its unprotected header.
 * @throws MALFORMED_STATEMENT when a claim is out of bounds
 */
export async function signStatement(
  claims: ParsedClaims,
  signer: Signer,
  options: { readonly chain?: readonly Uint8Array[] } = {},
): Promise<Uint8Array> {
  checkClaims(claims);
  const { algorithm } = signer.publicKey;
  if (algorithm === "ML-DSA-44")
    throw new AttestryError("VERIFY_ALGORITHM", "Statements are signed with ES256, ES384, EdDSA or RSA.");
  const leafCertificate = options.chain?.[0];
  const cwt = new Map<number, CborValue>([[cwtClaimKeys.iss, claims.issuer]]);
  if (claims.hidden === undefined) cwt.set(cwtClaimKeys.sub, claims.subject);
  if (claims.issuedAt !== undefined) cwt.set(cwtClaimKeys.iat, claims.issuedAt);
  const header: CborMap = new Map<number | string, CborValue>([
    [headerLabels.alg, coseAlgorithm[algorithm]],
    [headerLabels.cwtClaims, cwt],
    [headerLabels.payloadHashAlg, sha256Algorithm],
  ]);
  if (leafCertificate === undefined) header.set(headerLabels.kid, keyThumbprint(signer.publicKey));
  else header.set(headerLabels.x5t, [sha256Algorithm, sha256(leafCertificate)]); // RFC 9360 §2: over the DER bytes
  if (claims.contentType !== undefined) header.set(headerLabels.preimageContentType, claims.contentType);
  if (claims.relation !== undefined) {
    header.set(headerLabels.relation, [claims.relation.kind, claims.relation.target, claims.relation.reason]);
  }
  if (claims.extract !== undefined) {
    const { register, record, version, step } = claims.extract;
    header.set(headerLabels.extract, [register, record, version, step]);
  }
  if (claims.hidden !== undefined) header.set(headerLabels.hidden, claims.hidden).set(critLabel, [headerLabels.hidden]);
  if (claims.after !== undefined) header.set(headerLabels.after, quotedCheckpointToCbor(claims.after));
  if (claims.recording !== undefined)
    header.set(headerLabels.recording, [claims.recording.size, claims.recording.rootHash]);
  if (claims.frames !== undefined) header.set(headerLabels.frames, [claims.frames.size, claims.frames.rootHash]);
  if (claims.redaction !== undefined) header.set(headerLabels.redaction, redactionToCbor(claims.redaction));
  if (claims.recipe !== undefined) header.set(headerLabels.recipe, recipeToCbor(claims.recipe));
  const encoding = claims.recipe && encodingToCbor(claims.recipe);
  if (encoding !== undefined) header.set(headerLabels.encoding, encoding);
  if (claims.recipe?.edits !== undefined) header.set(headerLabels.edits, editsToCbor(claims.recipe.edits));
  if (claims.request !== undefined) header.set(headerLabels.request, claims.request);
  if (claims.original !== undefined) header.set(headerLabels.original, claims.original);
  if (claims.isListed) header.set(headerLabels.listed, true);
  if (claims.facts !== undefined) header.set(headerLabels.facts, encodeFacts(claims.facts));
  if (claims.also !== undefined) header.set(headerLabels.also, [...claims.also]);
  if (claims.mapRoot !== undefined) header.set(headerLabels.mapRoot, encodeMapRootClaim(claims.mapRoot));
  if (claims.mapRoot?.revokedIssuers) header.set(headerLabels.revokedIssuers, claims.mapRoot.revokedIssuers);
  const protectedBytes = encodeCbor(header);
  const signature = await signer.sign(sigStructure(protectedBytes, claims.digest));
  const evidence: Evidence = options.chain === undefined ? { coseKey: signer.publicKey } : { chain: options.chain };
  return encodeSign1({ protectedBytes, unprotected: encodeEvidence(evidence), payload: claims.digest, signature });
}

/** Encodes the statement with the given map as its whole unprotected header. */
export function withUnprotected(statement: Statement, unprotected: CborMap): Uint8Array {
  const { protectedBytes, payload, signature } = readStatementEnvelope(statement.entry);
  return encodeSign1({ protectedBytes, unprotected, payload, signature });
}

/**
 * Reads a signed statement strictly; checks no signature. Unknown headers are allowed: they are signed, and the log
 * stores them.
 * @throws MALFORMED_STATEMENT, MALFORMED_KEY, VERIFY_ALGORITHM
 */
export function parseStatement(bytes: Uint8Array): Statement {
  return statementFromSign1(parseStatementEnvelope(bytes));
}

/**
 * Reads a statement for a verifier. Claims in a later version's form are not refused here, because the verifier must
 * first check whether the statement is proven. They are left out, and named in `unknownFeature`.
 * @throws as `parseStatement`, if not even the rest can be read
 */
export function readStatement(sign1: Sign1): Statement {
  const { value, unknownFeature } = parseUnproven("statement", () => statementFromSign1(sign1));
  const header = sign1.protectedHeader;
  const mapRoot = header.get(headerLabels.mapRoot);
  const feature =
    unknownFeature ??
    findUnknownHeader(header) ??
    (Array.isArray(mapRoot) ? findExtraItems("map root", mapRoot, mapRootItemCount) : undefined);
  if (value !== undefined && feature === undefined) return value;
  const knownHeader = new Map(header);
  if (value === undefined) for (const label of extensibleLabels) knownHeader.delete(label);
  if (Array.isArray(mapRoot)) knownHeader.set(headerLabels.mapRoot, mapRoot.slice(0, mapRootItemCount));
  return { ...statementFromSign1({ ...sign1, protectedHeader: knownHeader }), unknownFeature: feature };
}

/** The claims that no signature or hash check depends on. */
const extensibleLabels = [headerLabels.relation, headerLabels.extract, headerLabels.redaction, headerLabels.recipe];

/** Reads a statement strictly, like `parseStatement`, from a COSE_Sign1 message that is already parsed. */
export function statementFromSign1(sign1: Sign1): Statement {
  const { protectedBytes, protectedHeader: header, unprotected, payload, signature } = sign1;
  const code = "MALFORMED_STATEMENT";
  const entry = encodeSign1({ protectedBytes, unprotected: new Map(), payload, signature });
  if (entry.length > maxEntryLength)
    throw new AttestryError("POLICY_TOO_LARGE", `An entry has at most ${maxEntryLength} bytes.`);
  if (header.get(headerLabels.payloadHashAlg) !== sha256Algorithm) {
    throw new AttestryError(code, "The statement is not a SHA-256 hash envelope (RFC 9995).");
  }
  // RFC 9995: label 3 would describe the hash, not the file, and is not allowed beside 258.
  if (header.has(headerLabels.contentType))
    throw new AttestryError(code, "A hash envelope has no content type (label 3).");
  const digest = asBytes(payload, "The payload", code, 32);
  const cwt = asMap(header.get(headerLabels.cwtClaims), "The CWT claims", code);
  // RFC 8392 §3.1.4, §3.1.5: a verifier must enforce these claims, but a proof has to stay valid for decades.
  if (cwt.has(cwtClaimKeys.exp) || cwt.has(cwtClaimKeys.nbf))
    throw new AttestryError(code, "A statement must not have exp or nbf claims: it does not expire.");
  const contentType = parseContentType(header.get(headerLabels.preimageContentType));
  const relation = header.get(headerLabels.relation);
  const quotedCheckpoint = header.get(headerLabels.after);
  const extract = header.get(headerLabels.extract);
  const recording = header.get(headerLabels.recording);
  const frames = header.get(headerLabels.frames);
  const redaction = header.get(headerLabels.redaction);
  const recipe = header.get(headerLabels.recipe);
  const request = header.get(headerLabels.request);
  const original = header.get(headerLabels.original);
  const hidden = header.get(headerLabels.hidden);
  const facts = parseFacts(header.get(headerLabels.facts));
  const additionalSubjects = parseAdditionalSubjects(header.get(headerLabels.also));
  const mapRoot = parseMapRootClaim(header.get(headerLabels.mapRoot), header.get(headerLabels.revokedIssuers));
  const issuedAt = parseIssuedAt(cwt.get(cwtClaimKeys.iat));
  if (issuedAt === undefined && (relation ?? extract ?? recording) !== undefined)
    throw new AttestryError(code, "A replacement, revocation, extract or recording needs a time (iat).");
  // Assigned one by one: spreading objects here took a third of the time of parsing.
  const claims: { -readonly [Name in keyof ParsedClaims]: ParsedClaims[Name] } = {
    issuer: asText(cwt.get(cwtClaimKeys.iss), "The issuer (iss)", code),
    subject: asText(cwt.get(cwtClaimKeys.sub) ?? (hidden && closedSubject), "The subject (sub)", code),
    issuedAt,
    digest,
  };
  if (contentType !== undefined) claims.contentType = contentType;
  if (relation !== undefined) claims.relation = parseRelation(relation);
  if (extract !== undefined) claims.extract = parseExtract(extract);
  if (quotedCheckpoint !== undefined) claims.after = quotedCheckpointFromCbor(quotedCheckpoint, code);
  if (recording !== undefined) claims.recording = recordingHeadFromCbor(recording, code);
  if (frames !== undefined) claims.frames = recordingHeadFromCbor(frames, code);
  if (redaction !== undefined) claims.redaction = redactionFromCbor(redaction);
  if (recipe !== undefined) claims.recipe = recipeFromCbor(recipe, header.get(headerLabels.encoding));
  const edits = claims.recipe && header.get(headerLabels.edits);
  if (claims.recipe !== undefined && edits !== undefined)
    claims.recipe = { ...claims.recipe, edits: editsFromCbor(edits) };
  if (request instanceof Uint8Array) claims.request = request;
  if (hidden instanceof Uint8Array) claims.hidden = hidden;
  if (original instanceof Uint8Array && original.length === digest.length) claims.original = original;
  if (header.has(headerLabels.listed)) claims.isListed = true;
  if (facts !== undefined) claims.facts = facts;
  if (additionalSubjects !== undefined) claims.also = additionalSubjects;
  if (mapRoot !== undefined) claims.mapRoot = mapRoot;
  checkClaims(claims);
  const signedChain = parseSignedChain(header);
  return Object.assign(claims, {
    entry,
    algorithm: algorithmFromCose(header.get(headerLabels.alg)),
    key: parseKeyReference(header, signedChain?.[0]),
    signedChain,
    toBeSigned: sigStructure(protectedBytes, digest),
    signature,
    unprotected,
  });
}

/** A statement's claims about a file, and the bounds of each claim. `statement.ts` signs and reads them. */
import { asArray, asBytes, asInteger, asText, type CborValue } from "../cose/cbor.ts";
import { AttestryError } from "../errors.ts";
import type { QuotedCheckpoint } from "../note/quoted-checkpoint.ts";
import { checkRecordingHead, type RecordingHead } from "../recording/recording-head.ts";
import type { Redaction } from "../recording/redaction.ts";
import type { Recipe } from "../recording/redaction-recipe.ts";
import { isAllVisible } from "../text/invisible-characters.ts";
import type { MapRootClaim } from "./map-root.ts";
import type { StatedFact } from "./stated-facts.ts";

/** An issuer's claims about a file. */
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
  /** Set if this statement supersedes or revokes an earlier one. */
  readonly relation?: Relation;
  /**
   * A checkpoint that the issuer had seen. A root hash cannot be predicted, so the statement was signed after that
   * checkpoint was made.
   */
  readonly after?: QuotedCheckpoint;
  /** The record that the file is an extract of, for extracts from a register. */
  readonly extract?: ExtractedRecord;
  /** The SHA-256 of the opening of further claims (`hidden-claims.ts`). Absent once the claims are opened. */
  readonly hidden?: Uint8Array;
  /** For a recording: the tree of its segments (`recording/`). */
  readonly recording?: RecordingHead;
  /** For a recording that is a video: the tree of its frames (`frames/`). */
  readonly frames?: RecordingHead;
  /** For a redacted file: the recording that it was made from, and why. */
  readonly redaction?: Redaction;
  /** With `redaction`: what was covered, muted and cut. */
  readonly recipe?: Recipe;
  /** Set if a notary holds the key, and signed for a program. It identifies that program's request. */
  readonly request?: Uint8Array;
  /** For a PDF that `seal` gave a signature or a printed URL: the SHA-256 of the PDF before that. */
  readonly original?: Uint8Array;
  /** Set if a folder's manifest lists the file. */
  readonly isListed?: true;
  /** For an event: the facts that it adds to the map of current state (`map/`). */
  readonly facts?: readonly StatedFact[];
  /** For an event: further subjects that the map lists it under. */
  readonly also?: readonly string[];
  /** For the log's own statement of its map's root. */
  readonly mapRoot?: MapRootClaim;
}

/** The version of a record that an extract shows. The history in the proof file must lead to this version. */
export interface ExtractedRecord {
  /** The register's name, such as "land"; 1 to 512 characters. */
  readonly register: string;
  /** The record's number; 1 to 512 characters. */
  readonly record: string;
  /** At least 1. */
  readonly version: number;
  /** SHA-256 of the last registered step: 32 bytes. */
  readonly step: Uint8Array;
}

/** A later statement's link to the earlier one that it supersedes or revokes. */
export interface Relation {
  readonly kind: "supersedes" | "revokes";
  /** Leaf hash of the earlier entry: 32 bytes. */
  readonly target: Uint8Array;
  /** The reason, as readable text; 1 to 512 characters, no personal data. */
  readonly reason: string;
}

/** The claims of a statement that any tool may have signed. */
export interface ParsedClaims extends Omit<StatementClaims, "issuedAt"> {
  /** CWT `iat`, in whole seconds; undefined when the issuer states no time. */
  readonly issuedAt: number | undefined;
}

const maxTextLength = 512;
/** RFC 9943 §6. */
const maxIssuerLength = 8192;

export function parseRelation(value: CborValue): Relation {
  const code = "MALFORMED_STATEMENT";
  const [kind, target, reason, ...rest] = asArray(value, "The relation", code);
  if ((kind !== "supersedes" && kind !== "revokes") || rest.length > 0) {
    throw new AttestryError(code, "A relation is [supersedes or revokes, leaf hash, reason].");
  }
  return {
    kind,
    target: asBytes(target, "The relation's target", code, 32),
    reason: asText(reason, "The relation's reason", code),
  };
}

export function parseExtract(value: CborValue): ExtractedRecord {
  const code = "MALFORMED_STATEMENT";
  const [register, record, version, step, ...rest] = asArray(value, "The extract", code);
  if (rest.length > 0) throw new AttestryError(code, "An extract is [register, record, version, step].");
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
const variationSelectors = /\p{Variation_Selector}/gu;

/** @throws MALFORMED_STATEMENT */
export function checkClaims(claims: ParsedClaims): void {
  checkText("issuer", claims.issuer, undefined, maxIssuerLength);
  checkText("subject", claims.subject, variationSelectors);
  if (claims.contentType !== undefined) checkText("contentType", claims.contentType);
  if (claims.relation !== undefined) checkText("reason", claims.relation.reason, variationSelectors);
  if (claims.after !== undefined) checkText("quoted origin", claims.after.origin);
  if (claims.extract !== undefined) checkText("extract's record", claims.extract.record, variationSelectors);
  if (claims.digest.length !== 32) throw new AttestryError("MALFORMED_STATEMENT", "The digest must have 32 bytes.");
  if (claims.relation !== undefined && claims.relation.target.length !== 32) {
    throw new AttestryError("MALFORMED_STATEMENT", "The relation's target must be a leaf hash of 32 bytes.");
  }
  if (claims.recording !== undefined) checkRecordingHead(claims.recording);
  if (claims.frames !== undefined) checkRecordingHead(claims.frames);
  if (claims.redaction !== undefined) checkText("subject", claims.redaction.subject, variationSelectors);
  if (claims.redaction?.reason !== undefined) checkText("reason", claims.redaction.reason, variationSelectors);
  if (claims.recipe !== undefined && claims.redaction === undefined)
    throw new AttestryError("MALFORMED_STATEMENT", "A statement with a recipe names the recording that it is for.");
  if (claims.recipe !== undefined) checkRecipeTexts(claims.recipe);
  if (claims.after === undefined) return;
  if (!Number.isSafeInteger(claims.after.size) || claims.after.size < 1)
    throw new AttestryError("MALFORMED_STATEMENT", "A quoted checkpoint is of a tree of at least one entry.");
  if (claims.after.rootHash.length !== 32)
    throw new AttestryError("MALFORMED_STATEMENT", "A quoted checkpoint's root hash must have 32 bytes.");
}

/** @throws MALFORMED_STATEMENT */
export function checkRecipeTexts({ boxes, mutes, edits = [], by }: Recipe): void {
  for (const { reason } of [...boxes, ...mutes, ...edits]) checkText("reason", reason, variationSelectors);
  if (by !== undefined) checkText("redactor's name", by, variationSelectors);
}

/** Whether a statement can have that subject. */
export function isSubject(text: string): boolean {
  return isSignable(text, variationSelectors, maxTextLength);
}

/** A lone surrogate is refused too: it would be signed as U+FFFD. */
function isSignable(text: string, allowedInvisible: RegExp | undefined, maxLength: number): boolean {
  const fits = text.length > 0 && text.length <= maxLength;
  return (
    fits &&
    (isAllVisible(text) || (allowedInvisible !== undefined && isAllVisible(text.replaceAll(allowedInvisible, ""))))
  );
}

/** @param allowedInvisible invisible characters that it may contain */
function checkText(name: string, text: string, allowedInvisible?: RegExp, maxLength = maxTextLength): void {
  if (isSignable(text, allowedInvisible, maxLength)) return;
  throw new AttestryError(
    "MALFORMED_STATEMENT",
    `The ${name} must have 1 to ${maxLength} characters, without control or invisible characters.`,
  );
}

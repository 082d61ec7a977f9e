/** The report of a verification: the verdict, and every check with what it relies on. */

import type { QuotedCheckpoint } from "../note/quoted-checkpoint.ts";
import type { Redaction } from "../recording/redaction.ts";
import type { Recipe } from "../recording/redaction-recipe.ts";
import type { EndReason, PaperRecord } from "../statement/standing-marks.ts";
import type { Relation } from "../statement/statement-claims.ts";

/**
 * - `verified`: every check that the verdict needs passed
 * - `altered`: the proof is valid, but the file differs from the signed content
 * - `not_found`: the notary has no entry of this content (never from `verify()`, which works offline)
 * - `incomplete`: nothing is wrong, but something is missing; the checks say what
 * - `superseded`, `revoked`: proven, and then replaced or withdrawn by a later statement
 * - `issuer_revoked`: proven, but registered after its signer's enrollment was revoked (never from `verify()`)
 * - `untrusted`: the proof is consistent, but the log or the issuer is not trusted
 * - `invalid`: the proof is damaged, forged, or not a proof file
 */
export type Verdict =
  | "verified"
  | "altered"
  | "not_found"
  | "incomplete"
  | "superseded"
  | "revoked"
  | "issuer_revoked"
  | "untrusted"
  | "invalid";

export type CheckName =
  | "format"
  | "content"
  | "issuer_key"
  | "signature"
  | "inclusion"
  | "receipt"
  | "checkpoint"
  | "log"
  | "witnesses"
  | "issuer"
  | "time"
  | "not_before"
  | "anchors"
  | "time_stamps"
  | "renewal"
  | "register"
  | "authority"
  | "evidence"
  | "source"
  | "credential"
  | "status"
  | "later";

/** The result of one check. `unknown` never counts as a pass. */
export interface Check {
  readonly name: CheckName;
  readonly status: "pass" | "fail" | "unknown";
  /** The finding, as a readable sentence. */
  readonly detail: string;
  /** What the result relies on: "mathematics", "the trust file", "the log's own clock". */
  readonly trust: string;
  /** The values that `detail` mentions, such as a block number or tree size, for programs that write their own text. */
  readonly facts?: Readonly<Record<string, string | number>>;
  /**
   * For a failed check: its error code and, in `evidence`, the error's data for an expert to inspect. An unknown check
   * has the code UNSUPPORTED_FORMAT if a newer verifier is needed.
   */
  readonly code?: string;
  readonly evidence?: Readonly<Record<string, unknown>>;
}

/** A bound on when the statement was signed or existed. */
export interface TimeBound {
  /** Whole seconds since 1970. */
  readonly time: number;
  /** The source of this time, such as "witness example.org/w1" or "the log's own clock". */
  readonly basis: string;
  /** The kind of clock. With `names`, this is the machine-readable form of `basis`. */
  readonly source: "log" | "witnesses" | "ledger" | "authority";
  readonly names: readonly string[];
  /**
   * Whether that clock is independent of the log's operator. A trust file that does not say who runs its witnesses,
   * ledgers and authorities is taken to name only independent ones.
   */
  readonly independent: boolean;
  /** The other organizations that signed this time, if the trust file names them. */
  readonly organizations?: readonly string[];
}

/** Organizations other than the agency that confirm an entry, as witnesses, on a ledger or by a time stamp. */
export interface Confirmation {
  readonly organizations: readonly string[];
  /** Whole seconds since 1970. */
  readonly since: number;
  /** Set for time stamp authorities. A witness or a ledger also confirms that the log has one history. */
  readonly isTimeOnly?: true;
  /** Set if they confirm that the register's ledger has an extract's record. That says nothing of the extract's own time. */
  readonly isOfRecord?: true;
}

/** The claimed time beside the first independent one. Both are whole seconds since 1970. */
export interface LateConfirmation {
  /** The earlier of the signer's claim and the log's own time. */
  readonly claimedAt: number;
  readonly confirmedAt: number;
  /** Other organizations whose witnesses confirm the claimed time, but are fewer than the trust file's quorum. */
  readonly timelyWitnesses?: readonly string[];
}

/** A proven later statement that supersedes or revokes the verified one. */
export interface LaterStatement {
  readonly kind: Relation["kind"];
  readonly issuer: string;
  readonly reason: string;
  /** The time of issue by the issuer's clock, in whole seconds since 1970. */
  readonly issuedAt: number;
  readonly index: number;
  /** Set if a register has ended its own paper: why, and the number of the court's order that made it void. */
  readonly ending?: { readonly reason: EndReason; readonly instrument?: string };
}

/** The strength of `verified`: who confirms the signer's identity, and whose clock gives the time. */
export interface VouchedBy {
  /**
   * - `trust_file`: the reader's trust file names the signer's key, or the authority that certified it
   * - `authority`: a certificate names the signer, but only the log trusts its authority
   * - `log`: only the log, which enrolled the key
   * - `nobody`
   */
  readonly signer: "trust_file" | "authority" | "log" | "nobody";
  /** The kind of clock that gives the time; `nobody` if there is none. */
  readonly time: TimeBound["source"] | "nobody";
  /** Whether both signer and time are confirmed without relying on the log's operator. */
  readonly independent: boolean;
}

/** Who stands behind a document. `describeIssuer` puts it into words. */
export interface IssuedBy {
  /**
   * - `notary`: the notary itself signed, for the agency that runs it
   * - `keeper`: the signer also registered the extract's history, and nothing names the notary's keys
   * - `issuer`: any other signer
   */
  readonly role: "notary" | "keeper" | "issuer";
  /** Absent if no trusted party names the signer. It is never taken from the document alone. */
  readonly name?: string;
  readonly namedBy?: "trust_file" | "certificate" | "log";
  /** Set if the notary holds the issuer's key, and signed at its request. The notary could have done so unasked. */
  readonly isKeyHeld?: true;
  /**
   * Absent if the signer signed as the author.
   * - `copy`: the notary made a stamped or certified copy of a recorded instrument, and did not write its content
   * - `unknown`: the document is either such a copy or a certificate; only its content shows which, and `judgeContent`
   *   reads the content
   */
  readonly capacity?: "copy" | "unknown";
  /** For a copy: the instrument's number, if the register is public. */
  readonly instrument?: string;
  /** For a copy or extract that the signer marked as void: the number under which the court's order is recorded. */
  readonly voidedBy?: string;
  /** The log that has the entry. */
  readonly origin: string;
}

export interface Report {
  readonly verdict: Verdict;
  /** The verdict as one readable sentence. */
  readonly summary: string;
  /** Who confirms the signer and the time; absent when the proof cannot be read. */
  readonly vouchedBy?: VouchedBy;
  /** Absent unless the signature, the entry and the signer's right to sign it are proven. */
  readonly issuedBy?: IssuedBy;
  /** For an extract, and for a certificate or credential that has a last day or is not in full force. */
  readonly record?: PaperRecord;
  readonly checks: readonly Check[];
  readonly statement?: {
    readonly issuer: string;
    readonly subject: string;
    /** The time of signing by the issuer's clock: a claim, not a proven time. */
    readonly issuedAt: number | undefined;
    readonly digest: Uint8Array;
    readonly contentType?: string;
    readonly keyThumbprint: Uint8Array;
    readonly algorithm: string;
    readonly relation?: Relation;
    readonly after?: QuotedCheckpoint;
    readonly isRecording?: true;
    /** It is the notary's redacted copy, and its original or its content was only stored. */
    readonly isCopyOfStored?: true;
    /** A folder's manifest lists it, as its proof says. */
    readonly isListed?: true;
    readonly redaction?: Redaction;
    readonly recipe?: Recipe;
  };
  readonly entry?: {
    readonly origin: string;
    readonly index: number;
    readonly treeSize: number;
    readonly leafHash: Uint8Array;
  };
  /** When the entry was registered, by the clock of that log alone: whole seconds since 1970. */
  readonly registeredAt?: number;
  /** Upper bound: the earliest time by which a trusted source, if possible an independent one, confirms the entry. */
  readonly notAfter?: TimeBound;
  /**
   * Who else confirms the entry, the earliest first; then who confirms its record. Absent unless the trust file says
   * that another organization runs one of the confirming witnesses, ledgers or authorities.
   */
  readonly confirmedBy?: readonly Confirmation[];
  /** Set if the first independent time is more than a day after the claimed one. It does not change the verdict. */
  readonly lateConfirmation?: LateConfirmation;
  /** Lower bound on the time of signing: the time of the checkpoint that the statement quotes. */
  readonly notBefore?: TimeBound;
  /**
   * A status proof shows that nothing had superseded or revoked the statement at this time: whole seconds since 1970.
   */
  readonly currentAsOf?: number;
  /**
   * For a redacted file: the report on the recording that its original parts come from. Its `statement` names who
   * recorded it.
   */
  readonly source?: Report;
  readonly later: readonly LaterStatement[];
}

/** The report on a record's status proof. `superseded`: the record has a newer step than the one asked about. */
export type RecordStatusReport = Pick<Report, "verdict" | "summary" | "checks" | "currentAsOf">;

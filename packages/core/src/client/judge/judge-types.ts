/** The input and the result of `judgeContent`. */

import type { ContainerSignature } from "../../document/check-asic.ts";
import type { SkippedMember } from "../../document/container-member.ts";
import type { ContainerRefusal } from "../../document/container-refusal.ts";
import type { ManifestReport } from "../../document/manifest.ts";
import type { Content } from "../../recording/random-access-content.ts";
import type { SegmentsReport } from "../../recording/segment-differences.ts";
import type { HolderBinding, PresentationChallenge } from "../../register/credential/holder-binding.ts";
import type { ShownCredential } from "../../register/credential/record-credential.ts";
import type { PaperFacts } from "../../register/paper-facts.ts";
import type { ReadRowProof } from "../../row/row-proof.ts";
import type { Trust } from "../../trust/trust-file.ts";
import type { VerifyOptions } from "../../verify/verify-options.ts";
import type { Check, IssuedBy, Report, Verdict } from "../../verify/verify-report.ts";
import type { EnrolledIssuer, LogGap, PaperStep, RecordStanding } from "../api-types.ts";
import type { ConnectResult, NotaryWarning } from "../check-notary.ts";
import type { Pins } from "../known-logs.ts";
import type { LedgerNode } from "../ledger-nodes.ts";
import type { NotaryContact, Withdrawal } from "../notary-entry-status.ts";
import type { Standing } from "./standing-types.ts";

/** A query about one statement, by hash. */
export interface StatementQuery {
  /** SHA-256 of the file: 32 bytes; left out when there is none to compare. */
  readonly digest?: Uint8Array | undefined;
  /** The result of `compareContent`, where the content may be a part of a recording. */
  readonly segments?: SegmentsReport | undefined;
  /** Bytes of the given proof file. */
  readonly proof?: Uint8Array | undefined;
  /** The record that a link names, when no proof is given: its index, or the SHA-256 of its content. */
  readonly record?: number | Uint8Array | undefined;
  /** Set if `digest` stands in for a file that is not at hand, as on a certificate. */
  readonly isOfEntry?: boolean | undefined;
}

/** The address in an extract's QR code. */
export interface PaperAddress extends Pick<PaperFacts, "register" | "record" | "version"> {
  /** The part of the address after the "#". */
  readonly fragment: string;
}

/** The address in a certified copy's QR code. */
export interface CopyAddress extends Pick<PaperFacts, "register" | "record"> {
  /** When the copy was made, in whole seconds since 1970. */
  readonly issuedAt?: number | undefined;
  /** For a copy of a court's order: the value of `order` in the address. */
  readonly order?: string | undefined;
}

/** Content, and what came with it. `nonce` and `audience` are what the presenter of a credential was asked to sign. */
export interface Exhibit extends Omit<StatementQuery, "segments">, PresentationChallenge {
  /** The content that has `digest`. Without it, the content counts as a plain file. */
  readonly content?: Content | undefined;
  /** The content's first eight bytes, if they were read already. Without them and `content`, only a hash is judged. */
  readonly start?: Uint8Array | undefined;
  /** The file's name. It is used only to recognize a mail or ZIP archive. */
  readonly name?: string | undefined;
  /** With only a hash: the caller knows that the file holds no proof, credential or archive, so the hash is enough. */
  readonly hasNoProofInside?: boolean | undefined;
  /** Set for an attachment of a PDF. Its own attachments are listed with those of that PDF. */
  readonly isAttached?: boolean | undefined;
  /**
   * Whether a genuine manifest lists the file, as a court package's does. It is called only for the proof of a file
   * that was only stored. That proof then decides, since a forged or revoked paper can be a whole exhibit.
   */
  readonly isInPackage?: (() => boolean | Promise<boolean>) | undefined;
  /**
   * Finds the file that a track's table or map follows from: the one beside it whose name lacks the last extension.
   * Undefined if that file or its proof is missing. It is called only for such a table or map.
   */
  readonly findSource?:
    | (() => Promise<{ readonly content: Content; readonly proof: Uint8Array } | undefined>)
    | undefined;
  /** In place of content: the facts on a printed extract. */
  readonly paper?: PaperAddress | undefined;
  /** In place of content: the QR code of a printed certified copy. It does not show that the pages are the copy's. */
  readonly copy?: CopyAddress | undefined;
}

export interface JudgeContext {
  /** A trust file's content; without it logs are trusted by their pins. */
  readonly trust?: Trust | undefined;
  readonly pins: Pins;
  /** Connects to the notary. If it is omitted, no notary is asked. */
  readonly reach?: (() => Promise<ConnectResult>) | undefined;
  /** Whether the user asked to skip today's status. Genuine content is then reliable unless its proof speaks against it. */
  readonly isOffline?: boolean | undefined;
  /** In place of `reach`, for the notary itself, whose own proofs carry all later statements: its issuers. */
  readonly ownIssuers?: readonly Pick<EnrolledIssuer, "thumbprint" | "revokedAt" | "reason">[] | undefined;
  /** Hashes the content with a renewal's algorithm. By default `judgeContent` reads the content again. */
  readonly rehash?: VerifyOptions["rehash"];
  readonly cache?: VerifyOptions["cache"];
  /** Whole seconds since 1970. Default: this machine's clock. */
  readonly now?: number | undefined;
  /** Ledger nodes to ask about the blocks that a proof names, and whether an extract's record has changed since. */
  readonly ledgers?: readonly LedgerNode[] | undefined;
  /**
   * Whether to use the keys inside a proof for an otherwise unknown log. The verdict then says that nobody vouches for
   * them, and the paper is never in force.
   */
  readonly takesKeysOfProofs?: boolean | undefined;
  /** Whether the user named the notary of `reach`. Without a trust file, only its keys then count, whatever is pinned. */
  readonly isNotaryNamed?: boolean | undefined;
}

/**
 * The verdict, with three cases told apart that have headlines of their own:
 * - `registered` (`incomplete`): all but the content is proven, and there is no file to compare yet
 * - `unreachable` (`incomplete`): there is no proof, and the notary that might have one cannot be reached
 * - `other_file` (`altered`): the proof does not match the file, and the file has an entry of its own
 */
export type JudgeOutcome = Verdict | "registered" | "other_file" | "unreachable";

/**
 * Why no verdict could be reached for a file that came without a proof: no notary was asked, or the notary shows
 * untrusted keys, may lack the entry, has too many entries of the content to check, or returns a damaged proof.
 * `issuer_in_doubt` can also occur with a proof file: a server says that the issuer was revoked before the entry, and
 * does not prove it. `indexing`: the registers cannot say yet whether a step has the file. `step_unproven`: a step has
 * it, but may not be shown whole, which its proof needs. `needs_content`: the proof covers a part of its file, which
 * the file's hash does not show. `needs_source`: a track's table or map came without the file that it follows from.
 */
export type Obstacle =
  | "not_asked"
  | "other_keys"
  | "behind"
  | "too_many"
  | "damaged_copy"
  | "issuer_in_doubt"
  | "indexing"
  | "step_unproven"
  | "needs_content"
  | "needs_source";

/**
 * A check that was impossible, and that the verdict therefore leaves out:
 * - `content`: only a hash was given, so no seal in the file, or what a credential says, was checked
 * - `registers`: the server could not say whether a register's step has the file
 * - `closed_records`: no step that the asker may see has the file, but one that is not public may
 * - `source`: the file is a copy or certificate of a document, and nobody could be asked whether that is still in force
 */
export type Unchecked = "content" | "registers" | "closed_records" | "source";

/** A claim on the content that another has outranked. It does not bear on the verdict. */
export type LesserClaim =
  | { readonly kind: "entry"; readonly verdict: Verdict; readonly report: Report }
  | { readonly kind: "step"; readonly steps: readonly PaperStep[]; readonly isProven: boolean };

export interface JudgeResult extends Partial<ContainerFindings> {
  readonly verdict: Verdict;
  /** Follows from `verdict`; it only selects the wording that is shown. */
  readonly outcome: JudgeOutcome;
  readonly contact: NotaryContact;
  /** Why the notary could not be queried completely, as a sentence for the user. */
  readonly why?: string | undefined;
  readonly obstacle?: Obstacle | undefined;
  /** The checks of the statement that decided. It has the same verdict. Absent when there was no proof to check. */
  readonly report?: Report | undefined;
  /** The first check that prevents a better verdict. */
  readonly reason?: Check | undefined;
  readonly proofFrom?: "file" | "notary" | undefined;
  /** The most complete proof file, for saving. */
  readonly proof?: Uint8Array | undefined;
  /**
   * In place of `proof`, if the content has the verdict of a step that names it, or of a file that it follows from: the
   * proof of that step or file. It does not match the content, so it is not for saving.
   */
  readonly sourceProof?: Uint8Array | undefined;
  /** Set if `proof` is the given proof with anchors or time stamps that only the notary had. */
  readonly hasNewAnchor?: true | undefined;
  /** The verdict is about the proof that the file itself carries. */
  readonly isProofInside?: boolean | undefined;
  /** The index of the file's own entry, if the given proof belongs to another file. */
  readonly ownEntry?: number | undefined;
  /** Set if the signer's enrollment was revoked. An entry from before that stays `verified`. */
  readonly ended?: Withdrawal | undefined;
  /** Other issuers with valid entries of the same content, when the first entry, which was judged, is withdrawn. */
  readonly others: readonly string[];
  /** The same issuer's other entries of the content, which were withdrawn while this one is valid. */
  readonly withdrawn: readonly Report[];
  readonly warnings: readonly NotaryWarning[];
  /** Set if the entry is from before a restore in which the notary may have lost entries. It is the notary's own word. */
  readonly gap?: LogGap | undefined;
  /** If a mirror answered: the time of its copy, in whole seconds since 1970. The mirror has no later entries. */
  readonly mirrorAsOf?: number | undefined;
  /**
   * Set if the answer rests on a search that the log did not sign, such as one in a mirror's index. The server may have
   * left out an entry of the content: the only one, or an earlier one that is revoked.
   */
  readonly isSearchUnsigned?: true | undefined;
  /** The named notary shows other keys than the proof's pinned log has, or did so when it last answered. */
  readonly isOfOtherNotary?: true | undefined;
  /** For an `altered` PDF: the length of its prefix that is the registered revision. The rest was appended later. */
  readonly revisionLength?: number | undefined;
  /** Set for a PDF whose end is missing, as after a download that broke off. It does not bear on the verdict. */
  readonly isCutShort?: true | undefined;
  /** Set for an empty file without a proof, as a failed download leaves. */
  readonly isEmpty?: true | undefined;
  /** The sealed documents that a PDF was made from by appending to them, the latest first. */
  readonly seals?: readonly InnerSeal[] | undefined;
  /** Which parts of a recording the file holds, if the proof is of one. */
  readonly segments?: SegmentsReport | undefined;
  /** What a register's credential discloses, if the register signed it. */
  readonly credential?: (ShownCredential & { readonly binding: HolderBinding }) | undefined;
  /** Set if the file is the proof of a guarded row: the row's values if they are verified, and null otherwise. */
  readonly row?: ReadRowProof["row"] | null | undefined;
  /** Set if the file is a track's table or map. The report is then that of the signed file that it follows from. */
  readonly isTrackView?: true | undefined;
  /** The facts in an extract's QR code, if the register issued them. */
  readonly paper?: PaperFacts | undefined;
  /**
   * For a paper without an entry of its own: the registered steps that have it among their documents. With a `report`,
   * which is that of the first, each is proven. That a later step `ended` its effect is the notary's word.
   */
  readonly behindSteps?: readonly PaperStep[] | undefined;
  /** Who registered those steps. The paper is the parties' own, so the report has no `issuedBy`. */
  readonly registeredBy?: IssuedBy | undefined;
  /** For a verified manifest: how its folder differs from it; null if this version cannot read it. */
  readonly folder?: ManifestReport | null | undefined;
  /**
   * For a PDF, and for a mail or archive with a proof: the files inside it at any depth, or why it was not opened. They
   * do not bear on its verdict.
   */
  readonly attachments?: readonly JudgedAttachment[] | ContainerRefusalReport | undefined;
  /** For a PDF without a proof: the records that it says it was made from. Anybody can make a file say so. */
  readonly copyOf?: readonly CopiedRecord[] | undefined;
  readonly lesserClaims?: readonly LesserClaim[] | undefined;
  readonly unchecked?: readonly Unchecked[] | undefined;
  /** The notary's word on the record behind the paper. Read `standing`, which follows from it. */
  readonly recordStanding?: RecordAnswer | undefined;
  /** What the verifier's own node says of an extract's record. Read `standing`, which follows from it. */
  readonly ledgerAnswer?: LedgerAnswer | undefined;
}

export interface LedgerAnswer {
  readonly host: string;
  /** The time of the node's newest block, in whole seconds since 1970. */
  readonly asOf: number;
  /** Whether the register's contract has no later version of the record. */
  readonly isCurrent: boolean;
  /** The node should have had newer blocks by now, so `isCurrent` says nothing about today. */
  readonly isStale?: true;
}

export type RecordAnswer = Omit<RecordStanding, "record"> &
  Pick<PaperStep, "order" | "isAncillary"> & {
    /** The answer is about a counter's instrument. The verifier adds this. */
    readonly isInstrument?: true;
  };

/** The result of `judgeContent`. `isReliable` is the answer, and the verdict and the standing give the reasons. */
export interface JudgedContent extends JudgeResult {
  /** Whether it was checked, and one may rely on it. */
  readonly isReliable: boolean;
  /** Whether it is unchanged, and a trusted party vouches for it. It may have ended since. */
  readonly isGenuine: boolean;
  readonly standing: Standing;
}

export interface JudgedAttachment {
  /** The sender chose it, so it is not safe as a file name. */
  readonly name: string;
  readonly answer: JudgedContent;
  /** Why the files inside it were not listed. */
  readonly unopened?: ContainerRefusalReport;
}

export interface CopiedRecord {
  readonly subject: string;
  /** The address that is printed on the copy. Its sender may have chosen it. */
  readonly address?: string;
  /** The record's proven entries, newest first. Empty if no trusted notary told of any. */
  readonly entries: readonly {
    readonly status: "in_force" | "revoked" | "superseded" | "issuer_revoked" | "unknown";
    readonly standing: Standing;
    readonly report: Report;
  }[];
}

export interface InnerSeal {
  readonly verdict: Verdict;
  readonly report: Report | undefined;
  /** Whether the verdict on the whole file is this seal's. */
  readonly decides: boolean;
  /** Set if the file is a copy that does not contain the document, but names its entry. */
  readonly isNamed?: true;
  /** Set if the file is the certificate of that entry. */
  readonly isCertified?: true;
}

/** What `judgeDocuments` finds in a mail or ZIP archive. */
export interface ContainerFindings {
  /**
   * For a mail or ZIP archive without a proof: its documents, or why it was not opened. Their verdicts never become
   * its own, since nothing shows who sent them, or that they are all.
   */
  readonly contents?: readonly JudgedDocument[] | ContainerRefusalReport | undefined;
  /** Its members that got no verdict, if there are any. */
  readonly skipped?: readonly SkippedMember[] | undefined;
  /** For each ASiC container that was opened, this one or one inside it: whether its signature holds. */
  readonly containerSignatures?: readonly ContainerSignature[] | undefined;
  /** Set if the container itself fails a check. Its own verdict is then no better than `limit`. */
  readonly check?: { readonly check: Check; readonly limit: Verdict } | undefined;
}

export interface JudgedDocument {
  /** Its path in the container. The sender chose it, so it is not safe as a file name. */
  readonly name: string;
  /** The proof file that came with it, as it was saved. */
  readonly proof: Uint8Array | undefined;
  /** Undefined when only its proof is there, or for a manifest that is missing. */
  readonly found:
    | { readonly bytes: Uint8Array; readonly digest: Uint8Array; readonly answer: JudgedContent }
    | undefined;
}

export interface ContainerRefusalReport {
  readonly refusal: ContainerRefusal;
  /** As a sentence. */
  readonly why: string;
}

/** Messages between the page and the verifier in the worker. */
import type { LateConfirmation } from "@attestry/core";
import type { CopyAddress, JudgedContent as Judged, LogKeys, PaperAddress, Pin } from "@attestry/core/client";
import type { RecordingReport } from "./describe-recording.ts";
import type { RemoteContent } from "./file-content.ts";

export type { JudgeOutcome, LogKeys, Pin } from "@attestry/core/client";

/** What the verifier trusts: a trust file's text or, without one, the pinned keys. */
export interface TrustInput {
  readonly file?: string;
  readonly pins: readonly Pin[];
  /** Whether the browser also stores a pin that cannot be read. */
  readonly hasDamagedPin?: boolean;
}

/** The log entry that the link on a PDF certificate points to. */
export type EntryLink = { readonly hash: string } | { readonly index: number };

export interface VerifyInput {
  /** Address of the notary; undefined if none may be asked. */
  readonly notary: string | undefined;
  /** SHA-256 of the file, hexadecimal; absent without a file to compare. */
  readonly hash?: string;
  /** The file itself, for checks that need more than its hash, such as comparing it with a recording's segments. */
  readonly file?: Blob | RemoteContent;
  /** Given for a dropped file, so that a mail or ZIP archive is looked into. */
  readonly name?: string;
  /** The file that this one follows from, if this is a track's table or map. */
  readonly source?: { readonly file: Blob; readonly proof: Blob } | undefined;
  /** The facts in an extract's QR code. */
  readonly paper?: PaperAddress;
  /** The address in a certified copy's QR code. */
  readonly copy?: CopyAddress;
  /** Bytes of a given proof file. */
  readonly proof?: Uint8Array;
  readonly link?: EntryLink;
  /** Set for an exhibit of a package or of the vault. See `Exhibit.isInPackage`. */
  readonly isInPackage?: boolean;
  /** Shows who is asking, so that a paper of their own closed record is found. */
  readonly pass?: string | undefined;
  readonly trust: TrustInput;
}

/** Asks whether the step in `lastEntry` is the record's last. */
export interface RecordStatusInput extends Pick<VerifyInput, "trust"> {
  readonly notary: string;
  readonly register: string;
  readonly record: string;
  readonly lastEntry: number;
}

export interface NamedSignersInput {
  readonly notary: string;
  readonly proof: Uint8Array;
  /** For the witnesses' pages. */
  readonly language: string;
}

/** Somebody whose signature is on a proof, under the name that the office gives its key. */
export interface NamedSigner {
  readonly kind: "witness" | "ledger" | "record" | "authority";
  readonly name: string;
  /** Whole seconds of Unix time. */
  readonly since: number;
  /** Whether it is a witness for which the office names no other organization. */
  readonly isOwn?: boolean;
  /** A witness's own page for this entry. */
  readonly link?: string | undefined;
}

export interface NamedSigners {
  readonly signers: readonly NamedSigner[];
  readonly lateConfirmation: LateConfirmation | undefined;
}

/** The basis of the trust in the log. */
export type TrustBasis = "trust_file" | "noted" | "nothing";

/** Shown to the user whatever the outcome. */
export type VerifyWarning = "keys_changed" | "proof_keys_changed" | "entry_lost";

export interface VerifyResult extends Omit<Judged, "warnings"> {
  readonly basis: TrustBasis;
  /** When the log's keys were pinned, if the trust is based on a pin. */
  readonly pinnedAt?: string | undefined;
  /** The issuer's own name for the record; absent if it is only the file's hash. */
  readonly record?: string | undefined;
  /** For an extract whose history is proven: the title in its register's rules. */
  readonly registerTitle?: string | undefined;
  /** The names that replace those two on a Spanish page. */
  readonly inSpanish?: Pick<VerifyResult, "record" | "registerTitle"> | undefined;
  /** Which parts of a recording the file contains, if the proof lists its segments. */
  readonly recording?: RecordingReport | undefined;
  /** How many entries the notary's log has. */
  readonly treeSize?: number | undefined;
  /** Keys for the page to pin: set at the first contact with the log, and to update its pin, as after a key change. */
  readonly keysToPin?: LogKeys | undefined;
  readonly warnings: readonly VerifyWarning[];
}

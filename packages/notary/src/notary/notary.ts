/** The notary without HTTP, as the rest of the server uses it. */

import type { AttestryError, KeyChange, PublicKey, Signer, Statement, TileAddress, Trust } from "@attestry/core";
import type { HistorySpan, TrustSources } from "@attestry/core/client";
import type { WitnessGroup } from "@attestry/core/tlog";
import type { DatabaseSchema, Storage } from "@attestry/platform/internal/db";
import type { Logger } from "pino";
import type { StatementSource } from "../log/admission.ts";
import type { MissingHead } from "../log/continuity.ts";
import type { EntitlementOptions } from "../log/entitlement.ts";
import type { EntryProver } from "../log/entry-prover.ts";
import type { EntryStatus } from "../log/entry-status.ts";
import type { EntryPage, EntryQuery, FoundEntry } from "../log/find-entries.ts";
import type { Gap, LedgerLagChecks } from "../log/freshness.ts";
import type { HeadRange } from "../log/head-range.ts";
import type { Issuers } from "../log/issuers/issuers.ts";
import type { LogState } from "../log/map/log-state.ts";
import type { NotaryState } from "../log/map/notary-state.ts";
import type { MapRootsOptions } from "../log/status/map-roots.ts";
import type { StatusProofs } from "../log/status/status-proofs.ts";
import type { CurrentHead } from "../log/store/log-store.ts";
import type { CertificateOptions } from "../pdf/certificate.ts";
import type { ExtractOptions } from "../pdf/extract.ts";
import type { IssuedPaper } from "../pdf/paper.ts";
import type { Letterhead } from "../pdf/paper-heading.ts";
import type { RecordCertificateOptions } from "../pdf/record-certificate.ts";
import type { AnchoringStatus, AnchorSummary, ChosenAuthorities } from "./anchoring/anchoring.ts";
import type { LedgerConfig } from "./anchoring/ledger-config.ts";
import type { RegisterContracts, RunBy } from "./anchoring/trust-sources.ts";
import type { Metrics } from "./metrics/notary-metrics.ts";
import type { StatusHistory } from "./metrics/status-history.ts";
import type { CatchUp } from "./peers/catch-up.ts";
import type { Peers, PeerTimes } from "./peers/peers.ts";
import type { RegistrationResult } from "./register-statements.ts";
import type { Isolation } from "./restricted-mode/isolation.ts";
import type { LogPause } from "./restricted-mode/log-pause.ts";
import type { RestrictedModeWatch } from "./restricted-mode/restricted-mode.ts";
import type { TaskGate } from "./task-gate.ts";
import type { WitnessStatus } from "./witness/witness-client.ts";
import type { WitnessFetch } from "./witness/witness-requests.ts";

export interface WitnessOption {
  /** The witness's base URL (its "submission prefix" in C2SP tlog-witness). */
  readonly url: string;
  /** C2SP verifier keys of its cosignatures (types 04 and 06). */
  readonly verifierKeys: readonly string[];
  /**
   * The witness's pace: the least milliseconds between two requests. No quorum counts a witness with a pace, and nothing
   * waits for it. Default: it is asked for each new head.
   */
  readonly intervalMs?: number | undefined;
  /** Replaces the runtime's `fetch`, for an address that is not trusted. */
  readonly fetch?: WitnessFetch | undefined;
}

/** The witnesses that come from pairings with other offices. */
export interface PartnerWitnesses {
  readonly current: readonly WitnessOption[];
  /** The verifier keys of former partners. They are not asked, but their cosignatures still count. */
  readonly formerKeys: readonly string[];
  /** Who runs these witnesses. */
  readonly runBy?: RunBy;
}

/** What somebody outside has seen of the log. */
export interface Sighting {
  readonly kind: "witness" | "partner" | "ledger";
  readonly name: string;
  /** The size of the newest head that it has; absent if it gave no answer. */
  readonly treeSize?: number;
}

export interface NotaryOptions {
  /** Data folder; created if it does not exist. */
  readonly data: string;
  /**
   * The log's permanent name. Set at the first start, or derived from its key; later it must be the same or omitted.
   */
  readonly origin?: string;
  /**
   * Address of a database (PostgreSQL, SQL Server) for all that the notary stores, which several notaries may share.
   * Default: the data folder.
   */
  readonly database?: string;
  /** The schemas that will be opened in that database. If one cannot be migrated now, the notary writes nothing. */
  readonly schemas?: readonly DatabaseSchema[];
  /**
   * The heartbeat interval of a database's notaries, and the time after which a silent notary counts as ended. Default:
   * 1 s and 6 s.
   */
  readonly peerTimes?: PeerTimes;
  /** The passphrase of the keys. */
  readonly passphrase?: string;
  readonly witnesses?: readonly WitnessOption[];
  /** How many witnesses must cosign a checkpoint. Default: more than half. */
  readonly witnessQuorum?: number;
  /** Which witnesses must cosign, if a number cannot express that. */
  readonly witnessGroup?: WitnessGroup | undefined;
  /** The most milliseconds that a response waits for cosignatures. Default 1,000. */
  readonly witnessWait?: number;
  /** The ledgers and time stamp authorities to anchor the log on. An unreachable one affects nothing else. */
  readonly anchoring?: readonly LedgerConfig[];
  /** Which other organizations run the witnesses, validators and authorities. */
  readonly runBy?: RunBy | undefined;
  /** Where `anchors.db` is on embedded storage. Default: the data folder. */
  readonly anchorsFolder?: string;
  /** Milliseconds of Unix time. Default: this machine's clock, which is checked; a given clock is not. */
  readonly clock?: () => number;
  /**
   * Set when the operator confirms that this machine's clock is right. If the last checkpoint is dated in the future,
   * an entry then records the correction, and the log continues. The confirmation is refused if the notary can read
   * other clocks and none of them agrees.
   */
  readonly clockIsRight?: boolean;
  /** Serves the log, even if it has lost entries, and registers nothing. */
  readonly serveOnly?: boolean | undefined;
  /** For a notary that starts again within its process: `RestrictedMode.since` of its earlier run, so that sessions last. */
  readonly closedSince?: number | undefined;
  /** The agency that certificates and extracts name. */
  readonly agency?: Letterhead | undefined;
  /** The IANA name of the agency's time zone, for pages, papers and mails. Default: UTC, and in pages the reader's. */
  readonly timeZone?: string | undefined;
  /** Adds the agency's signature to a PDF. */
  readonly signPdf?: ((pdf: Uint8Array) => Promise<Uint8Array>) | undefined;
  readonly logger?: Logger;
  /** The largest queue before registrations get PUSHBACK. */
  readonly maxQueuedEntries?: number;
  readonly maxQueuedBytes?: number;
  /** The most threads that check signatures when many statements arrive at once. Default: one for each core. */
  readonly signatureThreads?: number;
}

export interface NotaryStatus {
  readonly head: CurrentHead;
  readonly queued: { readonly entries: number; readonly bytes: number };
  /** Why nothing can be registered, as of the last attempt. */
  readonly blockingError: AttestryError | undefined;
  /** `organization` runs the witness, as a pairing or the setting `runBy` says. */
  readonly witnesses: readonly (WitnessStatus & { readonly organization?: string | undefined })[];
  /** As `PartnerWitnesses.formerKeys`. */
  readonly formerWitnessKeys: readonly string[];
  readonly anchoring: AnchoringStatus;
}

export interface Notary
  extends Pick<EntryProver, "receipts" | "receipt" | "receiptOf" | "wholeReceipts" | "proofFile" | "entryStates">,
    StatusProofs {
  /** Asks these witnesses from now on. Without `witnessQuorum`, more than half of them must cosign. @throws MALFORMED_KEY */
  replaceWitnesses(witnesses: readonly WitnessOption[]): Promise<void>;
  /** As `replaceWitnesses`, for the paired offices. They are asked in addition to the configured witnesses. */
  replacePartners(partners: PartnerWitnesses): Promise<void>;
  /** Resolves if the witness cosigns the newest head. Nothing is stored. @throws UNAVAILABLE_SERVER, VERIFY_* */
  probeWitness(witness: WitnessOption, signal: AbortSignal): Promise<void>;
  /** The log's ES256 key, for the signatures that a ledger checks. */
  readonly signForLedger: Signer;
  readonly origin: string;
  /** C2SP verifier keys of the checkpoints. */
  readonly verifierKeys: readonly string[];
  readonly receiptKey: PublicKey;
  /** RFC 9679 thumbprint URI of `receiptKey`. */
  readonly receiptKeyUri: string;
  /** The changes that led to these keys, oldest first. */
  readonly keyChanges: readonly KeyChange[];
  readonly agency: Letterhead | undefined;
  /** The agency's time zone, if it has named one. */
  readonly timeZone: string | undefined;
  /** The log's signed statement of the agency's name and the notary's own keys (docs/format/authority.md). */
  readonly operator: Uint8Array;
  /** Sets the keys of the notary's own events, and the one that signs now. Returns what they have put into the log. */
  nameOwnKeys(keys: readonly PublicKey[], current: PublicKey): Promise<NotaryState>;
  readonly issuers: Issuers;
  /** The storage of the notary's tables. It is closed with the notary. */
  readonly storage: Storage;
  /** The notaries that share the database; undefined on embedded storage. */
  readonly peers: Peers | undefined;
  /** Follows the other notaries' entries before each request; undefined on embedded storage. */
  readonly catchUp: CatchUp | undefined;
  /** The current state as derived from the log, even if the storage was edited. */
  readonly state: LogState;
  /**
   * A message for the public that says why this copy may lack entries of its log; undefined when nothing suggests that
   * it does. While it is set, the notary never reports anything as current.
   */
  readonly behind: string | undefined;
  /** Waits for `awaitAsked` and reads a shared database's newest head, then returns `behind`. Never rejects. */
  checkBehind(): Promise<string | undefined>;
  /** Decides whether this copy may run a background task. */
  readonly gate: TaskGate;
  /** Whether this copy may lack withdrawals, and so serves only proofs and verdicts. */
  readonly restrictedMode: RestrictedModeWatch;
  /** Whether the log takes no entry, since its next index may have been given out before a restore. */
  readonly pause: LogPause;
  /** Whether this is a restored copy that must write nothing outside its folder and database. */
  readonly isolation: Isolation;
  /** The largest head that the log once published, and that this copy is known to lack. */
  readonly missingHead: MissingHead | undefined;
  /** Asks the witnesses and partners what they have seen, and adds the ledgers' answers. Takes a few seconds at most. */
  askOthers(): Promise<Sighting[]>;
  /** Where this log took over from others, the oldest first. @throws as `LogState.read` */
  readGaps(): Promise<readonly Gap[]>;
  /** The gaps that the last call of `readGaps` found. */
  readonly gaps: readonly Gap[];
  /**
   * Sets the function that lists the registers whose steps always name their records in the log. The statements that
   * register the map's root include that list. Default: none.
   */
  nameRegisters(list: () => Promise<readonly string[]>): void;
  /** Sets the function that lists the issuers. Statements of the map's root include a hash of the revoked ones. */
  nameIssuers(list: MapRootsOptions["listIssuers"]): void;
  /** Sets the function that says whether the notary holds a key for a program. Default: it holds none. */
  nameHeldKeys(holds: EntitlementOptions["holdsProgramKey"]): void;
  /** Sets the ledger checks that run before an extract or a record is reported as current. Default: none. */
  askLedgers(checks: LedgerLagChecks): void;
  /** Registers the map's root if it has changed, as the notary does every ten minutes. */
  registerRoot(): Promise<void>;
  readonly metrics: Metrics;
  readonly status: NotaryStatus;
  /**
   * Resolves when a statement would be registered now; takes two seconds at most.
   * @throws the reason when it would not
   */
  checkReady(): Promise<void>;
  /** Adds a condition to `checkReady`. The check rejects with its reason while the notary cannot serve. */
  addReadinessCheck(check: () => Promise<void>): void;
  /** Seconds of elapsed time that only this machine's clock reports. Irreversible actions must not count them. */
  unconfirmedSeconds(): number;
  /** The newest checkpoint, with the cosignatures so far. */
  readonly checkpoint: Uint8Array;

  /**
   * Registers signed statements. When it resolves, each is durable in the log or refused for its own reason.
   * @throws PUSHBACK, UNAVAILABLE_*, FATAL_*: then no statement has a result, and sending all again is safe
   */
  register(statements: readonly Uint8Array[], origin?: StatementSource): Promise<RegistrationResult>;
  /**
   * Resolves once the ledgers have been asked for their newest head of the log, at most a few seconds after the start.
   */
  awaitAsked(): Promise<unknown>;
  /**
   * Compares an earlier checkpoint of this log with the log. When the log lacks it, registration stops.
   * @returns whether the log has it
   * @throws MALFORMED_*, VERIFY_* when this log's keys did not sign it
   */
  compareCheckpoint(note: Uint8Array): Promise<boolean>;
  /** As `ContinuityCheck.checkSaved`. */
  compareSavedCheckpoint(source: string): Promise<void>;
  /** Adds the renewal of the entry at `index` to its proof, if the entry has been renewed. */
  withRenewal(proof: Uint8Array, index: number): Promise<Uint8Array>;
  find(query: EntryQuery): Promise<EntryPage>;
  /**
   * The entry that the statement replaces, if it is by the same issuer. Unless both have the same record number, this takes
   * longer the older that entry is.
   * @param beforeIndex the statement's own entry, if it is known
   */
  findReplaced(statement: Statement, beforeIndex?: number): Promise<FoundEntry | undefined>;
  /** Whether each entry is in force. @throws UNAVAILABLE_STORAGE */
  statusesOf(entries: readonly FoundEntry[]): Promise<EntryStatus[]>;
  /** The trust that the notary verifies with: its own keys, and those of its witnesses. */
  ownTrust(): Promise<Trust>;
  /** @throws NOT_FOUND */
  entry(index: number): Promise<FoundEntry>;
  /**
   * An entry's certificate, a PDF.
   * @param anonymousNetwork the network of a client who is not signed in; such clients have their own queue limit
   * @throws NOT_FOUND, PUSHBACK when too many wait, FATAL_CORRUPT when the proof is not valid
   */
  certificate(
    index: number,
    options: Pick<CertificateOptions, "language" | "base" | "judgment" | "isOriginalWithdrawn">,
    anonymousNetwork?: string,
  ): Promise<Uint8Array>;
  /** The PDF with the agency's signature; unchanged if the notary has no certificate for that. @throws UNAVAILABLE_KEYS */
  signPdf(pdf: Uint8Array): Promise<Uint8Array>;
  /** An extract from a register or a record's certificate, a PDF. @throws PUSHBACK when too many wait; as `signPdf` */
  extract(options: ExtractOptions | RecordCertificateOptions): Promise<Uint8Array>;
  /** Any paper as a PDF, without a signature. @throws PUSHBACK when too many wait, UNAVAILABLE_FONT */
  printPaper(paper: IssuedPaper): Promise<Uint8Array>;
  /** Starts anchoring, in the background. */
  startAnchoring(): void;
  /** Starts or stops asking the authorities that an administrator can choose. */
  chooseAuthorities(choice: ChosenAuthorities): void;
  /** Anchors and time stamps, the newest first. */
  anchors(limit: number): Promise<AnchorSummary[]>;
  /** What the ledgers and authorities contribute to the trust file, and who runs them. */
  readTrustSources(): Promise<TrustSources>;
  /** Has `readTrustSources` name these contracts too. */
  setRegisterContracts(list: () => RegisterContracts): void;
  /** The logs that this one has succeeded, the oldest first. @throws FATAL_CORRUPT; as `LogState.read` */
  readPredecessors(): Promise<NonNullable<TrustSources["predecessors"]>>;
  /** Size of the newest stored checkpoint with cosignatures; 0 for none. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  newestCosigned(): Promise<number>;
  /** The latest run of consecutive heads that this process has signed; undefined until it signs one. */
  readonly signedHeads: HeadRange | undefined;
  /** The notary's figures over time. @throws UNAVAILABLE_STORAGE, FATAL_CORRUPT */
  history(span: HistorySpan): Promise<StatusHistory>;
  /** The consistency proof between two sizes of the log (RFC 9162 §2.1.4). @throws as `LogReader.consistencyPath` */
  consistencyPath(size1: number, size2: number): Promise<Uint8Array[]>;
  /** A tile or entry bundle; undefined when the tree is too small for it. */
  readTile(address: TileAddress): Promise<Uint8Array | undefined>;
  /** Finishes the registrations that were already submitted, then closes everything. */
  close(): Promise<void>;
}

/** The context of all register operations. A read needs no lock; a write needs the `WriteLock`. */

import { AttestryError } from "@attestry/core";
import { isCorrectionName } from "@attestry/core/internal/register";
import type { RecordState, Rules } from "@attestry/core/register";
import { isForOthers, parcelsIn, type RegisterParty, recordsOf, type Step } from "@attestry/core/register";
import type { EarlierIssuer, NotaryIssuer, RecordedAction } from "@attestry/notary/internal/access";
import type { PossiblyIncomplete } from "@attestry/notary/internal/map";
import type { Notary } from "@attestry/notary/internal/notary";
import type { NewClaim, VaultPapers } from "@attestry/vault/internal/papers";
import type { RegisterLedgers } from "../../ledger/register-ledgers.ts";
import type { RegisterKind } from "../../model/register-kind.ts";
import type { CheckedSecrets } from "./checked-secrets.ts";
import type { DuplicateIndex } from "./duplicate-index.ts";
import type { GapStore } from "./gap-store.ts";
import type { PendingIndex } from "./pending-index.ts";
import type { ProfileStore } from "./profile-store.ts";
import type { RegisterReader } from "./register-reader.ts";
import type { RegisterWriter } from "./register-writer.ts";
import type { RuleBook } from "./rule-book.ts";
import type { SearchIndex } from "./search-index.ts";
import { skipMismatch } from "./skip-mismatch.ts";
import type { StrangerQuota } from "./stranger-quota.ts";

/** The context that is available both with and without the write lock. */
export interface ReadContext {
  readonly reader: RegisterReader;
  readonly searchIndex: SearchIndex;
  readonly duplicateIndex: DuplicateIndex;
  readonly pendingIndex: PendingIndex;
  readonly followedNames: FollowedNames;
  /** Undefined if the registers are opened without feeds. Every record of a fed register is then under review. */
  readonly feedFacts: FeedFacts | undefined;
  readonly ruleBook: RuleBook;
  /** What the register does differently because of its kind. */
  kindOf(register: string): RegisterKind<ReadContext>;
  readonly profiles: ProfileStore;
  /** The numbers that restores have lost. To give out a number, use `WriteLock.readGaps`. */
  readonly gaps: GapStore;
  readonly ledgers: RegisterLedgers;
  /** The remaining storage quota of strangers (people with no office and no right in the record). */
  readonly strangerQuota: StrangerQuota;
  readonly issuer: NotaryIssuer;
  readonly entryFinder: Pick<Notary, "find" | "statusesOf">;
  /** A secret of the registers that is never replaced. Undefined until one of them has changed. */
  readBlindingSecret(): Promise<Uint8Array | undefined>;
  /** Asked for each key that signs a request. @throws as `PrincipalCheck.checkMayAct` */
  checkKeyMayAct(party: RegisterParty): Promise<void>;
  /** Undefined if the notary stores no documents. */
  readonly vaultPapers: Pick<VaultPapers, "claim" | "find"> | undefined;
  /** As `ActionLog.listAll`. */
  listActions(): Promise<PossiblyIncomplete<RecordedAction>>;
  /** The notary's earlier signing keys, each with the index of the log entry that replaced it. */
  readonly earlierIssuers: readonly EarlierIssuer[];
  /** The notary as a party. It holds the office that rule files call "keeper". */
  readonly notaryParty: RegisterParty;
  /** Names and values; opened on first use, because that is slow. @throws as `SecretsKey.secrets` */
  loadSecrets(): Promise<CheckedSecrets>;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
  /** As `Notary.timeZone`. */
  readonly timeZone: string | undefined;
  /** As `Notary.unconfirmedSeconds`. */
  readonly unconfirmedSeconds: () => number;
}

/**
 * The write lock that `transact` holds. It isolates the change from others on the same records, but does not roll back:
 * a write remains even if the change throws afterwards, so do everything that can fail before the first write.
 */
export interface WriteLock extends ReadContext, RegisterWriter {
  /** Whether it locks all registers, or only the records of one step. */
  readonly locksAllRegisters: boolean;
}

export interface RegisterContext extends ReadContext {
  /**
   * Runs the change after earlier ones that touch the same records, and after finishing anything left pending. Its
   * writes are durable when this resolves.
   * @param step the step that the change decides; if omitted, the change may touch any record of any register
   * @throws the errors of `change`, and as `RegisterLogWriter.flushPending`
   */
  transact<T>(change: (writeLock: WriteLock) => Promise<T>, step?: Step): Promise<T>;
  /**
   * A context for one request, whose reads and transactions prove each version of an item once. Drop it when the request
   * ends: it does not notice that a row was edited after it was proved, and goes on with the logged value.
   */
  startRequest(): RegisterContext;
  /** As `Tables.awaitReaders`. Call it without the write lock, so that other changes do not wait too. */
  waitForReaders(timeoutMs: number): Promise<void>;
  /**
   * Puts fully approved rules in force on the register's ledger, and then in the register. Resolves when that is done,
   * or after a few seconds while it continues in the background.
   */
  renewRules(register: string): Promise<void>;
}

/**
 * The keys under which a step locks its records. Undefined if it must lock all registers: it gives a title parcels
 * that other steps might claim, as a correction that reopens a title does too, or it is a court order on records of
 * other registers.
 */
export function lockKeysOf(step: Step): string[] | undefined {
  const mayClaimLand = parcelsIn(step.change).length > 0 || isCorrectionName(step.name);
  return mayClaimLand || isForOthers(step) ? undefined : recordsOf(step).map((record) => `${step.register}/${record}`);
}

/** @throws NOT_FOUND */
export function recordNotFoundError(register: string, number: string): AttestryError {
  return new AttestryError("NOT_FOUND", `There is no record ${number} in the register "${register}".`);
}

/** The error says whether the record exists. Where that may be hidden, read it through a view. @throws NOT_FOUND */
export async function requireRecord({ reader }: ReadContext, register: string, number: string): Promise<RecordState> {
  const record = await reader.readRecord(register, number);
  if (record === undefined) throw recordNotFoundError(register, number);
  return record;
}

/** A request keeps what it has proved, so it need not read these records and their pending applications one by one. */
export async function prefetchRecords({ reader }: ReadContext, register: string, records: string[]): Promise<void> {
  if (records.length <= 2) return;
  await reader.readIntactRecords(register, records);
  await reader.listWaiting(register, records).catch(skipMismatch([]));
}

/** @throws NOT_FOUND */
export function applicationNotFoundError(register: string, number: number): AttestryError {
  return new AttestryError("NOT_FOUND", `There is no application ${number} in the register "${register}".`);
}

export interface SealDoubts {
  /** The last export was read by settings that lacked the seal. */
  readonly awaitsExport: boolean;
  /** Whether the record's last row could not be read, or has a seal that waits for a person. */
  maySeal(number: string): boolean;
}

/** What the feeds know of the records that they follow, as the log has it. All methods throw UNAVAILABLE_MISMATCH. */
export interface FeedFacts {
  /**
   * An alarm that stands for many records counts for those that the office may have withdrawn. An alarm about something
   * missing counts until an export has that again.
   */
  hasOpenAlarm(register: string, number: string): Promise<boolean>;
  /** The size of the log when the office's system last made a change that the record could not take, if it still differs. */
  findImageWithheldAt(register: string, number: string): Promise<number | undefined>;
  /** Whether the settings that these rules approve leave open what the public gets, or which records are sealed. */
  needsChoice(rules: Rules): Promise<boolean>;
  /** Undefined where no row can hide a record. */
  readSealDoubts(rules: Rules): Promise<SealDoubts | undefined>;
  /** The papers that were stored for the record's alarms, which it may never have taken. */
  listAlarmPapers(register: string, number: string): Promise<readonly NewClaim["paper"][]>;
  /**
   * Whether a mapping may have given a record its kind without knowing the row's code.
   * @param grounds the `ground` of the feed's steps when it wrote the record, and now
   * @param values the record's `kind` and `old-kind`
   */
  isKindGuessed(
    grounds: { readonly written: string; readonly current: string },
    values: Readonly<Record<string, string | undefined>>,
  ): Promise<boolean>;
}

/** The names for which somebody has asked for alerts. */
export interface FollowedNames {
  /** What the subscriptions follow whose name matches one of these recorded names. */
  findTargets(context: ReadContext, register: string, names: readonly string[]): Promise<string[]>;
  /** Reads the names ahead of time, so that no clerk waits for that. It returns early once the signal aborts. */
  load(context: ReadContext, register: string, signal: AbortSignal): Promise<void>;
}

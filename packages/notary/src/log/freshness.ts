/**
 * Whether the notary may state that there is no later statement. It may do so only if its log is not missing any entry
 * that could be such a statement.
 */
import { isAttestryError, keyThumbprint, type PublicKey, type Statement } from "@attestry/core";
import { eventsKey, type Loss, parseEntryList, precedesLoss, type RecordName } from "@attestry/core/map";
import type { ContinuityCheck } from "./continuity.ts";
import type { FoundEntry } from "./find-entries.ts";
import { successionKind } from "./log-succession.ts";
import type { LogState } from "./map/log-state.ts";

/** Why the ledger of a register may have later steps than the log; undefined when it has none. */
export interface LedgerLagChecks {
  checkEntry(statement: Statement): Promise<string | undefined>;
  checkRecord(name: RecordName): Promise<string | undefined>;
}

/** The place at which this log took over from another, whose last entries may have been lost. */
export interface Gap extends Loss {
  /** Undefined if that log was empty. */
  readonly predecessor: string | undefined;
  /** The size of that log's last known head. It differs from `index` if entries are known to be lost. */
  readonly lastKnownSize: number;
  /** Whether an administrator has confirmed that the staff repeated the lost acts. */
  readonly isRepeated: boolean;
}

export interface Freshness {
  /** Why this notary may lack entries of its log; undefined if nothing suggests that (`Notary.behind`). */
  readonly behindReason: string | undefined;
  /** Whether the only reason is that the database did not answer. */
  readonly isUnreachable: boolean;
  /** Waits for the ledgers' answers and reads the database's newest head, then returns `behindReason`. Never rejects. */
  checkBehind(): Promise<string | undefined>;
  /** Thumbprints of the notary's own current and earlier keys. */
  readNotaryThumbprints(): Promise<Uint8Array[]>;
  /**
   * The newest succession in which entries of a predecessor log were lost, unless their acts were repeated.
   * @throws as `LogState.read`
   */
  findLoss(): Promise<Loss | undefined>;
  /** Reads the log's gaps, the oldest first. @throws as `LogState.read` */
  readGaps(): Promise<readonly Gap[]>;
  /** The gaps that the last call of `readGaps` found. */
  readonly gaps: readonly Gap[];
  /** The origins of the logs that this one has succeeded, the oldest first. @throws as `LogState.read` */
  listPredecessors(): Promise<readonly string[]>;
  /**
   * Why the log may lack a later statement about that entry: entries were lost, or a ledger has a later register step
   * that the log lacks. Undefined if there is no such reason.
   */
  findUnknownReason(entry: FoundEntry): Promise<string | undefined>;
  readonly ledgerChecks: LedgerLagChecks;
  setLedgerChecks(checks: LedgerLagChecks): void;
}

export interface FreshnessOptions {
  readonly continuity: Pick<ContinuityCheck, "behindReason">;
  readonly logState: LogState;
  awaitLedgersQueried(): Promise<unknown>;
  readNotaryKeys(): Promise<readonly PublicKey[]>;
  /** Whether the log says that the acts of the gap at this index were repeated. */
  isGapRepeated(index: number): Promise<boolean>;
}

export function createFreshness({
  continuity,
  logState,
  awaitLedgersQueried,
  readNotaryKeys,
  isGapRepeated,
}: FreshnessOptions): Freshness {
  let readProblem: string | undefined; // set while the database's newest head cannot be read
  let ledgerChecks: LedgerLagChecks = { checkEntry: async () => undefined, checkRecord: async () => undefined };
  let gaps: readonly Gap[] | undefined;
  const readNotaryThumbprints = async (): Promise<Uint8Array[]> => (await readNotaryKeys()).map(keyThumbprint);

  /** The entries that name a predecessor, the oldest first. */
  async function findSuccessions(): Promise<number[]> {
    const { contentType, subject } = successionKind;
    const keys = (await readNotaryThumbprints()).map((key) => eventsKey(key, contentType, subject));
    const indexes = await logState.read((map) => keys.flatMap((key) => parseEntryList(map.get(key))));
    return indexes.sort((a, b) => a - b);
  }

  async function readSuccession(index: number): Promise<Gap> {
    const { after, issuedAt = 0 } = (await logState.readEntry(index)).statement;
    return { index, time: issuedAt, predecessor: after?.origin, lastKnownSize: after?.size ?? 0, isRepeated: false };
  }

  /** The successions are looked up only once, since a successor log records them before the notary starts to serve. */
  async function readGaps(): Promise<readonly Gap[]> {
    gaps ??= await Promise.all((await findSuccessions()).map(readSuccession));
    const update = async (gap: Gap): Promise<Gap> =>
      gap.isRepeated ? gap : { ...gap, isRepeated: await isGapRepeated(gap.index) };
    gaps = await Promise.all(gaps.map(update));
    return gaps;
  }

  async function findLoss(): Promise<Loss | undefined> {
    const gap = (await readGaps()).findLast(
      ({ index, lastKnownSize, isRepeated }) => lastKnownSize !== index && !isRepeated,
    );
    return gap && { index: gap.index, time: gap.time };
  }

  return {
    get behindReason(): string | undefined {
      return continuity.behindReason ?? readProblem;
    },
    get isUnreachable(): boolean {
      return continuity.behindReason === undefined && readProblem === unreachableMessage;
    },
    async checkBehind() {
      await awaitLedgersQueried();
      readProblem = await logState.refresh().then(() => undefined, describeReadError);
      return continuity.behindReason ?? readProblem;
    },
    readNotaryThumbprints,
    findLoss,
    readGaps,
    get gaps(): readonly Gap[] {
      return gaps ?? [];
    },
    listPredecessors: async () => (await readGaps()).flatMap(({ predecessor }) => predecessor ?? []),
    findUnknownReason: async ({ index, statement }) =>
      precedesLoss(await findLoss(), index, statement) ? lostEntriesMessage : ledgerChecks.checkEntry(statement),
    get ledgerChecks(): LedgerLagChecks {
      return ledgerChecks;
    },
    setLedgerChecks(checks) {
      ledgerChecks = checks;
    },
  };
}

const lostEntriesMessage =
  "The notary's log succeeds one whose last entries were lost, and a revocation may have been among them. Ask the issuer.";

const unreachableMessage = "The notary cannot read the newest entries from its database.";

function describeReadError(error: unknown): string {
  return isAttestryError(error) && error.code === "FATAL_CORRUPT"
    ? "The notary's database is not the newest copy of its log."
    : unreachableMessage;
}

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
   * The newest succession in which entries of a predecessor log were lost; undefined if there was none.
   * @throws as `LogState.read`
   */
  findLoss(): Promise<Loss | undefined>;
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
}

export function createFreshness({
  continuity,
  logState,
  awaitLedgersQueried,
  readNotaryKeys,
}: FreshnessOptions): Freshness {
  let readProblem: string | undefined; // set while the database's newest head cannot be read
  let ledgerChecks: LedgerLagChecks = { checkEntry: async () => undefined, checkRecord: async () => undefined };
  let cachedLoss: Promise<Loss | undefined> | undefined;
  let cachedPredecessors: readonly string[] | undefined;
  const readNotaryThumbprints = async (): Promise<Uint8Array[]> => (await readNotaryKeys()).map(keyThumbprint);

  /** The entries that name a predecessor, the oldest first. */
  async function findSuccessions(): Promise<number[]> {
    const { contentType, subject } = successionKind;
    const keys = (await readNotaryThumbprints()).map((key) => eventsKey(key, contentType, subject));
    const indexes = await logState.read((map) => keys.flatMap((key) => parseEntryList(map.get(key))));
    return indexes.sort((a, b) => a - b);
  }

  async function readPredecessors(): Promise<string[]> {
    const entries = await Promise.all((await findSuccessions()).map((index) => logState.readEntry(index)));
    return entries.flatMap(({ statement }) => statement.after?.origin ?? []);
  }

  async function readLoss(): Promise<Loss | undefined> {
    for (const index of (await findSuccessions()).toReversed()) {
      const { after, issuedAt = 0 } = (await logState.readEntry(index)).statement;
      if (after !== undefined && after.size > index) return { index, time: issuedAt };
    }
    return undefined;
  }

  /** The lost entries are looked up only once, since a successor log records them before the notary starts to serve. */
  function findCachedLoss(): Promise<Loss | undefined> {
    cachedLoss ??= readLoss().catch((error: unknown) => {
      cachedLoss = undefined;
      throw error;
    });
    return cachedLoss;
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
    findLoss: findCachedLoss,
    listPredecessors: async () => (cachedPredecessors ??= await readPredecessors()),
    findUnknownReason: async ({ index, statement }) =>
      precedesLoss(await findCachedLoss(), index, statement) ? lostEntriesMessage : ledgerChecks.checkEntry(statement),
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

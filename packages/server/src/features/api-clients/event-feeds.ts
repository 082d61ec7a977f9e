/** The events of a program's entries. They follow from the log, so no queue is stored, and none can be lost. */
import { encodeHex, equalBytes } from "@attestry/core";
import { parseIfStatement } from "@attestry/core/map";
import { type FoundEntry, findAllEntries } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";
import { toIsoTime } from "@attestry/platform/internal/system";

export const eventTypes = ["entry.anchored", "entry.revoked", "entry.superseded"] as const;
export type EventType = (typeof eventTypes)[number];

export interface EntryEvent {
  readonly type: EventType;
  readonly timestamp: string;
  readonly data: {
    readonly entry: number;
    readonly sha256: string;
    readonly subject: string;
    /** The entry that revoked or superseded it. */
    readonly by?: number;
    readonly reason?: string;
  };
}

/** One kind of event, read from the log with a cursor of its own. */
export interface EventFeed {
  readonly name: "ended" | "anchored";
  readonly types: readonly EventType[];
  /** The entries below this index have their events. */
  endIndex(): number;
  /** @param entry one of the program's own */
  eventOf(entry: FoundEntry): Promise<EntryEvent | undefined>;
}

/** The most versions of one record that are searched for the entry that was ended. */
const maxVersions = 1000;

export function createEventFeeds(notary: Notary, now: () => number): EventFeed[] {
  const toEventData = ({ index, statement }: FoundEntry): EntryEvent["data"] => ({
    entry: index,
    sha256: encodeHex(statement.digest),
    subject: statement.subject,
  });
  const endedFeed: EventFeed = {
    name: "ended",
    types: ["entry.revoked", "entry.superseded"],
    endIndex: () => notary.status.head.size,
    async eventOf({ index, statement: endingStatement, registeredAt }) {
      const { relation, issuer, subject } = endingStatement;
      if (relation === undefined) return undefined;
      const versions = await findAllEntries(notary, { issuer, subject, beforeIndex: index }, maxVersions);
      const target = versions.find(({ leafHash }) => equalBytes(leafHash, relation.target));
      if (target === undefined) return undefined;
      const type = relation.kind === "revokes" ? "entry.revoked" : "entry.superseded";
      return {
        type,
        timestamp: toIsoTime(registeredAt),
        data: { ...toEventData(target), by: index, reason: relation.reason },
      };
    },
  };
  const anchoredFeed: EventFeed = {
    name: "anchored",
    types: ["entry.anchored"],
    endIndex() {
      const { places } = notary.status.anchoring;
      const ledgers = places.filter(({ kind }) => kind === "ledger");
      const sizes = (ledgers.length > 0 ? ledgers : places).map(({ newestFinal }) => newestFinal?.size ?? 0);
      return Math.min(notary.status.head.size, Math.max(0, ...sizes));
    },
    eventOf: async (entry) => ({ type: "entry.anchored", timestamp: toIsoTime(now()), data: toEventData(entry) }),
  };
  return [endedFeed, anchoredFeed];
}

/** The program's entries among the next ones of the log, and the index after the last entry that was read. */
export async function readApiClientEntries(
  { state }: Pick<Notary, "state">,
  program: string,
  range: { readonly from: number; readonly to: number },
): Promise<{ readonly indexes: number[]; readonly nextIndex: number }> {
  const isByApiClient = (entry: Uint8Array): boolean =>
    Buffer.from(entry.buffer, entry.byteOffset, entry.length).includes(program) &&
    parseIfStatement(entry)?.issuer === program;
  for await (const { from, entries } of state.scan(range.from)) {
    const nextIndex = Math.min(range.to, from + entries.length);
    const isInRange = (index: number): boolean => index >= range.from && index < nextIndex;
    return {
      indexes: entries.flatMap((entry, offset) =>
        isInRange(from + offset) && isByApiClient(entry) ? from + offset : [],
      ),
      nextIndex,
    };
  }
  return { indexes: [], nextIndex: range.from };
}

/** The entries that registers add to the log, and how they are signed. */
import { randomBytes } from "node:crypto";
import type { EventKind, NotaryIssuer } from "@attestry/notary/internal/access";
import type { DraftedChanges } from "@attestry/notary/internal/collections";
import { padFacts } from "@attestry/notary/internal/map";
import type { ItemValues, NewPendingEntry } from "../register-store.ts";
import { stateContentType, stateSubject } from "./register-facts.ts";

export interface DraftEntry
  extends Omit<NewPendingEntry, "statement" | "facts">,
    Pick<DraftedChanges<ItemValues>, "facts"> {
  readonly about: Omit<EventKind, "facts">;
  /** The number of the application that the entry concerns. It goes into the tally. */
  readonly application?: number | undefined;
  /** How many records the entry opens. It goes into the tally. */
  readonly openedCount?: number;
  /** Whether the number of the entry's facts is the same whichever record it concerns, so that it needs no padding. */
  readonly needsNoPadding?: boolean;
}

/** An entry's facts are padded to a multiple of this, so that its size does not reveal the kind of change. */
const factPadding = 16;
/** The most facts in one entry. An entry has at most 65,535 bytes, and each fact takes 64. */
const maxFacts = 800;

/** An entry that only states facts. Its subject and body do not reveal what has changed. */
export function createStateEntry(
  register: string,
  { changes, facts }: DraftedChanges<ItemValues>,
  application?: number,
): DraftEntry {
  const about = { contentType: stateContentType, subject: stateSubject };
  const body = new Uint8Array(randomBytes(16));
  return { kind: "state", register, number: 0, body, after: [], changes, facts, about, application };
}

/** Signs the entries. If an entry has too many facts, the surplus goes into extra entries before it. */
export function signEntries(
  issuer: Pick<NotaryIssuer, "sign">,
  entries: readonly DraftEntry[],
): Promise<NewPendingEntry[]> {
  const splitEntries = entries.flatMap((entry) => {
    const pieces: DraftEntry[] = [];
    let rest = entry.facts;
    for (; rest.length > maxFacts; rest = rest.slice(maxFacts))
      pieces.push(createStateEntry(entry.register, { changes: [], facts: rest.slice(0, maxFacts) }));
    return [...pieces, { ...entry, facts: rest }];
  });
  return Promise.all(
    splitEntries.map(async ({ kind, register, number, body, after, changes, about, needsNoPadding, ...entry }) => {
      const facts = needsNoPadding ? entry.facts : padFacts(entry.facts, factPadding);
      const statement = await issuer.sign(about.relation?.target ?? body, {
        ...about,
        ...(facts.length > 0 && { facts }),
      });
      return { kind, register, number, statement, body, after, changes, facts };
    }),
  );
}

/** Custody events: the table has every event whose hash is in the log, under its object and its place in the order. */

import {
  custodyContentType,
  equalBytes,
  handOverKind,
  parseCustodyEvent,
  type Statement,
  sha256,
} from "@attestry/core";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { OwnState } from "../../log/map/own-state.ts";
import type { Collection, Expected } from "../../log/state/collection.ts";
import { parseOwn } from "../../log/state/journal.ts";
import { fromBytes } from "../catalogue/rows.ts";
import { type CustodyTable, catalogueSchema } from "../catalogue/schema.ts";
import { type Derived, derive, eventsOf, parseIfEvent, type VaultSources } from "../state/derived.ts";
import { isPlaceStated } from "../state/stated.ts";

export const events: Collection<CustodyTable, VaultSources> = {
  trust: "logged",
  schema: catalogueSchema,
  table: "vault_custody",
  key: ["object_id", "sequence"],
  record: "event",
  name: ({ object_id, sequence }) => `custody event ${sequence} of the stored record ${object_id}`,
  secondary: ["statement"],
  at: ({ object_id: object, sequence = 0 }) => (object === undefined ? {} : { object, sequence }),

  async *required(sources) {
    const derived = await derive(sources);
    for await (const index of sources.own.scanEvents(custodyContentType))
      yield (await keyOfEntry(derived, index)) ?? { entry_index: index };
  },

  async expect({ object_id: objectId, sequence = 0, entry_index: named = null }, { stored }, sources) {
    const { own } = sources;
    const derived = await derive(sources);
    if (objectId === undefined) return missing(named as number, derived, own);
    const waiting =
      stored?.entry_index === null && parseOwn(own, { ...stored, body: stored.event }) ? stored : undefined;
    const pending = waiting && parseIfEvent(waiting.event);
    const isPending = pending?.objectId === objectId && pending.sequence === sequence;
    const entry = await derived.entryOf(objectId, sequence);
    if (entry === undefined) return stored === undefined || isPending ? { is: "any" } : unplaced(stored, derived, own);
    const event = fromBytes((await derived.eventAt(entry)) as Uint8Array);
    const row = { object_id: objectId, sequence, event, statement: fromBytes(new Uint8Array()), entry_index: entry };
    const at = { subject: (await own.log.entry(entry)).statement.subject, entry };
    const finding = stored === undefined ? undefined : replacement(stored);
    const isTolerated = isPending && (await derived.isUnderWay(pending));
    return { is: "present", row, at, isTolerated, finding };
  },
};

/** The key of that entry's event; undefined if the event is lost, or does not follow from those before it. */
async function keyOfEntry({ eventAt, entryOf }: Derived, index: number): Promise<Partial<CustodyTable> | undefined> {
  const bytes = await eventAt(index);
  if (bytes === undefined) return undefined;
  const { objectId, sequence } = parseCustodyEvent(bytes);
  return (await entryOf(objectId, sequence)) === index ? { object_id: objectId, sequence } : undefined;
}

/** A lost event. Its first fact tells which object it was about, if the log or a row still has that object's id. */
async function missing(entry: number, derived: Derived, own: OwnState): Promise<Expected<CustodyTable>> {
  const { subject, facts = [] } = (await own.log.entry(entry)).statement;
  const { objects, lost } = await derived.ofSubject(subject);
  const rows = derived.catalogue.tables.db.selectFrom("vault_object").select("id").where("subject", "=", subject);
  const ids = new Set([...objects.keys(), ...(await rows.execute()).map(({ id }) => id)]);
  const place = ids
    .values()
    .flatMap((object) => lost.map((_, at) => ({ object, sequence: (objects.get(object)?.facts.events ?? 0) + at })))
    .find(({ object, sequence }) => isPlaceStated(object, sequence, facts));
  const which = place === undefined ? "" : ` (event ${place.sequence} of the stored record ${place.object})`;
  const name = `the custody event of ${subject} whose hash is entry ${entry} of the log${which}`;
  return { is: "lost", name, at: { ...place, subject, entry }, lacks: eventsOf(subject) };
}

/** The finding for a row that has an event which belongs under another key. */
function replacement({ object_id, sequence, event }: CustodyTable): Expected<CustodyTable>["finding"] {
  const other = parseIfEvent(event);
  if (other === undefined || (other.objectId === object_id && other.sequence === sequence)) return undefined;
  return { problem: "moved", says: `was replaced by event ${other.sequence} of ${other.objectId}` };
}

/** A row under a key for which no event is known. */
async function unplaced(stored: CustodyTable, derived: Derived, own: OwnState): Promise<Expected<CustodyTable>> {
  const { entry_index: entry, event } = stored;
  const isOfRow = ({ digest }: Statement): boolean => equalBytes(digest, sha256(event));
  const claimed = parseIfEvent(event)?.subject;
  const logged = claimed === undefined ? [] : await own.eventsOf(custodyContentType, claimed);
  const absent = { is: "absent", mayBeNeeded: logged.some(({ statement }) => isOfRow(statement)) } as const;
  const extra = (says: string) => ({ finding: { problem: "extra", says } }) as const;
  if (entry === null) return { ...absent, ...extra("waits for the log, but the notary did not record it") };
  const statement = await own.log
    .entry(entry)
    .then((one) => one.statement, fallbackIf(hasCode("MALFORMED_REQUEST", "FATAL_CORRUPT"), undefined));
  if (statement?.contentType !== custodyContentType)
    return { ...absent, at: { entry }, ...extra(`names entry ${entry} of the log, which is not a custody event`) };
  const at = { subject: statement.subject, entry };
  if (!(await own.counts({ index: entry, statement })))
    return { ...absent, at, ...extra(await whoSigned(own, statement)) };
  if ((await keyOfEntry(derived, entry)) !== undefined) return { ...absent, at, finding: replacement(stored) };

  const lost = { is: "lost", at, lacks: eventsOf(statement.subject) } as const;
  if (!isOfRow(statement))
    return { ...lost, finding: { problem: "changed", says: "does not have the hash in the log" } };
  const finding = replacement(stored);
  if (finding !== undefined) return { ...lost, finding };
  // After a lost event the later ones cannot be replayed, which is no fault of theirs.
  const isTolerated = (await derived.ofSubject(statement.subject)).lost.some(({ isMissing }) => isMissing);
  return { ...lost, isTolerated, ...extra("does not follow from the events before it") };
}

/** Why a custody statement is no event of this notary. */
async function whoSigned(own: OwnState, { key, issuer }: Statement): Promise<string> {
  if (!own.isOwnKey(key.thumbprint))
    return `is signed with a key that is not known as the notary's own (${issuer}). If it is an earlier one, copy its file into the folder keys as custody-1.pem, and start the notary once; otherwise the event is forged`;
  const handOvers = await own.eventsOf(handOverKind.contentType, handOverKind.subject);
  const end = handOvers.find(({ statement }) => equalBytes(statement.digest, key.thumbprint));
  if (end === undefined) return "is void, since another event had taken its place";
  return `is signed with a key that had been replaced in entry ${end.index}: somebody else used it`;
}

/** Audits content: every stored segment decrypts at its position, and together they have the hash in the log. */

import { createHash } from "node:crypto";
import { encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import { fallbackIf, isRefusal } from "@attestry/core/internal/fallback";
import type { Finding } from "../../log/audit/finding.ts";
import { reasonOf } from "../../log/audit/scan.ts";
import type { ObjectFacts, StoredObject } from "../catalogue/catalogue.ts";
import { createStream, parseHeader, type SegmentStream } from "../format/stream.ts";
import { nameOf, type VaultAudit } from "./context.ts";

/** An object according to its events, with its row, if that is readable. */
interface DerivedObject {
  readonly facts: ObjectFacts;
  readonly row: StoredObject | undefined;
}

/**
 * A stored segment that does not decrypt at its position. Where it came from is determined after all objects are
 * checked.
 */
export interface Damage {
  readonly object: DerivedObject & { readonly row: StoredObject };
  readonly segment: number;
}

/** The most damaged segments that are remembered, to find out whether they were swapped. */
const maxDamage = 1000;

/** Decrypts and hashes an object's content. For an erased object, checks that no content is left. */
export async function checkContent(audit: VaultAudit, object: DerivedObject, damage: Damage[]): Promise<void> {
  const { facts, row } = object;
  const state = await audit.objects.stat(storageIdOf(object));
  const name = `Object ${facts.id} (${facts.subject})`;
  const report = (finding: Omit<Finding, "at">, at: object = {}) =>
    void audit.found.push({ ...finding, at: { ...nameOf(facts), ...at } });
  if (facts.state === "erased") {
    if (state === undefined) return;
    if (await audit.objects.hasRetention?.()) {
      audit.retained += 1;
      return;
    }
    return report({ record: "object", problem: "older", message: `${name} was erased, but is stored again.` });
  }
  if (state === undefined) {
    if (await wasErased(audit, facts.id)) return; // erased since the audit read its events
    return report({ record: "object", problem: "missing", message: `${name} is missing from the store.` });
  }
  await checkStatement(audit, facts);
  if (state?.sealed === undefined) {
    report({ record: "object", problem: "changed", message: `${name} is stored, but not complete.` });
  } else if (state.sealed > facts.segments) {
    const message = `${name} has ${state.sealed} stored segments instead of ${facts.segments}.`;
    report({ record: "segment", problem: "extra", message }, { segment: facts.segments });
  }
  const stream = row && (await openStream(audit, { facts, row }));
  const hash = createHash("sha256");
  let isWhole = true;
  for (let segment = 0; segment < facts.segments; segment++) {
    const opened = await openSegment(audit, object, stream, segment, damage);
    if (opened === undefined) isWhole = false;
    else hash.update(opened);
    audit.done.bytes += opened?.length ?? 0;
  }
  if (!isWhole || stream === undefined) return;
  const digest = new Uint8Array(hash.digest());
  if (equalBytes(digest, facts.contentHash)) return;
  const hashes = { expected: encodeHex(facts.contentHash), found: encodeHex(digest) };
  report({ record: "object", problem: "changed", ...hashes, message: `${name} has other content than was notarized.` });
}

/** The object's id in the object store: the row's `storageId`, or without a row the object's own id. */
const storageIdOf = ({ facts, row }: DerivedObject): string => row?.storageId ?? facts.id;

/** Checks that the content's statement is in the log, at the entry that the first event names. */
async function checkStatement({ own, found }: VaultAudit, facts: ObjectFacts): Promise<void> {
  const { statement } = (await own.log.entry(facts.entryIndex).catch(fallbackIf(isRefusal, undefined))) ?? {};
  const isMeant = statement?.subject === facts.subject && equalBytes(statement.digest, facts.contentHash);
  if (isMeant) return;
  const at = { ...nameOf(facts), entry: facts.entryIndex };
  const message = `Entry ${facts.entryIndex} of the log is not the statement about object ${facts.id} (${facts.subject}).`;
  found.push({ record: "object", problem: "changed", at, message });
}

async function wasErased({ catalogue }: VaultAudit, id: string): Promise<boolean> {
  return (await catalogue.readObject(id).catch(() => undefined))?.state === "erased"; // harmless: reported
}

/**
 * Undefined if the data key cannot be unwrapped, or the audit has no key-encryption keys.
 */
async function openStream(
  audit: VaultAudit,
  { facts, row }: { readonly facts: ObjectFacts; readonly row: StoredObject },
): Promise<SegmentStream | undefined> {
  const { keys, objects, found } = audit;
  if (keys === undefined) return undefined;
  let dataKey: Uint8Array;
  try {
    dataKey = await keys.unwrap(row.wrappedKey, facts.id);
  } catch (error) {
    // A damaged key is a finding about the object's row.
    if (!isAttestryError(error) || error.code !== "FATAL_CORRUPT") {
      const message = `Object ${facts.id} (${facts.subject}) cannot be decrypted: ${reasonOf(error)}`;
      found.push({ record: "object", problem: "unreadable", at: nameOf(facts), message });
    }
    return undefined;
  }
  const first = await objects.readSegment(row.storageId, 0);
  const streams = [row.header, first && headerOf(first)].flatMap((header) => {
    const stream = header && streamOf(dataKey, facts.id, header);
    return stream === undefined ? [] : [stream];
  });
  dataKey.fill(0);
  const good = first && streams.find((stream) => opens(stream, 0, first, facts.segments === 1));
  // The first releases did not put the header's hash into the log, so only the content shows that it was edited.
  if (good !== undefined && !equalBytes(good.header, row.header) && !audit.headers.has(facts.id)) {
    const headers = { expected: encodeHex(good.header), found: encodeHex(row.header) };
    const message = `The stored record ${facts.id} (${facts.subject}) was edited: its header is not that of its content.`;
    found.push({ record: "row", problem: "changed", at: { ...nameOf(facts), field: "header" }, ...headers, message });
  }
  return good ?? streams[0];
}

function headerOf(segment: Uint8Array): Uint8Array | undefined {
  try {
    return parseHeader(segment);
  } catch {
    return undefined; // harmless: probe
  }
}

function streamOf(dataKey: Uint8Array, id: string, header: Uint8Array): SegmentStream | undefined {
  try {
    return createStream(dataKey, id, header);
  } catch {
    return undefined; // harmless: probe
  }
}

function opens(stream: SegmentStream, index: number, segment: Uint8Array, isLast: boolean): Uint8Array | undefined {
  try {
    return stream.openSegment(index, segment, isLast);
  } catch {
    return undefined; // harmless: probe
  }
}

async function openSegment(
  audit: VaultAudit,
  object: DerivedObject,
  stream: SegmentStream | undefined,
  segment: number,
  damage: Damage[],
): Promise<Uint8Array | undefined> {
  const { facts, row } = object;
  const stored = await audit.objects.readSegment(storageIdOf(object), segment);
  const at = { ...nameOf(facts), segment };
  const name = `Segment ${segment} of object ${facts.id} (${facts.subject})`;
  if (stored === undefined) {
    if (await wasErased(audit, facts.id)) return undefined;
    audit.found.push({ record: "segment", problem: "missing", at, message: `${name} is missing.` });
    return undefined;
  }
  if (stream === undefined || row === undefined) return undefined;
  const opened = opens(stream, segment, stored, segment === facts.segments - 1);
  if (opened !== undefined) return opened;
  if (damage.length < maxDamage) damage.push({ object: { facts, row }, segment });
  else audit.found.push({ record: "segment", problem: "changed", at, message: `${name} was changed.` });
  return undefined;
}

/**
 * Limits of the search for a damaged segment's origin. `maxTries`: positions in the same object, and the number of
 * other objects. `maxTriesElsewhere`: positions in each other object.
 */
const maxTries = 256;
const maxTriesElsewhere = 8;

/** Reports for each damaged segment whether it was moved within its object, moved from another object, or changed. */
export async function* nameDamage(audit: VaultAudit, damage: Damage[]): AsyncGenerator<void> {
  const others = await otherObjects(audit, damage);
  for (const { object, segment } of damage) {
    const { facts } = object;
    const stored = await audit.objects.readSegment(storageIdOf(object), segment);
    const origin = stored && (await findOrigin(audit, stored, object, segment, others));
    const name = `Segment ${segment} of object ${facts.id} (${facts.subject})`;
    const at = { ...nameOf(facts), segment };
    if (origin === undefined) {
      audit.found.push({ record: "segment", problem: "changed", at, message: `${name} was changed.` });
    } else {
      const message = `${name} was replaced: it is segment ${origin.segment} of object ${origin.object}.`;
      audit.found.push({
        record: "segment",
        problem: "moved",
        at,
        found: `${origin.object} ${origin.segment}`,
        message,
      });
    }
    yield;
  }
}

type Opened = Damage["object"];

/** The objects that a damaged segment may have come from: the damaged ones first, then some others. */
async function otherObjects(audit: VaultAudit, items: readonly Damage[]): Promise<Opened[]> {
  if (items.length === 0) return [];
  // harmless: optional
  const rows = (await audit.catalogue.listObjects(undefined, maxTries).catch(() => [])).map((row) => ({
    facts: row,
    row,
  }));
  const all = new Map([...items.map(({ object }) => object), ...rows].map((object) => [object.facts.id, object]));
  return [...all.values()].slice(0, maxTries).filter(({ row }) => row.wrappedKey.length > 0);
}

async function findOrigin(
  audit: VaultAudit,
  stored: Uint8Array,
  own: Opened,
  segment: number,
  others: readonly Opened[],
): Promise<{ readonly object: string; readonly segment: number } | undefined> {
  for (const object of [own, ...others.filter(({ facts }) => facts.id !== own.facts.id)]) {
    const { facts } = object;
    const stream = await streamFor(audit, object);
    if (stream === undefined) continue;
    const tries = facts.id === own.facts.id ? maxTries : maxTriesElsewhere;
    for (const candidate of nearest(segment, facts.segments, tries)) {
      if (opens(stream, candidate, stored, candidate === facts.segments - 1))
        return { object: facts.id, segment: candidate };
    }
  }
  return undefined;
}

async function streamFor({ keys }: VaultAudit, { facts, row }: Opened): Promise<SegmentStream | undefined> {
  const dataKey = await keys?.unwrap(row.wrappedKey, facts.id).catch(() => undefined); // harmless: optional
  const stream = dataKey && streamOf(dataKey, facts.id, row.header);
  dataKey?.fill(0);
  return stream;
}

/** Up to `tries` positions in an object of `count` segments, those nearest to `segment` first. */
function nearest(segment: number, count: number, tries: number): number[] {
  const first = Math.max(0, Math.min(segment - Math.floor(tries / 2), count - tries));
  const candidates = Array.from({ length: Math.min(count, tries) }, (_, i) => first + i);
  return candidates.sort((a, b) => Math.abs(a - segment) - Math.abs(b - segment));
}

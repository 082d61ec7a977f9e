/**
 * Audits custody events: each statement in the log has its event in the catalogue, and each event matches its entry.
 */
import {
  type CustodyEvent,
  custodyContentType,
  encodeHex,
  equalBytes,
  parseCustodyEvent,
  type Statement,
  sha256,
} from "@attestry/core";
import type { CustodyRow, SettledEvent } from "../catalogue/catalogue.ts";
import { reasonOf, type VaultAudit } from "./context.ts";

const pageSize = 1000;
/** The most subjects with missing events that are remembered. */
const maxSubjects = 10_000;

/**
 * Reports each custody statement of the log without an event. Whether existing events are correct is checked by
 * `checkEvent`.
 */
export async function* findMissingEvents(audit: VaultAudit): AsyncGenerator<void> {
  const rows = settledEvents(audit);
  let row = await rows.next();
  for await (const { index, statement } of audit.log.custody(audit.issuers)) {
    if (index >= endOf(audit, statement)) continue;
    while (row.done !== true && row.value.entryIndex < index) row = await rows.next();
    if (row.done === true || row.value.entryIndex !== index) await checkMissing(audit, index, statement);
    yield;
  }
}

async function* settledEvents({ catalogue, found }: VaultAudit): AsyncGenerator<SettledEvent> {
  for (let after = -1; ; ) {
    let page: SettledEvent[];
    try {
      page = await catalogue.scanEvents(after, pageSize);
    } catch (error) {
      const message = `The custody events after entry ${after} cannot be read: ${reasonOf(error)}`;
      found.push({ record: "event", problem: "unreadable", at: { entry: after }, message });
      return;
    }
    yield* page;
    const last = page.at(-1);
    if (last === undefined) return;
    after = last.entryIndex;
  }
}

/** Reports a missing event, unless it is just being recorded. */
async function checkMissing(
  { catalogue, found, missing }: VaultAudit,
  entry: number,
  statement: Statement,
): Promise<void> {
  const isMeant = ({ event }: { readonly event: Uint8Array }) => equalBytes(sha256(event), statement.digest);
  if ((await catalogue.listPending(pageSize)).some(isMeant)) return;
  if ((await catalogue.scanEvents(entry - 1, 1)).some((row) => row.entryIndex === entry)) return;
  const { subject } = statement;
  if (missing.size < maxSubjects) missing.set(subject, (missing.get(subject) ?? 0) + 1);
  const message = `The custody event of ${subject} whose hash is entry ${entry} of the log is missing.`;
  found.push({ record: "event", problem: "missing", at: { subject, entry }, message });
}

/** Checks an object's event against its log entry. Reports a finding and returns undefined if they do not match. */
export async function checkEvent(
  audit: VaultAudit,
  row: CustodyRow & { readonly entryIndex: number },
): Promise<CustodyEvent | undefined> {
  const { log, found, done } = audit;
  done.events += 1;
  const { objectId: object, sequence, entryIndex: entry } = row;
  const statement = await log.entry(entry);
  const isCustody = statement?.contentType === custodyContentType;
  if (statement === undefined || !isCustody || entry >= endOf(audit, statement)) {
    const message =
      statement !== undefined && isCustody
        ? `Custody event ${sequence} of ${object} is entry ${entry} of the log, ${whoSigned(audit, statement)}`
        : `Custody event ${sequence} of ${object} names entry ${entry} of the log, which is not a custody event.`;
    found.push({ record: "event", problem: "extra", at: { object, sequence, entry }, message });
    return undefined;
  }
  const at = { object, subject: statement.subject, sequence, entry };
  const digest = sha256(row.event);
  if (!equalBytes(digest, statement.digest)) {
    const message = `Custody event ${sequence} of ${object} does not have the hash in entry ${entry} of the log.`;
    const hashes = { expected: encodeHex(statement.digest), found: encodeHex(digest) };
    found.push({ record: "event", problem: "changed", at, ...hashes, message });
    return undefined;
  }
  const event = parseCustodyEvent(row.event); // the notary signed the event's hash, so the event is well-formed
  if (event.objectId === object && event.sequence === sequence) return event;
  const message = `Custody event ${sequence} of ${object} was replaced by event ${event.sequence} of ${event.objectId}.`;
  found.push({ record: "event", problem: "moved", at, message });
  return undefined;
}

/** The index from which that issuer's statements no longer count as the notary's own; 0 for other issuers. */
function endOf({ issuers, replaced }: VaultAudit, { issuer }: Statement): number {
  return issuers.includes(issuer) ? (replaced?.get(issuer) ?? Number.POSITIVE_INFINITY) : 0;
}

function whoSigned({ replaced }: VaultAudit, { issuer }: Statement): string {
  const end = replaced?.get(issuer);
  if (end !== undefined) return `signed with a key that had been replaced in entry ${end}: somebody else used it.`;
  return `signed with a key that is not known as the notary's own (${issuer}). If it is an earlier one, copy its file into the folder keys as custody-1.pem, and start the notary once; otherwise the event is forged.`;
}

/**
 * Audits administrative actions: `access.db` must hold every action whose hash is in the log, unchanged, and no other.
 */
import { AttestryError, encodeHex, equalBytes, sha256 } from "@attestry/core";
import type { Finding } from "../../log/audit/finding.ts";
import type { AuditedLog } from "../../log/audit/read-log.ts";
import type { HeadRun } from "../../log/head-run.ts";
import { actionContentType, actionSubject, parseAction, type RecordedAction } from "../action-event.ts";
import { stateEnding, unshared } from "../state/endings.ts";
import { allActions, wasStoredWith } from "../state/history.ts";
import type { AccessStore, Action } from "../store.ts";

export interface Acts {
  /** The valid actions, oldest first. */
  readonly list: readonly RecordedAction[];
  /** True if no action is missing. In that case, any change that has no action was unauthorized. */
  readonly isWhole: boolean;
  /** The number of actions that an earlier version may have left in the data folder of another notary. */
  readonly elsewhere: number;
  /** The number of actions signed by a key that is not in the data folder. They prove nothing. */
  readonly foreign: number;
  /** The names of the facts that any action states, in hexadecimal. */
  readonly stated: ReadonlySet<string>;
}

const cure = "Run attestry repair; a lost action comes back only from a backup.";

/**
 * @param own The names of the notary's own keys, including earlier ones.
 * @param where Where the actions are stored: in the file of a single notary, in the file of one of several notaries, or
 * in their shared database.
 * @param marked The range of heads that this notary has signed, according to its `notary.mark`.
 */
export async function checkActs(
  store: Pick<AccessStore, "listActions" | "listPendingActions">,
  log: AuditedLog,
  own: readonly string[],
  found: Finding[],
  where: "file" | "file of several" | "database",
  marked: HeadRun | undefined,
): Promise<Acts> {
  const rows = new Map<number, Action>();
  for await (const row of allActions(store)) {
    const { entryIndex: entry } = row;
    if (entry === undefined) continue;
    if (rows.has(entry)) {
      const message = `access.db has several administrative actions for entry ${entry} of the log. ${cure}`;
      found.push({ record: "act", problem: "extra", at: { entry }, message });
    }
    rows.set(entry, row);
  }
  const list: RecordedAction[] = [];
  const unproved: number[] = [];
  let [isWhole, foreign] = [true, 0];
  const stated = new Set<string>();
  const entries = await Array.fromAsync(log.ofKind(own, actionSubject, actionContentType));
  for (const { statement } of entries) for (const { name } of statement.facts ?? []) stated.add(encodeHex(name));
  const mayBeElsewhere = (digest: Uint8Array): boolean =>
    where === "database" ? !stated.has(encodeHex(stateEnding(unshared(digest), 0).name)) : where !== "file";
  for (const { index, statement } of entries) {
    const row = rows.get(index);
    rows.delete(index);
    const act = row && equalBytes(sha256(row.event), statement.digest) ? readAct(row) : undefined;
    if (act !== undefined) {
      list.push(act);
      continue;
    }
    if (row === undefined && (await isPending(store, statement.digest))) continue; // the action is still being recorded
    isWhole = false;
    if (row !== undefined) found.push(changed(index, statement.digest, row));
    else if (mayBeElsewhere(statement.digest)) unproved.push(index);
    else found.push(missing(index));
  }
  const deleted = unproved.filter((index) => wasStoredWith(list, marked, index));
  found.push(...deleted.map(missing));
  for (const [index, { event }] of rows) {
    isWhole = false;
    const statement = await log.entry(index);
    // The entry is unreadable, which the log's own audit reports.
    if (statement === undefined && index >= 0 && index < (await log.size())) continue;
    if (statement !== undefined && equalBytes(statement.digest, sha256(event))) {
      foreign += 1;
      continue;
    }
    const which = statement === undefined ? "does not exist" : "is a different one";
    const message = `access.db has an administrative action for entry ${index} of the log, which ${which}. ${cure}`;
    found.push({ record: "act", problem: "extra", at: { entry: index }, message });
  }
  return { list, isWhole, elsewhere: unproved.length - deleted.length, foreign, stated };
}

const nameOf = (entry: number): string => `The administrative action whose hash is entry ${entry} of the log`;

function missing(entry: number): Finding {
  const message = `${nameOf(entry)} is missing from access.db. ${cure}`;
  return { record: "act", problem: "missing", at: { entry }, message };
}

function changed(entry: number, digest: Uint8Array, { event }: Action): Finding {
  const message = `${nameOf(entry)} differs from the one in access.db. ${cure}`;
  const hashes = { expected: encodeHex(digest), found: encodeHex(sha256(event)) };
  return { record: "act", problem: "changed", at: { entry }, ...hashes, message };
}

async function isPending(store: Pick<AccessStore, "listPendingActions">, digest: Uint8Array): Promise<boolean> {
  return (await store.listPendingActions()).some(({ event }) => equalBytes(sha256(event), digest));
}

/** The notary signed the event's hash, so a parse error can only mean that a later version wrote the event. */
function readAct(row: Action): RecordedAction {
  try {
    return parseAction(row);
  } catch (cause) {
    throw new AttestryError(
      "FATAL_VERSION",
      "A newer Attestry recorded an administrative action. Audit with that version.",
      {
        cause,
      },
    );
  }
}

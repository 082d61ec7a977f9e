/** Audits the stored anchors and time stamps: each is sealed, valid by itself, and of a tree that the log had. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { encodeHex, equalBytes } from "@attestry/core";
import { type AnchorRecord, type AnchorStore, openSqliteAnchorStore } from "@attestry/ledger";
import { openReadOnly } from "../db/sqlite/read-only.ts";
import type { Finding } from "../log/audit/finding.ts";
import { reasonOf } from "../log/audit/scan.ts";
import type { LogStore } from "../log/store/log-store.ts";
import { checkStoredProof } from "./check.ts";
import { hasSeals, type IsAnchorSealed, listAnchors } from "./seals.ts";

export interface AnchorAuditOptions {
  /** Folder of `anchors.db`, if there is one. */
  readonly folder: string;
  readonly log: Pick<LogStore, "origin" | "readHeadOf">;
  readonly isSealed: IsAnchorSealed;
  /** Whether each anchor needs a seal even if none has one. */
  readonly needsSeals?: boolean;
}

/**
 * Stored final anchors and time stamps, by the name of their ledger or authority; undefined when they cannot be read.
 */
export type AnchorCounts = ReadonlyMap<string, number> | undefined;

/** Yields each inconsistency, and returns the summary. Changes nothing, and may run beside the notary. */
export async function* auditAnchors(options: AnchorAuditOptions): AsyncGenerator<Finding, AnchorCounts> {
  const { folder, log, isSealed } = options;
  const counts = new Map<string, number>();
  if (!existsSync(join(folder, "anchors.db"))) return counts;
  let store: AnchorStore | undefined;
  try {
    store = openSqliteAnchorStore(folder, { readOnly: true, open: openReadOnly });
    const needsSeals = options.needsSeals === true || hasSeals(folder, log.origin);
    for await (const record of listAnchors(store, log.origin)) {
      const isFinal = record.state === "final";
      if (isFinal) counts.set(record.ledger, (counts.get(record.ledger) ?? 0) + 1);
      const found = isFinal ? [await checkProof(record), await checkHead(record, log)].flatMap((one) => one ?? []) : [];
      yield* found;
      if (needsSeals && !found.some(({ problem }) => problem === "changed") && !(await isSealed(record))) {
        const message = `${describe(record)} was inserted or edited. Run attestry repair.`;
        yield { record: "anchor", problem: "changed", at: locate(record), message };
      }
    }
    // Anchors under other origins are checked too. Those of a predecessor log verify, while an anchor whose origin was
    // edited does not.
    for (const origin of readOrigins(folder).filter((one) => one !== log.origin))
      for await (const record of listAnchors(store, origin)) {
        const finding = record.state !== "final" ? undefined : await checkProof(record);
        if (finding !== undefined) yield { ...finding, at: { ...finding.at, origin } };
      }
  } catch (error) {
    const message = `The anchors cannot be read: ${reasonOf(error)} Restore anchors.db from a backup.`;
    yield { record: "anchor", problem: "unreadable", at: {}, message };
    return undefined;
  } finally {
    await store?.close();
  }
  return counts;
}

function readOrigins(folder: string): string[] {
  using db = openReadOnly(join(folder, "anchors.db"));
  const rows = db.prepare("SELECT DISTINCT origin FROM anchor").all();
  return rows.map(({ origin }) => String(origin));
}

async function checkProof(record: AnchorRecord): Promise<Finding | undefined> {
  try {
    await checkStoredProof(record);
    return undefined;
  } catch (error) {
    const message = `${describe(record)} is not valid: ${reasonOf(error)}`;
    return { record: "anchor", problem: "changed", at: locate(record), message };
  }
}

async function checkHead(record: AnchorRecord, log: AnchorAuditOptions["log"]): Promise<Finding | undefined> {
  const { size, rootHash } = record;
  const head = await log.readHeadOf(size - 1);
  if (head?.size === size && equalBytes(head.rootHash, rootHash)) return undefined;
  const at = locate(record);
  if (head?.size !== size) {
    return { record: "anchor", problem: "extra", at, message: `${describe(record)} matches no head of the log.` };
  }
  const hashes = { expected: encodeHex(head.rootHash), found: encodeHex(rootHash) };
  const message = `${describe(record)} has another root hash than the log's head.`;
  return { record: "anchor", problem: "changed", at, ...hashes, message };
}

function locate({ ledger, size }: AnchorRecord): Finding["at"] {
  return { ledger, size };
}

function describe({ ledger, size }: AnchorRecord): string {
  return `The anchor of size ${size} on ${ledger}`;
}

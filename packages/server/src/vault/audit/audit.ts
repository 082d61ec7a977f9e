/**
 * Audits a vault. From the log's custody statements and their events it derives every object again, compares it with
 * its row, decrypts every stored segment, hashes the content, and reports each difference. Memory use does not depend
 * on the vault's size.
 */

import type { Finding } from "../../log/audit/finding.ts";
import type { Catalogue } from "../catalogue/catalogue.ts";
import { checkContent, createDamageList, nameDamage } from "./content.ts";
import { reasonOf, type VaultAudit, type VaultAuditOptions } from "./context.ts";
import { findMissingEvents } from "./events.ts";
import { checkRow } from "./rows.ts";
import { checkFileName, checkUnlogged } from "./unlogged.ts";

export interface VaultAuditSummary {
  readonly objects: number;
  readonly events: number;
  /** Bytes of content that were decrypted and hashed. */
  readonly bytes: number;
  readonly findings: number;
  /** One sentence for each thing that this audit did not or cannot check. */
  readonly limits: readonly string[];
}

const general = [
  "The stored segments of uploads without a statement are not checked, and an upload or preview that was deleted is not missed.",
];
const noKeys =
  "No content was decrypted, since the keys were not given; changed segments are not detected without them.";

/** Yields each finding at once, and returns the summary. The vault may be in use meanwhile. */
export async function* auditVault(options: VaultAuditOptions): AsyncGenerator<Finding, VaultAuditSummary> {
  const audit: VaultAudit = {
    ...options,
    found: [],
    done: { objects: 0, events: 0, bytes: 0 },
    retained: 0,
    missing: new Map(),
  };
  let findings = 0;
  for await (const _step of steps(audit)) {
    findings += audit.found.length;
    yield* audit.found.splice(0);
  }
  const limits = options.keys === undefined ? [...general, noKeys] : [...general];
  if (audit.retained > 0)
    limits.push(
      `Erased records whose encrypted content is kept until the storage's retention policy ends: ${audit.retained}.`,
    );
  return { ...audit.done, findings, limits };
}

/** Yields after each step, so that findings do not accumulate in memory. */
async function* steps(audit: VaultAudit): AsyncGenerator<void> {
  await checkStorage(audit);
  yield;
  yield* findMissingEvents(audit);
  const damage = createDamageList();
  for await (const id of objectIds(audit.catalogue)) {
    const object = await checkRow(audit, id);
    if (object !== undefined) await checkContent(audit, object, damage);
    if (object?.row !== undefined) await checkFileName(audit, object.row);
    audit.done.objects += 1;
    audit.onProgress?.(audit.done.objects);
    yield;
  }
  yield* nameDamage(audit, damage);
  yield* checkUnlogged(audit);
}

async function checkStorage({ catalogue, objects, found }: VaultAudit): Promise<void> {
  for (const storage of [catalogue, objects]) {
    try {
      const messages = await storage.check();
      for (const message of messages) found.push({ record: "storage", problem: "unreadable", at: {}, message });
    } catch (error) {
      found.push({ record: "storage", problem: "unreadable", at: {}, message: reasonOf(error) });
    }
  }
}

async function* objectIds(catalogue: Catalogue): AsyncGenerator<string> {
  for (let after: string | undefined; ; ) {
    const ids = await catalogue.listIds(after, 500);
    yield* ids;
    if (ids.length === 0) return;
    after = ids.at(-1);
  }
}

/**
 * Audits a vault. From the log's custody statements and their events it derives every object again, compares it with
 * its row, decrypts every stored segment, hashes the content, and reports each difference. Memory use does not depend
 * on the vault's size, unless events are damaged.
 */

import type { Tables } from "../../db/sql/schema.ts";
import { createSealCheck } from "../../keys/seal.ts";
import type { Finding } from "../../log/audit/finding.ts";
import { reasonOf } from "../../log/audit/scan.ts";
import { auditCollections } from "../../log/state/audit.ts";
import { derive, type VaultSources } from "../collections/derived.ts";
import { vaultCollections } from "../collections/index.ts";
import { unlessDamaged } from "../state/history.ts";
import { checkContent, type Damage, nameDamage } from "./content.ts";
import type { VaultAudit, VaultAuditOptions } from "./context.ts";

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
    headers: new Set(),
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
  const { catalogue, keys, own, found, done } = audit;
  const tables = async <DB>() => catalogue.tables as unknown as Tables<DB>;
  const sources: VaultSources = { own, isSealed: createSealCheck(own.keys), tables, keys };
  for await (const finding of auditCollections(vaultCollections, sources)) {
    if (finding.at["field"] === "header") audit.headers.add(String(finding.at["object"]));
    yield void found.push(finding);
  }
  const { ids, ofObject, isPending } = await derive(sources);
  const damage: Damage[] = [];
  for await (const id of ids()) {
    const row = await catalogue.readObject(id).catch(unlessDamaged);
    const { history, lacking } = await ofObject(id, row?.subject);
    // A pending event has not changed the content yet. After a lost one, only the row tells of an erasure.
    const isUncertain = lacking !== undefined && row?.state !== "whole";
    const facts = history && (await isPending(history)) ? row : (history?.facts ?? (lacking ? row : undefined));
    if (facts !== undefined && !isUncertain) await checkContent(audit, { facts, row }, damage);
    done.events += history?.entries.length ?? 0;
    done.objects += 1;
    audit.onProgress?.(done.objects);
    yield;
  }
  yield* nameDamage(audit, damage);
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

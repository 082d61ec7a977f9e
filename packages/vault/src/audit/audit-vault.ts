/**
 * Audits a vault. From the log's custody statements and their events it derives every object again, compares it with
 * its row, decrypts every stored segment, hashes the content, and reports each difference. Memory use does not depend
 * on the vault's size, unless events are damaged.
 */

import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { type AuditBookmarks, type AuditFinding, checkStorage, runBookmarked } from "@attestry/notary/internal/audit";
import { auditCollections } from "@attestry/notary/internal/collections";
import type { Tables } from "@attestry/platform/internal/db";
import { createSealCheck } from "@attestry/platform/internal/keys";
import { vaultCollections } from "../collections/index.ts";
import { ignoreDamage } from "../state/custody-history.ts";
import { deriveVaultState, type VaultSources } from "../state/derived-state.ts";
import { type ContentAudit, type ContentSources, checkContent, reportDamage } from "./audit-content.ts";
import { describeEarlierOwner } from "./earlier-owners.ts";

export interface VaultAuditOptions extends ContentSources {
  readonly bookmarks?: AuditBookmarks | undefined;
  /** Called now and then with the number of objects done. */
  readonly onProgress?: ((objectCount: number) => void) | undefined;
}

export interface VaultAuditSummary {
  readonly objects: number;
  readonly events: number;
  /** Bytes of content that were decrypted and hashed. */
  readonly bytes: number;
  readonly findings: number;
  /** One sentence for each thing that this audit did not or cannot check. */
  readonly limits: readonly string[];
  /** One sentence for each file that may have been misread, or given to the wrong owner. Absent if there is none. */
  readonly misreadings?: readonly string[];
  /** `misreadings`, then `limits`, with their codes. */
  readonly notChecked: readonly AuditLimit[];
}

const contentBookmarkKey = "vault content";
/** The last object that was checked, and the counts up to it. */
type ContentBookmark = Partial<
  Record<"objects" | "events" | "bytes" | "retained", number> & { after: string; misreadings: readonly AuditLimit[] }
>;

/** Yields each finding at once, and returns the summary. The vault may be in use meanwhile. */
export async function* auditVault(options: VaultAuditOptions): AsyncGenerator<AuditFinding, VaultAuditSummary> {
  const {
    after,
    bytes: checkedBytes = 0,
    retained: retainedCount = 0,
    misreadings = [],
    ...counts
  } = (options.bookmarks?.get(contentBookmarkKey) ?? {}) as ContentBookmark;
  const audit: ContentAudit = {
    ...options,
    checkedBytes,
    retainedCount,
    misreadings: [...misreadings],
    editedHeaders: new Set(),
    damagedSegments: [],
  };
  const totals = { objects: 0, events: 0, ...counts, findings: 0 };
  for await (const finding of collectFindings(audit, totals, after)) {
    totals.findings += 1;
    yield finding;
  }
  const limits = [
    createAuditLimit("uploads"),
    ...(audit.keys === undefined && totals.objects > 0 ? [createAuditLimit("vault-keys")] : []),
    ...(audit.retainedCount > 0 ? [createAuditLimit("retained", { count: audit.retainedCount })] : []),
  ];
  return {
    ...totals,
    bytes: audit.checkedBytes,
    limits: limits.map(({ message }) => message),
    notChecked: [...audit.misreadings, ...limits],
    ...(audit.misreadings.length > 0 && { misreadings: audit.misreadings.map(({ message }) => message) }),
  };
}

async function* collectFindings(
  audit: ContentAudit & VaultAuditOptions,
  totals: Record<"objects" | "events", number>,
  afterId: string | undefined,
): AsyncGenerator<AuditFinding> {
  const { catalogue, objects, keys, notaryState, bookmarks } = audit;
  const tablesOf = async <DB>() => catalogue.tables as unknown as Tables<DB>;
  const sources: VaultSources = { notaryState, hasValidSeal: createSealCheck(notaryState.keys), tablesOf, keys };
  yield* runBookmarked(bookmarks, "vault rows", async function* () {
    for (const storage of [catalogue, objects]) yield* await checkStorage(storage);
    for await (const finding of auditCollections(vaultCollections, sources)) {
      if (finding.at["field"] === "header") audit.editedHeaders.add(String(finding.at["object"]));
      yield finding;
    }
  });
  const { listIds, readObjectHistory, isPending } = await deriveVaultState(sources);
  for await (const id of listIds(afterId)) {
    const row = await catalogue.readObject(id).catch(ignoreDamage);
    const { history, incompleteSubject } = await readObjectHistory(id, row?.subject);
    // A pending event has not changed the content yet. After a lost one, only the row tells of an erasure.
    const isUncertain = incompleteSubject !== undefined && row?.state !== "whole";
    const settledFacts = history?.facts ?? (incompleteSubject ? row : undefined);
    const facts = history && (await isPending(history)) ? row : settledFacts;
    if (facts !== undefined && !isUncertain) yield* checkContent(audit, facts, row);
    if (facts && row) audit.misreadings.push(...(await describeEarlierOwner(notaryState, { ...row, ...facts })));
    totals.events += history?.entryIndexes.length ?? 0;
    totals.objects += 1;
    const { checkedBytes, retainedCount, damagedSegments } = audit; // damage becomes findings only at the end
    if (damagedSegments.length === 0)
      bookmarks?.set(contentBookmarkKey, {
        ...totals,
        bytes: checkedBytes,
        retained: retainedCount,
        misreadings: [...audit.misreadings],
        after: id,
      } satisfies ContentBookmark);
    audit.onProgress?.(totals.objects);
  }
  yield* reportDamage(audit);
}

/**
 * Reads an export page by page: the registers, then the vault's files, then its cases. The last page has the summary,
 * which the notary signs. Its hash of the inventory covers every file that the pages named (docs/format/export.md).
 */

import { encodeUtf8 } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Notary } from "@attestry/notary/internal/notary";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { Viewer } from "@attestry/registers/internal/records";
import type { Registers } from "@attestry/registers/internal/registers";
import type { Requester } from "@attestry/vault/internal/papers";
import type { Vault } from "@attestry/vault/internal/vault";
import type { ExportCursor } from "./export-cursor.ts";
import { createExportPage, type ExportPage, type ExportPart } from "./export-page.ts";
import { addRecord, addRegister } from "./export-registers.ts";
import { addCase, addStoredObject, isDamage } from "./export-stored-files.ts";

export interface ExportDeps {
  readonly notary: Notary;
  readonly issuer: NotaryIssuer;
  readonly registers: Registers | undefined;
  /** Why the registers could not be opened. */
  readonly registersProblem: string | undefined;
  readonly vault: Vault | undefined;
  readonly requester: Requester;
  viewerIn(register: string): Promise<Viewer>;
}

export interface ExportResult {
  readonly parts: readonly ExportPart[];
  readonly cursor: ExportCursor;
  /** Only on the last page. */
  readonly summary?: { readonly text: string; readonly entryIndex: number };
}

const summaryKind = { contentType: "application/vnd.attestry.export+json", subject: "export" } as const;

export async function countErasures({ registers, vault }: ExportDeps): Promise<number> {
  return ((await registers?.archive.countErasures()) ?? 0) + ((await vault?.countErased()) ?? 0);
}

/** The first page, with the tables' headers and the registers' rules. @throws POLICY_FORBIDDEN */
export async function beginExport(deps: ExportDeps): Promise<ExportResult> {
  const { registers, registersProblem } = deps;
  const page = createExportPage();
  page.addHeaders();
  const cursor = {
    startedAt: Date.now(),
    erasureCount: await countErasures(deps),
    registers: registers?.listNames() ?? [],
    chain: "",
    counts: { records: 0, versions: 0, files: 0, cases: 0, problems: 0 },
  };
  if (registers === undefined && registersProblem !== undefined)
    page.addProblem({ code: "unavailable", message: `The notary could not open its registers. ${registersProblem}` });
  for (const name of cursor.registers) {
    const description = await registers?.archive.describe(name, await deps.viewerIn(name));
    if (description !== undefined) await addRegister(page, deps, name, description);
  }
  return finishPage(page, cursor);
}

export async function continueExport(deps: ExportDeps, cursor: ExportCursor): Promise<ExportResult> {
  const { vault } = deps;
  const page = createExportPage();
  const [register] = cursor.registers;
  if (register !== undefined) return finishPage(page, await addRecords(page, deps, register, cursor));
  if (vault === undefined) return signSummary(deps, finishPage(page, cursor));
  if (cursor.casePosition === undefined) return finishPage(page, await addObjects(page, { ...deps, vault }, cursor));
  let next = cursor;
  try {
    // The oldest come first, so that a new case does not shift the pages.
    for await (const vaultCase of vault.iterateCases({ after: cursor.casePosition, isOldestFirst: true })) {
      if (page.isFull()) return finishPage(page, next);
      await addCase(page, { ...deps, vault }, vaultCase);
      next = { ...next, casePosition: vaultCase.position, counts: { ...next.counts, cases: next.counts.cases + 1 } };
    }
  } catch (error) {
    if (!isDamage(error)) throw error;
    page.addProblem({ code: "damaged", message: "The cases differ from the notary's log." });
  }
  return signSummary(deps, finishPage(page, next));
}

async function addRecords(
  page: ExportPage,
  deps: ExportDeps,
  register: string,
  cursor: ExportCursor,
): Promise<ExportCursor> {
  const counts = { ...cursor.counts };
  let { hasReportedSeal } = cursor;
  const viewer = await deps.viewerIn(register);
  for await (const item of (deps.registers as Registers).archive.readRecords(
    register,
    viewer,
    cursor.afterRecord ?? "",
  )) {
    const { number, state } = item;
    if (state === "damaged") {
      const message = `Record ${number} of the register ${register} differs from the notary's log.`;
      page.addProblem({ code: "damaged", register, item: number, message });
    }
    // Which records are sealed, and how many, is a secret too.
    if ((state === "sealed" || (state === "read" && item.isPartial)) && !hasReportedSeal) {
      const message = `The register ${register} has sealed material that you may not read. To export it, add --key with the key of an official who may.`;
      page.addProblem({ code: "sealed", register, message });
      hasReportedSeal = true;
    }
    if (state !== "read") continue;
    await addRecord(page, deps, item.archived);
    counts.records++;
    counts.versions += item.archived.versions.length;
    if (page.isFull()) return { ...cursor, counts, hasReportedSeal, afterRecord: number };
  }
  return { ...cursor, counts, hasReportedSeal: false, afterRecord: undefined, registers: cursor.registers.slice(1) };
}

async function addObjects(
  page: ExportPage,
  deps: ExportDeps & { readonly vault: Vault },
  cursor: ExportCursor,
): Promise<ExportCursor> {
  const { vault, notary } = deps;
  await notary.state.refresh();
  const beforeIndex = cursor.beforeIndex ?? (await notary.state.read(() => notary.state.coveredSize()));
  await vault.finishLoggedEvents();
  const { objects, unreadableCount, next } = await vault.listAll(beforeIndex);
  if (unreadableCount > 0) {
    const message = `Stored files or cases that are missing or damaged in the notary's database: ${unreadableCount}, among entries ${next ?? 0} to ${beforeIndex - 1} of the log.`;
    page.addProblem({ code: "missing", message });
  }
  const counts = { ...cursor.counts };
  let { hasReportedSeal } = cursor;
  for (const object of objects) {
    await yieldToRequests();
    const outcome = await addStoredObject(page, deps, object);
    if (outcome === "added") counts.files++;
    if (outcome !== "withheld" || hasReportedSeal) continue;
    page.addProblem({ code: "sealed", message: "The papers that their registers do not show you were left out." });
    hasReportedSeal = true;
  }
  return { ...cursor, counts, hasReportedSeal, beforeIndex: next, casePosition: next === undefined ? 0 : undefined };
}

function finishPage(page: ExportPage, cursor: ExportCursor): ExportResult {
  const { parts, problemCount, chain } = page.finish(cursor.chain);
  const counts = { ...cursor.counts, problems: cursor.counts.problems + problemCount };
  return { parts, cursor: { ...cursor, chain, counts } };
}

async function signSummary({ issuer, notary }: ExportDeps, result: ExportResult): Promise<ExportResult> {
  const { startedAt, chain, counts } = result.cursor;
  const summary = {
    format: "attestry-export/1",
    origin: notary.origin,
    startedAt: new Date(startedAt).toISOString(),
    finishedAt: new Date().toISOString(),
    ...counts,
    inventory: chain,
  };
  const text = `${JSON.stringify(summary, undefined, 1)}\n`;
  const { index } = await issuer.register(encodeUtf8(text), summaryKind);
  return { ...result, summary: { text, entryIndex: index } };
}

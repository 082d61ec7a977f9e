/**
 * Audits a log: from the entries alone it derives every leaf hash, tile, root hash and look-up row again, checks every
 * signature, and reports each stored value that differs. Memory use does not depend on the log's size.
 */

import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import type { SignedHead } from "../store/log-store.ts";
import type { AuditContext, AuditOptions } from "./audit-context.ts";
import { checkTileRows, checkUnexpectedEntries } from "./check-extra-rows.ts";
import { checkTree } from "./check-tree.ts";
import type { AuditFinding } from "./finding.ts";
import { checkStorage } from "./scan-store.ts";
import { createSeenChecker } from "./seen-checker.ts";

export interface AuditSummary {
  /** The newest head that was audited; undefined for a log without one. */
  readonly head: SignedHead | undefined;
  readonly findings: number;
  /** What an audit of the log alone cannot check, as sentences. */
  readonly limits: readonly string[];
  /** The same, with their codes. */
  readonly notChecked: readonly AuditLimit[];
}

const notChecked: readonly AuditLimit[] = [createAuditLimit("older-copy"), createAuditLimit("signatures")];

/**
 * Yields each finding at once, and returns the summary. The log may grow meanwhile: it is audited up to its size at the
 * start. Rejects only when not even the newest head can be read.
 */
export async function* auditLog(options: AuditOptions): AsyncGenerator<AuditFinding, AuditSummary> {
  const context = await createContext(options);
  let findingCount = 0;
  for await (const _step of auditSteps(context)) {
    findingCount += context.findings.length;
    yield* context.findings.splice(0);
  }
  return {
    head: context.newestHead,
    findings: findingCount,
    limits: notChecked.map(({ message }) => message),
    notChecked,
  };
}

/** Yields after each step, so that findings do not accumulate in memory. */
async function* auditSteps(context: AuditContext): AsyncGenerator<void> {
  const seenChecker = createSeenChecker(context);
  context.findings.push(...(await checkStorage(context.store)));
  yield;
  const size = yield* checkTree(context, seenChecker);
  yield* checkUnexpectedEntries(context, size);
  yield* checkTileRows(context, size);
  yield* seenChecker.checkRows(size);
  yield; // a table that cannot be read to its end adds a finding after its last page
}

async function createContext(options: AuditOptions): Promise<AuditContext> {
  const newestHead = await options.store.readHead();
  const initialSize = newestHead?.size ?? 0;
  let currentSize = initialSize;
  return {
    ...options,
    findings: [],
    newestHead,
    async hasGrownTo(size: number): Promise<boolean> {
      if (size > currentSize) currentSize = (await options.store.readHead())?.size ?? 0;
      return size <= currentSize && currentSize > initialSize;
    },
  };
}

/**
 * Audits the stored renewals: each proof against the sealed root and the log's entry, and that each renewal covers the
 * one before it.
 */

import { existsSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { checkDatabaseFile } from "../../log/audit/check-database-files.ts";
import type { AuditFinding } from "../../log/audit/finding.ts";
import type { LogStore } from "../../log/store/log-store.ts";
import { renewalsFolder } from "./renewer.ts";

const repairHint = "Run attestry repair --from BACKUP.";

/**
 * Reports only the first flaw of each renewal file, since a file is restored as a whole.
 * @returns each thing that was not checked
 */
export async function* auditRenewals(dataDir: string, store: LogStore): AsyncGenerator<AuditFinding, AuditLimit[]> {
  const folder = renewalsFolder(dataDir);
  if (!existsSync(folder)) return [];
  const { listRenewals } = await import("./stored-renewals.ts");
  const { checkRenewalFile } = await import("./check-renewal-file.ts");
  const renewalNumbers = listRenewals(folder);
  const uncheckedNotes: AuditLimit[] = [];
  let previousSeal: Uint8Array | undefined;
  for (const [index, renewalNumber] of renewalNumbers.entries()) {
    const file = `renewals/${renewalNumber}.db`;
    if ((renewalNumbers[index - 1] ?? 0) !== renewalNumber - 1) {
      const missingFile = `renewals/${renewalNumber - 1}.db`;
      yield {
        code: "file-missing",
        params: { file: missingFile },
        record: "storage",
        problem: "missing",
        at: { file: missingFile },
        message: `${missingFile} is missing. ${repairHint}`,
      };
      previousSeal = undefined;
    }
    const fileFindings = await checkDatabaseFile(dataDir, { file, tables: ["blocks", "paths", "renewal"] });
    yield* fileFindings;
    const sealToCover = previousSeal;
    previousSeal = undefined;
    if (fileFindings.length > 0) continue;
    try {
      const { seal, sealers } = await checkRenewalFile(`${folder}/${renewalNumber}.db`, store, sealToCover);
      previousSeal = seal;
      uncheckedNotes.push(createAuditLimit("renewal-sealers", { file, names: sealers.join(" and ") }));
    } catch (error) {
      if (!isAttestryError(error)) throw error;
      yield {
        code: "file-changed",
        params: { file },
        record: "storage",
        problem: "changed",
        at: { file },
        message: error.message,
      };
    }
  }
  return uncheckedNotes;
}

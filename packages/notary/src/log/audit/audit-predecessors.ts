/**
 * Audits the folder `predecessors/`: the log has the hash of each `succession.json`, and each `succession.json` has the
 * hash of the `heads.db` beside it.
 */

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { equalBytes, sha256 } from "@attestry/core";
import type { AuditLimit } from "@attestry/core/client";
import { createAuditLimit } from "@attestry/core/internal/audit";
import { v } from "@attestry/core/internal/schema";
import { parseStoredJson } from "@attestry/platform/internal/system";
import { hashHeadsFile, listSuccessions } from "../log-succession.ts";
import type { LogStore } from "../store/log-store.ts";
import type { AuditFinding } from "./finding.ts";

export interface PredecessorsOptions {
  readonly dataFolder: string;
  readonly log: LogStore;
  /** Names of the notary's own keys. */
  readonly notaryKeyNames: readonly string[];
  /** Whether several notaries share the log. If so, only one of them needs to have the predecessors' files. */
  readonly isShared: boolean;
}

const successionSchema = v.object({ headsHash: v.optional(v.string()) });

/** @returns what was not checked */
export async function* auditPredecessors(options: PredecessorsOptions): AsyncGenerator<AuditFinding, AuditLimit[]> {
  const { dataFolder, log, notaryKeyNames, isShared } = options;
  if (isShared && !existsSync(join(dataFolder, "predecessors"))) return [];
  const limitations: AuditLimit[] = [];
  // harmless: reported; by the log's own audit
  for (const [position, { index, digest }] of (await listSuccessions(log, notaryKeyNames).catch(() => [])).entries()) {
    const successionFile = `predecessors/${position + 1}/succession.json`;
    const headsFile = `predecessors/${position + 1}/heads.db`;
    const createFinding = (file: string): AuditFinding => {
      const problem = existsSync(join(dataFolder, file)) ? "changed" : "missing";
      const description =
        problem === "missing" ? "is missing" : `is not the file that entry ${index} of the log vouches for`;
      return {
        code: `file-${problem}`,
        params: { file },
        record: "storage",
        problem,
        at: { file },
        message: `${file} ${description}. Restore it from a backup.`,
      };
    };
    const content = await readFile(join(dataFolder, successionFile)).catch(() => undefined); // harmless: reported
    if (content === undefined || !equalBytes(sha256(content), digest)) {
      yield createFinding(successionFile);
      continue;
    }
    const { headsHash } = parseStoredJson(content.toString(), successionSchema, successionFile);
    if (headsHash === undefined) limitations.push(createAuditLimit("predecessor-heads", { file: headsFile }));
    // harmless: reported
    else if (headsHash !== (await hashHeadsFile(join(dataFolder, headsFile)).catch(() => undefined)))
      yield createFinding(headsFile);
  }
  return limitations;
}

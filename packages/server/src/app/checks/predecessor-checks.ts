/** The check that this notary has what its log's predecessors left. One that has joined a restored database lacks it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { archivePathOf } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";
import type { DataFolder } from "@attestry/platform/internal/data-folder";
import type { Checks } from "./finding.ts";

export const predecessorChecks: Checks<{ readonly notary: Notary; readonly folder: DataFolder }> = {
  predecessors({ notary: { gaps, status }, folder }) {
    const hasWitnesses = status.witnesses.length + status.formerWitnessKeys.length > 0;
    const isMissing = gaps.some(
      (_, position) => !existsSync(join(archivePathOf(folder.folder, position + 1), "heads.db")),
    );
    return hasWitnesses && isMissing ? { code: "predecessors-missing" } : [];
  },
};

/** What the log's actions say of each former partner (docs/format/pairing.md). */
import { v } from "@attestry/core/internal/schema";
import type { RecordedAction } from "@attestry/notary/internal/access";
import { differenceConditions, type LogDifference } from "@attestry/notary/internal/witness";

export interface FormerPartnerRecord {
  /** The last checkpoint that this office cosigned. An ended pairing's record may lack it. */
  readonly cosigned?: string | undefined;
  /** The difference of which the administrator has yet to take note. */
  readonly open?: LogDifference | undefined;
  /** The last one of which they have taken note. */
  readonly noted?: LogDifference | undefined;
}

const differenceSchema = v.object({
  condition: v.picklist(differenceConditions),
  missingEntries: v.number(),
  served: v.instance(Uint8Array),
});

/** By the pairing's id. */
export function deriveFormerRecords(actions: readonly RecordedAction[]): Map<string, FormerPartnerRecord> {
  const records = new Map<string, FormerPartnerRecord>();
  for (const { action, details } of actions) {
    const { formerPairing: id, cosigned } = details;
    if (typeof id !== "string") continue;
    const record = records.get(id);
    const difference = v.safeParse(differenceSchema, details);
    records.set(id, {
      ...record,
      ...(typeof cosigned === "string" && { cosigned }),
      ...(difference.success && { open: difference.output }),
      ...(action === "partner-difference-noted" && record?.open && { open: undefined, noted: record.open }),
    });
  }
  return records;
}

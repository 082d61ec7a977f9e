/** An instrument's lines of the index, for a list of search results. */
import type { FoundRecord } from "@attestry/core/client";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import { decryptRecordTexts } from "../../records/record-texts.ts";
import type { ReadContext } from "../../store/state/register-context.ts";

/** Those whose names the grants show. */
export async function readIndexLines(
  context: ReadContext,
  record: RecordState,
  grants: Grants,
): Promise<FoundRecord["lines"]> {
  if (!isGranted(grants, "entries")) return undefined;
  const { names } = (await decryptRecordTexts(context, [record], grants))(record);
  return record.entries.flatMap(({ kind: role, party }) => {
    const name = party && names.get(party);
    return name ? { role, name } : [];
  });
}

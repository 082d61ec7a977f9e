/** Derives a record from its stored steps, each under the rules that were then in force. */
import { AttestryError } from "@attestry/core";
import { createReplay, type RecordState, type Rules } from "@attestry/core/register";
import { readRelatedSteps } from "./related-steps.ts";

/** A register's rule files, oldest first, each with the entry at which it came into force. */
export type RulesInForce = readonly { readonly rules: Rules; readonly entryIndex: number | undefined }[];

/**
 * Undefined if no step opens the record. The steps are not checked against the log.
 * @throws for a step that the rules refuse, or that cannot be parsed
 */
export async function replayRecord(
  reader: Parameters<typeof readRelatedSteps>[0],
  recordRef: { readonly register: string; readonly number: string },
  files: RulesInForce,
): Promise<RecordState | undefined> {
  const replay = createReplay(files.map(({ rules }) => rules));
  for (const { registeredStep, parsedStep, entry } of await readRelatedSteps(reader, recordRef, {
    isForReplay: true,
  })) {
    const file = files.findLast(({ entryIndex }) => entryIndex !== undefined && entryIndex < entry);
    if (file === undefined)
      throw new AttestryError("FATAL_CORRUPT", "It has a step from before the register had rules.");
    await replay.addParsed(registeredStep, parsedStep, file.rules);
  }
  return replay.records.get(recordRef.number);
}

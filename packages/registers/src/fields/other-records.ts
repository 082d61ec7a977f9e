/** The records under which an application is indexed, besides its own. */
import { recordsOf } from "@attestry/core/register";
import { parseStoredStep } from "./stored-step.ts";

/** The other records that a step touches. @param step from `encodeStep` */
export function otherRecordsOf(step: Uint8Array): string[] {
  const [ownRecord, ...otherRecords] = recordsOf(parseStoredStep(step));
  return [...new Set(otherRecords)].filter((record) => record !== ownRecord);
}

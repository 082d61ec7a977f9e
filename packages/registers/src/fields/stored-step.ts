/** Parses the steps of stored applications. Each approval reads and writes the same step several times. */
import { parseStep, recordsOf, type Step } from "@attestry/core/register";
import { createBoundedCache } from "@attestry/platform/internal/system";

const maxCachedSteps = 1024;
const maxCachedStepBytes = 2048;
/** By the step's bytes. */
const steps = createBoundedCache<Step>(maxCachedSteps);

/** As `parseStep`. Equal bytes may give the same object. */
export function parseStoredStep(bytes: Uint8Array): Step {
  // An edited row can have a text or a number here, which `parseStep` refuses.
  if (!(bytes instanceof Uint8Array) || bytes.length > maxCachedStepBytes) return parseStep(bytes);
  const key = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
  const step = steps.get(key) ?? parseStep(bytes);
  steps.set(key, step);
  return step;
}

/** The other records that a step touches, under which its application is indexed too. @param step from `encodeStep` */
export function otherRecordsOf(step: Uint8Array): string[] {
  const [ownRecord, ...otherRecords] = recordsOf(parseStoredStep(step));
  return [...new Set(otherRecords)].filter((record) => record !== ownRecord);
}

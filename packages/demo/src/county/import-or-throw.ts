/** Imports the county's old records. */
import { createRegisterClient, type OldRecord } from "@attestry/core/client";
import type { DemoContext } from "../stage/demo-context.ts";

/** @throws if a record is refused, which an import reports only in its answer */
export async function importOrThrow(
  context: DemoContext,
  register: string,
  records: readonly OldRecord[],
): Promise<void> {
  const { refused } = await createRegisterClient(context.getAdminConnection()).importRecords(register, { records });
  for (const { number, why } of refused) throw new Error(`Record ${number} of "${register}" was refused: ${why}`);
}

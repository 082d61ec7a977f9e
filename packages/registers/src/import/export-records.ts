/** Exports all records of a register, page by page, in the import format. */

import { AttestryError, isAttestryError } from "@attestry/core";
import type { ExportPage, OldRecord } from "@attestry/core/client";
import { type RecordState, withoutExpiredEntries } from "@attestry/core/register";
import { yieldToRequests } from "@attestry/platform/internal/system";
import type { Viewer } from "../model/viewer.ts";
import { visibilityWithoutValues } from "../records/audience/read-visibility.ts";
import { grantsAllValues } from "../records/audience/visibility.ts";
import { decryptNames } from "../records/describe-record.ts";
import { toTableRecord } from "../records/table-record.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { RecordPage } from "../store/state/register-reader.ts";

const pageSize = 500;
/** Records that are read and decrypted together, while requests wait. */
const chunkSize = 50;

export interface ExportOptions {
  /** The number of the last record of the previous page. */
  readonly after?: string | undefined;
  /**
   * Lists damaged records instead of refusing the page. It is opt-in, since a client could otherwise overlook the list.
   */
  readonly skipDamaged?: boolean | undefined;
}

/** @throws UNAVAILABLE_MISMATCH */
export async function exportRecords(
  context: ReadContext,
  register: string,
  viewer: Viewer,
  { after = "", skipDamaged = false }: ExportOptions = {},
): Promise<ExportPage> {
  const missingCount = after === "" ? await context.reader.countMissingRecords(register) : 0;
  const records: OldRecord[] = [];
  const damaged: string[] = [];

  async function toTableRecords(batch: readonly RecordState[]): Promise<OldRecord[]> {
    try {
      const namesOf = await decryptNames(await context.loadSecrets(), batch);
      return batch.map((state) => toTableRecord(state, namesOf(state)));
    } catch (error) {
      if (!isAttestryError(error) || error.code !== "UNAVAILABLE_MISMATCH" || batch.length === 0) throw error;
      if (batch.length > 1) return (await Promise.all(batch.map((state) => toTableRecords([state])))).flat();
      damaged.push(...batch.map(({ number }) => number));
      return [];
    }
  }

  let cursor: string | undefined = after;
  for (let count = 0; count < pageSize && cursor !== undefined; count += chunkSize) {
    await yieldToRequests();
    const chunk: RecordPage = await context.reader.scanRecords(register, cursor, chunkSize);
    damaged.push(...chunk.damagedNumbers);
    const shownRecords = chunk.records.filter((state) =>
      grantsAllValues(visibilityWithoutValues(context, viewer, state).ownGrants),
    );
    records.push(...(await toTableRecords(shownRecords.map((state) => withoutExpiredEntries(state, context.now())))));
    cursor = chunk.nextCursor;
  }
  if (!skipDamaged && (damaged.length > 0 || missingCount > 0)) {
    const damagedItem = damaged.length > 0 ? `record ${damaged[0]}` : "the list of records";
    const message = `The notary's copy of ${damagedItem} of the register "${register}" differs from its log. Its operator can mend that with attestry repair. To export the other records, add ?skipDamaged=true.`;
    throw new AttestryError("UNAVAILABLE_MISMATCH", message);
  }
  return {
    records,
    ...(cursor !== undefined && { next: cursor }),
    ...(damaged.length > 0 && { damaged: damaged.sort() }),
    ...(missingCount > 0 && { missing: missingCount }),
  };
}

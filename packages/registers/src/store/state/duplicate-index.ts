/**
 * Finds the records that may be of the same person. No warning means that there is no duplicate, which a stored index
 * cannot prove. So this one is built in memory from checked records, and compares their number with the log's.
 */
import type { RecordState } from "@attestry/core/register";
import type { PossiblyIncomplete } from "@attestry/notary/internal/map";
import {
  type ComparedValue,
  comparedFieldsOf,
  comparisonKeysOf,
  isPersonalField,
  toComparedValues,
} from "../../fields/duplicate-fields.ts";
import type { RegisterStore } from "../register-store.ts";
import type { CheckedSecrets } from "./checked-secrets.ts";
import { createDuplicateTable, type DuplicateTable } from "./duplicate-table.ts";
import { createIndexUpdater } from "./index-updater.ts";
import type { RegisterReader } from "./register-reader.ts";
import { skipMismatch } from "./skip-mismatch.ts";

export interface DuplicateIndex {
  /**
   * The numbers of the records that have, or once had, two of these values, one of which siblings do not share. The list
   * is incomplete while a large register is being read, and while one of its records is damaged.
   */
  find(register: string, values: readonly ComparedValue[]): Promise<PossiblyIncomplete<string>>;
  close(): Promise<void>;
}

interface RegisterIndex {
  readonly table: DuplicateTable;
  /** The records whose values passed their check when they last changed. */
  readonly checkedNumbers: Set<string>;
}

export function createDuplicateIndex(
  store: RegisterStore,
  reader: RegisterReader,
  loadSecrets: () => Promise<CheckedSecrets>,
): DuplicateIndex {
  async function addChecked(
    { table, checkedNumbers }: RegisterIndex,
    records: readonly RecordState[],
  ): Promise<boolean> {
    const digests = records.flatMap(comparedFieldsOf).map(({ digest }) => digest);
    const findOpening = await (await loadSecrets())
      .decryptAll(digests, undefined, records)
      .catch(skipMismatch(undefined));
    if (findOpening === undefined) return false;
    for (const record of records) {
      table.add(record.number, toComparedValues(comparedFieldsOf(record), findOpening).flatMap(comparisonKeysOf));
      checkedNumbers.add(record.number);
    }
    return true;
  }

  const { catchUp, currentIndexOf, close } = createIndexUpdater<RegisterIndex>(
    store,
    () => ({ table: createDuplicateTable(), checkedNumbers: new Set() }),
    async (index, rows, register) => {
      const numbers = rows.map(({ number }) => number);
      const records = await reader.readIntactRecords(register, numbers);
      for (const number of numbers) index.checkedNumbers.delete(number);
      if (!(await addChecked(index, records))) for (const record of records) await addChecked(index, [record]);
    },
  );

  async function isComplete(register: string): Promise<boolean> {
    const count = await reader.countRecords(register);
    if (!(await catchUp(register))) return false;
    if (currentIndexOf(register).checkedNumbers.size >= count) return true;
    // Rows follow their entry. Counting the missing ones waits for running writes, and reports a deleted row.
    await reader.countMissingRecords(register);
    return (await catchUp(register)) && currentIndexOf(register).checkedNumbers.size >= count;
  }

  return {
    async find(register, values) {
      const isIndexComplete = await isComplete(register);
      const { table } = currentIndexOf(register);
      const personalValues = values.filter(({ name }) => isPersonalField(name));
      const matches = new Set(
        personalValues.flatMap((value) => {
          const otherKeys = values.filter(({ name }) => name !== value.name).flatMap(comparisonKeysOf);
          return comparisonKeysOf(value).flatMap((key) => table.find(key, otherKeys));
        }),
      );
      return isIndexComplete ? [...matches] : { knownItems: [...matches] };
    },
    close,
  };
}

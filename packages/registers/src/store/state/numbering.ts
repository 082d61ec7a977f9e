/** Gives out the numbers of applications that arrive at the same time, without making one wait until another is stored. */

import { createKeyedLock } from "@attestry/core/lock";
import { selectMax } from "@attestry/platform/internal/sql";
import type { RegisterStore } from "../register-store.ts";
import type { RegisterReader } from "./register-reader.ts";

export interface Numbering {
  /**
   * Calls `use` with a number that nobody else has. Call it under the write lock.
   * @param findNext the first number after all that are stored
   */
  withNumber<T>(register: string, findNext: () => Promise<number>, use: (number: number) => Promise<T>): Promise<T>;
}

/** Numbers that are given out and may not be stored yet. */
interface ReservedNumbers {
  highest: number;
  count: number;
}

export function createNumbering(): Numbering {
  const locks = createKeyedLock();
  const reservedByRegister = new Map<string, ReservedNumbers>();

  async function reserveNumber(register: string, findNext: () => Promise<number>): Promise<[number, ReservedNumbers]> {
    const reserved = reservedByRegister.get(register) ?? { highest: (await findNext()) - 1, count: 0 };
    reservedByRegister.set(register, reserved);
    reserved.count += 1;
    reserved.highest += 1;
    return [reserved.highest, reserved];
  }

  return {
    async withNumber(register, findNext, use) {
      const [number, reserved] = await locks.run([register], () => reserveNumber(register, findNext));
      try {
        return await use(number);
      } finally {
        reserved.count -= 1;
        if (reserved.count === 0) reservedByRegister.delete(register);
      }
    },
  };
}

/**
 * Numbers above the log's highest belong to unsigned applications. The highest stored number counts only if its row
 * is authentic, so that a forged row cannot use up all numbers.
 * @param lastSkipped the end of the newest gap; no number up to it is given out
 */
export async function findNextNumber(
  store: RegisterStore,
  reader: RegisterReader,
  register: string,
  lastSkipped: number,
): Promise<number> {
  const highestStored = await selectMax(store, "applications", "number", { register });
  const highestUnsigned = (await reader.hasUnsignedApplication(register, highestStored)) ? highestStored : 0;
  for (let number = Math.max(highestUnsigned, lastSkipped) + 1; ;) {
    // Read before `lastApplicationNumber`, so that an application which enters the log meanwhile is not missed.
    const isTaken = await reader.hasUnsignedApplication(register, number);
    const highestLogged = await reader.lastApplicationNumber(register);
    if (!isTaken && number > highestLogged) return number;
    number = Math.max(number, highestLogged) + 1;
  }
}

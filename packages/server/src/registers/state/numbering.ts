/** Gives out the numbers of applications that arrive at the same time, without making one wait until another is stored. */
import { createKeyedLock } from "@attestry/core/lock";

export interface Numbering {
  /**
   * Calls `use` with a number that nobody else has. Call it within a transaction.
   * @param findNext the first number after all that are stored
   */
  withNumber<T>(register: string, findNext: () => Promise<number>, use: (number: number) => Promise<T>): Promise<T>;
}

/** Numbers that are given out and may not be stored yet. */
interface InUse {
  highest: number;
  count: number;
}

export function createNumbering(): Numbering {
  const locks = createKeyedLock();
  const byRegister = new Map<string, InUse>();

  async function draw(register: string, findNext: () => Promise<number>): Promise<[number, InUse]> {
    const inUse = byRegister.get(register) ?? { highest: (await findNext()) - 1, count: 0 };
    byRegister.set(register, inUse);
    inUse.count += 1;
    inUse.highest += 1;
    return [inUse.highest, inUse];
  }

  return {
    async withNumber(register, findNext, use) {
      const [number, inUse] = await locks.run([register], () => draw(register, findNext));
      try {
        return await use(number);
      } finally {
        inUse.count -= 1;
        if (inUse.count === 0) byRegister.delete(register);
      }
    },
  };
}

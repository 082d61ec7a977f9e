/** The records in which somebody has a right. */
import type { Party, RecordState } from "@attestry/core/register";
import type { ReadContext } from "../state/context.ts";

/** The most records of one person in one register. */
const mostOwn = 1000;

/** By number. Closed titles are left out. */
export async function findOwnRecords(
  context: ReadContext,
  register: string,
  parties: readonly Party[],
): Promise<RecordState[]> {
  if (parties.length === 0) return [];
  const { reader } = context;
  const { held } = context.rules.current(register).rules;
  const records = await reader.readRecords(
    register,
    await reader.findRecords(
      register,
      parties.map((party) => `party:${party}`),
      mostOwn,
    ),
  );
  return records.filter(({ state }) => held.length === 0 || held.includes(state));
}

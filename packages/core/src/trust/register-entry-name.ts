/** The name of a register's contract under `registers` in a trust file. The last entry of that name is today's contract. */
export function registerEntryName(register: string): string {
  return `register ${register}`;
}

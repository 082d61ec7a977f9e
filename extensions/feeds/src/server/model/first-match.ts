/** The result of the first row whose condition holds. */
export function firstMatch<Result>(table: readonly (readonly [applies: boolean, Result])[]): Result | undefined {
  return table.find(([applies]) => applies)?.[1];
}

/** Packs the id of a record's entry, "application.position", into one number. */
export function entryNumber(id: string): bigint {
  const [application = 0, position = 0] = id.split(".").map(Number);
  return BigInt(application) * 65_536n + BigInt(position);
}

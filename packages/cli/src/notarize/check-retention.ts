/** The record class of a file that is stored again. */
import { AttestryError } from "@attestry/core";
import type { VaultClient, VaultObject } from "@attestry/core/client";

/** A retention that ends then or later means forever. */
const foreverMs = Date.UTC(9999, 11, 31);

/**
 * Storing a file again does not change its record class, so a class that asks for more must not pass as done.
 * Another class passes if the object is kept at least as long, as after a custodian has moved it.
 * @throws CONFLICT_EXISTS
 */
export async function checkRetention(
  vault: Pick<VaultClient, "recordClasses">,
  { id, recordClass, storedAt, retainUntil = storedAt }: VaultObject,
  path: string,
  wantedClass: string | undefined,
): Promise<void> {
  if (wantedClass === undefined || wantedClass === recordClass) return;
  const retention = (await vault.recordClasses()).find(({ name }) => name === wantedClass)?.retention ?? "forever";
  const wantedMs = retention === "forever" ? foreverMs : Date.parse(storedAt) + retention * 1000;
  if (Date.parse(retainUntil) >= Math.min(wantedMs, foreverMs)) return;
  const message = `${path} is stored already, in the class ${recordClass}, and is kept for less time than ${wantedClass} asks. A custodian can move it: attestry vault reclassify ${id} --class ${wantedClass} --purpose WHY`;
  throw new AttestryError("CONFLICT_EXISTS", message, { data: { path, object: id, recordClass } });
}

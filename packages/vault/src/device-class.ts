/** A device's record class is a fact of the map, which the administrator's action states: no row can change it. */
import { AttestryError, encodeUtf8, equalBytes, sha256 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { type Fact, type NotaryState, nextFactVersion } from "@attestry/notary/internal/map";
import type { RecordClasses } from "./retention.ts";

const noSecret = new Uint8Array();

async function readFact(notaryState: NotaryState, device: string): Promise<Fact> {
  await notaryState.log.refresh();
  return (await notaryState.factStore(noSecret).read([`device class ${device}`]))[0] as Fact;
}

/** Undefined if the device has none. @throws UNAVAILABLE_MISMATCH if the vault has lost that class */
export async function readDeviceClass(
  notaryState: NotaryState,
  device: string,
  classes: RecordClasses,
): Promise<string | undefined> {
  const { value } = await readFact(notaryState, device);
  if (value === undefined || equalBytes(value, hashOf(undefined))) return undefined;
  const name = classes.keys().find((className) => equalBytes(hashOf(className), value));
  if (name !== undefined) return name;
  const message = `The record class of ${device} no longer exists. An administrator must give the device another.`;
  throw new AttestryError("UNAVAILABLE_MISMATCH", message);
}

/** The fact to state with the action that changes the class; undefined if the device has that class. */
export async function buildDeviceClassFact(
  notaryState: NotaryState,
  device: string,
  recordClass: string | undefined,
): Promise<StatedFact | undefined> {
  const fact = await readFact(notaryState, device);
  const isSame = equalBytes(fact.value ?? hashOf(undefined), hashOf(recordClass));
  return isSame ? undefined : nextFactVersion(noSecret, fact, hashOf(recordClass));
}

const hashOf = (recordClass: string | undefined): Uint8Array => sha256(encodeUtf8(recordClass ?? ""));

/**
 * Erases names and values of a record on a lawful order. The log first records which hashes lose their values; then the
 * values are deleted. Every step can still be proven.
 */
import { AttestryError, encodeHex } from "@attestry/core";
import type { ErasureAnswer, ErasureRequest } from "@attestry/core/client";
import { encodeErasure, type Hash, isNameField, parseRegisteredStep, parseStep } from "@attestry/core/register";
import type { Secrets } from "../secrets/secrets.ts";
import { noRecord, type RegisterContext } from "../state/context.ts";

/** @param announce called first; the erasure happens only after it resolves */
export type Erase = ErasureRequest & { readonly announce: () => Promise<void> };

/** @throws NOT_FOUND for an unknown record, or one without any of the values to erase; as `RegisterContext.inTurn` */
export function eraseValues(
  context: RegisterContext,
  register: string,
  number: string,
  request: Erase,
): Promise<ErasureAnswer> {
  return context.inTurn(async () => {
    if ((await context.store.readRecord(register, number)) === undefined) throw noRecord(register, number);
    const digests = await findDigests(context, await context.secrets(), [register, number], request);
    if (digests.length === 0)
      throw new AttestryError(
        "NOT_FOUND",
        `The register has no such name or value of ${number}, or it was already erased.`,
      );
    await request.announce();
    const body = encodeErasure({ register, record: number, digests, order: request.order, time: context.now() });
    const entryIndex = await context.logWriter.erase({ register, record: number, body });
    return { erased: digests.length, entryIndex };
  });
}

/** Hashes of the record's whole history that still have a value: those of fields and people that are named, or all. */
async function findDigests(
  { store }: RegisterContext,
  secrets: Secrets,
  [register, number]: readonly [string, string],
  { fields, holders }: ErasureRequest,
): Promise<Hash[]> {
  const isAll = fields === undefined && holders === undefined;
  const plain = (name: string): string => encodeHex(secrets.lookUpOf(name));
  const wanted = new Set(holders?.map(plain));
  const isElsewhere = async (party: Hash): Promise<boolean> =>
    (await store.findRecords(register, [`party:${party}`], 2)).some((record) => record !== number);
  const steps = (await store.readSteps(register, number)).map(({ step }) => parseStep(parseRegisteredStep(step).step));
  const hashes = new Set(JSON.stringify(steps.map(({ change }) => change)).match(/\b[0-9a-f]{64}\b/g));
  const opened = await secrets.open(hashes);
  const found: Hash[] = [];
  for (const hash of hashes) {
    const opening = opened(hash);
    if (opening === undefined) continue;
    // The name of a party with a key is stored once for all of their records.
    const isShared = opening.salt.length === 0;
    const isNamed =
      isShared || isNameField(opening.field)
        ? wanted.has(plain(opening.value))
        : fields?.includes(opening.field) === true;
    if (isAll ? !isShared || !(await isElsewhere(hash)) : isNamed) found.push(hash);
  }
  return found;
}

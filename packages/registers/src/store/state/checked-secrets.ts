/**
 * Names and values, checked against the log. Their encryption binds each to its hash; the log records which values must
 * exist and which were erased, so that neither a deleted row nor a restored one goes unnoticed.
 */
import { encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import type { Hash, RecordState } from "@attestry/core/register";
import type { EncryptedSecret } from "../register-store.ts";
import type { OpeningLookup, Secrets } from "../secrets/secrets.ts";
import {
  encodeValueStatus,
  hashesWithValues,
  matchesTag,
  parseValueStatus,
  partiesWithKeys,
  type RegisterItemRef,
  type ValueStatus,
  valueFactName,
} from "./register-facts.ts";
import type { RegisterDraft, RegisterProver } from "./register-prover.ts";
import type { RegisterReader } from "./register-reader.ts";

type DecryptArgs = Parameters<Secrets["decryptAll"]>;

/** `decryptAll` throws UNAVAILABLE_MISMATCH for a value that is missing or damaged, and omits one that was erased. */
export interface CheckedSecrets extends Secrets {
  /**
   * Returns the hashes whose values are missing or damaged.
   * @param suppliedHashes Further hashes that must have a value, although the records no longer contain them.
   */
  findLostValues(
    hashes: readonly Hash[],
    records: readonly RecordState[],
    suppliedHashes: readonly Hash[],
  ): Promise<Set<Hash>>;
  /**
   * Returns the name to store for a party with a key: its existing name if it has one, otherwise `name`. A name is
   * stored before its step is logged, so replacing the existing name would lose it if the step then failed.
   * @throws the same errors as `decryptAll`
   */
  encryptPartyName(party: Hash, name: string): Promise<EncryptedSecret>;
}

export function createCheckedSecrets(
  secrets: Secrets,
  prover: RegisterProver,
  reader: Pick<RegisterReader, "readApplication">,
): CheckedSecrets {
  /** Maps each hash that should have a value to the record or application that it belongs to. */
  async function findOwners([, applicationId, records = []]: DecryptArgs): Promise<Map<Hash, RegisterItemRef>> {
    const owners = new Map<Hash, RegisterItemRef>();
    for (const record of records) {
      const owner = { kind: "record-value", register: record.register, id: record.number };
      for (const hash of hashesWithValues(record)) owners.set(hash, owner);
    }
    const application = applicationId && (await reader.readApplication(applicationId.register, applicationId.number));
    if (application === undefined || application.state === "refused") return owners;
    const owner = { kind: "application-value", register: application.register, id: String(application.number) };
    for (const hash of application.supplied) owners.set(hash, owner);
    return owners;
  }

  /** Reads the rows before the log: a value is deleted only after its erasure is logged, so no erasure is missed. */
  async function tryDecrypt(
    hashes: readonly Hash[],
    query: DecryptArgs,
    suppliedHashes: readonly Hash[] = [],
  ): Promise<OpeningLookup | RegisterItemRef> {
    const openings = await secrets.decryptAll(hashes, query[1]);
    const [facts, owners] = await Promise.all([prover.readFacts(hashes.map(valueFactName)), findOwners(query)]);
    const values = new Map<Hash, ReturnType<OpeningLookup>>();
    for (const [index, hash] of hashes.entries()) {
      const fact = facts[index] ?? { value: undefined };
      const status = parseValueStatus(fact);
      if (status === "erased") continue;
      const value = tryReadOpening(openings, hash);
      const isExpected =
        status === "stored" || (status === "usual" && (owners.has(hash) || suppliedHashes.includes(hash)));
      if (value === "damaged" || (value === undefined ? isExpected : !matchesTag(fact, value.tag)))
        return owners.get(hash) ?? ownerOfPartyName(hash, query[2]);
      values.set(hash, value);
    }
    return (hash) => values.get(hash);
  }

  async function decrypt(...query: DecryptArgs): Promise<OpeningLookup> {
    const hashes = [...new Set(query[0])];
    let result = await tryDecrypt(hashes, query);
    if (typeof result !== "function") result = await prover.waitForWrites().then(() => tryDecrypt(hashes, query));
    if (typeof result !== "function") throw prover.reportMismatch(result);
    return result;
  }

  return {
    ...secrets,
    decryptAll: decrypt,
    async encryptPartyName(party, name) {
      const existing = (await decrypt([party]))(party);
      return secrets.encryptName(party, existing?.value ?? name, existing?.tag);
    },
    async findLostValues(hashes, records, suppliedHashes) {
      const results = await Promise.all(
        hashes.map((hash) => tryDecrypt([hash], [[hash], undefined, records], suppliedHashes)),
      );
      return new Set(hashes.filter((_, index) => typeof results[index] !== "function"));
    },
  };
}

/** Names the record in which this party appears. */
function ownerOfPartyName(party: Hash, records: readonly RecordState[] = []): RegisterItemRef {
  const record = records.find((candidate) => partiesWithKeys(candidate).includes(party));
  return record ? { kind: "record-value", register: record.register, id: record.number } : { kind: "value" };
}

function tryReadOpening(openings: OpeningLookup, hash: Hash): ReturnType<OpeningLookup> | "damaged" {
  try {
    return openings(hash);
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return "damaged";
    throw error;
  }
}

/**
 * Writes each `ValueStatus` that differs from the log's.
 * @param nextStatusOf Returns a hash's next status.
 * @param tags The tags (`ValueOpening.tag`) of the parties' names that are stored with this change.
 */
export async function draftValueStatuses(
  prover: RegisterProver,
  draft: RegisterDraft,
  hashes: readonly Hash[],
  nextStatusOf: (hash: Hash, status: ValueStatus) => ValueStatus,
  tags?: ReadonlyMap<Hash, Uint8Array | undefined>,
): Promise<void> {
  const uniqueHashes = [...new Set(hashes)];
  for (const [index, fact] of (await prover.readFacts(uniqueHashes.map(valueFactName))).entries()) {
    const hash = uniqueHashes[index] as Hash;
    const status = parseValueStatus(fact);
    const nextStatus = nextStatusOf(hash, status);
    const tag = nextStatus === "stored" ? tags?.get(hash) : undefined;
    const value = encodeValueStatus(nextStatus, tag);
    const isChanged = tag === undefined ? nextStatus !== status : !equalBytes(value, fact.value ?? new Uint8Array());
    if (isChanged) draft.addFact(fact, value);
  }
}

export function hashesOf(secrets: readonly EncryptedSecret[]): Hash[] {
  return secrets.map(({ digest }) => encodeHex(digest));
}

/** The hashes with values that records have after a step, and did not have before it. */
export function findNewHashes(before: readonly RecordState[], after: readonly RecordState[]): Hash[] {
  const oldHashes = new Set(before.flatMap(hashesWithValues));
  return after.flatMap(hashesWithValues).filter((hash) => !oldHashes.has(hash));
}

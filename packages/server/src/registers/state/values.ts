/**
 * Names and values, checked against the log. Their encryption binds each to its hash; the log records which values must
 * exist and which were erased, so that neither a deleted row nor a restored one goes unnoticed.
 */
import { encodeHex, equalBytes, isAttestryError } from "@attestry/core";
import type { Hash, RecordState } from "@attestry/core/register";
import type { Openings, Secrets } from "../secrets/secrets.ts";
import type { Secret } from "../store.ts";
import {
  encodeValueMark,
  fitsTag,
  hashesWithValues,
  parseValueMark,
  partiesWithKeys,
  type RegisterData,
  type ValueMark,
  valueName,
} from "./facts.ts";
import type { Draft, Prover } from "./prover.ts";
import type { RegisterReader } from "./reader.ts";

type Open = Parameters<Secrets["open"]>;

/** `open` throws UNAVAILABLE_MISMATCH for a value that is missing or damaged, and omits one that was erased. */
export interface CheckedSecrets extends Secrets {
  /**
   * Returns the hashes whose values are missing or damaged.
   * @param supplied Further hashes that must have a value, although the records no longer contain them.
   */
  lost(hashes: readonly Hash[], records: readonly RecordState[], supplied: readonly Hash[]): Promise<Set<Hash>>;
  /**
   * Returns the name to store for a party with a key: its existing name if it has one, otherwise `name`. A name is
   * stored before its step is logged, so replacing the existing name would lose it if the step then failed.
   * @throws the same errors as `open`
   */
  nameParty(party: Hash, name: string): Promise<Secret>;
}

export function checkSecrets(
  secrets: Secrets,
  prover: Prover,
  reader: Pick<RegisterReader, "readApplication">,
): CheckedSecrets {
  /** Maps each hash that should have a value to the record or application that it belongs to. */
  async function findOwners([, of, records = []]: Open): Promise<Map<Hash, RegisterData>> {
    const owners = new Map<Hash, RegisterData>();
    for (const record of records) {
      const owner = { kind: "record-value", register: record.register, id: record.number };
      for (const hash of hashesWithValues(record)) owners.set(hash, owner);
    }
    const application = of && (await reader.readApplication(of.register, of.number));
    if (application === undefined || application.state === "refused") return owners;
    const owner = { kind: "application-value", register: application.register, id: String(application.number) };
    for (const hash of application.supplied) owners.set(hash, owner);
    return owners;
  }

  /** Reads the rows before the log: a value is deleted only after its erasure is logged, so no erasure is missed. */
  async function attempt(
    hashes: readonly Hash[],
    query: Open,
    supplied: readonly Hash[] = [],
  ): Promise<Openings | RegisterData> {
    const opened = await secrets.open(hashes, query[1]);
    const [marks, owners] = await Promise.all([prover.facts(hashes.map(valueName)), findOwners(query)]);
    const values = new Map<Hash, ReturnType<Openings>>();
    for (const [at, hash] of hashes.entries()) {
      const fact = marks[at] ?? { value: undefined };
      const mark = parseValueMark(fact);
      if (mark === "erased") continue;
      const value = openOrDamaged(opened, hash);
      const isExpected = mark === "stored" || (mark === "usual" && (owners.has(hash) || supplied.includes(hash)));
      if (value === "damaged" || (value === undefined ? isExpected : !fitsTag(fact, value.tag)))
        return owners.get(hash) ?? holderOf(hash, query[2]);
      values.set(hash, value);
    }
    return (hash) => values.get(hash);
  }

  async function open(...query: Open): Promise<Openings> {
    const hashes = [...new Set(query[0])];
    let found = await attempt(hashes, query);
    if (typeof found !== "function") found = await prover.settled().then(() => attempt(hashes, query));
    if (typeof found !== "function") throw prover.refusal(found);
    return found;
  }

  return {
    ...secrets,
    open,
    async nameParty(party, name) {
      const known = (await open([party]))(party);
      return secrets.sealName(party, known?.value ?? name, known?.tag);
    },
    async lost(hashes, records, supplied) {
      const found = await Promise.all(hashes.map((hash) => attempt([hash], [[hash], undefined, records], supplied)));
      return new Set(hashes.filter((_, at) => typeof found[at] !== "function"));
    },
  };
}

/** Names the record in which this party appears. */
function holderOf(party: Hash, records: readonly RecordState[] = []): RegisterData {
  const record = records.find((one) => partiesWithKeys(one).includes(party));
  return record ? { kind: "record-value", register: record.register, id: record.number } : { kind: "value" };
}

function openOrDamaged(opened: Openings, hash: Hash): ReturnType<Openings> | "damaged" {
  try {
    return opened(hash);
  } catch (error) {
    if (isAttestryError(error) && error.code === "FATAL_CORRUPT") return "damaged";
    throw error;
  }
}

/**
 * Writes the `ValueMark`s that differ from the log's.
 * @param change Returns a hash's next mark.
 * @param tags The tags (`Opening.tag`) of the parties' names that are stored with this change.
 */
export async function markValues(
  prover: Prover,
  draft: Draft,
  hashes: readonly Hash[],
  change: (hash: Hash, mark: ValueMark) => ValueMark,
  tags?: ReadonlyMap<Hash, Uint8Array | undefined>,
): Promise<void> {
  const unique = [...new Set(hashes)];
  for (const [at, fact] of (await prover.facts(unique.map(valueName))).entries()) {
    const [hash, mark] = [unique[at] as Hash, parseValueMark(fact)];
    const next = change(hash, mark);
    const tag = next === "stored" ? tags?.get(hash) : undefined;
    const value = encodeValueMark(next, tag);
    const isNew = tag === undefined ? next !== mark : !equalBytes(value, fact.value ?? new Uint8Array());
    if (isNew) draft.state(fact, value);
  }
}

export function hashesOf(secrets: readonly Secret[]): Hash[] {
  return secrets.map(({ digest }) => encodeHex(digest));
}

/** The hashes with values that records have after a step, and did not have before it. */
export function newHashes(before: readonly RecordState[], after: readonly RecordState[]): Hash[] {
  const old = new Set(before.flatMap(hashesWithValues));
  return after.flatMap(hashesWithValues).filter((hash) => !old.has(hash));
}

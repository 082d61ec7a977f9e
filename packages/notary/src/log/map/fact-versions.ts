/** The versions of a fact in the map (docs/format/map.md): how each is hidden, and how the newest is found. */
import { hash } from "node:crypto";
import { encodeHex } from "@attestry/core";
import { factKey, type LoggedFact, type MapReader, parseLoggedFact, type StatedFact } from "@attestry/core/map";
import { createBoundedCache } from "@attestry/platform/internal/system";

/** The newest version of a fact. */
export interface Fact {
  readonly name: string;
  /** How many values the fact has had; 0 for a fact that was never stated. */
  readonly version: number;
  /** The fact's value: 32 bytes. */
  readonly value: Uint8Array | undefined;
  /** The entry that stated the value. */
  readonly index: number | undefined;
}

/** A version that the log has. */
export interface StatedVersion extends Fact {
  readonly value: Uint8Array;
  readonly index: number;
}

/** One of the notary's keys. Its events are valid only before index `replacedAt`, the entry that replaced the key. */
export interface NotaryKey {
  readonly thumbprint: Uint8Array;
  readonly replacedAt: number;
}

export type FactReader = (map: MapReader, notaryKeys: readonly NotaryKey[], name: string) => Fact;

/** Where the map has a version, if it exists. */
interface VersionLocation {
  readonly version: number;
  /** One for each of the notary's keys. */
  readonly mapKeys: readonly Uint8Array[];
  readonly mask: Uint8Array;
}

interface SearchResult {
  readonly notaryKeys: readonly NotaryKey[];
  readonly fact: Fact;
  readonly next: VersionLocation;
}

const maxCachedFacts = 8192;

/**
 * Reads the newest versions from the map of one log. A version never leaves the log, so a search goes on where the last
 * one for that fact ended. Every read asks the map for a newer version.
 */
export function createFactReader(secret: Uint8Array): FactReader {
  const lastResults = createBoundedCache<SearchResult>(maxCachedFacts);

  return (map, notaryKeys, name) => {
    function locate(version: number): VersionLocation {
      const { oneTimeName, mask } = blind(secret, name, version);
      return { version, mapKeys: mapKeysOf(notaryKeys, oneTimeName), mask };
    }

    const cached = lastResults.get(name);
    // Which versions count depends on which keys were replaced.
    const start = cached?.notaryKeys === notaryKeys ? cached : undefined;
    let fact = start?.fact ?? { name, version: 0, value: undefined, index: undefined };
    function exists({ version, mapKeys, mask }: VersionLocation): boolean {
      const found = findEarliest(map, notaryKeys, mapKeys);
      if (found !== undefined) fact = { name, version, value: applyMask(found.value, mask), index: found.index };
      return found !== undefined;
    }

    // Versions have no gaps, so the newest is found by doubling the distance, then halving it.
    const startVersion = fact.version;
    let next = start?.next ?? locate(1);
    while (exists(next)) next = locate(2 * next.version - startVersion);
    while (next.version - fact.version > 1) {
      const middle = locate(Math.floor((next.version + fact.version) / 2));
      if (!exists(middle)) next = middle;
    }
    if (next !== start?.next) lastResults.set(name, { notaryKeys, fact, next });
    return fact;
  };
}

/** The versions of a fact after that one, oldest first. */
export function listVersionsAfter(
  map: MapReader,
  notaryKeys: readonly NotaryKey[],
  secret: Uint8Array,
  { name, version: knownVersion }: Pick<Fact, "name" | "version">,
  limit: number = Number.POSITIVE_INFINITY,
): StatedVersion[] {
  const versions: StatedVersion[] = [];
  for (let version = knownVersion + 1; versions.length < limit; version++) {
    const { oneTimeName, mask } = blind(secret, name, version);
    const found = findFact(map, notaryKeys, oneTimeName);
    if (found === undefined) break;
    versions.push({ name, version, value: applyMask(found.value, mask), index: found.index });
  }
  return versions;
}

/** The version with that one-time name, with its value still masked. */
export function findFact(map: MapReader, notaryKeys: readonly NotaryKey[], name: Uint8Array): LoggedFact | undefined {
  return findEarliest(map, notaryKeys, mapKeysOf(notaryKeys, name));
}

/** Computes the fact's next version, with its one-time name and masked value. Unlike `FactStore`, it needs no map. */
export function nextFactVersion(
  secret: Uint8Array,
  fact: Pick<Fact, "name" | "version">,
  value: Uint8Array,
): StatedFact {
  const { oneTimeName, mask } = blind(secret, fact.name, fact.version + 1);
  return { name: oneTimeName, value: applyMask(value, mask) };
}

function mapKeysOf(notaryKeys: readonly NotaryKey[], oneTimeName: Uint8Array): Uint8Array[] {
  return notaryKeys.map(({ thumbprint }) => factKey(thumbprint, oneTimeName));
}

function findEarliest(
  map: MapReader,
  notaryKeys: readonly NotaryKey[],
  mapKeys: readonly Uint8Array[],
): LoggedFact | undefined {
  let earliest: LoggedFact | undefined;
  for (const [position, { replacedAt }] of notaryKeys.entries()) {
    const bytes = map.get(mapKeys[position] as Uint8Array);
    const fact = bytes && parseLoggedFact(bytes);
    if (fact !== undefined && fact.index < Math.min(replacedAt, earliest?.index ?? replacedAt)) earliest = fact;
  }
  return earliest;
}

function blind(secret: Uint8Array, name: string, version: number): { oneTimeName: Uint8Array; mask: Uint8Array } {
  // The hash is computed in one call and returned as text. An HMAC object or a Buffer for each of millions of facts
  // would cost several times as much.
  const digest = hash("sha512", `${encodeHex(secret)} ${version} ${name}`, "latin1");
  const oneTimeName = new Uint8Array(32);
  const mask = new Uint8Array(32);
  for (let i = 0; i < 32; i++) {
    oneTimeName[i] = digest.charCodeAt(i);
    mask[i] = digest.charCodeAt(32 + i);
  }
  return { oneTimeName, mask };
}

function applyMask(value: Uint8Array, mask: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(mask.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = (mask[i] as number) ^ (value[i] as number);
  return bytes;
}

/**
 * Token Status Lists (draft-ietf-oauth-status-list). They follow from the map of current state: a fact gives each
 * credential a random position, and its bit is set once the notary has superseded its entry. A list has one length,
 * and free positions read as valid, so it shows neither how many credentials there are nor whose they are.
 */
import { randomInt } from "node:crypto";
import { deflateSync } from "node:zlib";
import { AttestryError, keyThumbprint, thumbprintUri } from "@attestry/core";
import { issuerId, laterEntriesKey, type StatedFact } from "@attestry/core/map";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import { alwaysAwaited, yieldToRequests } from "@attestry/platform/internal/system";

export interface StatusPosition {
  readonly list: number;
  readonly index: number;
}

export interface StatusLists {
  /** A position that is free now. */
  chooseFreePosition(): Promise<StatusPosition>;
  /**
   * Gives the position to the credential with that leaf hash.
   * @throws CONFLICT_EXISTS if it has been taken meanwhile; as `NotaryIssuer.register`
   */
  assign(position: StatusPosition, leafHash: Uint8Array): Promise<void>;
  /** The list's bits, compressed with zlib. @throws NOT_FOUND for a list without credentials */
  read(list: number): Promise<Uint8Array>;
}

const contentType = "application/vnd.attestry.status-position";
/** A list has this many positions, of which a quarter are given out. */
const listLength = 32_768;
const maxAssignedPerList = 8192;
/** How many facts are read before other work gets its turn. */
const batchSize = 1024;

const subjectOf = (list: number): string => `status list ${list}`;
const factNameOf = ({ list, index }: StatusPosition): string => `status position ${list} ${index}`;
const noSecret = new Uint8Array();

export function createStatusLists(issuer: Pick<NotaryIssuer, "notaryState" | "register">): StatusLists {
  /** By list, the positions that are taken, as of that many events. */
  const cache = new Map<
    number,
    { readonly eventCount: number; readonly leafHashesByIndex: Promise<Map<number, Uint8Array>> }
  >();
  let currentList = 0;
  const countEvents = async (list: number): Promise<number> =>
    (await issuer.notaryState.readEventList(contentType, subjectOf(list))).length;

  async function readAssignedPositions(list: number): Promise<Map<number, Uint8Array>> {
    const leafHashesByIndex = new Map<number, Uint8Array>();
    for (let from = 0; from < listLength; from += batchSize) {
      const names = Array.from({ length: batchSize }, (_, offset) => factNameOf({ list, index: from + offset }));
      for (const [offset, { value }] of (await issuer.notaryState.factStore(noSecret).read(names)).entries())
        if (value !== undefined) leafHashesByIndex.set(from + offset, value);
      await yieldToRequests(alwaysAwaited);
    }
    return leafHashesByIndex;
  }

  return {
    async chooseFreePosition() {
      while ((await countEvents(currentList)) >= maxAssignedPerList) currentList += 1;
      for (;;) {
        const position = { list: currentList, index: randomInt(listLength) };
        const [fact] = await issuer.notaryState.factStore(noSecret).read([factNameOf(position)]);
        if (fact?.version === 0) return position;
      }
    },

    async assign(position, leafHash) {
      const facts: StatedFact[] = [
        issuer.notaryState.factStore(noSecret).nextVersion({ name: factNameOf(position), version: 0 }, leafHash),
      ];
      await issuer.register(leafHash, { contentType, subject: subjectOf(position.list), facts });
      if ((await issuer.notaryState.compareFacts(facts)) !== "all")
        throw new AttestryError("CONFLICT_EXISTS", "Another credential was issued at the same moment. Try again.");
    },

    async read(list) {
      const eventCount = await countEvents(list);
      if (eventCount === 0) throw new AttestryError("NOT_FOUND", "There is no such status list.");
      const cached = cache.get(list)?.eventCount === eventCount ? cache.get(list) : undefined;
      const { leafHashesByIndex } = cached ?? { leafHashesByIndex: readAssignedPositions(list) };
      cache.set(list, { eventCount, leafHashesByIndex });
      const positions = await leafHashesByIndex.catch((error: unknown) => {
        cache.delete(list);
        throw error;
      });
      // Anybody who is enrolled can register a statement about an entry. Only the notary's own count.
      const ownIssuerIds = issuer.notaryState.keys.map((key) => issuerId(thumbprintUri(keyThumbprint(key))));
      const bits = await issuer.notaryState.log.read((map) => {
        const bytes = new Uint8Array(listLength / 8);
        for (const [index, leafHash] of positions)
          if (ownIssuerIds.some((id) => map.get(laterEntriesKey(leafHash, id)) !== undefined))
            bytes[index >> 3] = (bytes[index >> 3] ?? 0) | (1 << (index & 7)); // §4.1: from the least significant bit
        return bytes;
      });
      return deflateSync(bits, { level: 9 });
    },
  };
}

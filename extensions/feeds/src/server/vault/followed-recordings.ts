/**
 * What a feed has last written for each of its numbers. Two facts of the map name the exhibit, and give the hash of
 * that state. The state itself is in the exhibit's label, so that it is erased with the exhibit.
 */
import { randomBytes } from "node:crypto";
import { AttestryError, decodeUtf8, encodeUtf8, equalBytes, sha256 } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { Fact } from "@attestry/notary/internal/map";
import { caseEventKind, type Vault, type VaultObject } from "@attestry/vault/internal/vault";
import type { RecordingValues } from "./recording-values.ts";
import { deviceOf } from "./store-recordings.ts";

export interface RecordingState {
  readonly number: string;
  readonly values: RecordingValues;
  /** The objects of all versions. */
  readonly objectIds: readonly string[];
  /** Of the last versions, oldest first: the row's fingerprint, and a hash of its files' hashes. */
  readonly versions: readonly { readonly row: string; readonly files: string }[];
  readonly isRemoved: boolean;
  /** A person has accepted that the agency no longer has the files. */
  readonly isFileLost?: boolean;
  /** Undefined if a person has accepted it. */
  readonly writtenAs?: "added" | "corrected" | undefined;
}

export interface FollowedRecording {
  /** The current recording, which may be erased. */
  readonly object: VaultObject;
  /** Undefined if the recording is erased, or if its label lacks the state that the log names. */
  readonly state: RecordingState | undefined;
  /** How often the feed has written it, and in which entry of the log it last did. */
  readonly version: number;
  readonly entryIndex: number;
}

export interface FollowedRecordings {
  /** Undefined proves that the feed has never written that number. */
  read(number: string): Promise<FollowedRecording | undefined>;
  /** @throws CONFLICT_EXISTS if `previous` is no longer current */
  write(objectId: string, state: RecordingState, previous: FollowedRecording | undefined): Promise<void>;
  /** The numbers of the recordings that are neither removed nor erased. */
  listNumbers(): AsyncIterable<string>;
}

export interface FollowedRecordingsDeps {
  readonly vault: Vault;
  readonly issuer: Pick<NotaryIssuer, "notaryState" | "register">;
  /** Hides the facts from readers of the log. */
  readonly loadSecret: () => Promise<Uint8Array>;
}

const workName = "feed";
const pageSize = 500;

const hashState = (state: RecordingState): Uint8Array => sha256(encodeUtf8(JSON.stringify(state)));

export function createFollowedRecordings(feed: string, deps: FollowedRecordingsDeps): FollowedRecordings {
  const { vault, issuer } = deps;
  const openFacts = async () => issuer.notaryState.factStore(await deps.loadSecret());
  const factNamesOf = (number: string) =>
    [JSON.stringify(["feed exhibit", feed, number]), JSON.stringify(["feed state", feed, number])] as const;
  const readStates = (id: string) => vault.readWork<RecordingState[]>(id, workName);

  async function read(number: string): Promise<FollowedRecording | undefined> {
    await issuer.notaryState.log.refresh();
    const [exhibit, stateHash] = (await (await openFacts()).read(factNamesOf(number))) as [Fact, Fact];
    if (exhibit.value === undefined || exhibit.index === undefined) return undefined;
    const object = await vault.readObject(decodeUtf8(exhibit.value).trimEnd());
    const { value: states = [] } = object.state === "whole" ? await readStates(object.id) : {};
    const state = states.find((candidate) => equalBytes(hashState(candidate), stateHash.value ?? new Uint8Array()));
    return { object, state, version: exhibit.version, entryIndex: exhibit.index };
  }

  return {
    read,
    async write(objectId, state, previous) {
      // The state before stays in the label, since it counts until the log has the new facts.
      const states = previous?.state === undefined ? [state] : [previous.state, state];
      await vault.writeWork(objectId, workName, { revision: (await readStates(objectId)).revision, value: states });
      const [exhibitName, stateName] = factNamesOf(state.number);
      const version = previous?.version ?? 0;
      const { nextVersion } = await openFacts();
      const facts = [
        nextVersion({ name: exhibitName, version }, encodeUtf8(objectId.padEnd(32))),
        nextVersion({ name: stateName, version }, hashState(state)),
      ];
      await issuer.register(randomBytes(32), { contentType: caseEventKind.contentType, subject: "vault:*", facts });
      await issuer.notaryState.log.refresh();
      if ((await issuer.notaryState.compareFacts(facts)) !== "all")
        throw new AttestryError("CONFLICT_EXISTS", "The feed has changed this recording meanwhile. Try again.");
    },
    async *listNumbers() {
      const query = { device: deviceOf(feed), state: "whole", limit: pageSize } as const;
      let beforeStoredIndex: number | undefined;
      do {
        const { objects, next } = await vault.find({ ...query, beforeStoredIndex });
        for (const { id } of objects) {
          const number = (await readStates(id)).value?.[0]?.number;
          const followed = number === undefined ? undefined : await read(number);
          if (number !== undefined && followed?.object.id === id && !followed.state?.isRemoved) yield number;
        }
        beforeStoredIndex = next;
      } while (beforeStoredIndex !== undefined);
    },
  };
}

/**
 * Which vehicles a fleet's feed holds, so that a search finds the feed by a vehicle's number. The list is a part of the
 * object's label: it is encrypted, and erased with the object. It is made once, after the upload or at the first search.
 */
import { parseRecordingName } from "@attestry/core/file-subject";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { listVehicles } from "@attestry/core/internal/track";
import { createLock } from "@attestry/core/lock";
import type { LabelSearch } from "./object-labels.ts";
import type { Vault, VaultObject } from "./vault.ts";
import type { VaultDeps } from "./vault-deps.ts";

type Feed = Pick<VaultObject, "id" | "subject" | "contentType" | "size" | "state">;

export interface FeedVehicles {
  /** The ids and labels of the vehicles; none for an object that is not a feed, or is erased or damaged. */
  read(object: Feed): Promise<readonly string[]>;
  /** Makes the list in the background, so that neither the upload nor the first search waits for it. */
  prepare(object: Feed): void;
  stop(): Promise<void>;
}

interface FeedVehiclesDeps extends Pick<VaultDeps, "logger"> {
  readonly labels: Pick<LabelSearch, "readVehicles" | "addVehicles">;
  readonly contentReader: Pick<Vault, "readWithoutLogging">;
}

/** Bounds a label's size. The largest fleets have a few thousand vehicles. */
const maxVehicles = 20_000;

/** A recorder names a feed's file after its address, which may have any extension or none. */
function mayBeFeed({ subject, contentType, state }: Feed): boolean {
  if (state !== "whole") return false;
  const isUntypedRecording = contentType === undefined && parseRecordingName(subject)?.began !== undefined;
  return /\.(pb|jsonl)$/i.test(subject) || (isUntypedRecording && !/\.(ts|mp4|proof)$/i.test(subject));
}

export function createFeedVehicles({ labels, contentReader, logger }: FeedVehiclesDeps): FeedVehicles {
  const lock = createLock(); // one feed at a time is in memory
  const stopController = new AbortController();

  async function* readContent({ id, size }: Feed): AsyncGenerator<Uint8Array> {
    for await (const chunk of contentReader.readWithoutLogging(id, 0, size)) {
      stopController.signal.throwIfAborted();
      yield chunk;
    }
  }

  const createList = (feed: Feed): Promise<readonly string[]> =>
    lock.run(async () => {
      const storedList = await labels.readVehicles(feed.id);
      if (storedList !== undefined) return storedList;
      const vehicles = (await listVehicles(readContent(feed))).slice(0, maxVehicles);
      await labels.addVehicles(feed.id, vehicles);
      return vehicles;
    });

  const readList = async (feed: Feed) => (await labels.readVehicles(feed.id)) ?? createList(feed);

  return {
    // One damaged feed must not stop every search. The audit names it.
    read: async (object) =>
      mayBeFeed(object) ? readList(object).catch(fallbackIf(hasCode("POLICY_ERASED", "FATAL_CORRUPT"), [])) : [],
    prepare(object) {
      if (!mayBeFeed(object)) return;
      createList(object).catch((error: unknown) => {
        if (!stopController.signal.aborted)
          logger.warn({ err: error, objectId: object.id }, "A feed's vehicles were not listed. A search tries again.");
      });
    },
    stop() {
      stopController.abort();
      return lock.run(async () => {});
    },
  };
}

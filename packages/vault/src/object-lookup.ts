/** Finds objects and their custody events by id, or by the hash of the content. */

import { AttestryError, decodeHex, equalBytes } from "@attestry/core";
import { legalHoldsOf } from "@attestry/core/internal/orders";
import type { ObjectFacts, StoredObject } from "./catalogue/catalogue.ts";
import type { CustodyRecord } from "./custody-record.ts";
import { isObjectId } from "./objects/object-store.ts";
import { isCaseFile } from "./state/custody-facts.ts";
import type { ObjectReader, ProvedObject } from "./state/object-reader.ts";
import type { Vault, VaultObject } from "./vault.ts";
import type { VaultOptions } from "./vault-options.ts";

/** The most objects with one hash that are looked up; far more than anybody stores. */
const maxObjectsPerHash = 1000;

export interface ObjectLookup extends Pick<Vault, "readObject" | "readCustodyEvents" | "listStoredFor"> {
  /** The objects with that id or hash: those that are not erased first, and newest first within each group. */
  findAll(ref: string): Promise<ProvedObject[]>;
  /**
   * The object with its key: if several have that hash, the latest that is not erased.
   * @throws NOT_FOUND, MALFORMED_REQUEST
   */
  findLatest(ref: string): Promise<ProvedObject>;
  /**
   * The one object with that id or hash.
   * @throws as `findLatest`; CONFLICT_EXISTS when several have that hash and are not erased
   */
  findUnique(ref: string): Promise<ProvedObject>;
}

export function createObjectLookup(reader: ObjectReader, notary: VaultOptions["notary"]): ObjectLookup {
  /**
   * Finds the objects with that content through the log: looks up the statements about the content, then the objects
   * under those statements' subjects.
   */
  async function findLogged(digest: Uint8Array): Promise<ProvedObject[]> {
    const { entries } = await notary.find({ digest, includesStored: true, limit: maxObjectsPerHash });
    const objects: ProvedObject[] = [];
    for (const subject of new Set(entries.map(({ statement }) => statement.subject)))
      for (const [id, { facts }] of await reader.histories.readComplete(subject)) {
        const object = equalBytes(facts.contentHash, digest) ? await reader.readObject(id) : undefined;
        if (object !== undefined) objects.push(object);
      }
    return objects.sort((a, b) => b.storedIndex - a.storedIndex);
  }

  const findAll = async (ref: string) => (await find(ref)).filter((object) => !isCaseFile(object));

  async function find(ref: string): Promise<ProvedObject[]> {
    if (isObjectId(ref)) {
      const object = await reader.readObject(ref);
      return object === undefined ? [] : [object];
    }
    if (!/^[0-9a-f]{64}$/.test(ref))
      throw new AttestryError("MALFORMED_REQUEST", "This is neither an object's id nor a hash.");
    const contentHash = decodeHex(ref);
    const { objects, refusals } = await reader.find({ contentHash, limit: maxObjectsPerHash });
    if (refusals.length > 0) throw refusals[0]; // the refused row may be the requested object
    // Only the log can say that the content was never stored, or is erased: a row may have been deleted.
    const loggedObjects = objects.some(({ state }) => state === "whole") ? [] : await findLogged(contentHash);
    const matches = loggedObjects.length > objects.length ? loggedObjects : objects;
    return [...matches.filter(({ state }) => state === "whole"), ...matches.filter(({ state }) => state !== "whole")];
  }

  async function findLatest(ref: string): Promise<ProvedObject> {
    const [object] = await findAll(ref);
    if (object === undefined) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
    return object;
  }

  return {
    findAll,
    findLatest,

    async findUnique(ref: string): Promise<ProvedObject> {
      return pickUnerased(await findAll(ref)) ?? findLatest(ref);
    },

    readObject: async (ref) => toVaultObject(await findLatest(ref)),

    async listStoredFor({ digest, issuer, subject }) {
      await notary.state.refresh();
      const objects: VaultObject[] = [];
      for (const { facts } of (await reader.histories.readComplete(subject)).values()) {
        if (!equalBytes(facts.contentHash, digest) || isCaseFile(facts)) continue;
        if ((await notary.state.readEntry(facts.entryIndex)).statement.issuer === issuer)
          objects.push(toVaultObject(facts));
      }
      return objects.sort((a, b) => b.storedIndex - a.storedIndex);
    },

    async readCustodyEvents(ref: string): Promise<CustodyRecord[]> {
      const objects = await findAll(ref);
      if (objects.length === 0) throw new AttestryError("NOT_FOUND", "The vault has no such object.");
      const records: CustodyRecord[] = [];
      for (const object of objects) records.push(...(await reader.readEvents(object)));
      return records.sort((a, b) => a.entryIndex - b.entryIndex);
    },
  };
}

/** The one of these objects that is not erased, if any. @throws CONFLICT_EXISTS if there are several */
export function pickUnerased<T extends ObjectFacts>(objects: readonly T[]): T | undefined {
  const unerasedObjects = objects.filter(({ state }) => state === "whole");
  if (unerasedObjects.length <= 1) return unerasedObjects[0];
  const data = { ids: unerasedObjects.map(({ id }) => id) };
  throw new AttestryError("CONFLICT_EXISTS", "Several objects have this content. Name one by its id.", { data });
}

/** Everything except the key, the storage id, and the vault's own orders. */
export function toVaultObject(object: ObjectFacts & Partial<StoredObject>): VaultObject {
  const { wrappedKey, wrapperId, header, storageId, ...facts } = object;
  return { ...facts, holds: legalHoldsOf(facts) };
}

/** @throws POLICY_ERASED */
export function checkNotErased(object: ObjectFacts): void {
  if (object.state === "erased") throw new AttestryError("POLICY_ERASED");
}

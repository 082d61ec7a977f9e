/** Keeps archives until they end. They are encrypted, since their papers name exhibits and people. */

import { promisify } from "node:util";
import { deflateRaw, inflateRaw } from "node:zlib";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import { accessSchema, decryptWithSecret, encryptWithSecret } from "@attestry/notary/internal/access";
import { createSealedStore } from "@attestry/notary/internal/collections";
import { LRUCache } from "lru-cache";
import { packageRows } from "../disclosure-collections.ts";
import { type DisclosureDeps, deriveDisclosureSecret } from "../disclosure-deps.ts";
import type { Archive } from "./archive.ts";

type ArchiveKind = "export" | "disclosure";

export interface ArchiveStore {
  /** Durable when it resolves. The first archive with an id stays. */
  put(kind: ArchiveKind, archive: Archive, expiresAt: number): Promise<void>;
  /** Undefined if it has expired or was removed. */
  get(kind: ArchiveKind, id: string): Promise<Archive | undefined>;
  /** Removes the archive, and the passkey that opens it. */
  remove(id: string): Promise<void>;
  /**
   * Removes the expired rows of exports and of counted guesses. A disclosure's archive and passkey are not removed
   * here, but when the disclosure ends.
   */
  removeExpired(): Promise<void>;
}

/** How many archives stay decrypted in memory: a browser asks for each file by a request of its own. */
const maxCachedArchives = 4;
const disclosureKinds = ["disclosure", "passkey"];

export function createArchiveStore(deps: DisclosureDeps): ArchiveStore {
  const { access, now } = deps;
  const rows = createSealedStore(packageRows, access.sources);
  const cache = new LRUCache<string, { readonly archive: Archive; readonly expiresAt: number }>({
    max: maxCachedArchives,
  });

  async function load(kind: ArchiveKind, id: string): Promise<void> {
    const [row] = await rows.find({ id, kind });
    if (row === undefined) return;
    const stored = JSON.parse(decryptWithSecret(deriveDisclosureSecret(deps, "papers", id), row.content));
    const frame = await promisify(inflateRaw)(Buffer.from(stored.frame, "base64"));
    cache.set(`${kind} ${id}`, { archive: { ...stored, frame }, expiresAt: row.expires_at });
  }

  async function removeRow(id: string, kind: string): Promise<void> {
    await rows.remove({ id, kind });
    cache.delete(`${kind} ${id}`);
  }

  return {
    async remove(id) {
      for (const kind of disclosureKinds) await removeRow(id, kind);
    },
    async put(kind, archive, expiresAt) {
      const { id } = archive.list;
      const frame = (await promisify(deflateRaw)(archive.frame)).toString("base64");
      const content = encryptWithSecret(
        deriveDisclosureSecret(deps, "papers", id),
        JSON.stringify({ ...archive, frame }),
      );
      await rows
        .add({ id, kind, expires_at: expiresAt, content })
        .catch(fallbackIf(hasCode("CONFLICT_EXISTS"), undefined));
    },
    async get(kind, id) {
      if (!cache.has(`${kind} ${id}`)) await load(kind, id);
      const cached = cache.get(`${kind} ${id}`);
      return cached !== undefined && now() < cached.expiresAt ? cached.archive : undefined;
    },
    async removeExpired() {
      const query = (await access.sources.tablesOf(accessSchema))?.db.selectFrom("packages").select(["id", "kind"]);
      const temporaryRows = query?.where((eb) => eb.or([eb("kind", "=", "export"), eb("kind", "like", "guess %")]));
      const expired = await temporaryRows?.where("expires_at", "<=", now()).execute();
      for (const { id, kind } of expired ?? []) await removeRow(id, kind);
    },
  };
}

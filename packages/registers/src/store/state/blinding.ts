/**
 * The secret that hides the registers' facts from readers of the log. It is created at the first change of a register,
 * and its hash is in the log. It protects no integrity, so it is stored in the clear: in the database, and again beside
 * the keys.
 */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { equalBytes, sha256 } from "@attestry/core";
import type { NotaryIssuer } from "@attestry/notary/internal/access";
import type { FactStore, NotaryState } from "@attestry/notary/internal/map";
import { addMissingRows } from "@attestry/platform/internal/db";
import { selectRows } from "@attestry/platform/internal/sql";
import { replacePrivateFile } from "@attestry/platform/internal/system";
import type { RegisterStore } from "../register-store.ts";
import { sealedSubscriptionsSubject, stateContentType } from "./register-facts.ts";

export const blindingSubject = "registers' secret";

export interface BlindingSecret {
  /** Undefined while no register has facts. @throws UNAVAILABLE_MISMATCH when the secret is lost */
  findFactStore(): Promise<FactStore | undefined>;
  /** @throws as `findFactStore` */
  readSecret(): Promise<Uint8Array | undefined>;
  /** Makes the secret if there is none. For a notary that may change the registers. @throws as `NotaryIssuer.register` */
  findOrCreateFactStore(issuer: Pick<NotaryIssuer, "register">): Promise<FactStore>;
}

export interface BlindingDeps {
  readonly store: RegisterStore;
  /** A backup's copy, which may have the secret too. */
  readonly backup?: RegisterStore | undefined;
  readonly notaryState: NotaryState;
  /** The file of the second copy. */
  readonly path: string;
  /** Writes nothing. */
  readonly readOnly?: boolean;
}

export function createBlinding({ store, backup, notaryState, path, readOnly = false }: BlindingDeps): BlindingSecret {
  let cachedFacts: FactStore | undefined;
  let cachedSecret: Uint8Array | undefined;
  let creating: Promise<void> | undefined;

  async function findFactStore(): Promise<typeof cachedFacts> {
    if (cachedFacts !== undefined) return cachedFacts;
    const [index] = await notaryState.listEventIndexes(stateContentType, blindingSubject);
    if (index === undefined) return undefined;
    const { digest } = (await notaryState.log.readEntry(index)).statement;
    const fileCopy = Uint8Array.from(Buffer.from(await readFile(path, "utf8").catch(() => ""), "hex")); // harmless: cache
    const stores = backup === undefined ? [store] : [store, backup];
    const rows = await Promise.all(stores.map((copy) => selectRows(copy, "blinding")));
    const copies = [fileCopy, ...rows.flat().map(({ secret }) => secret)];
    const secret = copies.find((copy) => copy instanceof Uint8Array && equalBytes(sha256(copy), digest));
    if (secret === undefined) throw notaryState.log.mismatches.report({ part: "registers", kind: "blinding" });
    // A failed write is ignored: the file is only a backup copy, and the registers work without it.
    if (secret !== fileCopy && !readOnly)
      await replacePrivateFile(path, `${Buffer.from(secret).toString("hex")}\n`).catch(() => {}); // harmless: cache
    cachedSecret = secret;
    cachedFacts ??= notaryState.factStore(secret);
    return cachedFacts;
  }

  async function createSecret(issuer: Pick<NotaryIssuer, "register">): Promise<void> {
    const secret = new Uint8Array(randomBytes(32));
    await store.writeWithoutLock((connection) => addMissingRows(connection, "blinding", ["secret"], [{ secret }]));
    const also = [sealedSubscriptionsSubject];
    await issuer.register(secret, { contentType: stateContentType, subject: blindingSubject, also });
  }

  return {
    findFactStore,
    readSecret: () => findFactStore().then(() => cachedSecret),
    async findOrCreateFactStore(issuer) {
      if ((await findFactStore()) === undefined) {
        creating ??= createSecret(issuer).finally(() => {
          creating = undefined;
        });
        await creating;
      }
      return (await findFactStore()) as FactStore;
    },
  };
}

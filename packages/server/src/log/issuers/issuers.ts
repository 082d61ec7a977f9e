/**
 * The enrolled issuers for admission: cached in memory, with every change written to the store first, and reloaded when
 * another process changed something.
 */
import {
  AttestryError,
  encodeBase64Url,
  encodeCoseKey,
  keyThumbprint,
  type PublicKey,
  parseCoseKey,
  sha256,
  thumbprintUri,
} from "@attestry/core";
import type { Issuer, IssuerStore } from "./issuer-store.ts";

/** An issuer with its parsed key or certificate. */
export type EnrolledIssuer =
  | (Issuer & { readonly kind: "key"; readonly issuer: string; readonly key: PublicKey })
  | (Issuer & { readonly kind: "root" });

export interface Issuers {
  /** All of them, including revoked ones, in the order they were enrolled. */
  list(): readonly EnrolledIssuer[];

  /** By its id, revoked or not. */
  find(id: string): EnrolledIssuer | undefined;

  /** The raw key with that RFC 9679 thumbprint, revoked or not. */
  findKey(thumbprint: Uint8Array): Extract<EnrolledIssuer, { kind: "key" }> | undefined;

  /**
   * Enrolls a raw key; `issuer` defaults to its thumbprint URI. Repeating it with the same issuer is not an error.
   * @throws CONFLICT_EXISTS when it is enrolled for another issuer, or was revoked
   */
  addKey(key: PublicKey, issuer?: string): Promise<EnrolledIssuer>;

  /** Enrolls the certificates under an X.509 root (DER). @throws MALFORMED_CERTIFICATE, CONFLICT_EXISTS as `addKey` */
  addRoot(certificate: Uint8Array, issuer?: string): Promise<EnrolledIssuer>;

  /**
   * The issuer can no longer register. @throws NOT_FOUND when it does not exist or is already revoked
   * @param since whole seconds of Unix time: what was registered later does not stay good; now when left out
   */
  revoke(id: string, reason: string, since?: number): Promise<EnrolledIssuer>;

  /** Stores the chain for proof files. */
  putChain(x5t: Uint8Array, chain: readonly Uint8Array[]): Promise<void>;
  readChain(x5t: Uint8Array): Promise<Uint8Array[] | undefined>;

  /** Called for each issuer that this process enrolled or revoked; the change waits for it. It must not reject. */
  onChange(listener: (issuer: EnrolledIssuer) => Promise<void>): void;
}

/** The name of the machine's own user as an issuer. It identifies nobody, since it is permanently in the log. */
export function localUserName(origin: string): string {
  return `local user of ${origin}`;
}

/** @param now whole seconds of Unix time */
export async function createIssuers(store: IssuerStore, now: () => number): Promise<Issuers> {
  const byId = new Map<string, EnrolledIssuer>();
  const listeners: ((issuer: EnrolledIssuer) => Promise<void>)[] = [];

  async function change(issuer: EnrolledIssuer): Promise<EnrolledIssuer> {
    byId.set(issuer.id, issuer);
    for (const listener of listeners) await listener(issuer);
    return issuer;
  }

  async function load(): Promise<void> {
    for (const issuer of await store.list()) byId.set(issuer.id, enrolled(issuer));
  }

  async function add(issuer: Issuer): Promise<EnrolledIssuer> {
    const value = enrolled(issuer); // refuses what admission could not use, before it is stored
    if (!byId.has(issuer.id)) {
      try {
        await store.add(issuer);
        return await change(value);
      } catch (error) {
        await load(); // another process may have enrolled it
        if (!byId.has(issuer.id)) throw error;
      }
    }
    return sameOrRefuse(byId.get(issuer.id) as EnrolledIssuer, issuer);
  }

  await load();
  store.watch?.(load);

  return {
    list: () => [...byId.values()],
    find: (id) => byId.get(id),

    findKey(thumbprint: Uint8Array): Extract<EnrolledIssuer, { kind: "key" }> | undefined {
      const found = byId.get(encodeBase64Url(thumbprint));
      return found?.kind === "key" ? found : undefined;
    },

    addKey(key: PublicKey, issuer?: string): Promise<EnrolledIssuer> {
      const thumbprint = keyThumbprint(key);
      return add({
        id: encodeBase64Url(thumbprint),
        kind: "key",
        issuer: issuer ?? thumbprintUri(thumbprint),
        material: encodeCoseKey(key),
        addedAt: now(),
        revoked: undefined,
      });
    },

    async addRoot(certificate: Uint8Array, issuer?: string): Promise<EnrolledIssuer> {
      const { parseCertificate } = await import("@attestry/core/x509");
      parseCertificate(certificate);
      return add({
        id: encodeBase64Url(sha256(certificate)),
        kind: "root",
        issuer,
        material: certificate,
        addedAt: now(),
        revoked: undefined,
      });
    },

    async revoke(id: string, reason: string, since?: number): Promise<EnrolledIssuer> {
      const revoked = { at: since ?? now(), reason };
      await store.revoke(id, revoked);
      if (!byId.has(id)) await load();
      const known = byId.get(id);
      if (known === undefined) throw new AttestryError("NOT_FOUND");
      return change({ ...known, revoked });
    },

    putChain: (x5t, chain) => store.putChain(x5t, chain),
    readChain: (x5t) => store.readChain(x5t),
    onChange: (listener) => void listeners.push(listener),
  };
}

/** The existing issuer, if it was enrolled for the same name and is not revoked. @throws CONFLICT_EXISTS */
function sameOrRefuse(known: EnrolledIssuer, wanted: Issuer): EnrolledIssuer {
  if (known.issuer === wanted.issuer && known.revoked === undefined) return known;
  const why = known.revoked ? "was revoked; use a new one" : `is enrolled for ${known.issuer ?? "every issuer"}`;
  throw new AttestryError("CONFLICT_EXISTS", `This ${known.kind === "key" ? "key" : "certificate"} ${why}.`);
}

function enrolled(issuer: Issuer): EnrolledIssuer {
  if (issuer.kind === "root") return { ...issuer, kind: "root" };
  const key = parseCoseKey(issuer.material);
  return { ...issuer, kind: "key", issuer: issuer.issuer ?? thumbprintUri(keyThumbprint(key)), key };
}

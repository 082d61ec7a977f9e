/**
 * The enrolled issuers for admission: cached in memory, with every change written to the store first, and reloaded when
 * another process changed something.
 */
import {
  AttestryError,
  encodeBase64Url,
  encodeCoseKey,
  isAttestryError,
  keyThumbprint,
  type PublicKey,
  parseCoseKey,
  sha256,
  thumbprintUri,
} from "@attestry/core";
import { ifValid } from "@attestry/core/internal/fallback";
import { imitatesName } from "@attestry/core/internal/proofs";
import { createLock } from "@attestry/core/lock";
import type { Proved } from "../map/notary-state.ts";
import { type Issuer, type IssuerStore, notEnrolledError, type Revocation } from "./issuer-store.ts";

/** An issuer with its parsed key or certificate. */
export type EnrolledIssuer =
  | (Issuer & { readonly kind: "key"; readonly issuer: string; readonly key: PublicKey })
  | (Issuer & { readonly kind: "root" });

/** Checks issuers' rows against what the notary's own key has signed. */
export interface IssuerProver {
  /**
   * Returns the issuers of those rows whose enrollment is proved.
   * @param replace Overwrites a row.
   * @param onlyId The one issuer whose row was looked for. Without it, the rows are all that are stored.
   */
  prove(rows: readonly Issuer[], replace: IssuerStore["replace"], onlyId?: string): Promise<Proved<Issuer>[]>;
  seal(issuer: Issuer): Promise<string>;
  /** The issuer's revocation, even if its row is gone. */
  revocationOf(id: string): Promise<Revocation | undefined>;
}

/** Enrolls a new issuer by a recorded action, which writes its row. */
type Enroll = (issuer: Issuer) => Promise<void>;

export interface Issuers {
  /**
   * Installs the prover. From then on only the issuers that it proves are known, and none if it rejects. Without a
   * prover, rows are trusted.
   */
  setProver(prover: IssuerProver): Promise<void>;
  /** Reads and proves the rows again. */
  reload(): Promise<void>;
  /** As `reload`, but only for an issuer that a recorded action has enrolled or revoked. It tells the listeners. */
  notifyChanged(id: string): Promise<void>;
  /** As `reload`, but only if another notary of the database has changed the rows. Never rejects. */
  catchUp(): Promise<void>;

  /**
   * The key with that thumbprint, for proof files. The thumbprint authenticates the key, so its enrollment need not be
   * proved.
   */
  findPublicKey(thumbprint: Uint8Array): PublicKey | undefined;

  /** All issuers, including revoked ones, in the order they were enrolled. */
  list(): readonly EnrolledIssuer[];

  /** Finds an issuer by its id, revoked or not. */
  find(id: string): EnrolledIssuer | undefined;

  /** The raw key with that RFC 9679 thumbprint, revoked or not. */
  findKey(thumbprint: Uint8Array): Extract<EnrolledIssuer, { kind: "key" }> | undefined;

  /**
   * Enrolls a raw key; `issuer` defaults to its thumbprint URI. Repeating it with the same issuer is not an error.
   * @throws CONFLICT_EXISTS when it is enrolled for another issuer, or was revoked; POLICY_AUTHORITY for the agency's name
   */
  addKey(key: PublicKey, issuer?: string, enroll?: Enroll): Promise<EnrolledIssuer>;

  /** Enrolls the certificates under an X.509 root (DER). @throws MALFORMED_CERTIFICATE, CONFLICT_EXISTS as `addKey` */
  addRoot(certificate: Uint8Array, issuer?: string, enroll?: Enroll): Promise<EnrolledIssuer>;

  /**
   * Revokes an issuer, which can then no longer register.
   * @param revokedSince Whole seconds of Unix time; statements registered later are no longer valid. Default: now.
   * @throws NOT_FOUND when it does not exist or is already revoked
   */
  revoke(id: string, reason: string, revokedSince?: number): Promise<EnrolledIssuer>;

  /** Stores the chain for proof files. */
  putChain(x5t: Uint8Array, chain: readonly Uint8Array[]): Promise<void>;
  readChain(x5t: Uint8Array): Promise<Uint8Array[] | undefined>;

  /** Called for each issuer that this process enrolled or revoked; the change waits for it. It must not reject. */
  onChange(listener: (issuer: EnrolledIssuer) => Promise<void>): void;
}

/** The issuer name of this machine's user. It has no personal data, because it stays in the log forever. */
export function localUserName(origin: string): string {
  return `local user of ${origin}`;
}

/** The refusal of an issuer's name that looks like the agency's. */
export function agencyNameError(issuer: string): AttestryError {
  const hint = "Enroll a new key under the name of an office or a person.";
  return new AttestryError(
    "POLICY_AUTHORITY",
    `Only the notary signs as the agency, and "${issuer}" looks like its name. ${hint}`,
  );
}

/**
 * @param now whole seconds of Unix time
 * @param agency the agency's name, which no issuer may take
 */
export async function createIssuers(store: IssuerStore, now: () => number, agency?: string): Promise<Issuers> {
  const issuersById = new Map<string, EnrolledIssuer>();
  const listeners: ((issuer: EnrolledIssuer) => Promise<void>)[] = [];

  const keysByThumbprint = new Map<string, PublicKey>();
  const lock = createLock();
  let prover: IssuerProver | undefined;

  const withSeal = async (issuer: Issuer): Promise<Issuer> =>
    prover ? { ...issuer, seal: await prover.seal(issuer) } : issuer;

  function cacheIssuer(issuer: EnrolledIssuer): void {
    issuersById.set(issuer.id, issuer);
    if (issuer.kind === "key") keysByThumbprint.set(encodeBase64Url(keyThumbprint(issuer.key)), issuer.key);
  }

  async function publishChange(issuer: EnrolledIssuer): Promise<EnrolledIssuer> {
    cacheIssuer(issuer);
    for (const listener of listeners) await listener(issuer);
    return issuer;
  }

  /**
   * Reloads all issuers, or only the issuer `onlyId`. An issuer that this process has seen revoked stays revoked,
   * whatever its row says later.
   */
  async function load(onlyId?: string): Promise<void> {
    const rows = onlyId === undefined ? await store.list() : [(await store.read(onlyId)) ?? []].flat();
    const knownIssuers = onlyId === undefined ? [...issuersById.values()] : [issuersById.get(onlyId) ?? []].flat();
    const unprovedIssuers = new Map(knownIssuers.map((issuer) => [issuer.id, issuer]));
    for (const issuer of prover === undefined ? rows : await prover.prove(rows, store.replace, onlyId)) {
      unprovedIssuers.delete(issuer.id);
      const parsedIssuer = ifValid(() => toEnrolledIssuer(issuer)); // one damaged row must not stop all other issuers
      if (
        parsedIssuer !== undefined &&
        (parsedIssuer.revoked !== undefined || issuersById.get(issuer.id)?.revoked === undefined)
      )
        cacheIssuer(parsedIssuer);
    }
    for (const existing of unprovedIssuers.values())
      cacheIssuer({ ...existing, revoked: existing.revoked ?? (await prover?.revocationOf(existing.id)) });
  }

  async function add(newIssuer: Issuer, enroll: Enroll | undefined): Promise<EnrolledIssuer> {
    if (agency !== undefined && newIssuer.issuer !== undefined && imitatesName(newIssuer.issuer, agency))
      throw agencyNameError(newIssuer.issuer);
    const parsedIssuer = toEnrolledIssuer(newIssuer); // before storing the issuer, refuses one that admission could not use
    if (!issuersById.has(newIssuer.id)) {
      const revoked = await prover?.revocationOf(newIssuer.id);
      if (revoked !== undefined) return requireSameIssuer({ ...parsedIssuer, revoked }, newIssuer);
      await enroll?.(newIssuer);
    }
    return lock.run(async () => {
      const existing = issuersById.get(newIssuer.id);
      if (existing !== undefined) return requireSameIssuer(existing, newIssuer);
      const row = await withSeal(newIssuer);
      try {
        await store.add(row);
      } catch (error) {
        await load(); // another process may have enrolled it
        const concurrentIssuer = issuersById.get(newIssuer.id);
        if (concurrentIssuer !== undefined) return requireSameIssuer(concurrentIssuer, newIssuer);
        if (!isAttestryError(error) || error.code !== "CONFLICT_EXISTS") throw error;
        await store.replace(row); // the existing row is not proved, so it is replaced
      }
      return publishChange(parsedIssuer);
    });
  }

  await load();
  const checkForChanges = store.watch?.(() => lock.run(() => load()));

  return {
    setProver: (newProver) =>
      lock.run(() => {
        prover = newProver;
        issuersById.clear();
        return load();
      }),
    reload: () => lock.run(() => load()),
    notifyChanged: (id) =>
      lock.run(async () => {
        await load(id);
        if (issuersById.has(id)) await publishChange(issuersById.get(id) as EnrolledIssuer);
      }),
    catchUp: async () => checkForChanges?.().catch(() => {}), // harmless: tried again
    findPublicKey: (thumbprint) => keysByThumbprint.get(encodeBase64Url(thumbprint)),
    list: () => [...issuersById.values()],
    find: (id) => issuersById.get(id),

    findKey(thumbprint: Uint8Array): Extract<EnrolledIssuer, { kind: "key" }> | undefined {
      const found = issuersById.get(encodeBase64Url(thumbprint));
      return found?.kind === "key" ? found : undefined;
    },

    addKey(key, issuerName, enroll) {
      const thumbprint = keyThumbprint(key);
      const material = encodeCoseKey(key);
      const id = encodeBase64Url(thumbprint);
      const issuer = issuerName ?? thumbprintUri(thumbprint);
      return add({ id, kind: "key", issuer, material, addedAt: now(), revoked: undefined }, enroll);
    },

    async addRoot(material, issuer, enroll) {
      const { parseCertificate } = await import("@attestry/core/x509");
      parseCertificate(material);
      const id = encodeBase64Url(sha256(material));
      return add({ id, kind: "root", issuer, material, addedAt: now(), revoked: undefined }, enroll);
    },

    revoke: (id, reason, revokedSince) =>
      lock.run(async () => {
        if (!issuersById.has(id)) await load();
        const existing = issuersById.get(id);
        if (existing === undefined) throw notEnrolledError();
        const revoked = { at: revokedSince ?? now(), reason };
        const row = await withSeal({ ...existing, revoked });
        await store.revoke(id, revoked, row.seal);
        return publishChange({ ...existing, revoked });
      }),

    putChain: (x5t, chain) => store.putChain(x5t, chain),
    readChain: (x5t) => store.readChain(x5t),
    onChange: (listener) => void listeners.push(listener),
  };
}

/** The existing issuer, if it was enrolled for the same name and is not revoked. @throws CONFLICT_EXISTS */
function requireSameIssuer(existing: EnrolledIssuer, newIssuer: Issuer): EnrolledIssuer {
  if (existing.issuer === newIssuer.issuer && existing.revoked === undefined) return existing;
  const reason = existing.revoked
    ? "was revoked; use a new one"
    : `is enrolled for ${existing.issuer ?? "every issuer"}`;
  throw new AttestryError("CONFLICT_EXISTS", `This ${existing.kind === "key" ? "key" : "certificate"} ${reason}.`);
}

function toEnrolledIssuer(issuer: Issuer): EnrolledIssuer {
  if (issuer.kind === "root") return { ...issuer, kind: "root" };
  const key = parseCoseKey(issuer.material);
  return { ...issuer, kind: "key", issuer: issuer.issuer ?? thumbprintUri(keyThumbprint(key)), key };
}

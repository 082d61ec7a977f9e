/**
 * The signing keys that the notary holds for programs with the role `issuer`. A key belongs to the program's name, so it
 * outlasts the program's tokens. It is derived from the notary's own key, and is replaced when that one is.
 */
import { createHmac } from "node:crypto";
import { AttestryError, encodeBase64Url, keyThumbprint, type Signer } from "@attestry/core";
import { storedFileIssuer } from "@attestry/core/internal/owners";
import { imitatesName } from "@attestry/core/internal/proofs";
import { createLock } from "@attestry/core/lock";
import {
  type AccessRow,
  createLocalPrincipal,
  generateSecret,
  type Principal,
  startPrincipal,
} from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import { createDerivedStore } from "@attestry/notary/internal/collections";
import { agencyNameError, type Issuers } from "@attestry/notary/internal/log";
import { createEd25519SignerFromSeed } from "@attestry/platform/internal/keys";
import { apiClientRows } from "./api-client-collections.ts";

export interface ApiClient {
  readonly name: string;
  readonly signer: Signer;
  /** The key's thumbprint, in base64url. */
  readonly keyId: string;
  /** The claim `request` for an idempotency key. It does not give that key away. */
  toRequestTag(idempotencyKey: string): Uint8Array;
}

export interface ApiClientKeys {
  /** @throws CONFLICT_EXISTS if somebody else signs under that name; POLICY_AUTHORITY for the agency's name */
  checkName(name: string): Promise<void>;
  /** Gives the program a key, unless it has one that is not revoked. @throws as `ActionLog.perform` */
  ensureKey(principal: Principal, name: string): Promise<void>;
  /** @throws POLICY_FORBIDDEN for anybody but a program; POLICY_ISSUER_REVOKED; UNAVAILABLE_MISMATCH */
  getApiClient(principal: Principal): Promise<ApiClient>;
  /** The key for files that are stored without a signer. It is enrolled at its first use. No token can have its name. */
  getStoredFileSigner(): Promise<ApiClient>;
  /** Whether this is the key that the notary holds for that name. */
  holdsKey(name: string, thumbprint: Uint8Array): Promise<boolean>;
  /** Replaces the keys that an earlier key of the notary had derived: whoever has that key can derive them too. */
  rotateStaleKeys(): Promise<void>;
}

export interface ApiClientKeysDeps {
  readonly access: Pick<AccessControl, "actions" | "sources" | "enrollment" | "notaryIssuer">;
  readonly issuers: Issuers;
  readonly agencyName: string | undefined;
}

type ApiClientRow = AccessRow<"programs">;

const storingPrincipal = createLocalPrincipal("notary (stored files)", ["administrator"]);

export function createApiClientKeys({ access, issuers, agencyName }: ApiClientKeysDeps): ApiClientKeys {
  const { actions, enrollment, notaryIssuer } = access;
  const rows = createDerivedStore(apiClientRows, access.sources);
  const apiClientCache = new Map<string, ApiClient>();
  const lock = createLock();
  const isInForce = (keyId: string): boolean => {
    const enrolled = issuers.find(keyId);
    return enrolled !== undefined && enrolled.revoked === undefined;
  };

  function deriveApiClient({ name, salt }: Omit<ApiClientRow, "key">): ApiClient {
    const signer = createEd25519SignerFromSeed(notaryIssuer.deriveSecret(`program key ${salt} ${name}`));
    const secret = notaryIssuer.deriveSecret(`program requests ${salt} ${name}`);
    const toRequestTag = (key: string): Uint8Array => createHmac("sha256", secret).update(key).digest().subarray(0, 16);
    return { name, signer, keyId: encodeBase64Url(keyThumbprint(signer.publicKey)), toRequestTag };
  }

  /** The row changes last, so that a rotation that was interrupted is still found. */
  async function assignKey(
    principal: Principal,
    keySpec: Omit<ApiClientRow, "key">,
    replacedKeyId?: string,
  ): Promise<void> {
    const { name, signer, keyId } = deriveApiClient(keySpec);
    await enrollment.addKey(principal, signer.publicKey, name);
    if (replacedKeyId !== undefined && isInForce(replacedKeyId))
      await enrollment.revoke(principal, replacedKeyId, "The notary replaced the key that it holds for this program");
    const change = await rows.preparePut({ name, salt: keySpec.salt, key: keyId });
    await actions.perform(principal, { action: "program-key-set", facts: { name, key: keyId }, ...change });
  }

  /** A name's first key needs no stored salt, so that an enrollment that was interrupted is recognized. */
  const firstKeySpec = (name: string): Omit<ApiClientRow, "key"> => ({ name, salt: "first" });

  const ensureKey: ApiClientKeys["ensureKey"] = (principal, name) =>
    lock.run(async () => {
      await issuers.catchUp();
      const row = await rows.read({ name });
      if (row !== undefined && isInForce(row.key)) return;
      const isFirst =
        row === undefined && issuers.find(deriveApiClient(firstKeySpec(name)).keyId)?.revoked === undefined;
      await assignKey(principal, isFirst ? firstKeySpec(name) : { name, salt: generateSecret() });
    });

  async function findInForce(name: string): Promise<ApiClient | undefined> {
    const cached = apiClientCache.get(name);
    if (cached !== undefined && isInForce(cached.keyId)) return cached;
    await issuers.catchUp();
    const row = await rows.read({ name });
    const program = row && deriveApiClient(row);
    if (program === undefined || !isInForce(program.keyId)) return undefined;
    apiClientCache.set(name, program);
    return program;
  }

  return {
    async checkName(name) {
      if (agencyName !== undefined && imitatesName(name, agencyName)) throw agencyNameError(name);
      if ((await rows.read({ name })) !== undefined) return;
      const { keyId } = deriveApiClient(firstKeySpec(name));
      if (!(await enrollment.list()).some(({ id, issuer }) => issuer === name && id !== keyId)) return;
      const message = `An issuer signs as "${name}" already, and this program could revoke its entries. Give the token another name.`;
      throw new AttestryError("CONFLICT_EXISTS", message);
    },

    ensureKey,

    async getStoredFileSigner() {
      if ((await findInForce(storedFileIssuer)) === undefined) await ensureKey(storingPrincipal, storedFileIssuer);
      const signer = await findInForce(storedFileIssuer);
      if (signer === undefined) throw new AttestryError("POLICY_ISSUER_REVOKED");
      return signer;
    },

    async getApiClient({ name, kind }) {
      if (kind !== "token" && kind !== "certificate")
        throw new AttestryError("POLICY_FORBIDDEN", onlyApiClientsMessage);
      const program = await findInForce(name);
      if (program === undefined) {
        const message = `The key of "${name}" was revoked, or never made. An administrator revokes its token and adds one of the same name, which gets a new key.`;
        throw new AttestryError("POLICY_ISSUER_REVOKED", message);
      }
      return program;
    },

    holdsKey: async (name, thumbprint) => (await rows.read({ name }))?.key === encodeBase64Url(thumbprint),

    rotateStaleKeys: () =>
      lock.run(async () => {
        for (const row of await rows.list()) {
          const { keyId } = deriveApiClient(row);
          if (keyId !== row.key && (isInForce(row.key) || isInForce(keyId)))
            await assignKey(startPrincipal, row, row.key);
        }
      }),
  };
}

const onlyApiClientsMessage =
  'The notary signs only for programs. Give yours a token of its own: attestry token add "NAME" --role issuer';

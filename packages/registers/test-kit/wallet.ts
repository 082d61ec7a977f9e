/** A wallet, built from the libraries of the OpenWallet Foundation. */
import { createHash, generateKeyPairSync, type KeyObject, randomBytes, sign } from "node:crypto";
import { type CallbackContext, clientAuthenticationAnonymous, setGlobalConfig } from "@openid4vc/oauth2";
import { Openid4vciClient } from "@openid4vc/openid4vci";

setGlobalConfig({ allowInsecureUrls: true });

type Jwk = Awaited<ReturnType<CallbackContext["signJws"]>>["signerJwk"];

export interface Wallet {
  readonly privateKey: KeyObject;
  readonly jwk: Jwk;
  /** The proof of its key for a credential request. */
  prove(issuerUrl: string, register: string): Promise<string>;
  /** Exchanges the offer's code, and returns the request for the credential. */
  accept(offer: string): Promise<(options?: Dishonest) => Promise<string>>;
}

interface Dishonest {
  /** Names this key in the proof, though it signs with its own. */
  readonly jwk?: Jwk;
  readonly nonce?: string;
  /** The time that the wallet's clock shows. */
  readonly issuedAt?: Date;
  /** Further claims of the proof, which the library does not write. */
  readonly claims?: object;
}

export function createWallet(): Wallet {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const jwk = publicKey.export({ format: "jwk" }) as Jwk;
  const signBytes = (bytes: Uint8Array): string =>
    sign("sha256", bytes, { key: privateKey, dsaEncoding: "ieee-p1363" }).toString("base64url");

  function addClaims(jwt: string, claims: object): string {
    const [header, body = ""] = jwt.split(".");
    const payload = { ...JSON.parse(String(Buffer.from(body, "base64url"))), ...claims };
    const signed = `${header}.${Buffer.from(JSON.stringify(payload)).toString("base64url")}`;
    return `${signed}.${signBytes(Buffer.from(signed))}`;
  }

  const client = new Openid4vciClient({
    callbacks: {
      clientAuthentication: clientAuthenticationAnonymous(),
      decryptJwe: () => ({ decrypted: false }),
      generateRandom: (length) => randomBytes(length),
      hash: (data, name) =>
        createHash(name.replace("-", ""))
          .update(Buffer.from(data as string))
          .digest(),
      signJws: (_signer, { signingInputBytes }) => ({ signature: signBytes(signingInputBytes), signerJwk: jwk }),
    },
  });
  return {
    privateKey,
    jwk,
    async prove(issuerUrl, credentialConfigurationId) {
      const issuerMetadata = await client.resolveIssuerMetadata(issuerUrl);
      const { c_nonce: nonce } = await client.requestNonce({ issuerMetadata });
      const signer = { method: "jwk", alg: "ES256", publicJwk: jwk } as const;
      const options = { issuerMetadata, credentialConfigurationId, signer, nonce };
      return (await client.createCredentialRequestJwtProof(options)).jwt;
    },
    async accept(offer) {
      const credentialOffer = await client.resolveCredentialOffer(offer);
      const issuerMetadata = await client.resolveIssuerMetadata(credentialOffer.credential_issuer);
      const granted = await client.retrievePreAuthorizedCodeAccessTokenFromOffer({ credentialOffer, issuerMetadata });
      const wanted = {
        issuerMetadata,
        credentialConfigurationId: credentialOffer.credential_configuration_ids[0] ?? "",
      };
      return async (options = {}) => {
        const nonce = options.nonce ?? (await client.requestNonce({ issuerMetadata })).c_nonce;
        const signer = { method: "jwk", alg: "ES256", publicJwk: options.jwk ?? jwk } as const;
        const { issuedAt = new Date() } = options;
        const { jwt } = await client.createCredentialRequestJwtProof({ ...wanted, signer, nonce, issuedAt });
        const accessToken = granted.accessTokenResponse.access_token;
        const { credentialResponse } = await client.retrieveCredentials({
          ...wanted,
          accessToken,
          proofs: { jwt: [options.claims === undefined ? jwt : addClaims(jwt, options.claims)] },
        });
        return (credentialResponse.credentials as [{ credential: string }])[0].credential;
      };
    },
  };
}

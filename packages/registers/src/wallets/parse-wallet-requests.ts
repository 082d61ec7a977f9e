/** Reads a wallet's requests with the libraries of the OpenWallet Foundation. It is loaded with the first request. */
import { decodeBase64Url, isAttestryError, type PublicKey, verifySignature } from "@attestry/core";
import { keyOfJwk } from "@attestry/core/credential";
import {
  type CallbackContext,
  Oauth2AuthorizationServer,
  Oauth2ServerErrorResponseError,
  setGlobalConfig,
} from "@openid4vc/oauth2";
import {
  type CredentialIssuerMetadata,
  type IssuerMetadataResult,
  Openid4vciIssuer,
  Openid4vciVersion,
} from "@openid4vc/openid4vci";
import type { RequestedCredential } from "./authorization-details.ts";
import { createOauthError } from "./oauth-error.ts";
import { preAuthorizedGrant } from "./wallet-metadata.ts";

setGlobalConfig({ allowInsecureUrls: true }); // for a trial on this machine; the libraries fetch nothing here

const verifyJws: CallbackContext["verifyJws"] = async (signer, { signingInputBytes, signature }) => {
  if (signer.method !== "jwk") return { verified: false };
  const key = keyOfJwk(signer.publicJwk);
  const isSigned =
    signer.alg === key.algorithm && (await verifySignature(key, signingInputBytes, decodeBase64Url(signature)));
  return isSigned ? { verified: true, signerJwk: signer.publicJwk } : { verified: false };
};

/** Only signatures are checked with them. */
const options = { callbacks: { verifyJws } as CallbackContext };
const authorizationServer = new Oauth2AuthorizationServer(options);
const issuer = new Openid4vciIssuer(options);

async function mapOauthErrors<T>(read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (isAttestryError(error) || !(error instanceof Oauth2ServerErrorResponseError)) throw error;
    throw createOauthError(
      error.errorResponse.error,
      error.errorResponse.error_description ?? "The request is not valid.",
    );
  }
}

/** The pre-authorized code in a token request (§6.1). @throws as `createOauthError` */
export async function parseTokenRequest(form: Record<string, string>, url: string): Promise<string> {
  const request = { method: "POST", url, headers: new Headers() } as const;
  // A parameter without a value counts as omitted (RFC 6749 §3.2).
  const accessTokenRequest = Object.fromEntries(Object.entries(form).filter(([, value]) => value !== ""));
  const { grant } = await mapOauthErrors(() =>
    authorizationServer.parseAccessTokenRequest({ accessTokenRequest, request }),
  );
  if (grant.grantType === preAuthorizedGrant) return grant.preAuthorizedCode;
  throw createOauthError("unsupported_grant_type", "Only pre-authorized codes are accepted.");
}

export interface CredentialRequest extends RequestedCredential {
  /** The key that the wallet has proved to hold, by signing `nonce`. */
  readonly key: PublicKey;
  readonly nonce: string;
}

/** Reads a credential request (§8.2), and checks its proof (appendix F.1). @throws as `createOauthError` */
export async function parseCredentialRequest(body: unknown, metadata: object): Promise<CredentialRequest> {
  const credentialIssuer = metadata as CredentialIssuerMetadata;
  const issuerMetadata: IssuerMetadataResult = {
    credentialIssuer,
    authorizationServers: [],
    originalDraftVersion: Openid4vciVersion.V1,
    knownCredentialConfigurations: issuer.getKnownCredentialConfigurationsSupported(credentialIssuer),
  };
  const { credentialConfigurationId, credentialIdentifier, proofs } = await mapOauthErrors(() =>
    issuer.parseCredentialRequest({ issuerMetadata, credentialRequest: body, contentType: "application/json" }),
  );
  const [jwt, ...extraProofs] = proofs?.jwt ?? [];
  if (jwt === undefined || extraProofs.length > 0)
    throw createOauthError("invalid_proof", "Send one proof of the type jwt.");

  // Any time of signing is accepted, because a wallet's clock may be wrong. The nonce shows that the proof is fresh.
  const { payload, signer } = await mapOauthErrors(() =>
    issuer.verifyCredentialRequestJwtProof({ issuerMetadata, jwt, allowedSkewInSeconds: Number.MAX_SAFE_INTEGER }),
  );
  checkValidityPeriod(payload);

  return {
    configurationId: credentialConfigurationId,
    identifier: credentialIdentifier,
    key: keyOfJwk(signer.publicJwk),
    nonce: payload.nonce ?? "",
  };
}

/** A wallet may limit when its proof is valid (RFC 7519 §4.1.4 and §4.1.5). @throws as `createOauthError` */
function checkValidityPeriod({ nbf, exp }: { nbf?: number | undefined; exp?: number | undefined }): void {
  const nowSeconds = Date.now() / 1000;
  const isEarly = nbf !== undefined && Math.ceil(nowSeconds) < nbf;
  const isExpired = exp !== undefined && Math.floor(nowSeconds) > exp;
  if (isEarly || isExpired)
    throw createOauthError("invalid_proof", "The proof has expired or is not valid yet. Check the device's clock.");
}

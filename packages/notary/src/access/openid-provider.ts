/**
 * One OpenID provider (OpenID Connect Core 1.0, Discovery 1.0): redirects users to sign in, and reads their identity
 * when they return. It uses the authorization code flow with PKCE (RFC 7636), state, nonce and the provider's `iss`
 * (RFC 9207). The provider is contacted only when somebody signs in or out, so an unreachable provider affects nothing
 * else.
 */
import { createPrivateKey } from "node:crypto";
import { resolve } from "node:path";
import { AttestryError, isAttestryError } from "@attestry/core";
import { describeConnectionFailure } from "@attestry/core/internal/tls-error";
import { readPrivateFile } from "@attestry/platform/internal/system";
import type * as OpenIdClient from "openid-client";
import type { Role } from "./roles.ts";
import { isLoopbackHttp, type ProviderConfig } from "./sign-in-config.ts";

/** The values that are sent with the redirect to the provider, or derived for it, and checked when the user returns. */
export interface SignInChecks {
  readonly nonce: string;
  readonly codeVerifier: string;
  readonly state: string;
}

/** The user's identity according to the provider, with our field names. */
export interface ProviderIdentity {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly idToken?: string | undefined;
}

export interface OpenIdProvider {
  readonly id: string;
  readonly label: string;
  /**
   * The address to redirect the browser to.
   * @param isRenewal an ended session's work is waiting, so the provider must not assume that the same person is there
   * @throws UNAVAILABLE_SIGN_IN, POLICY_SIGN_IN
   */
  buildSignInUrl(checks: SignInChecks, redirectUri: string, isRenewal?: boolean): Promise<string>;
  /**
   * Exchanges the code in the address that the browser returned to.
   * @throws POLICY_SIGN_IN when any check fails and POLICY_FORBIDDEN for a user without a role, each with `data.why`
   *   for the server's log; UNAVAILABLE_SIGN_IN
   */
  exchangeCode(callbackUrl: URL, checks: SignInChecks): Promise<ProviderIdentity>;
  /** The address for signing out at the provider too; undefined when it has none, or cannot be reached. */
  buildSignOutUrl(returnTo: string, idToken: string | undefined): Promise<string | undefined>;
}

/** The timeout of requests to the provider. */
const timeoutSeconds = 10;
/** Servers refuse longer addresses, and the sign-out would then fail. */
const maxIdTokenHintLength = 3500;

/**
 * Whether the provider rejects an authorization request itself, as it must if it does not know the redirect URI
 * (RFC 6749 §4.1.2.1). A provider that cannot be asked rejects nothing.
 */
export async function isAuthorizationRejected(startUrl: string): Promise<boolean> {
  const request = { redirect: "manual", signal: AbortSignal.timeout(timeoutSeconds * 1000) } as const;
  const response = await fetch(startUrl, request).catch(() => undefined); // harmless: optional
  await response?.body?.cancel();
  return response?.status === 400;
}

/**
 * Reads the client's secret or key; the provider is contacted later.
 * @param folder the data folder, which the configuration's paths are relative to
 * @throws USAGE_FILE, USAGE when the secret or key cannot be used
 */
export async function loadProvider(config: ProviderConfig, folder: string): Promise<OpenIdProvider> {
  const secret = await readSecret(config, folder);
  let discovery: Promise<DiscoveredProvider> | undefined;
  const getDiscovery = (): Promise<DiscoveredProvider> => {
    discovery ??= discover(config, secret);
    discovery.catch(() => {
      discovery = undefined; // harmless: awaited elsewhere; failures are not cached
    });
    return discovery;
  };
  return {
    id: config.id,
    label: config.label,

    buildSignInUrl: (checks, redirectUri, isRenewal) =>
      withSignInErrors(async () => {
        const { client, configuration } = await getDiscovery();
        const url = client.buildAuthorizationUrl(configuration, {
          ...config.parameters,
          ...(isRenewal && { prompt: "login" }), // OpenID Connect Core §3.1.2.1
          scope: config.scope ?? "openid profile email",
          redirect_uri: redirectUri,
          state: checks.state,
          nonce: checks.nonce,
          code_challenge: await client.calculatePKCECodeChallenge(checks.codeVerifier),
          code_challenge_method: "S256",
        });
        return url.href;
      }),

    exchangeCode: (callbackUrl, { nonce, codeVerifier, state }) =>
      withSignInErrors(async () => {
        const { client, configuration } = await getDiscovery();
        const tokens = await client.authorizationCodeGrant(configuration, callbackUrl, {
          expectedNonce: nonce,
          expectedState: state,
          pkceCodeVerifier: codeVerifier,
          idTokenExpected: true,
        });
        const claims = tokens.claims();
        if (claims === undefined) throw signInError("no ID token");
        const requiredClaims = [config.roleClaim, config.nameClaim ?? "email"];
        const hasAllClaims = requiredClaims.every((name) => Object.hasOwn(claims, name));
        const needsUserInfo = !hasAllClaims && configuration.serverMetadata().userinfo_endpoint !== undefined;
        const userInfo = needsUserInfo
          ? await client.fetchUserInfo(configuration, tokens.access_token, claims.sub)
          : {};
        return { ...identityOf({ ...userInfo, ...claims }, config), idToken: tokens.id_token };
      }),

    async buildSignOutUrl(returnTo, idToken): Promise<string | undefined> {
      try {
        const { client, configuration } = await getDiscovery();
        if (configuration.serverMetadata().end_session_endpoint === undefined) return undefined;
        // RP-Initiated Logout 1.0 §2: without the hint the provider asks the user to confirm.
        const hint = idToken === undefined || idToken.length > maxIdTokenHintLength ? {} : { id_token_hint: idToken };
        return client.buildEndSessionUrl(configuration, { post_logout_redirect_uri: returnTo, ...hint }).href;
      } catch {
        return undefined; // harmless: optional
      }
    },
  };
}

interface DiscoveredProvider {
  readonly client: typeof OpenIdClient;
  readonly configuration: OpenIdClient.Configuration;
}

async function discover(config: ProviderConfig, secret: Secret): Promise<DiscoveredProvider> {
  const { issuer, clientId, clientKeyId, clientSecretMethod } = config;
  const client = await import("openid-client"); // loaded with the first sign-in
  const url = new URL(issuer);
  const assertionOptions = {
    // OpenID Connect Core 1.0 §9 requires the token endpoint here; the library would write the issuer, which Login.gov
    // refuses
    [client.modifyAssertion](_header: unknown, payload: Record<string, unknown>): void {
      payload["aud"] = configuration.serverMetadata().token_endpoint;
    },
  };
  const createClientAuth = (): OpenIdClient.ClientAuth => {
    if (secret === undefined) return client.None();
    if (typeof secret === "string") {
      return (server, ...request) => {
        // Discovery 1.0 §3: a provider that names no method takes client_secret_basic.
        const methods =
          clientSecretMethod === undefined ? server.token_endpoint_auth_methods_supported : [clientSecretMethod];
        const method = methods?.includes("client_secret_post") ? client.ClientSecretPost : client.ClientSecretBasic;
        return method(secret)(server, ...request);
      };
    }
    const key = clientKeyId === undefined ? secret : { key: secret, kid: clientKeyId };
    return client.PrivateKeyJwt(key, assertionOptions);
  };
  const configuration = await client.discovery(url, clientId, undefined, createClientAuth(), {
    timeout: timeoutSeconds,
    [client.customFetch]: fetchOrUnavailable,
    execute: isLoopbackHttp(url)
      ? [client.allowInsecureRequests, client.enableNonRepudiationChecks]
      : [client.enableNonRepudiationChecks], // Always checks ID tokens' signatures, even though they arrive over TLS.
  });
  return { client, configuration };
}

/** The client's authentication: none, a secret, or signatures by a key. */
type Secret = undefined | string | CryptoKey;

async function readSecret({ clientSecretFile, clientKeyFile }: ProviderConfig, folder: string): Promise<Secret> {
  const file = clientSecretFile ?? clientKeyFile;
  if (file === undefined) return undefined;
  const path = resolve(folder, file);
  const text = await readPrivateFile(path).catch((cause: Error) => {
    throw new AttestryError("USAGE_FILE", cause.message, { cause });
  });
  return clientSecretFile === undefined ? importKey(text, path) : text.trim();
}

/** RS256 for an RSA key, ES256 for P-256: the algorithms that providers support. @throws USAGE */
async function importKey(pem: string, path: string): Promise<CryptoKey> {
  try {
    const key = createPrivateKey(pem);
    const rsa = { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
    const algorithm = key.asymmetricKeyType === "rsa" ? rsa : { name: "ECDSA", namedCurve: "P-256" };
    const der = key.export({ format: "der", type: "pkcs8" });
    return await crypto.subtle.importKey("pkcs8", der, algorithm, false, ["sign"]);
  } catch (cause) {
    throw new AttestryError("USAGE", `${path} is not an RSA or P-256 private key in PEM.`, { cause });
  }
}

async function fetchOrUnavailable(url: string, init: OpenIdClient.CustomFetchOptions): Promise<Response> {
  const unavailableError = (reason: string, cause?: unknown): AttestryError =>
    new AttestryError("UNAVAILABLE_SIGN_IN", undefined, { data: { why: reason }, cause });
  const { host } = new URL(url);
  let response: Response;
  try {
    response = await fetch(url, init as RequestInit);
  } catch (cause) {
    throw unavailableError(`${host} ${describeConnectionFailure(cause, "cannot be reached")}`, cause);
  }
  if (response.status >= 500) throw unavailableError(`${host} answers ${response.status}`);
  return response;
}

/** Runs the action, and converts its errors to `AttestryError`. The library wraps errors of its fetch function. */
async function withSignInErrors<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    for (let cause: unknown = error; cause instanceof Error; cause = cause.cause) {
      if (isAttestryError(cause)) throw cause;
      if ((cause as { code?: unknown }).code === "OAUTH_TIMEOUT" || cause.name === "TimeoutError") {
        throw new AttestryError("UNAVAILABLE_SIGN_IN", undefined, { data: { why: "no answer in time" }, cause });
      }
    }
    const { name, code, error: oauthError } = error as { name?: string; code?: string; error?: string };
    throw signInError([name, code, oauthError].filter((part) => typeof part === "string").join(" "), error);
  }
}

function signInError(reason: string, cause?: unknown): AttestryError {
  return new AttestryError("POLICY_SIGN_IN", undefined, {
    data: { why: reason },
    ...(cause === undefined ? {} : { cause }),
  });
}

type Claims = Readonly<Record<string, unknown>> & { readonly sub: string };

/**
 * Returns the user's name and roles. The name is prefixed with the provider's id, so that it cannot collide with a user
 * of another provider or with a token's name.
 */
function identityOf(claims: Claims, config: ProviderConfig): ProviderIdentity {
  const readClaim = (name: string): unknown =>
    name === "email" && claims["email_verified"] === false ? undefined : claims[name]; // an unverified address could be anybody's
  const nameValue = readClaim(config.nameClaim ?? "email");
  const name =
    typeof nameValue === "string" && /^[^\p{C}\u2028\u2029]{1,200}$/u.test(nameValue) ? nameValue : claims.sub;
  const roleClaimValue = readClaim(config.roleClaim);
  const roleValues: unknown[] = Array.isArray(roleClaimValue) ? roleClaimValue : [roleClaimValue];
  const grantedRoles = roleValues.flatMap((value) =>
    typeof value === "string" && Object.hasOwn(config.roles, value) ? (config.roles[value] ?? []) : [],
  );
  const user = `${config.id}:${name}`;
  if (grantedRoles.length > 0) return { name: user, roles: [...new Set(grantedRoles)] };
  const reason = `${user} has no role: ${describeClaim(claims, readClaim(config.roleClaim), config)}`;
  throw new AttestryError("POLICY_FORBIDDEN", undefined, { data: { why: reason, userWithoutRole: user } });
}

/** Why the claim gives no role, so that the operator can tell a missing mapper from a wrong name. */
function describeClaim(claims: Claims, value: unknown, { roleClaim, roles }: ProviderConfig): string {
  if (value !== undefined)
    return `the claim "${roleClaim}" has ${JSON.stringify(value).slice(0, 120)}, and roles are given to ${JSON.stringify(Object.keys(roles))}`;
  if (Object.hasOwn(claims, roleClaim)) return `the claim "${roleClaim}" is not verified`;
  return `no claim "${roleClaim}" came (no mapper for it, or the user is in no group), only ${Object.keys(claims).join(" ")}`;
}

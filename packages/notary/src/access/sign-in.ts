/**
 * Signing in: through an OpenID provider, or with the one-time link for the owner of the data folder. A sign-in in
 * progress is not stored: the browser carries it, signed by the notary, so any notary of the log can finish it. It
 * works once, in the same browser, within ten minutes.
 */

import { AttestryError } from "@attestry/core";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { LRUCache } from "lru-cache";
import type { NotaryIssuer } from "./notary-issuer.ts";
import type { OpenIdProvider, ProviderIdentity } from "./openid-provider.ts";
import { localPrincipal } from "./roles.ts";
import { deriveSecret, generateSecret, hashSecret } from "./secrets.ts";
import type { SignInLinks } from "./sign-in-links.ts";

const signInTtlSeconds = 10 * 60;
const maxFinishedSignIns = 10_000;

export interface SignInResult {
  readonly user: ProviderIdentity & { readonly provider?: string };
  /** Path of the portal's page to return to. */
  readonly returnTo: string;
}

export interface SignIn {
  readonly providers: readonly { readonly id: string; readonly label: string }[];
  readonly createLocalCode: SignInLinks["create"];
  /** @throws POLICY_SIGN_IN when the code was used, has expired, or never existed */
  redeemLocalCode(code: string): Promise<SignInResult>;
  /**
   * The address to redirect the browser to.
   * @param browserSecret a secret in a cookie of that browser, which must return with it
   * @throws NOT_FOUND (provider), UNAVAILABLE_SIGN_IN, POLICY_SIGN_IN
   */
  start(
    provider: string,
    request: { browserSecret: string; redirectUri: string; returnTo: string; isRenewal?: boolean },
  ): Promise<string>;
  /**
   * Completes a sign-in, and returns the user.
   * @throws NOT_FOUND (provider), UNAVAILABLE_SIGN_IN, POLICY_SIGN_IN, POLICY_FORBIDDEN for users without a role here
   */
  finish(provider: string, callbackUrl: URL, browserSecret: string | undefined): Promise<SignInResult>;
  /** The address for signing out at the provider too. */
  signOutUrl(provider: string, returnTo: string, idToken: string | undefined): Promise<string | undefined>;
}

/** The content of the parameter `state`. The provider sees it, so it has no secret. */
const pendingSignInSchema = v.object({
  id: v.string(),
  provider: v.string(),
  /** The hash of the browser's secret. */
  browser: v.string(),
  returnTo: v.string(),
  until: v.number(),
});
type PendingSignIn = v.InferOutput<typeof pendingSignInSchema>;

export interface SignInDeps {
  readonly providers: readonly OpenIdProvider[];
  readonly links: SignInLinks;
  readonly issuer: Pick<NotaryIssuer, "seal" | "isSealed">;
  /** Whole seconds of Unix time. */
  readonly now: () => number;
}

/** Derives the nonce and the PKCE verifier from the secret of the browser that began the sign-in. */
const deriveFlowSecrets = (browserSecret: string, { id }: PendingSignIn) => ({
  nonce: deriveSecret(browserSecret, `nonce ${id}`),
  codeVerifier: deriveSecret(browserSecret, `verifier ${id}`),
});

export function createSignIn({ providers, links, issuer, now }: SignInDeps): SignIn {
  /**
   * The sign-ins that were completed on this notary. A replay on another notary fails too: the provider refuses a used
   * code.
   */
  const finishedIds = new LRUCache<string, true>({ max: maxFinishedSignIns });

  async function consumeState(state: string): Promise<PendingSignIn | undefined> {
    const [text = "", signature, ...rest] = state.split(".");
    if (rest.length > 0 || !(await issuer.isSealed(["sign-in", text], signature))) return undefined;
    const pending = tryParseJson(Buffer.from(text, "base64url"), pendingSignInSchema);
    if (pending === undefined || now() >= pending.until || finishedIds.has(pending.id)) return undefined;
    finishedIds.set(pending.id, true);
    return pending;
  }

  const getProvider = (id: string): OpenIdProvider => {
    const found = providers.find((provider) => provider.id === id);
    if (found === undefined) throw new AttestryError("NOT_FOUND");
    return found;
  };

  return {
    providers: providers.map(({ id, label }) => ({ id, label })),
    createLocalCode: links.create,

    async redeemLocalCode(code: string): Promise<SignInResult> {
      if (!(await links.redeem(code))) throw signInError("the link was used, has expired, or never existed");
      return { user: { name: localPrincipal.name, roles: [...localPrincipal.roles] }, returnTo: "/staff" };
    },

    async start(id, { browserSecret, redirectUri, returnTo, isRenewal }): Promise<string> {
      const provider = getProvider(id);
      const pending = {
        id: generateSecret(),
        provider: id,
        browser: hashSecret(browserSecret),
        returnTo,
        until: now() + signInTtlSeconds,
      };
      const text = Buffer.from(JSON.stringify(pending)).toString("base64url");
      const state = `${text}.${await issuer.seal(["sign-in", text])}`;
      return provider.buildSignInUrl({ ...deriveFlowSecrets(browserSecret, pending), state }, redirectUri, isRenewal);
    },

    async finish(id: string, callbackUrl: URL, browserSecret: string | undefined): Promise<SignInResult> {
      const provider = getProvider(id);
      const [state = "", ...rest] = callbackUrl.searchParams.getAll("state");
      const pending = rest.length === 0 ? await consumeState(state) : undefined;
      if (pending === undefined || pending.provider !== id)
        throw signInError("there is no such sign-in, or it has expired");
      if (browserSecret === undefined || hashSecret(browserSecret) !== pending.browser)
        throw signInError("another browser started it");
      const user = await provider.exchangeCode(callbackUrl, { ...deriveFlowSecrets(browserSecret, pending), state });
      return { user: { ...user, provider: id }, returnTo: pending.returnTo };
    },

    signOutUrl: async (id, returnTo, idToken) =>
      providers.find((provider) => provider.id === id)?.buildSignOutUrl(returnTo, idToken),
  };
}

function signInError(reason: string): AttestryError {
  return new AttestryError("POLICY_SIGN_IN", undefined, { data: { why: reason } });
}

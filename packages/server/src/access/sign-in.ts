/**
 * Signing in: through an OpenID provider, or with the one-time link for whoever has the data folder. Sign-ins in
 * progress are in memory; each works once, in the same browser, within ten minutes.
 */
import { AttestryError } from "@attestry/core";
import { createOnceStore } from "./once.ts";
import type { Provider, SignedIn } from "./provider.ts";
import { localPrincipal } from "./roles.ts";
import { hashSecret, newSecret } from "./secrets.ts";

const limits = { lifetime: 10 * 60, most: 10_000 } as const;

export interface SignInResult {
  readonly who: SignedIn & { readonly provider?: string };
  /** Path of the portal's page to return to. */
  readonly returnTo: string;
}

export interface SignIn {
  readonly providers: readonly { readonly id: string; readonly label: string }[];
  /** A code for `/auth/local?code=`. */
  makeLocalCode(): string;
  /** @throws POLICY_SIGN_IN when the code was used, has expired, or never existed */
  useLocalCode(code: string): SignInResult;
  /**
   * The address to redirect the browser to.
   * @param browser a secret in a cookie of that browser, which must return with it
   * @throws NOT_FOUND (provider), UNAVAILABLE_SIGN_IN, POLICY_SIGN_IN
   */
  start(provider: string, way: { browser: string; redirectUri: string; returnTo: string }): Promise<string>;
  /**
   * Completes a sign-in, and returns the user.
   * @throws NOT_FOUND (provider), UNAVAILABLE_SIGN_IN, POLICY_SIGN_IN, POLICY_FORBIDDEN for users without a role here
   */
  finish(provider: string, cameBackTo: URL, browser: string | undefined): Promise<SignInResult>;
  /** The address for signing out at the provider too. */
  endUrl(provider: string, returnTo: string): Promise<string | undefined>;
}

interface PendingSignIn {
  readonly provider: string;
  readonly browser: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly returnTo: string;
}

/** @param now whole seconds of Unix time */
export function createSignIn(providers: readonly Provider[], now: () => number): SignIn {
  const links = createOnceStore<true>({ ...limits, most: 100 }, now);
  const ways = createOnceStore<PendingSignIn>(limits, now);
  const find = (id: string): Provider => {
    const found = providers.find((provider) => provider.id === id);
    if (found === undefined) throw new AttestryError("NOT_FOUND");
    return found;
  };

  return {
    providers: providers.map(({ id, label }) => ({ id, label })),
    makeLocalCode: () => links.put(true),

    useLocalCode(code: string): SignInResult {
      if (links.take(code) === undefined) throw refused("the link was used, has expired, or never existed");
      return { who: { name: localPrincipal.name, roles: [...localPrincipal.roles] }, returnTo: "/" };
    },

    async start(id, { browser, redirectUri, returnTo }): Promise<string> {
      const provider = find(id);
      const checks = { nonce: newSecret(), verifier: newSecret() };
      const state = ways.put({ provider: id, browser: hashSecret(browser), ...checks, returnTo });
      return provider.startUrl({ ...checks, state }, redirectUri);
    },

    async finish(id: string, cameBackTo: URL, browser: string | undefined): Promise<SignInResult> {
      const provider = find(id);
      const [state = "", ...more] = cameBackTo.searchParams.getAll("state");
      const way = more.length === 0 ? ways.take(state) : undefined;
      if (way === undefined || way.provider !== id) throw refused("there is no such sign-in, or it has expired");
      if (browser === undefined || hashSecret(browser) !== way.browser) throw refused("another browser started it");
      const who = await provider.finish(cameBackTo, { ...way, state });
      if (who.roles.length === 0) {
        throw new AttestryError("POLICY_FORBIDDEN", undefined, { data: { why: `${who.name} has no role` } });
      }
      return { who: { ...who, provider: id }, returnTo: way.returnTo };
    },

    endUrl: async (id, returnTo) => providers.find((provider) => provider.id === id)?.endUrl(returnTo),
  };
}

function refused(why: string): AttestryError {
  return new AttestryError("POLICY_SIGN_IN", undefined, { data: { why } });
}

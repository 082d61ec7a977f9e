/** The checks of whether somebody answers for each token. */

import { describeOwnership, isInForce, type TokenOwnership } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Checks } from "./finding.ts";

type TokenSubject = Pick<AccessControl, "credentials" | "sources" | "now">;

async function listTokens(access: TokenSubject): Promise<(TokenOwnership & { readonly name: string })[]> {
  const tokens = (await access.credentials.list()).filter((token) => isInForce(token, access.now()));
  return Array.fromAsync(tokens, async (token) => ({ name: token.name, ...(await describeOwnership(access, token)) }));
}

export const tokenChecks: Checks<TokenSubject> = {
  async "token-owners"(access) {
    const tokens = await listTokens(access);
    const names = tokens.filter(({ needsOwner }) => needsOwner).map(({ name }) => name);
    if (names.length > 0) return { code: "owners-missing", names };
    return tokens.length > 0 ? { code: "owners-known" } : [];
  },

  async "token-rights"(access) {
    const names = (await listTokens(access)).filter(({ lostRoles }) => lostRoles).map(({ name }) => name);
    return names.length > 0 ? { code: "token-limited", names } : [];
  },
};

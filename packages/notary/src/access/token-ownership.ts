/** What administrators are told about a token's maker and owner, in the list of tokens and in the checks. */
import type { AccessToken } from "@attestry/core/client";
import type { AccessControl } from "./access-control.ts";
import type { Credential } from "./access-store.ts";
import { readTokenGrants } from "./state/token-grants.ts";

export type TokenOwnership = Pick<AccessToken, "madeBy" | "owner" | "needsOwner" | "lostRoles">;

export function isInForce({ revokedAt, expiresAt }: Credential, now: number): boolean {
  return revokedAt === undefined && (expiresAt === undefined || now < expiresAt);
}

export async function describeOwnership(
  { credentials, sources, now }: Pick<AccessControl, "credentials" | "sources" | "now">,
  credential: Credential,
): Promise<TokenOwnership> {
  const { maker, owner } = readTokenGrants((await sources.readHistory()).actions).get(credential.id) ?? {};
  const names = { ...(maker && { madeBy: maker.name }), ...(owner && { owner: owner.name }) };
  if (!isInForce(credential, now())) return names;
  if (owner === undefined) return credential.roles.join() === "device" ? names : { ...names, needsOwner: true };
  const { roles } = await credentials.readRights(credential.id);
  const lostRoles = credential.roles.filter((role) => !roles.includes(role));
  return lostRoles.length > 0 ? { ...names, lostRoles } : names;
}

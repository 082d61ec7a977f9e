/** Work on exhibits outlasts the request that began it, so it asks again whether its maker may still do it. */

import { type Principal, principalOfPerson } from "@attestry/notary/internal/access";
import type { AccessControl } from "@attestry/notary/internal/access-store";
import type { Vault } from "@attestry/vault/internal/vault";

interface ExportCheckDeps {
  readonly access: Pick<AccessControl, "principals" | "people">;
  readonly vault: Pick<Vault, "authorize">;
}

/**
 * Returns a function that rejects once the maker has left, or has lost the passkey that they signed in with, or the role
 * for one of these objects.
 */
export function createExportCheck(
  { access: { principals, people }, vault }: ExportCheckDeps,
  maker: Principal,
  objectIds: readonly string[],
): () => Promise<void> {
  // The work outlasts the maker's session, so it counts as a session of its own.
  const sessionStart = Math.floor(Date.now() / 1000);
  const { sessionParty } = maker;
  return async () => {
    await principals.checkMayAct({ ...maker, sessionStart });
    if (sessionParty !== undefined) await principals.checkMayAct({ kind: "key", id: sessionParty });
    const person = maker.kind === "person" ? await people.read(maker.id) : undefined;
    const current = person === undefined ? maker : { ...principalOfPerson(person), sessionParty };
    for (const id of objectIds) await vault.authorize(current, "object:export", id);
  };
}

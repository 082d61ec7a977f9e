/**
 * A redacted copy leaves the agency only after a person has been shown the rendered file. The custody record says so,
 * and therefore every notary of a database, and a restored one, knows it.
 */
import { AttestryError, type CustodyEvent } from "@attestry/core";
import { bulkPurposes, previewPurpose, vaultActionOf } from "@attestry/core/internal/orders";
import { isProgramLabel, labelOf, type Principal, signInMethodOf } from "@attestry/notary/internal/access";
import { findAllEntries } from "@attestry/notary/internal/log";
import type { Notary } from "@attestry/notary/internal/notary";
import type { Vault, VaultObject } from "./vault.ts";

interface ShownDeps {
  readonly vault: Pick<Vault, "readCustodyEvents">;
  readonly notary: Pick<Notary, "find">;
}

/** Far more statements than one content has. */
const maxStatements = 1000;
const unseenPurposes = new Set<string>([bulkPurposes.renewal, previewPurpose]);

/** A copy that the command made, or that was stored again, is linked to no original. Its content's statement says what it is. */
async function isRedactedCopy(
  { notary }: ShownDeps,
  object: VaultObject,
  events: readonly CustodyEvent[],
): Promise<boolean> {
  if (events.some((event) => vaultActionOf(event) === "linked")) return true;

  const entries = await findAllEntries(notary, { digest: object.contentHash, includesStored: true }, maxStatements);
  return entries.some(({ statement }) => statement.redaction !== undefined);
}

/**
 * A sender in the portal relies on the copy's maker, or looks at the copy. A program or the command cannot look, and so
 * relies on any person.
 */
function wasShown(events: readonly CustodyEvent[], sender: Principal): boolean {
  const maker = events.find(({ action }) => action === "stored")?.who;
  const viewers = events
    .filter(({ action, who, purpose }) => action === "read" && !isProgramLabel(who) && !unseenPurposes.has(purpose))
    .map(({ who }) => who);

  if (signInMethodOf(sender.kind) !== "session") return viewers.length > 0;
  return viewers.some((who) => who === maker || who === labelOf(sender));
}

/**
 * It reads only each object's own events, so that a damaged part does not keep a file in.
 * @throws MALFORMED_REQUEST, with `data.fault` "unseen" and the copies' record numbers in `data.names`
 */
export async function checkWereShown(
  deps: ShownDeps,
  objects: readonly VaultObject[],
  sender: Principal,
): Promise<void> {
  const unseen: VaultObject[] = [];
  for (const object of objects.filter(({ state }) => state !== "erased")) {
    const events = (await deps.vault.readCustodyEvents(object.id)).map(({ event }) => event);
    if (!wasShown(events, sender) && (await isRedactedCopy(deps, object, events))) unseen.push(object);
  }
  if (unseen.length === 0) return;

  const pages = unseen.map(({ id }) => `/vault/${id}`).join(", ");
  const message = `A person must look at a redacted copy before it is handed out. Sign in to the portal, and play or show it there: ${pages}`;
  const names = unseen.map(({ subject }) => subject);
  throw new AttestryError("MALFORMED_REQUEST", message, { data: { fault: "unseen", names } });
}

/**
 * A redacted copy leaves the agency only after a person has been shown the rendered file. The custody record says so,
 * and therefore every notary of a database, and a restored one, knows it.
 */
import { AttestryError, type CustodyEvent } from "@attestry/core";
import { vaultActionOf } from "@attestry/core/internal/orders";
import { isProgramLabel, labelOf, type Principal, signInMethodOf } from "@attestry/notary/internal/access";
import type { Vault, VaultObject } from "./vault.ts";

const makerOf = (events: readonly CustodyEvent[]): string =>
  events.find(({ action }) => action === "stored")?.who ?? "";

/**
 * The sender may stand in for the maker, who may have left. A copy that a program made needs nobody: a program may
 * redact and disclose in one go. An export counts, since the command has no other way to show a file.
 */
function wasShown(events: readonly CustodyEvent[], sender: string): boolean {
  const maker = makerOf(events);
  const viewings = events.filter(({ action }) => action === "read" || action === "exported");
  return isProgramLabel(maker) || viewings.some(({ who }) => who === maker || who === sender);
}

function createUnseenError(names: string[]): AttestryError {
  const message = `Neither its maker nor you have looked at this redacted copy: ${names.join(", ")}. Play or show it first.`;
  return new AttestryError("MALFORMED_REQUEST", message, { data: { fault: "unseen", names } });
}

/** @throws MALFORMED_REQUEST, with `data.fault` "unseen" and the copies' record numbers in `data.names` */
export async function checkWereShown(
  vault: Pick<Vault, "readExhibit" | "readCustodyEvents">,
  exhibitIds: readonly string[],
  sender: string,
): Promise<void> {
  const names: string[] = [];
  for (const id of new Set(exhibitIds)) {
    const { object, sourceId } = await vault.readExhibit(id);
    if (sourceId === undefined || object.state === "erased") continue;
    const events = (await vault.readCustodyEvents(object.id)).map(({ event }) => event);
    if (!wasShown(events, sender)) names.push(object.subject);
  }
  if (names.length > 0) throw createUnseenError(names);
}

/**
 * The same for the export of one file. Its maker may look at it that way, and so may whoever uses the command or a
 * program. It reads only the object's own events, so that a damaged part does not keep a file in.
 * @throws as `checkWereShown`
 */
export async function checkShownForExport(
  vault: Pick<Vault, "readCustodyEvents">,
  object: VaultObject,
  exporter: Principal,
): Promise<void> {
  if (signInMethodOf(exporter.kind) !== "session" || object.state === "erased") return;
  const events = (await vault.readCustodyEvents(object.id)).map(({ event }) => event);
  const isCopy = events.some((event) => vaultActionOf(event) === "linked");
  const who = labelOf(exporter);
  if (isCopy && who !== makerOf(events) && !wasShown(events, who)) throw createUnseenError([object.subject]);
}

/**
 * A redacted copy leaves the agency only after a person has been shown the rendered file. The custody record says so,
 * and therefore every notary of a database, and a restored one, knows it.
 */
import { AttestryError } from "@attestry/core";
import { isProgramLabel } from "../../../access/roles.ts";
import type { Vault } from "../../vault/vault.ts";

/**
 * The sender may stand in for the maker, who may have left. A copy that a program made needs nobody: released programs
 * redact and disclose in one go.
 * @throws MALFORMED_REQUEST, with `data.fault` "unseen" and the copies' record numbers in `data.names`
 */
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
    const maker = events.find(({ action }) => action === "stored")?.who ?? "";
    const wasShown = events.some(({ action, who }) => action === "read" && (who === maker || who === sender));
    if (!wasShown && !isProgramLabel(maker)) names.push(object.subject);
  }
  if (names.length === 0) return;
  const message = `Neither its maker nor you have looked at this redacted copy: ${names.join(", ")}. Play or show it first.`;
  throw new AttestryError("MALFORMED_REQUEST", message, { data: { fault: "unseen", names } });
}

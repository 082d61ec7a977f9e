/** Finds the holder whom `--from` names. */
import { AttestryError, tidyText } from "@attestry/core";
import type { RegisterRecord } from "@attestry/core/client";
import type { Holding } from "@attestry/core/register";
import { parseShare, type Share } from "@attestry/intake";
import { tryParty } from "./party.ts";

/** Finds a holder of the record by name, party id or key. */
export function findHolder(
  { number, holders }: Pick<RegisterRecord, "number" | "holders">,
  who: string,
): { holding: Holding; share: Share } {
  const wanted = tidyText(who).toLowerCase();
  const named = holders.filter(({ name }) => name?.toLowerCase() === wanted);
  const found = named.length > 0 ? named : holders.filter(({ party }) => party === wanted || party === tryParty(who));
  const [holder, other] = found;
  if (holder !== undefined && other === undefined) {
    const share = parseShare(holder.share) as Share;
    const { party, joint } = holder;
    return { holding: { party, ...(joint !== undefined && { joint }) }, share };
  }
  const there = holders.map(({ name, party }) => name ?? party).join(", ");
  if (holder === undefined && holders.some(({ name }) => name === undefined)) {
    const ids = holders.map(({ name, party, share }) => `${name ?? party} (${share})`).join(", ");
    const cure =
      holders.length === 1
        ? "It has only one, so leave out --from."
        : `Give a holder's key, or one of these ids: ${ids}. A registrar can tell you who is who.`;
    throw new AttestryError("USAGE", `--from: the names of the holders of ${number} are not shown to you. ${cure}`);
  }
  const message =
    other === undefined
      ? `--from: "${who}" holds nothing of ${number}. Its holders are ${there}.`
      : `--from: several holders of ${number} are called "${who}". Give the party's id, as attestry register show --json has it.`;
  throw new AttestryError("USAGE", message);
}

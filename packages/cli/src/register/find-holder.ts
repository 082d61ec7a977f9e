/** Finds the holder whom `--from` names. */
import { AttestryError, tidyText } from "@attestry/core";
import type { RegisterClient, RegisterRecord } from "@attestry/core/client";
import { fallbackIf, hasCode } from "@attestry/core/internal/fallback";
import type { Holding } from "@attestry/core/register";
import { parseShare, type Share } from "@attestry/intake";
import { tryParseParty } from "./parse-party.ts";

/**
 * Asks the notary which holder has that name, for a clerk or conveyancer who may not read the names. Returns the record
 * with the name filled in, or unchanged if `nameOrKey` is a key, or the reader may not ask.
 * @throws USAGE if no holder has the name
 */
export async function withNamedHolder<T extends Pick<RegisterRecord, "number" | "holders">>(
  client: RegisterClient,
  register: string,
  record: T,
  nameOrKey: string | undefined,
): Promise<T> {
  const { number, holders } = record;
  const isShown = ({ name }: T["holders"][number]): boolean =>
    name?.toLowerCase() === tidyText(nameOrKey ?? "").toLowerCase();
  if (nameOrKey === undefined || tryParseParty(nameOrKey) !== undefined || holders.some(isShown)) return record;
  if (holders.every(({ name }) => name !== undefined)) return record;
  const isRefused = hasCode("POLICY_FORBIDDEN");
  const parties = await client.holdersNamed(register, number, nameOrKey).catch(fallbackIf(isRefused, undefined));
  if (parties?.length === 0)
    throw new AttestryError(
      "USAGE",
      `--from: no holder of ${number} is called "${nameOrKey}". Give the first name and the surname as the register has them, or ask a registrar.`,
    );
  const namedHolders = holders.map((holder) =>
    parties?.includes(holder.party) ? { ...holder, name: tidyText(nameOrKey) } : holder,
  );
  return { ...record, holders: namedHolders };
}

/** Finds a holder of the record by name, party id or key. */
export function findHolder(
  { number, holders }: Pick<RegisterRecord, "number" | "holders">,
  nameOrKey: string,
): { holding: Holding; share: Share } {
  const query = tidyText(nameOrKey).toLowerCase();
  const nameMatches = holders.filter(({ name }) => name?.toLowerCase() === query);
  const matches =
    nameMatches.length > 0
      ? nameMatches
      : holders.filter(({ party }) => party === query || party === tryParseParty(nameOrKey));
  const [holder, secondMatch] = matches;
  if (holder !== undefined && secondMatch === undefined) {
    const share = parseShare(holder.share) as Share;
    const { party, joint } = holder;
    return { holding: { party, ...(joint !== undefined && { joint }) }, share };
  }
  const holderList = holders.map(({ name, party }) => name ?? party).join(", ");
  if (holder === undefined && holders.some(({ name }) => name === undefined)) {
    const ids = holders.map(({ name, party, share }) => `${name ?? party} (${share})`).join(", ");
    const hint =
      holders.length === 1
        ? "It has only one, so leave out --from."
        : `Give a holder's key, or one of these ids: ${ids}. A clerk or registrar can tell you who is who.`;
    throw new AttestryError("USAGE", `--from: the names of the holders of ${number} are not shown to you. ${hint}`);
  }
  const message =
    secondMatch === undefined
      ? `--from: "${nameOrKey}" holds nothing of ${number}. Its holders are ${holderList}.`
      : `--from: several holders of ${number} are called "${nameOrKey}". Give the party's id, as attestry register show --json has it.`;
  throw new AttestryError("USAGE", message);
}

/** Where a register's holders are told of a recovery. No administrator can set or remove these addresses. */
import type { RegisterParty, Rules } from "@attestry/core/register";
import { decryptMailbox, isMailbox } from "../../alerts/mailbox.ts";
import { holdersOf, type RecoveryHistory } from "../../records/recovery/recovery-history.ts";
import type { ReadContext } from "../../store/state/register-context.ts";
import { partyTargetOf } from "../../store/tables/stored-types.ts";

/** For each holder, every address that they have signed, and those at which their key gets the register's alerts. */
export async function findHolderAddresses(
  context: ReadContext,
  { register, addresses }: RecoveryHistory,
  rules: Rules,
): Promise<Map<RegisterParty, string[]>> {
  const addressesByHolder = new Map<RegisterParty, string[]>();
  for (const party of new Set(holdersOf(rules))) {
    const found = new Set(addresses.get(party));
    for (const { id, url } of await context.reader.listSubscriptions(register, partyTargetOf(party))) {
      const mailbox = isMailbox(url) ? await decryptMailbox(await context.loadSecrets(), id, url) : undefined;
      if (mailbox !== undefined) found.add(mailbox.address);
    }
    addressesByHolder.set(party, [...found]);
  }
  return addressesByHolder;
}

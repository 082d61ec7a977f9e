/** The effect of a court order on records of other registers, whose own courts may have to sign it first. */
import type { RecordLink } from "@attestry/core/client";
import { freezesBy, frozenBy, isAboutFreeze, isPublicRegister, type RecordState } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

/** Reports for each public record in the order whether it is frozen, and which related application is pending. */
export function describeFreezes(
  { reader, ruleBook }: ReadContext,
  order: Pick<RecordState, "register" | "number">,
  links: readonly RecordLink[],
): Promise<RecordLink[]> {
  return Promise.all(
    links.map(async (link) => {
      const [frozenRecord] = frozenBy([link]);
      const isPublic =
        frozenRecord !== undefined &&
        ruleBook.registers.includes(frozenRecord.register) &&
        ruleBook.current(frozenRecord.register).rules.ordersFrom === order.register &&
        isPublicRegister(ruleBook.current(frozenRecord.register).rules);
      const record = !isPublic ? undefined : await reader.readRecord(frozenRecord.register, frozenRecord.number);
      if (record === undefined) return link;
      const pendingApplication = (await reader.listWaiting(record.register, [record.number])).find(({ step }) =>
        isAboutFreeze(step.change, order, record),
      );
      const frozen = freezesBy(order, record).length > 0;
      return { ...link, frozen, ...(pendingApplication !== undefined && { application: pendingApplication.number }) };
    }),
  );
}

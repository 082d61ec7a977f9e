/** A record's last day in force, where its rule file names a field for that. */
import { AttestryError } from "@attestry/core";
import { canExpire, isExpiredOn, unlessRemoved } from "@attestry/core/internal/register";
import { formatLocalDay } from "@attestry/core/internal/time-zone";
import type { RecordState } from "@attestry/core/register";
import type { ReadContext } from "../store/state/register-context.ts";

/** Undefined if the record does not expire; empty if the value is erased, or was never supplied. */
export async function lastDayOf(context: ReadContext, record: RecordState): Promise<string | undefined> {
  const { rules } = context.ruleBook.current(record.register);
  const field = canExpire(rules, record.state) && record.fields.find(({ name }) => name === rules.expires);
  if (!field) return undefined;
  const opening = (await (await context.loadSecrets()).decryptAll([field.digest], undefined, [record]))(field.digest);
  if (opening?.field !== field.name) return "";
  return unlessRemoved(opening.value);
}

/** Whether the record's last day has ended in the agency's time zone. */
export async function hasExpired(context: ReadContext, record: RecordState): Promise<boolean> {
  const lastDay = await lastDayOf(context, record);
  return lastDay !== undefined && isExpiredOn(lastDay, formatLocalDay(context.now(), context.timeZone ?? "UTC"));
}

/**
 * Call it at the moment of issuing: a paper that is finished after midnight would miss that day's revocations.
 * @throws POLICY_FORBIDDEN
 */
export async function checkUnexpired(context: ReadContext, record: RecordState): Promise<void> {
  if (await hasExpired(context, record))
    throw new AttestryError("POLICY_FORBIDDEN", `${record.number} has just expired.`);
}

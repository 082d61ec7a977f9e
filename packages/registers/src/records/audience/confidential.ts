/**
 * Decides whether a court has made a record confidential, by a seal, or by the field that the rule file names under
 * `confidentialBy`.
 */
import { isSealed } from "@attestry/core/internal/register";
import { type Grants, isGranted, type RecordState } from "@attestry/core/register";
import type { ReadContext } from "../../store/state/register-context.ts";
import { withholdRestricted } from "./restricted-kinds.ts";

/** What is hidden from the public: nothing more than usual, the record's content, or its existence. */
export type Confidentiality = "no" | "content" | "existence";

/** A value that is misspelt or erased counts as "existence", the strictest level. @throws UNAVAILABLE_MISMATCH */
export async function confidentialityOf(context: ReadContext, record: RecordState): Promise<Confidentiality> {
  const { rules } = context.ruleBook.current(record.register);
  if (isSealed(rules, record)) return "existence";
  const field = record.fields.find(({ name }) => name === rules.visibility.confidentialBy);
  if (field === undefined) return "no";
  const findOpening = await (await context.loadSecrets()).decryptAll([field.digest], undefined, [record]);
  const value = findOpening(field.digest)?.value.trim().toLowerCase();
  return value === "no" || value === "content" ? value : "existence";
}

/** The public's grants for this record. */
export async function readPublicGrants(context: ReadContext, record: RecordState): Promise<Grants> {
  const grants = context.ruleBook.current(record.register).rules.visibility.public;
  const level = await confidentialityOf(context, record);
  if (level === "no") return withholdRestricted(context, record, grants);
  return level === "content" && isGranted(grants, "record") ? ["record"] : [];
}

/** Whether the court's own register marks the order with that number as confidential. */
export async function isConfidentialOrder(context: ReadContext, register: string, number: string): Promise<boolean> {
  const record = await context.reader.readRecord(context.ruleBook.current(register).rules.ordersFrom, number);
  return record !== undefined && (await confidentialityOf(context, record)) !== "no";
}

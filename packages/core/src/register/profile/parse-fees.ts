/** Reads a profile's fees, and checks them against a rule file. */
import { exactObject, optionalList, type Schema, textMatching, v, wholeNumber } from "../../json/json-schema.ts";
import { isDay } from "../field-rules.ts";
import { currencies } from "../money.ts";
import type { Rules } from "../register-rules.ts";
import { flagSchema, minIntegerSchema, namedMembersSchema, nameListSchema } from "../rule-schemas.ts";
import { checkNames, profileError, shortTextSchema } from "./profile-schemas.ts";
import {
  type Fee,
  type FeeSchedule,
  type FeeTable,
  type FieldChoices,
  type Rate,
  roundings,
} from "./register-profile.ts";

const amountSchema = wholeNumber(0, 100_000_000);
const percentSchema = v.pipe(
  v.number(),
  v.check(
    (percent) => percent >= 0 && percent <= 100 && Number(percent.toFixed(6)) === percent,
    "it is not a percentage from 0 to 100, with at most six decimals",
  ),
);
const rateSchema = exactObject({
  unit: v.optional(wholeNumber(1, 100_000_000)),
  rounding: v.picklist(roundings),
  marginal: flagSchema,
  brackets: v.array(
    exactObject({
      upTo: v.optional(wholeNumber(0, 10 ** 15)),
      amount: v.optional(amountSchema),
      percent: v.optional(percentSchema),
    }),
  ),
});

const feeSchema = exactObject({
  label: shortTextSchema,
  for: nameListSchema,
  amount: amountSchema,
  per: v.optional(v.picklist(["page", "name", "parcel", "reference"])),
  after: v.optional(minIntegerSchema(0), 0),
  rate: v.optional(rateSchema),
  when: namedMembersSchema(nameListSchema),
  unless: v.optional(namedMembersSchema(nameListSchema)),
  ifTaxed: v.optional(v.boolean()),
  waivedBy: v.optional(nameListSchema),
});

const tableSchemas = { items: optionalList(feeSchema), exemptions: v.optional(namedMembersSchema(shortTextSchema)) };

export const feeScheduleSchema: Schema<FeeSchedule> = exactObject({
  currency: textMatching((code) => currencies().includes(code), "the code of a currency, like USD"),
  ...tableSchemas,
  later: v.optional(v.array(exactObject({ from: textMatching(isDay, "a day like 2027-01-01"), ...tableSchemas }))),
});

/** @param kinds the values of the field `kind`, with the retired ones. @throws MALFORMED_RULES */
export function checkFees(fees: FeeSchedule, rules: Rules, kinds: readonly string[]): void {
  checkTable("fees", fees, rules, kinds);
  for (const [index, table] of (fees.later ?? []).entries()) {
    if (table.from <= (fees.later?.[index - 1]?.from ?? ""))
      throw profileError(`fees.later[${index}].from`, "it must be after the first day of the table before it");
    checkTable(`fees.later[${index}]`, table, rules, kinds);
  }
}

function checkTable(
  tablePath: string,
  { items, exemptions = {} }: FeeTable,
  rules: Rules,
  kinds: readonly string[],
): void {
  const { steps, certificates, fields } = rules;
  for (const [index, item] of items.entries()) {
    const path = `${tablePath}.items[${index}]`;
    if (item.for.length === 0)
      throw profileError(`${path}.for`, "name the steps or certificates that it is charged for");
    if (item.after > 0 && item.per === undefined) throw profileError(path, `"after" needs "per"`);
    const isService = (service: string): boolean => service in steps || service in certificates;
    checkNames(`${path}.for`, item.for, isService, "a step or a certificate");
    for (const condition of ["when", "unless"] as const)
      for (const [field, values] of Object.entries(item[condition] ?? {})) {
        const isChoice = (value: string): unknown => (field === "kind" ? kinds : fields[field]?.of)?.includes(value);
        checkNames(`${path}.${condition}.${field}`, values, isChoice, "a choice of that field");
      }
    const isExemption = (name: string): boolean => Object.hasOwn(exemptions, name);
    checkNames(`${path}.waivedBy`, item.waivedBy ?? [], isExemption, "an exemption of its table");
    if (item.rate === undefined) continue;
    if (item.amount > 0 || item.per !== undefined || item.ifTaxed !== undefined)
      throw profileError(path, `with "rate", its "amount" is 0, and it has neither "per" nor "ifTaxed"`);
    checkRate(`${path}.rate`, item.rate);
  }
}

function checkRate(ratePath: string, { unit, brackets }: Rate): void {
  if (brackets.length === 0) throw profileError(`${ratePath}.brackets`, "it has none");
  for (const [index, { upTo, amount, percent }] of brackets.entries()) {
    const path = `${ratePath}.brackets[${index}]`;
    const [needed, unwanted] = unit === undefined ? [percent, amount] : [amount, percent];
    if (needed === undefined || unwanted !== undefined)
      throw profileError(path, `it has "amount" if the rate has a "unit", and otherwise "percent"`);
    if ((upTo === undefined) !== (index === brackets.length - 1))
      throw profileError(`${path}.upTo`, "every bracket has one, except the last");
    if (upTo !== undefined && upTo <= (brackets[index - 1]?.upTo ?? -1))
      throw profileError(`${path}.upTo`, "it must be above that of the bracket before it");
  }
}

/** The fees without the choices that the rules lack, and without those that were charged only for such choices. */
export function pruneFees(fees: FeeSchedule, isChoice: (field: string, value: string) => boolean): FeeSchedule {
  const keepKnown = (choices: FieldChoices): [string, string[]][] =>
    Object.entries(choices).map(([field, values]) => [field, values.filter((value) => isChoice(field, value))]);
  const hasValues = ([, values]: [string, string[]]): boolean => values.length > 0;
  function pruneItem({ when, unless = {}, ...item }: Fee): Fee[] {
    if (!keepKnown(when).every(hasValues)) return [];
    const exceptions = keepKnown(unless).filter(hasValues);
    const unlessMember = exceptions.length > 0 && { unless: Object.fromEntries(exceptions) };
    return [{ ...item, when: Object.fromEntries(keepKnown(when)), ...unlessMember }];
  }
  const pruneTable = <Table extends FeeTable>(table: Table): Table => ({
    ...table,
    items: table.items.flatMap(pruneItem),
  });
  return { ...pruneTable(fees), ...(fees.later && { later: fees.later.map(pruneTable) }) };
}

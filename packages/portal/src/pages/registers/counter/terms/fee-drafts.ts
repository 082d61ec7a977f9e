/** Tables of fees as they are being typed, and the way to and from a profile's. */
import type { Bracket, Fee, FeeSchedule, FeeTable, LocalizedText, Rounding } from "@attestry/core/internal/register";
import { writeMoney } from "@attestry/core/register";
import { parseAmount } from "../parse-amount.ts";

export const feeBases = ["once", "page", "name", "parcel", "reference", "unit", "percent"] as const;
export const kindScopes = ["all", "only", "except"] as const;
export const taxConditions = ["always", "taxed", "untaxed"] as const;

export interface BracketDraft {
  /** The last bracket's is not read. */
  readonly upTo: string;
  /** An amount, or a percentage. */
  readonly value: string;
}

export interface FeeDraft {
  /** Begins the ids of its fields. */
  readonly id: string;
  readonly label: LocalizedText;
  readonly basis: (typeof feeBases)[number];
  readonly amount: string;
  readonly after: string;
  readonly unit: string;
  readonly rounding: Rounding;
  readonly marginal: boolean;
  readonly brackets: readonly BracketDraft[];
  readonly scope: (typeof kindScopes)[number];
  readonly kinds: readonly string[];
  readonly taxCondition: (typeof taxConditions)[number];
  readonly waivedBy: readonly string[];
  /** What the page does not show, and keeps: the services, and conditions on other fields than the kind. */
  readonly rest: Pick<Fee, "for" | "when" | "unless">;
}

export interface TableDraft {
  /** Undefined for the first table. */
  readonly from: string | undefined;
  readonly fees: readonly FeeDraft[];
  readonly exemptions: Readonly<Record<string, LocalizedText>>;
}

export type FeeProblem = "label" | "amount" | "count" | "percent" | "limit" | "kinds";

let draftCount = 0;

export const withNewId = (draft: Omit<FeeDraft, "id">): FeeDraft => ({ ...draft, id: `fee-${++draftCount}` });
export const isRate = ({ basis }: FeeDraft): boolean => basis === "unit" || basis === "percent";

export function createFeeDraft(): FeeDraft {
  return withNewId({
    label: { en: "" },
    basis: "once",
    amount: "",
    after: "0",
    unit: "",
    rounding: "up",
    marginal: false,
    brackets: [{ upTo: "", value: "" }],
    scope: "all",
    kinds: [],
    taxCondition: "always",
    waivedBy: [],
    rest: { for: ["record"], when: {} },
  });
}

function toFeeDraft(fee: Fee, currency: string): FeeDraft {
  const write = (amount: number | undefined): string =>
    amount === undefined ? "" : (writeMoney({ amount, currency }).split(" ")[0] as string);
  const { label, rate, per = "once", ifTaxed, waivedBy = [] } = fee;
  const { kind: onlyKinds, ...when } = fee.when;
  const { kind: exceptKinds, ...unless } = fee.unless ?? {};
  return {
    ...createFeeDraft(),
    label,
    basis: per,
    amount: write(fee.amount),
    after: String(fee.after),
    waivedBy,
    ...(rate && {
      basis: rate.unit === undefined ? "percent" : "unit",
      unit: write(rate.unit),
      rounding: rate.rounding,
      marginal: rate.marginal,
      brackets: rate.brackets.map(({ upTo, amount, percent }) => ({
        upTo: write(upTo),
        value: percent === undefined ? write(amount) : String(percent),
      })),
    }),
    ...(exceptKinds && { scope: "except", kinds: exceptKinds }),
    ...(onlyKinds && { scope: "only", kinds: onlyKinds.filter((kind) => !exceptKinds?.includes(kind)) }),
    ...(ifTaxed !== undefined && { taxCondition: ifTaxed ? "taxed" : "untaxed" }),
    rest: { for: fee.for, when, unless },
  };
}

export function toTableDrafts(fees: FeeSchedule): TableDraft[] {
  return [{ ...fees, from: undefined }, ...(fees.later ?? [])].map(({ from, items, exemptions }) => ({
    from,
    fees: items.map((fee) => toFeeDraft(fee, fees.currency)),
    exemptions: { ...exemptions },
  }));
}

export interface ParsedDrafts {
  /** Undefined if there is a problem. */
  readonly fees: FeeSchedule | undefined;
  /** By the id of a field. */
  readonly problems: ReadonlyMap<string, FeeProblem>;
}

/** The most that a profile takes for one fee. */
const maxAmount = 100_000_000;

export function parseTableDrafts(tables: readonly TableDraft[], currency: string): ParsedDrafts {
  const problems = new Map<string, FeeProblem>();

  function readNumber(id: string, problem: FeeProblem, value: number | undefined, min: number, max: number): number {
    if (value === undefined || value < min || value > max) problems.set(id, problem);
    return value ?? 0;
  }
  const readAmount = (id: string, text: string, min = 0): number =>
    readNumber(id, "amount", parseAmount(text, currency), min, maxAmount);

  function readBrackets({ id, basis, brackets }: FeeDraft): Bracket[] {
    let limit = -1;
    return brackets.map(({ upTo, value }, index) => {
      const [, percentText] = /^\s*(\d+|\d*[.,]\d{1,6})\s*%?\s*$/.exec(value) ?? [];
      const percent = percentText === undefined ? undefined : Number(percentText.replace(",", "."));
      const bracket =
        basis === "unit"
          ? { amount: readAmount(`${id}-value-${index}`, value) }
          : { percent: readNumber(`${id}-value-${index}`, "percent", percent, 0, 100) };
      if (index === brackets.length - 1) return bracket;
      limit = readNumber(`${id}-limit-${index}`, "limit", parseAmount(upTo, currency), limit + 1, 10 ** 15);
      return { upTo: limit, ...bracket };
    });
  }

  function readCharge(draft: FeeDraft): Pick<Fee, "amount" | "after" | "per" | "rate" | "ifTaxed"> {
    const { id, basis, rounding, marginal, taxCondition } = draft;
    if (basis === "unit" || basis === "percent") {
      const unit = basis === "unit" ? readAmount(`${id}-unit`, draft.unit, 1) : undefined;
      return { amount: 0, after: 0, rate: { unit, rounding, marginal, brackets: readBrackets(draft) } };
    }
    const amount = readAmount(`${id}-amount`, draft.amount);
    const ifTaxed = taxCondition === "always" ? undefined : taxCondition === "taxed";
    if (basis === "once") return { amount, after: 0, ifTaxed };
    const count = /^\s*\d*\s*$/.test(draft.after) ? Number(draft.after) : undefined;
    return { amount, per: basis, after: readNumber(`${id}-after`, "count", count, 0, 100_000), ifTaxed };
  }

  function readFee(draft: FeeDraft, { exemptions }: TableDraft): Fee {
    const { id, label, scope, kinds, rest } = draft;
    if (label.en.trim() === "" || Object.values(label).some((text) => text.length > 128))
      problems.set(`${id}-label`, "label");
    if (scope !== "all" && kinds.length === 0) problems.set(`${id}-scope`, "kinds");
    const unless = { ...rest.unless, ...(scope === "except" && { kind: kinds }) };
    const waivedBy = draft.waivedBy.filter((name) => Object.hasOwn(exemptions, name));
    return {
      label,
      for: rest.for,
      ...readCharge(draft),
      when: { ...rest.when, ...(scope === "only" && { kind: kinds }) },
      ...(Object.keys(unless).length > 0 && { unless }),
      ...(waivedBy.length > 0 && { waivedBy }),
    };
  }

  function readTable(table: TableDraft): FeeTable {
    const { fees, exemptions } = table;
    return { items: fees.map((fee) => readFee(fee, table)), ...(Object.keys(exemptions).length > 0 && { exemptions }) };
  }

  const later = tables.slice(1).map((table) => ({ from: table.from as string, ...readTable(table) }));
  const fees = { currency, ...readTable(tables[0] as TableDraft), ...(later.length > 0 && { later }) };
  return { fees: problems.size === 0 ? fees : undefined, problems };
}

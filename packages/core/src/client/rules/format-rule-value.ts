/** One value of a rule file, in words. */
import type { LedgerAddress } from "../../register/ledger-address.ts";
import type { RuleWords } from "./rule-words.ts";

export type NameKind = "steps" | "entries" | "fields" | "states" | "officials" | "certificates";

export interface RuleWording {
  readonly words: RuleWords;
  /** What the office calls a step, a state and so on. */
  nameOf(kind: NameKind, name: string): string;
}

export const findLabel = (labels: Readonly<Record<string, string>>, name: string): string | undefined =>
  Object.hasOwn(labels, name) ? labels[name] : undefined;

/** @param property the member that has the value, or "grants" */
export function formatRuleValue(wording: RuleWording, property: string, value: unknown): string {
  const { phrases } = wording.words;
  if (value === undefined) return property === "days" ? phrases.usualDays : phrases.none;
  if (typeof value === "boolean") return value ? phrases.yes : phrases.no;
  if (property === "stops" && value === "all") return phrases.allSteps;
  if (property === "ledger") {
    const { chainId, contract } = value as LedgerAddress;
    return `${phrases.chain} ${chainId}, ${phrases.contract} 0x${contract}`;
  }
  const formatChoice = (choice: unknown): string =>
    [choice]
      .flat()
      .map((item) => (typeof item === "string" ? formatItem(wording, property, item) : JSON.stringify(item)))
      .join(` ${phrases.or} `);
  return [value].flat().map(formatChoice).join(", ") || phrases.none;
}

function formatItem({ words, nameOf }: RuleWording, property: string, item: string): string {
  switch (property) {
    case "needs":
    case "amend":
    case "apart":
    case "unless":
      return findLabel(words.roles, item) ?? nameOf("officials", item);
    case "grants":
    case "change": {
      const labels = property === "grants" ? words.grants : words.verbs;
      const [word = "", ...rest] = item.split(" ");
      const name = nameOf(objectKinds.get(word) ?? "fields", rest.join(" "));
      return findLabel(labels, item) ?? `${findLabel(labels, `${word} *`) ?? word} “${name}”`;
    }
    case "from":
    case "to":
    case "opens":
    case "required":
    case "states":
    case "held":
    case "revoked":
    case "valid":
      return property === "from" && item === "none" ? words.phrases.newRecord : nameOf("states", item);
    case "stops":
    case "steps":
      return nameOf("steps", item);
    case "fields":
    case "expires":
    case "confidentialBy":
      return nameOf("fields", item);
    case "checks":
      return findLabel(words.checks, item) ?? item;
    case "type":
      return findLabel(words.types, item) ?? item;
    case "for":
      return findLabel(words.audiences, item) ?? item;
    default:
      return `“${item}”`;
  }
}

/** What follows the first word of a grant or a change, unless it is a field. */
const objectKinds = new Map<string, NameKind>([
  ["state", "states"],
  ["step", "steps"],
  ["application", "steps"],
  ["add", "entries"],
  ["end", "entries"],
]);

/** Encodes a rule file as the 256-bit words that `RegisterRules.sol` loads. */
import { AttestryError, encodeUtf8, sha256 } from "@attestry/core";
import { allows, type EntryRule, nobody, type Party, type Rules, type StepRule } from "@attestry/core/register";
import { encodeAbiParameters, keccak256, parseAbiParameters } from "viem";
import { type Hex, toHex } from "../contract.ts";

/** The terms common to all steps. They are sent with each step, since the contract stores only their hash. */
export interface Terms {
  readonly rules: Hex;
  readonly log: Hex;
  readonly page: Hex;
}

export interface RuleTable {
  readonly version: bigint;
  readonly terms: Terms;
  readonly steps: readonly bigint[];
  readonly kinds: readonly bigint[];
  readonly officials: readonly { readonly party: Hex; readonly offices: bigint }[];
}

/** The page on which passkeys sign: SHA-256 of its host name, and its origin. */
export interface Page {
  readonly host: Hex;
  readonly page: string;
}

export const noPage: Page = { host: `0x${nobody}`, page: "" };

const words = ["", "losers", "owner", "taker", "holder", "applicant", "order"];
/** Offices are numbered from here. Lower numbers are for `words`: the approvers that the contract derives itself. */
const firstOffice = 16;
const most = { states: 15, kinds: 16, steps: 128, offices: 48, needs: 8, choices: 2 } as const;

/**
 * @param log the party whose key admits steps
 * @throws MALFORMED_RULES if the contract has no room for them
 */
export function ruleTable(rules: Rules, log: Party): RuleTable {
  const { states, entries, steps, officials } = rules;
  const offices = Object.keys(officials);
  limit("states", states.length, most.states);
  limit("entries", Object.keys(entries).length, most.kinds);
  limit("steps", Object.keys(steps).length, most.steps);
  limit("officials", offices.length, most.offices);
  const page = pageOf(rules);
  return {
    version: BigInt(rules.version),
    terms: {
      rules: `0x${rules.terms}`,
      log: `0x${log}`,
      page: page === undefined ? noPage.host : keccak256(encodeAbiParameters(pageParameters, [page.host, page.page])),
    },
    steps: Object.entries(steps).map(([name, step]) => stepWord(name, step, rules)),
    kinds: Object.values(entries).map((entry) => kindWord(entry, rules)),
    officials: [...new Set(Object.values(officials).flat())].map((party) => ({
      party: `0x${party}`,
      offices: mask(offices, (office) => officials[office]?.includes(party) === true) << BigInt(firstOffice),
    })),
  };
}

/** The hash that the contract stores of these rules and their office holders. */
export function hashOfRules(table: RuleTable): Hex {
  return keccak256(encodeAbiParameters(parseAbiParameters(rulesParameters), [table]));
}

const rulesParameters = [
  "Rules rules",
  "struct Terms { bytes32 rules; bytes32 log; bytes32 page; }",
  "struct Official { bytes32 party; uint256 offices; }",
  "struct Rules { uint256 version; Terms terms; uint256[] steps; uint256[] kinds; Official[] officials; }",
] as const;

const inForce = new WeakMap<object, Hex>();
const termsParameters = parseAbiParameters("bytes32, bytes32, bytes32");

/** The terms under which the log admits a step: the first 24 bytes of the terms' hash, and the version. */
export function termsInForce(table: Pick<RuleTable, "version" | "terms">): Hex {
  const { rules, log, page } = table.terms;
  const known = inForce.get(table);
  if (known !== undefined) return known; // cached, since thousands of steps are sent under the same rules
  const hash = keccak256(encodeAbiParameters(termsParameters, [rules, log, page]));
  const made: Hex = `0x${hash.slice(2, 50)}${table.version.toString(16).padStart(16, "0")}`;
  inForce.set(table, made);
  return made;
}

const pageParameters = parseAbiParameters("bytes32, string");

export function pageOf({ page }: Rules): Page | undefined {
  return page === undefined ? undefined : { host: toHex(sha256(encodeUtf8(new URL(page).hostname))), page };
}

function stepWord(name: string, step: StepRule, rules: Rules): bigint {
  const { from, to, opens, needs, checks, replaces, notice } = step;
  const kinds = Object.keys(rules.entries);
  const state = (one: string | undefined): number => rules.states.indexOf(one ?? "") + 1;
  const flags = [
    allows(step, "move"),
    allows(step, "set", "ranks"),
    replaces,
    checks.includes("by name"),
    checks.includes("leaves joint"),
  ];
  const court = Object.keys(rules.officials).indexOf("court");
  limit(`steps.${name}.needs`, needs.length, most.needs);
  limit(`steps.${name}.notice`, notice, 65_535);
  const fields: [at: number, value: number | bigint][] = [
    [0, mask(["none", ...rules.states], (one) => from.includes(one))],
    [16, state(to)],
    [24, state(opens)],
    [32, mask(kinds, (kind) => allows(step, "add", kind))],
    [48, mask(kinds, (kind) => allows(step, "end", kind))],
    [64, mask(flags, Boolean)],
    [72, notice],
    [88, mask(["", ...rules.states], (one) => rules.held.includes(one))],
    [104, court < 0 ? 0 : firstOffice + court],
    ...needs.flatMap((need, at) => {
      limit(`steps.${name}.needs[${at}]`, need.length, most.choices);
      return need.map((word, choice): [number, number] => [128 + 16 * at + 8 * choice, needWord(word, rules)]);
    }),
  ];
  return fields.reduce((word, [at, value]) => word | (BigInt(value) << BigInt(at)), 0n);
}

function needWord(word: string, { officials, entries, apart }: Rules): number {
  const computed = words.indexOf(word);
  if (computed > 0) return computed;
  const office = Object.keys(officials).indexOf(word);
  if (office < 0) return 128 + Object.keys(entries).indexOf(word);
  return firstOffice + office + (apart.includes(word) ? 64 : 0);
}

function kindWord({ stops, burdens, reserves, unless }: EntryRule, rules: Rules): bigint {
  const stopped = stops === "all" ? 0n : mask(Object.keys(rules.steps), (step) => stops.includes(step));
  const flags = [stops === "all", burdens, reserves !== undefined, unless === "holder", unless === "order"];
  return stopped | (mask(flags, Boolean) << 128n);
}

/** A bit mask of the items that satisfy `fits`; the first item is the lowest bit. */
function mask<T>(items: readonly T[], fits: (item: T) => boolean): bigint {
  return items.reduce((bits, item, at) => (fits(item) ? bits | (1n << BigInt(at)) : bits), 0n);
}

function limit(jsonPath: string, count: number, most: number): void {
  if (count <= most) return;
  const message = `The rule file cannot be stored on a ledger: ${jsonPath}: the contract has room for ${most}, and there are ${count}.`;
  throw new AttestryError("MALFORMED_RULES", message, { data: { place: jsonPath } });
}

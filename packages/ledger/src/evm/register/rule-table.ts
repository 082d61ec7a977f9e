/** Encodes a rule file as the 256-bit words that `RegisterRules.sol` loads. */
import { AttestryError, encodeUtf8, sha256 } from "@attestry/core";
import { findExceededContractLimit } from "@attestry/core/internal/register";
import { allows, type EntryRule, nobody, type RegisterParty, type Rules, type StepRule } from "@attestry/core/register";
import { encodeAbiParameters, keccak256, parseAbiParameters } from "viem";
import { type Hex, toHex } from "../anchors-contract.ts";

/** The terms common to all steps. They are sent with each step, since the contract stores only their hash. */
export interface RuleTerms {
  readonly rules: Hex;
  readonly log: Hex;
  readonly page: Hex;
}

export interface RuleTable {
  readonly version: bigint;
  readonly terms: RuleTerms;
  readonly steps: readonly bigint[];
  readonly kinds: readonly bigint[];
  readonly officials: readonly { readonly party: Hex; readonly offices: bigint }[];
}

/** The page on which passkeys sign: SHA-256 of its host name, and its origin. */
export interface PasskeyOrigin {
  readonly host: Hex;
  readonly page: string;
}

export const noPasskeyOrigin: PasskeyOrigin = { host: `0x${nobody}`, page: "" };

const derivedApprovers = ["", "losers", "owner", "taker", "holder", "applicant", "order"];
/** Offices are numbered from here. Lower numbers are for `derivedApprovers`: the approvers that the contract derives itself. */
const firstOfficeNumber = 16;

/**
 * @param logParty the party whose key admits steps
 * @throws MALFORMED_RULES if the contract has no room for them
 */
export function encodeRuleTable(rules: Rules, logParty: RegisterParty): RuleTable {
  const { entries, steps, officials } = rules;
  const offices = Object.keys(officials);
  const limit = findExceededContractLimit(rules);
  if (limit !== undefined)
    throw new AttestryError("MALFORMED_RULES", `The rule file cannot be stored on a ledger: ${limit}.`);
  const passkeyOrigin = passkeyOriginOf(rules);
  return {
    version: BigInt(rules.version),
    terms: {
      rules: `0x${rules.terms}`,
      log: `0x${logParty}`,
      page:
        passkeyOrigin === undefined
          ? noPasskeyOrigin.host
          : keccak256(encodeAbiParameters(pageParameters, [passkeyOrigin.host, passkeyOrigin.page])),
    },
    steps: Object.values(steps).map((step) => encodeStepWord(step, rules)),
    kinds: Object.values(entries).map((entry) => encodeKindWord(entry, rules)),
    officials: [...new Set(Object.values(officials).flat())].map((party) => ({
      party: `0x${party}`,
      offices: toBitMask(offices, (office) => officials[office]?.includes(party) === true) << BigInt(firstOfficeNumber),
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

const termsCache = new WeakMap<object, Hex>();
const termsParameters = parseAbiParameters("bytes32, bytes32, bytes32");

/** The terms under which the log admits a step: the first 24 bytes of the terms' hash, and the version. */
export function encodeTermsInForce(table: Pick<RuleTable, "version" | "terms">): Hex {
  const { rules, log, page } = table.terms;
  const cached = termsCache.get(table);
  if (cached !== undefined) return cached; // cached, since thousands of steps are sent under the same rules
  const hash = keccak256(encodeAbiParameters(termsParameters, [rules, log, page]));
  const encodedTerms: Hex = `0x${hash.slice(2, 50)}${table.version.toString(16).padStart(16, "0")}`;
  termsCache.set(table, encodedTerms);
  return encodedTerms;
}

const pageParameters = parseAbiParameters("bytes32, string");

export function passkeyOriginOf({ page }: Rules): PasskeyOrigin | undefined {
  return page === undefined ? undefined : { host: toHex(sha256(encodeUtf8(new URL(page).hostname))), page };
}

function encodeStepWord(step: StepRule, rules: Rules): bigint {
  const { from, to, opens, needs, checks, replaces, notice } = step;
  const kinds = Object.keys(rules.entries);
  const stateNumberOf = (stateName: string | undefined): number => rules.states.indexOf(stateName ?? "") + 1;
  const flags = [
    allows(step, "move"),
    allows(step, "set", "ranks"),
    replaces,
    checks.includes("by name"),
    checks.includes("leaves joint"),
  ];
  const courtIndex = Object.keys(rules.officials).indexOf("court");
  const fields: [at: number, value: number | bigint][] = [
    [0, toBitMask(["none", ...rules.states], (stateName) => from.includes(stateName))],
    [16, stateNumberOf(to)],
    [24, stateNumberOf(opens)],
    [32, toBitMask(kinds, (kind) => allows(step, "add", kind))],
    [48, toBitMask(kinds, (kind) => allows(step, "end", kind))],
    [64, toBitMask(flags, Boolean)],
    [72, notice],
    [88, toBitMask(["", ...rules.states], (stateName) => rules.held.includes(stateName))],
    [104, courtIndex < 0 ? 0 : firstOfficeNumber + courtIndex],
    ...needs.flatMap((need, needIndex) =>
      need.map((word, choice): [number, number] => [128 + 16 * needIndex + 8 * choice, encodeNeed(word, rules)]),
    ),
  ];
  let stepWord = 0n;
  for (const [bitOffset, value] of fields) stepWord |= BigInt(value) << BigInt(bitOffset);
  return stepWord;
}

function encodeNeed(word: string, { officials, entries, apart }: Rules): number {
  const derivedIndex = derivedApprovers.indexOf(word);
  if (derivedIndex > 0) return derivedIndex;
  const office = Object.keys(officials).indexOf(word);
  if (office < 0) return 128 + Object.keys(entries).indexOf(word);
  return firstOfficeNumber + office + (apart.includes(word) ? 64 : 0);
}

function encodeKindWord({ stops, burdens, reserves, unless }: EntryRule, rules: Rules): bigint {
  const stoppedSteps = stops === "all" ? 0n : toBitMask(Object.keys(rules.steps), (step) => stops.includes(step));
  const flags = [stops === "all", burdens, reserves !== undefined, unless === "holder", unless === "order"];
  return stoppedSteps | (toBitMask(flags, Boolean) << 128n);
}

/** A bit mask of the items that satisfy `predicate`; the first item is the lowest bit. */
function toBitMask<T>(items: readonly T[], predicate: (item: T) => boolean): bigint {
  return items.reduce((bits, item, index) => (predicate(item) ? bits | (1n << BigInt(index)) : bits), 0n);
}

/**
 * Rule files: which steps a register knows, and what each needs (JSON; docs/format/register.md). Parsing is strict. A
 * contradictory file is refused with the error's location and a fix.
 */

import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { type CborValue, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import { parseFieldRules } from "./field-rules.ts";
import type { LedgerAddress } from "./ledger-address.ts";
import { parseNumbers, usualNumbers } from "./numbers.ts";
import type { Hash, Party } from "./record.ts";
import { defaultVisibility } from "./rules/visibility.ts";
import { checkNames, type EntryRule, type Need, type Rules, type StepRule } from "./rules.ts";
import { checkRules } from "./rules-check.ts";
import {
  asFlag,
  asList,
  asName,
  asNames,
  asNumber,
  asObject,
  asOrigin,
  asParty,
  asTable,
  asText,
  parseJson,
  refuseRules,
} from "./rules-json.ts";
import { checkVisibility, parseVisibility } from "./visibility.ts";
import type { WrittenApproval } from "./written-approval.ts";

/**
 * A cache of the most recently parsed files. Writing a new version parses the same text several times, and each parse
 * takes milliseconds.
 */
const recent = new Map<string, Rules>();
const maxRecent = 16;

/**
 * Parses a rule file. Results are cached, so the same text may return the same object.
 * @throws MALFORMED_RULES
 */
export function parseRules(text: string): Rules {
  const rules = recent.get(text) ?? parseRuleFile(text);
  recent.delete(text);
  recent.set(text, rules);
  if (recent.size > maxRecent) recent.delete(recent.keys().next().value as string);
  return rules;
}

function parseRuleFile(text: string): Rules {
  const file = asObject(parseJson(text), "the file", [
    "register",
    "version",
    "title",
    "page",
    "ledger",
    "states",
    "held",
    "revoked",
    "days",
    "holidays",
    "officials",
    "names",
    "apart",
    "amend",
    "approvals",
    "entries",
    "steps",
    "fields",
    "numbers",
    "visibility",
  ]);
  const days = asNumber(file["days"] ?? 20, "days", 1);
  const { approvals, ...draft } = file;
  const { version: _, officials: __, names, ...terms } = draft;
  const { page: ___, ledger: ____, ...ownRules } = terms;
  const parsed: Omit<Rules, "visibility"> = {
    hash: encodeHex(sha256(encodeUtf8(text))),
    draft: hashOfJson(draft),
    terms: hashOfJson(terms),
    ownRules: hashOfJson(ownRules),
    register: asName(file["register"], "register"),
    version: asNumber(file["version"], "version", 1),
    title: asText(file["title"], "title"),
    page: file["page"] === undefined ? undefined : asOrigin(file["page"], "page"),
    ledger: file["ledger"] === undefined ? undefined : parseAddress(file["ledger"], "ledger"),
    states: asNames(file["states"], "states"),
    held: asNames(file["held"], "held"),
    revoked: asNames(file["revoked"], "revoked"),
    days,
    holidays: asNames(file["holidays"], "holidays"),
    officials: asTable(file["officials"], "officials", (keys, jsonPath) =>
      asList(keys, jsonPath).map(asParty(jsonPath)),
    ),
    names: asTable(names, "names", asText),
    apart: asNames(file["apart"], "apart"),
    amend: asNeeds(file["amend"], "amend"),
    approvals: asList(approvals, "approvals").map(asApproval),
    entries: asTable(file["entries"], "entries", parseEntryRule),
    steps: asTable(file["steps"], "steps", (rule, jsonPath) => parseStepRule(rule, jsonPath, days)),
    fields: parseFieldRules(file["fields"], asNames(file["states"], "states")),
    numbers: parseNumbers(file["numbers"] ?? usualNumbers),
  };
  const visibility = parseVisibility(file["visibility"] ?? defaultVisibility(parsed));
  const rules: Rules = { ...parsed, visibility };
  checkRules(rules);
  // The defaults may name steps and offices that this file does not have.
  if (file["visibility"] !== undefined) checkVisibility(visibility, rules);
  return rules;
}

/** SHA-256 of the value's deterministic CBOR: the same however the file is laid out. */
function hashOfJson(value: unknown): Hash {
  return encodeHex(sha256(encodeCbor(toCbor(value))));
}

function toCbor(value: unknown): CborValue {
  if (Array.isArray(value)) return value.map(toCbor);
  if (typeof value === "number" && !Number.isSafeInteger(value))
    refuseRules("the file", `${value} is not a whole number`);
  if (typeof value !== "object" || value === null) return value as CborValue;
  return new Map(Object.entries(value).map(([name, item]) => [name, toCbor(item)]));
}

function asNeeds(value: unknown, jsonPath: string): Need[] {
  return asList(value, jsonPath).map((need, at) =>
    Array.isArray(need) ? asNames(need, `${jsonPath}[${at}]`) : [asName(need, `${jsonPath}[${at}]`)],
  );
}

function asApproval(value: unknown, at: number): WrittenApproval {
  const jsonPath = `approvals[${at}]`;
  const members = ["key", "signature", "authenticator", "client"] as const;
  const written = asObject(value, jsonPath, members);
  for (const name of members) {
    const text = written[name];
    const isLeftOut = text === undefined && name !== "key" && name !== "signature";
    if (!isLeftOut && (typeof text !== "string" || !/^[\w-]{1,8192}$/.test(text)))
      refuseRules(`${jsonPath}.${name}`, "it is not base64url");
  }
  return written as unknown as WrittenApproval;
}

/**
 * Returns the rule file with new officials and, optionally, another passkey page or ledger. This is a new version of
 * the rules, because the validity of a step depends on who was in office at the time.
 * @throws MALFORMED_RULES
 */
export function appoint(
  text: string,
  officials: Readonly<Record<string, readonly Party[]>>,
  page?: string,
  ledger?: LedgerAddress,
): string {
  return newVersion(text, parseRules(text).version + 1, officials, page, ledger);
}

/**
 * The rule file with the given version number and office holders, without the previous version's approvals.
 * @throws MALFORMED_RULES
 */
export function newVersion(
  text: string,
  version: number,
  officials: Readonly<Record<string, readonly Party[]>>,
  page?: string | undefined,
  ledger?: LedgerAddress | undefined,
): string {
  const { officials: before } = parseRules(text);
  const { approvals: _, ...file } = JSON.parse(text) as Record<string, unknown>;
  const members = {
    version,
    officials: { ...before, ...officials },
    ...(page !== undefined && { page }),
    ...(ledger !== undefined && { ledger: { chainId: ledger.chainId, contract: `0x${ledger.contract}` } }),
  };
  const made = `${JSON.stringify({ ...file, ...members }, undefined, 2)}\n`;
  parseRules(made);
  return made;
}

/** The rule file with these names for officials. The names of those who hold no office are removed. @throws MALFORMED_RULES */
export function withNames(text: string, names: Rules["names"] = {}): string {
  const before = parseRules(text);
  const inOffice = Object.values(before.officials).flat();
  const kept = Object.entries({ ...before.names, ...names }).filter(([party]) => inOffice.includes(party));
  const members = { names: kept.length === 0 ? undefined : Object.fromEntries(kept) };
  const made = `${JSON.stringify({ ...(JSON.parse(text) as object), ...members }, undefined, 2)}\n`;
  parseRules(made);
  return made;
}

function parseAddress(value: unknown, jsonPath: string): LedgerAddress {
  const { chainId, contract } = asObject(value, jsonPath, ["chainId", "contract"]);
  if (typeof chainId !== "number" || !Number.isSafeInteger(chainId) || chainId < 1)
    refuseRules(`${jsonPath}.chainId`, "it must be a chain id");
  if (typeof contract !== "string" || !/^0x[0-9a-f]{40}$/.test(contract))
    refuseRules(`${jsonPath}.contract`, "it must be 0x and 40 lower-case hexadecimal digits");
  return { chainId, contract: contract.slice(2) };
}

function parseEntryRule(value: unknown, jsonPath: string): EntryRule {
  const rule = asObject(value, jsonPath, ["ranked", "burdens", "stops", "unless", "own", "reserves"]);
  const { stops, unless, reserves } = rule;
  const ranked = asFlag(rule["ranked"], `${jsonPath}.ranked`);
  return {
    ranked,
    burdens: ranked || asFlag(rule["burdens"], `${jsonPath}.burdens`),
    stops: stops === "all" ? stops : asNames(stops, `${jsonPath}.stops`),
    unless: unless === undefined ? undefined : asName(unless, `${jsonPath}.unless`, ["holder", "order"] as const),
    own: asFlag(rule["own"], `${jsonPath}.own`),
    reserves: reserves === undefined ? undefined : asNumber(reserves, `${jsonPath}.reserves`, 1),
  };
}

function parseStepRule(value: unknown, jsonPath: string, days: number): StepRule {
  const rule = asObject(value, jsonPath, [
    "from",
    "to",
    "opens",
    "needs",
    "change",
    "days",
    "notice",
    "ground",
    "instrument",
    "urgent",
    "checks",
    "replaces",
  ]);
  const { to, opens, ground } = rule;
  return {
    from: asNames(rule["from"], `${jsonPath}.from`),
    to: to === undefined ? undefined : asName(to, `${jsonPath}.to`),
    opens: opens === undefined ? undefined : asName(opens, `${jsonPath}.opens`),
    needs: asNeeds(rule["needs"], `${jsonPath}.needs`),
    change: asNames(rule["change"], `${jsonPath}.change`),
    days: asNumber(rule["days"] ?? days, `${jsonPath}.days`, 1),
    notice: asNumber(rule["notice"] ?? 0, `${jsonPath}.notice`, 0),
    ground: ground === undefined ? undefined : asText(ground, `${jsonPath}.ground`),
    instrument: asFlag(rule["instrument"], `${jsonPath}.instrument`),
    urgent: asFlag(rule["urgent"], `${jsonPath}.urgent`),
    replaces: asFlag(rule["replaces"], `${jsonPath}.replaces`),
    checks: asList(rule["checks"], `${jsonPath}.checks`).map((check) =>
      asName(check, `${jsonPath}.checks`, checkNames),
    ),
  };
}

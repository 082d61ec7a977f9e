/**
 * Rule files: which steps a register knows, and what each needs (JSON; docs/format/register.md). Parsing is strict. A
 * contradictory file is refused with the error's location and a fix.
 */

import { encodeHex, encodeUtf8 } from "../bytes.ts";
import { type CborValue, encodeCbor } from "../cose/cbor.ts";
import { sha256 } from "../crypto/index.ts";
import {
  exactObject,
  optionalList,
  orUndefined,
  parseJson,
  textMatching,
  v,
  wholeNumber,
} from "../json/json-schema.ts";
import { checkCertificateRules, parseCertificateRules } from "./certificate-rules.ts";
import { checkRules } from "./check-rules.ts";
import { parseFieldRules } from "./field-rules.ts";
import type { LedgerAddress } from "./ledger-address.ts";
import { defaultNumberPattern, parseNumberPattern } from "./record-numbers.ts";
import type { Hash, RegisterParty } from "./record-state.ts";
import { checkValidity } from "./record-validity.ts";
import { deriveKind } from "./register-kind.ts";
import { type Rules, stepCheckNames } from "./register-rules.ts";
import {
  flagSchema,
  labelSchema,
  minIntegerSchema,
  namedMembersSchema,
  nameListSchema,
  nameSchema,
  refuseRules,
  rulesError,
} from "./rule-schemas.ts";
import { courtRegister, defaultCertificates, defaultVisibility } from "./rules/rule-defaults.ts";
import { checkVisibility, parseVisibility } from "./visibility.ts";

/**
 * A cache of the most recently parsed files. Writing a new version parses the same text several times, and each parse
 * takes milliseconds.
 */
const rulesCache = new Map<string, Rules>();
const maxRuleFileLength = 1024 * 1024;
/** The total length of the cached texts: over a hundred ordinary files, such as all versions of the templates. */
const maxCachedLength = maxRuleFileLength;
let cachedLength = 0;

/**
 * Parses a rule file. Results are cached, so the same text may return the same object.
 * @throws MALFORMED_RULES
 */
export function parseRules(text: string): Rules {
  const rules = rulesCache.get(text) ?? parseRuleFile(text);
  if (!rulesCache.delete(text)) cachedLength += text.length;
  rulesCache.set(text, rules);

  for (const oldestText of rulesCache.keys()) {
    if (cachedLength <= maxCachedLength) break;
    rulesCache.delete(oldestText);
    cachedLength -= oldestText.length;
  }
  return rules;
}

/** Each item is an office, or a list of offices of which one is enough. */
const needsSchema = optionalList(
  v.lazy((need) =>
    Array.isArray(need)
      ? nameListSchema
      : v.pipe(
          nameSchema,
          v.transform((office) => [office]),
        ),
  ),
);
const base64UrlSchema = textMatching(/^[\w-]{1,8192}$/, "base64url");

const entryRuleSchema = v.pipe(
  exactObject({
    ranked: flagSchema,
    burdens: v.optional(v.unknown(), false), // not read for a ranked entry
    stops: v.optional(
      v.lazy((stops) => (stops === "all" ? v.literal(stops) : nameListSchema)),
      [],
    ),
    unless: orUndefined(v.picklist(["holder", "order"])),
    own: flagSchema,
    reserves: orUndefined(minIntegerSchema(1)),
  }),
  v.check(({ ranked, burdens }) => ranked || typeof burdens === "boolean", '"burdens" is not true or false'),
  v.transform((rule) => ({ ...rule, burdens: rule.ranked || rule.burdens === true })),
);

const stepRuleSchema = exactObject({
  from: nameListSchema,
  to: orUndefined(nameSchema),
  opens: orUndefined(nameSchema),
  needs: needsSchema,
  change: nameListSchema,
  days: v.nullish(minIntegerSchema(1)),
  notice: v.nullish(minIntegerSchema(0), 0),
  ground: orUndefined(labelSchema),
  instrument: flagSchema,
  urgent: flagSchema,
  checks: optionalList(v.picklist(stepCheckNames)),
  replaces: flagSchema,
});

const contractAddressSchema = textMatching(/^0x[0-9a-f]{40}$/, "0x and 40 lower-case hexadecimal digits");

const ruleFileSchema = exactObject({
  register: nameSchema,
  version: minIntegerSchema(1),
  title: labelSchema,
  page: orUndefined(textMatching(isOrigin, "the origin of a page, like https://titles.example.gov")),
  ledger: orUndefined(
    exactObject({
      chainId: wholeNumber(1),
      contract: v.pipe(
        contractAddressSchema,
        v.transform((hex) => hex.slice(2)),
      ),
    }),
  ),
  states: nameListSchema,
  held: nameListSchema,
  revoked: nameListSchema,
  valid: nameListSchema,
  expires: orUndefined(nameSchema),
  days: v.nullish(minIntegerSchema(1), 20),
  holidays: nameListSchema,
  officials: namedMembersSchema(
    optionalList(textMatching(/^[0-9a-f]{64}$/, "a key's thumbprint: 64 lower-case hexadecimal digits")),
  ),
  names: namedMembersSchema(labelSchema),
  ordersFrom: v.optional(nameSchema, courtRegister),
  apart: nameListSchema,
  amend: needsSchema,
  approvals: optionalList(
    exactObject({
      key: base64UrlSchema,
      signature: base64UrlSchema,
      authenticator: v.exactOptional(base64UrlSchema),
      client: v.exactOptional(base64UrlSchema),
    }),
  ),
  entries: namedMembersSchema(entryRuleSchema),
  steps: namedMembersSchema(stepRuleSchema),
  fields: v.optional(v.unknown()),
  numbers: v.optional(v.unknown()),
  visibility: v.optional(v.unknown()),
  certificates: v.optional(v.unknown()),
});

/** Whether the text is the origin of a web page, as browsers write it. */
function isOrigin(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { origin, protocol, hostname } = new URL(text);
  return origin === text && (protocol === "https:" || hostname === "localhost");
}

function parseRuleFile(text: string): Rules {
  if (text.length > maxRuleFileLength) refuseRules("the file", `it is longer than ${maxRuleFileLength} characters`);
  const {
    visibility: rawVisibility,
    certificates: rawCertificates,
    ...file
  } = parseJson(text, ruleFileSchema, rulesError);
  const { approvals: _, ...draft } = JSON.parse(text) as Record<string, unknown>;
  const { version: __, officials: ___, names: ____, ...terms } = draft;
  const { page: _page, ledger: _ledger, ...ownRules } = terms;
  for (const step of Object.values(file.steps)) step.days ??= file.days;
  const parsed: Omit<Rules, "kind" | "visibility" | "certificates"> = {
    hash: encodeHex(sha256(encodeUtf8(text))),
    draft: hashOfJson(draft),
    terms: hashOfJson(terms),
    ownRules: hashOfJson(ownRules),
    ...file,
    steps: file.steps as Rules["steps"],
    fields: parseFieldRules(file.fields, file.states),
    numbers: parseNumberPattern(file.numbers ?? defaultNumberPattern),
  };
  const visibility = parseVisibility(rawVisibility ?? defaultVisibility(parsed));
  const certificates = parseCertificateRules(rawCertificates ?? defaultCertificates(parsed));
  const rules: Rules = { ...parsed, kind: deriveKind({ ...parsed, visibility }), visibility, certificates };
  checkRules(rules);
  checkValidity(rules);
  // The defaults may name steps and offices that this file does not have.
  if (rawVisibility !== undefined) checkVisibility(visibility, rules);
  if (rawCertificates !== undefined) checkCertificateRules(rules);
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

/**
 * Returns the rule file with new officials and, optionally, another passkey page or ledger. This is a new version of
 * the rules, because the validity of a step depends on who was in office at the time.
 * @throws MALFORMED_RULES
 */
export function appoint(
  text: string,
  officials: Readonly<Record<string, readonly RegisterParty[]>>,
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
  officials: Readonly<Record<string, readonly RegisterParty[]>>,
  page?: string | undefined,
  ledger?: LedgerAddress | undefined,
): string {
  const { officials: previousOfficials } = parseRules(text);
  const { approvals: _, ...file } = JSON.parse(text) as Record<string, unknown>;
  const members = {
    version,
    officials: { ...previousOfficials, ...officials },
    ...(page !== undefined && { page }),
    ...(ledger !== undefined && { ledger: { chainId: ledger.chainId, contract: `0x${ledger.contract}` } }),
  };
  return encodeRuleFile({ ...file, ...members });
}

/** The rule file with these names for officials. The names of those who hold no office are removed. @throws MALFORMED_RULES */
export function withNames(text: string, addedNames: Rules["names"] = {}): string {
  const rules = parseRules(text);
  const officeHolders = Object.values(rules.officials).flat();
  const keptNames = Object.entries({ ...rules.names, ...addedNames }).filter(([party]) =>
    officeHolders.includes(party),
  );
  const names = keptNames.length === 0 ? undefined : Object.fromEntries(keptNames);
  return encodeRuleFile({ ...(JSON.parse(text) as object), names });
}

/** The text of a rule file. Refuses any file that `parseRules` would refuse. @throws MALFORMED_RULES */
export function encodeRuleFile(file: object): string {
  const text = `${JSON.stringify(file, undefined, 2)}\n`;
  parseRules(text);
  return text;
}

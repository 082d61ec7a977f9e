/**
 * Tells whether a cell is plainly one holder's name. Tax assessors put more than names there: a "care of" line, "ET AL",
 * two people, a trust after its trustee, or the rest of a long name. The user is asked about such a cell.
 */
import type { Reason } from "../../words/reason.ts";

const createWordPattern = (words: string): RegExp =>
  new RegExp(`(?<![\\p{L}\\p{N}])(${words})(?![\\p{L}\\p{N}])`, "iu");

const legalFormWords =
  "l\\.?l\\.?c|l\\.?l\\.?p|l\\.?p|ltd|limited|plc|inc|incorporated|corp|corporation|co(?!-| t)|company|gmbh|mbh|ag|kg|ohg|gbr|e\\.v|s\\.a|s\\.l|sarl|sas|sci|srl|ltda|b\\.v|n\\.v|pty";
const legalFormPattern = new RegExp(`(?<=\\S[ ,]+)(${legalFormWords})\\.?$`, "i");
const trustWords = "trusts?|trst|tr|rev(oc(able)?)?|irrev(ocable)?";
const organisationPattern = createWordPattern(
  `${legalFormWords}|${trustWords}|of|bank|savings|sons|söhne|brothers|bros|partners(hip)?|associates|assoc(iation)?|assn|holdings?|group|properties|realty|enterprises|services|farms|university|college|school|hospital|clinic|society|foundation|fund|club|council|authority|commission|board|department|dept|district|utilities|energy|electric|gas|water|railroad|railway|community|cent(er|re)|ctr|baptist|methodist|catholic|lutheran|presbyterian|stadt|gemeinde`,
);
const capacityPattern = createWordPattern(
  "(co-?)?(trustees?|ttees?|trs)|executors?|executrix|administrat(or|rix)|guardian|custodian|estate|(life|lf) (est|tenant|use)|(?<=\\()life(?=\\))|l/e|deceased|dec'?d|f/?b/?o|d/?b/?a|a/k/a|aka|f/k/a|jtwros|j/t|tenants?|director|manager|mgr|mgmt|management|secretary|treasurer|president|pastor|chancellor|agent|attorney|office",
);
const unnamedHoldersPattern = createWordPattern(
  "et\\.? ?(als?|ux|vir|uxor)|(and|&) (others?|wife|husband|hus|spouse|wf)|h/w|w/h|heirs|u\\. ?a\\.|und andere|erben(gemeinschaft)?|eheleute|y otros|et autres|consorts|mr\\.? (and|&) mrs",
);
/**
 * Separators between two names. " y " and " e " are left out: they are just as often an initial, or part of one
 * person's family name.
 */
const conjunctionPattern = /\s*(?:[&+;|\n]|(?<=\p{L}{2})\s?\/\s?(?=\p{L}{2})|\s(?:and|or|with|und|et)\s)\s*/iu;
const careOfPattern =
  /(?:^|[\s,;(]+)(?:c\/o\b|care of\b|attn\b|attention\b|z\. ?hd\.|(?<!\d\s*)%(?=\s*[\p{L}\p{N}]))/iu;
const postalAddressPattern =
  /^(p\.? ?o\.? )?box \d|^(suite|ste|apt|unit) #?\d+$|^\d+\w? .*\b(st|street|rd|road|ave|avenue|ln|lane|dr|drive|way|blvd|ct|court|hwy)\.?$|\b[A-Z]{2},? \d{5}(-\d{4})?$/i;
const missingNameWords =
  "unknown|unk|unidentified|unavailable|unassigned|unclaimed|unowned|vacant( (land|lot|parcel|property))?|not (known|available|stated|given|listed|recorded|found|on file)|withheld|redacted|confidential|suppressed|tbd|to be determined|unbekannt|inconnu|desconocido";
/** It must be the whole cell: "Vacant Land Holdings LLC" is an owner. */
const placeholderPattern = new RegExp(
  `^([(\\[<* -]*((name|owner|unknown)[ ,:-]+)?(${missingNameWords})( (owners?|name))?[)\\]>*.? -]*|(current|property|no) (owner|resident|occupant)|no name|owner( of record)?|occupant|taxpayer|x{3,}|yes|no|true|false)$`,
  "i",
);
const deceasedPattern = /\b(deceased|dec['’]?d|verstorben|fallecid[oa])\b|\((dec|dead|died|late)\b|^the late \S+ \S|†/i;
const successorPattern = createWordPattern(
  "estate|est|executors?|executrix|administrat(ors?|rix)|representatives?|heirs",
);
const lifeTenantPattern = createWordPattern("(life|lf) (est|estate|tenant|use)|l/e|(?<=\\()life(?=\\))");
const dittoPattern = /^((the )?same( as .*)?|as above|see .*above|ditto|do\.|dito|idem|desgl\.|dto\.|["〃]+)$/i;

/** Why the text cannot be a name; undefined if it can be one. */
export function findNonNameReason(text: string): Reason | undefined {
  if (dittoPattern.test(text)) return ["is-ditto"];
  return /\p{L}/u.test(text) ? undefined : ["is-no-name"];
}

export function isPlaceholder(text: string): boolean {
  return placeholderPattern.test(text);
}

/** Whether the name is that of a person who has died, like "ASH AL DECD". Their estate or executor is a holder. */
export function isDeceased(name: string): boolean {
  return deceasedPattern.test(name) && !successorPattern.test(name) && !legalFormPattern.test(name);
}

/** Splits "ACME LLC C/O J DOE" into the name and the "care of" line. Either may be empty. */
export function splitCareOf(text: string): { readonly name: string; readonly careOf: string } {
  const index = text.search(careOfPattern);
  if (index < 0) return { name: text, careOf: "" };
  return { name: text.slice(0, index), careOf: text.slice(index).replace(/^[\s,;]+/, "") };
}

/**
 * Removes a leading or trailing "&" or "and". In "SMITH JOHN &" it only says that the next cell is a further holder.
 */
export function trimConjunction(text: string): string {
  return text.replace(/(\s*[&+]|\s+and)$|^([&+]\s*|and\s+)/gi, "");
}

/**
 * Returns the reason to doubt that each cell is exactly one holder; undefined if there is none.
 * @param cells a row's non-empty cells, in order
 */
export function findNamesAmbiguity(cells: readonly string[]): Reason | undefined {
  if (cells.length === 1) return findNameAmbiguity(cells[0] as string);
  const names = cells.map(trimConjunction);
  const nameDoubt = names.map(findNameAmbiguity).find((doubt) => doubt !== undefined);
  if (nameDoubt !== undefined) return nameDoubt;
  if (names.at(-1) !== cells.at(-1) && cells.at(-1)?.startsWith(names.at(-1) ?? "")) return ["open-end", cells.at(-1)];
  const index = names.findIndex((name, index) => {
    const previousCell = cells[index - 1] ?? "";
    const cell = cells[index] ?? "";
    const isLinked = !previousCell.endsWith(names[index - 1] ?? "") || !cell.startsWith(name);
    return index > 0 && !areTwoHolders(names[index - 1] ?? "", name, isLinked);
  });
  return index < 0 ? undefined : ["one-or-two", names[index], names[index - 1]];
}

/** Whether a cell is plainly the name of one holder, and nothing else. */
export function isOneHolder(cell: string): boolean {
  return (
    findNonNameReason(cell) === undefined && splitCareOf(cell).careOf === "" && findNameAmbiguity(cell) === undefined
  );
}

function findNameAmbiguity(name: string): Reason | undefined {
  if (placeholderPattern.test(name)) return ["nobody", name];
  if (unnamedHoldersPattern.test(name)) return ["unnamed", name];
  if (/\d\s*%|(^|\s)\d+\/\d+(\s|$)/.test(name) && !legalFormPattern.test(name)) return ["with-share", name];
  if (postalAddressPattern.test(name)) return ["address", name];
  if (isNameSuffix(name)) return ["part-of-name", name];
  if (lifeTenantPattern.test(name)) return ["for-life", name];
  return mayBeSeveralHolders(name) ? ["several", name.replaceAll("\n", " / ")] : undefined;
}

const suffixPattern = createWordPattern(
  `${legalFormWords}|jr|sr|ii|iii|iv|esq|m\\.d|ph\\.?d|d\\.?d\\.?s|p\\.[ac]|n\\.a`,
);
const additionPattern = new RegExp(
  `${capacityPattern.source}|${unnamedHoldersPattern.source}|${suffixPattern.source}`,
  "giu",
);

/** True for a cell such as "TRUSTEE", "ET AL" or "LLC", which can only belong to the name before it. */
export function isNameSuffix(cell: string): boolean {
  return !/[\p{L}\p{N}]/u.test(cell.replace(additionPattern, ""));
}

/** Whether the text has two words besides initials and additions. "MARY B" has not. */
const hasTwoWords = (text: string): boolean =>
  (text.replace(additionPattern, "").match(/[\p{L}\p{M}\p{N}'’-]{2,}/gu) ?? []).length > 1;

const isWholePerson = (text: string): boolean => hasTwoWords(text) && isPerson(text);

/** Only a firm's legal form makes one name of several parts: "Kent Bank & Trust Co", but not "Al Ash & Birch Ltd". */
function mayBeSeveralHolders(name: string): boolean {
  const conjoinedParts = name.split(conjunctionPattern);
  if (
    conjoinedParts.length > 1 &&
    (conjoinedParts.includes("") || /[;|\n]/.test(name) || twoCompaniesPattern.test(name))
  )
    return true;
  const parts = conjoinedParts.flatMap((part) => part.split(",")).filter((part) => !isNameSuffix(part));
  if (legalFormPattern.test(name) || /& sons$/i.test(name))
    return (
      twoCompaniesPattern.test(name) || (conjoinedParts.length > 1 && conjoinedParts.slice(0, -1).some(isWholePerson))
    );
  if (conjoinedParts.length > 1) return true;
  return (
    parts.length > 2 ||
    [parts, name.split(" y ")].some(
      (candidateParts) => candidateParts.length > 1 && candidateParts.every(isWholePerson),
    )
  );
}

/** "Ash LLC Birch Realty, LLC", but not "Ash Co Ltd" or "Ash Inc of Kent". */
const twoCompaniesPattern = /\S[ ,]+(llc|inc|ltd|trust)\.? (?!(of|d\/?b\/?a|t\/a)\b)\S.*[ ,](llc|inc|ltd)\.?$/iu;

function isPerson(text: string): boolean {
  return /^[\p{L}\p{M}\s.,'’ʻ-]+$/u.test(text) && !organisationPattern.test(text) && !capacityPattern.test(text);
}

/** Whether two neighbouring cells are clearly two holders: two people, two companies, or linked by "&". */
function areTwoHolders(first: string, second: string, isLinked: boolean): boolean {
  const isNameFragment = isPerson(second) && !hasTwoWords(second) && /^\p{Script=Latin}/u.test(second);
  if (isNameFragment && /\S[\s,]+\S/.test(first)) return false;
  if (wordsOfName(first).sort().join() === wordsOfName(second).sort().join()) return false;
  // A trust and its trustee are one holder, and a life tenant holds no share beside the others.
  if (capacityPattern.test(first) !== capacityPattern.test(second) || /^(of|for)\s/i.test(second)) return false;
  if (legalFormPattern.test(first) && legalFormPattern.test(second)) return true;
  // After "ASH, AL", a cell without a comma may be a given name or a business: a second person would be written the
  // same way as the first.
  const isSameStyle = first.includes(",") === second.includes(",");
  if (isPerson(first) && isPerson(second)) return isSameStyle || (isLinked && !first.includes(","));
  return isLinked;
}

function wordsOfName(name: string): string[] {
  return name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

/**
 * Whether each part of a cell such as "BAKER TOM & ANN MARIE" plainly has a family name of its own: all have the same
 * one, or each is a firm or has a comma after it.
 */
export function areWholeNames(parts: readonly string[]): boolean {
  const isShared = (index: number): boolean => new Set(parts.map((part) => wordsOfName(part).at(index))).size === 1;
  if (parts.every((part) => legalFormPattern.test(part) || part.includes(","))) return true;
  return parts.every(hasTwoWords) && (isShared(0) || isShared(-1));
}

/** The lists of holders that the cells may mean, for a person to choose from. The last one is a single holder. */
export function listInterpretations(cells: readonly string[]): string[][] {
  const parts = cells
    .flatMap((cell) => (unnamedHoldersPattern.test(cell) ? [] : cell.split(conjunctionPattern)))
    .filter(Boolean);
  const first = parts[0] ?? "";
  const last = parts.at(-1) ?? "";
  const leadingFamilyName = /^[^,]+,|^\S+(?= )/.exec(first)?.[0];
  const trailingFamilyName = /(?<= )\S{2,}$/.exec(last)?.[0];
  const arePeople = parts.length > 1 && parts.every(isPerson) && !areWholeNames(parts);
  const interpretations = [
    arePeople && leadingFamilyName && [first, ...parts.slice(1).map((part) => `${leadingFamilyName} ${part}`)],
    arePeople &&
      trailingFamilyName &&
      !first.includes(",") && [...parts.slice(0, -1).map((part) => `${part} ${trailingFamilyName}`), last],
    parts.every((part) => !isNameSuffix(part) && (hasTwoWords(part) || !isPerson(part))) && parts,
    !cells.some(isNameSuffix) && cells.map(trimConjunction),
  ].filter((names) => Array.isArray(names) && names.length > 1) as string[][];
  return [...new Map([...interpretations, [cells.join(" ")]].map((names) => [names.join("\n"), names])).values()];
}

/**
 * Reads the cells that name a row's holders. Tax assessors put more than names there: a "care of" line, "ET AL", two
 * people, a trust after its trustee, or the rest of a long name. Cells become holders only if each is one whole name.
 */

const anyOf = (words: string): RegExp => new RegExp(`(?<![\\p{L}\\p{N}])(${words})(?![\\p{L}\\p{N}])`, "iu");

const forms =
  "l\\.?l\\.?c|l\\.?l\\.?p|l\\.?p|ltd|limited|plc|inc|incorporated|corp|corporation|co(?!-| t)|company|gmbh|mbh|ag|kg|ohg|gbr|e\\.v|s\\.a|s\\.l|sarl|sas|sci|srl|ltda|b\\.v|n\\.v|pty";
const legalForm = new RegExp(`(?<=\\S[ ,]+)(${forms})\\.?$`, "i");
const trusts = "trusts?|trst|tr|rev(oc(able)?)?|irrev(ocable)?";
const organisation = anyOf(
  `${forms}|${trusts}|of|bank|savings|sons|söhne|brothers|bros|partners(hip)?|associates|assoc(iation)?|assn|holdings?|group|properties|realty|enterprises|services|farms|university|college|school|hospital|clinic|society|foundation|fund|club|council|authority|commission|board|department|dept|district|utilities|energy|electric|gas|water|railroad|railway|community|cent(er|re)|ctr|baptist|methodist|catholic|lutheran|presbyterian|stadt|gemeinde`,
);
const capacity = anyOf(
  "(co-?)?(trustees?|ttees?|trs)|executors?|executrix|administrat(or|rix)|guardian|custodian|estate|(life|lf) (est|tenant|use)|(?<=\\()life(?=\\))|l/e|deceased|dec'?d|f/?b/?o|d/?b/?a|a/k/a|aka|f/k/a|jtwros|j/t|tenants?|director|manager|mgr|mgmt|management|secretary|treasurer|president|pastor|chancellor|agent|attorney|office",
);
const unnamed = anyOf(
  "et\\.? ?(als?|ux|vir|uxor)|(and|&) (others?|wife|husband|hus|spouse|wf)|h/w|w/h|heirs|u\\. ?a\\.|und andere|erben(gemeinschaft)?|eheleute|y otros|et autres|consorts|mr\\.? (and|&) mrs",
);
/**
 * Separators between two names. " y " and " e " are left out: they are just as often an initial, or part of one
 * person's family name.
 */
const conjunction = /\s*(?:[&+;|\n]|(?<=\p{L}{2})\s?\/\s?(?=\p{L}{2})|\s(?:and|or|with|und|et)\s)\s*/iu;
const careOf = /(?:^|[\s,;(]+)(?:c\/o\b|care of\b|attn\b|attention\b|z\. ?hd\.|(?<!\d\s*)%(?=\s*[\p{L}\p{N}]))/iu;
const postal =
  /^(p\.? ?o\.? )?box \d|^(suite|ste|apt|unit) #?\d+$|^\d+\w? .*\b(st|street|rd|road|ave|avenue|ln|lane|dr|drive|way|blvd|ct|court|hwy)\.?$|\b[A-Z]{2},? \d{5}(-\d{4})?$/i;
const missing =
  "unknown|unk|unidentified|unavailable|unassigned|unclaimed|unowned|vacant( (land|lot|parcel|property))?|not (known|available|stated|given|listed|recorded|found|on file)|withheld|redacted|confidential|suppressed|tbd|to be determined|unbekannt|inconnu|desconocido";
/** It must be the whole cell: "Vacant Land Holdings LLC" is an owner. */
const placeholder = new RegExp(
  `^([(\\[<* -]*((name|owner|unknown)[ ,:-]+)?(${missing})( (owners?|name))?[)\\]>*.? -]*|(current|property|no) (owner|resident|occupant)|no name|owner( of record)?|occupant|taxpayer|x{3,}|yes|no|true|false)$`,
  "i",
);
const death = /\b(deceased|dec['’]?d|verstorben|fallecid[oa])\b|\((dec|dead|died|late)\b|^the late \S+ \S|†/i;
const successor = anyOf("estate|est|executors?|executrix|administrat(ors?|rix)|representatives?|heirs");
const lifeTenant = anyOf("(life|lf) (est|estate|tenant|use)|l/e|(?<=\\()life(?=\\))");
const ditto = /^((the )?same( as .*)?|as above|see .*above|ditto|do\.|dito|idem|desgl\.|dto\.|["〃]+)$/i;

/** Why the text cannot be a name, worded as the end of an error message; undefined if it can be one. */
export function whyNoName(text: string): string | undefined {
  if (ditto.test(text)) return "refers to another row; write the name out";
  return /\p{L}/u.test(text) ? undefined : "is not a name; correct the cell";
}

export function isPlaceholder(text: string): boolean {
  return placeholder.test(text);
}

/** Whether the name is that of a person who has died, like "ASH AL DECD". Their estate or executor is a holder. */
export function isDeceased(name: string): boolean {
  return death.test(name) && !successor.test(name) && !legalForm.test(name);
}

/** Splits "ACME LLC C/O J DOE" into the name and the "care of" line. Either may be empty. */
export function withoutCareOf(text: string): { readonly name: string; readonly careOf: string } {
  const at = text.search(careOf);
  if (at < 0) return { name: text, careOf: "" };
  return { name: text.slice(0, at), careOf: text.slice(at).replace(/^[\s,;]+/, "") };
}

/**
 * Removes a leading or trailing "&" or "and". In "SMITH JOHN &" it only says that the next cell is a further holder.
 */
export function withoutLink(text: string): string {
  return text.replace(/(\s*[&+]|\s+and)$|^([&+]\s*|and\s+)/gi, "");
}

/**
 * Returns the reason to doubt that each cell is exactly one holder; undefined if there is none.
 * @param cells a row's non-empty cells, in order
 * @param isFamilyFirst whether the table writes names as "Ash, Al", so that a comma does not separate two people
 */
export function findDoubt(cells: readonly string[], isFamilyFirst: boolean): string | undefined {
  const listed = cells.find((cell) => listsPeople(cell, isFamilyFirst));
  if (listed !== undefined) return `"${listed}" seems to name several holders`;
  if (cells.length === 1) return doubtOfName(cells[0] as string);
  const names = cells.map(withoutLink);
  const own = names.map(doubtOfName).find((doubt) => doubt !== undefined);
  if (own !== undefined) return own;
  if (names.at(-1) !== cells.at(-1) && cells.at(-1)?.startsWith(names.at(-1) ?? ""))
    return `"${cells.at(-1)}" is followed by a holder whom the row does not name`;
  const at = names.findIndex((name, at) => {
    const [before = "", cell = ""] = [cells[at - 1], cells[at]];
    const isLinked = !before.endsWith(names[at - 1] ?? "") || !cell.startsWith(name);
    return at > 0 && !areTwo(names[at - 1] ?? "", name, isLinked);
  });
  return at < 0 ? undefined : `"${names[at]}" may be a further holder, or belong to the name "${names[at - 1]}"`;
}

function doubtOfName(name: string): string | undefined {
  if (placeholder.test(name)) return `"${name}" names nobody`;
  if (unnamed.test(name)) return `"${name}" stands for holders whom it does not name`;
  if (/\d\s*%|(^|\s)\d+\/\d+(\s|$)/.test(name) && !legalForm.test(name)) return `"${name}" seems to include a share`;
  if (postal.test(name)) return `"${name}" seems to be an address`;
  if (isAddition(name)) return `"${name}" is not a whole name`;
  if (lifeTenant.test(name)) return `"${name}" holds only for life, and the row does not say who holds afterwards`;
  return namesSeveral(name) ? `"${name.replaceAll("\n", " / ")}" seems to name several holders` : undefined;
}

const additions = new RegExp(`${capacity.source}|${unnamed.source}|${anyOf(`${forms}|jr|sr|ii|iii`).source}`, "giu");

/** True for a cell such as "TRUSTEE", "ET AL" or "LLC", which can only belong to the name before it. */
export function isAddition(cell: string): boolean {
  return !/[\p{L}\p{N}]/u.test(cell.replace(additions, ""));
}

function namesSeveral(name: string): boolean {
  const parts = name.split(conjunction);
  if (parts.length === 1) return false;
  if (parts.includes("") || /[;|]/.test(name)) return true;
  // "Ash Ltd & Birch Ltd" and "Al Ash & Bo Birch Ltd" are two holders; "Ash & Sons Ltd" and "Kent Bank & Trust Co" are
  // one.
  if (parts.slice(0, -1).some((part) => legalForm.test(part) || /\S (trust|trst)$/i.test(part))) return true;
  const [first = "", last = ""] = [parts[0], parts.at(-1)];
  if (isWholePerson(first) && wordsOfName(last).length > 2) return true;
  // "ASH, AL & BO TRUST" may be a person and a trust.
  if (organisation.test(name) && !(name.includes(",") && anyOf(trusts).test(name))) return false;
  return parts.some(hasWords); // "Marks & Spencer" is a firm
}

/** Whether the text lists several people, like "Al Ash, Bo Birch" or "Al Ash y Bo Birch". */
function listsPeople(name: string, isFamilyFirst: boolean): boolean {
  if (name.includes(" y ") && name.split(" y ").every(isWholePerson)) return true;
  if (twoCompanies.test(name)) return true;
  if (!name.includes(",")) return false;
  if (isFamilyFirst && runsTogether(name)) return true;
  const people = name.split(",").filter((part) => isWholePerson(part) && !partOfFamilyName.test(part));
  return people.length > (isFamilyFirst ? 2 : 1);
}

/** "Ash LLC Birch Realty, LLC", but not "Ash Co Ltd" or "Ash Inc of Kent". */
const twoCompanies = /\S[ ,]+(llc|inc|ltd)\.? (?!(and|of|d\/?b\/?a|t\/a)\b)[\p{L}\p{N}].*[ ,](llc|inc|ltd)\.?$/iu;

/**
 * Whether names with the family name first follow each other without a separator, as the lines of a tax roll do when
 * they are joined: "ASH, AL BIRCH, BO". One person's name has a second comma only for a suffix or a role.
 */
function runsTogether(name: string): boolean {
  const parts = name.split(",").filter((part) => !isAddition(part) && !afterName.test(part));
  return parts.length > 2 && parts.slice(1, -1).some(hasWords);
}

const afterName = /^\s*(esq|m\.?d|ph\.?d|d\.?d\.?s|iv|p\.?a|p\.?c|n\.?a|the)\.?\s*$/i;

const partOfFamilyName = /^(van|von|de|del|di|da|la|le|st\.?|o|mac|mc) | (jr|sr|ii|iii|iv)\.?$/i;

/** The word between two whole names, as in "Al Ash and Bo Birch". In "Al and Bo Ash" the first name is not whole. */
export function linkBetweenPeople(name: string): string | undefined {
  const [link] = / (and|&) /i.exec(name) ?? [];
  return link !== undefined && name.split(link).every(isWholePerson) ? link : undefined;
}

const isWholePerson = (text: string): boolean => hasWords(text) && isPerson(text);

const hasWords = (text: string): boolean => /\S[\s,]+\S/.test(text);

export function isPerson(text: string): boolean {
  return /^[\p{L}\p{M}\s.,'’ʻ-]+$/u.test(text) && !organisation.test(text) && !capacity.test(text);
}

/** Whether two neighbouring cells are clearly two holders: two people, two companies, or linked by "&". */
function areTwo(first: string, second: string, isLinked: boolean): boolean {
  if (hasWords(first) && !hasWords(second) && /^\p{Script=Latin}/u.test(second)) return false;
  if (isSamePerson(first, second)) return false;
  // A trust and its trustee are one holder, and a life tenant holds no share beside the others.
  if (capacity.test(first) !== capacity.test(second) || /^(of|for)\s/i.test(second)) return false;
  if (legalForm.test(first) && legalForm.test(second)) return true;
  // After "ASH, AL", a cell without a comma may be a given name or a business: a second person would be written the
  // same way as the first.
  const isAlike = first.includes(",") === second.includes(",");
  if (isPerson(first) && isPerson(second)) return isAlike || (isLinked && !first.includes(","));
  return isLinked;
}

export function wordsOfName(name: string): string[] {
  return name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}

function isSamePerson(a: string, b: string): boolean {
  return wordsOfName(a).sort().join() === wordsOfName(b).sort().join();
}

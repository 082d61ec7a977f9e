/** The abbreviations with which a recorder's index writes lenders, companies and public bodies. */

/** Each group is a word, and then its abbreviations. */
function toFullForms(...lines: string[]): ReadonlyMap<string, string> {
  const groups = lines.flatMap((line) => line.split(",").map((group) => group.split(" ")));
  return new Map(groups.flatMap(([word = "", ...forms]) => forms.map((form) => [form, word] as const)));
}

/** These abbreviations are nobody's name. A word that `name-words.ts` abbreviates is listed by that abbreviation. */
const fullForms = toFullForms(
  "savings savs svgs svg svngs,mtg mtge mrtg mortg,assn assoc assc,associates assocs,federal fedl,natl ntl",
  "bank bnk,banking bkg,financial finl fincl fncl,funding fndg,lending lndg,insurance insur,mutual mutl,credit crdt",
  "services svcs srvcs,service svc srvc,servicing svcg,systems sys,registration regn,management mgmt mgt",
  "investment invt invst,investments invts invsts,properties props ppties,property ppty prpty,realty rlty,holdings hldgs",
  "holding hldg,development devel devl dvlpmt,construction constr cnstr,builders bldrs,building bldg,enterprises entprs",
  "group grp,partners ptnrs prtnrs,partnership ptnrshp ptshp,acceptance accep accpt,commercial coml,community cmnty cmty",
  "county cnty,township twp,district dist,government govt,agency agcy,housing hsg,revenue revn",
  "university univ,hospital hosp,center ctr cntr,homeowners hmownrs,utilities utils",
  "federalcreditunion fcu",
);

/** These are also names or initials, so they count only beside a word that shows an organization. */
const ambiguousFullForms = toFullForms(
  "savings sav,bank bk,federal fed,natl nat,financial fin,insurance ins,mutual mut,credit cr,union un,creditunion cu",
  "development dev,american amer,investment inv,properties prop,construction const,enterprises ent,loan ln,county cty",
  "homeownersassn hoa,mtg mort,capital cap,authority auth,cooperative coop,condominium condo",
);

const organizationWords: ReadonlySet<string> = new Set([
  ...fullForms.keys(),
  ...[...fullForms.values()].filter((word) => !["bank", "service", "holding", "center"].includes(word)),
  ..."inc incorporated corp corporation company llc llp ltd fsb national mortgage association loan employees".split(
    " ",
  ),
]);

/** For each word of a name, the word that it abbreviates, if any. */
export function findFullForms(words: readonly string[]): (string | undefined)[] {
  const isOrganization =
    words.some((word) => organizationWords.has(word)) ||
    (words.length > 2 && words.filter((word) => word === "bank" || ambiguousFullForms.has(word)).length > 1);
  return words.map((word) => fullForms.get(word) ?? (isOrganization ? ambiguousFullForms.get(word) : undefined));
}

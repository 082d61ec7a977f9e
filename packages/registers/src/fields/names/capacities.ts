/** The words that a recorder's index has beside a person's name: in what capacity they act, and how they hold title. */
import type { WordRun } from "./name-words.ts";

/** Without spaces, so that "CO-TRUSTEE" is "CO TRUSTEE". */
const setOf = (...lines: string[]): ReadonlySet<string> => new Set(lines.flatMap((line) => line.split(" ")));

/** These are never part of a person's name. */
const capacities = setOf(
  "trust trusts trustee trustees tr ttee ttees cotrustee cotrustees successor revocable irrevocable living family",
  "testamentary specialneeds dated dtd agreement estate est lifeestate of the as deceased decd heirs aka fka nka dba",
  "executor executrix administrator administratrix guardian conservator custodian representative personalrepresentative",
  "individually anindividual unitrust asingle amarried anunmarried awidow awidower",
  ...["single", "married", "unmarried"].flatMap((status) => ["man", "woman", "person"].map((noun) => status + noun)),
);
/** Initials spell short words by chance: "E ST JOHN" has no "EST". */
const minPhraseLetters = 6;

/** These introduce somebody who may share the surname: "DOE JOHN ET UX JANE". */
const partnerWords = setOf("or wife husband spouse etux etvir aka fka nka");

/** These may also be a name or initials: "MINOR", "H W". */
const possibleCapacities = setOf(
  "co trs tre trste trst tste succ suc substitute surviving surv sole rev revoc irrev irr liv fam marital ua uad udt utd",
  "life le lifetenant remainderman heir devisee beneficiary dec exec exr extr extrx exrx adm admin admr admx personal",
  "pers per rep pr gdn grdn cons cust minor incompetent attorney atty aif poa agent receiver nominee assignee debtor",
  "grantor grantee settlor trustor borrower owner manager managing member partner president by for fbo to re dba etal",
  "single married unmarried widow widower divorced man woman his her their hw wf joint jt jtwros jtrs tenant tenants",
  "tic community separate tod pod formerly also now with nee esq general independent individual nextfriend ira rothira",
  "ex exs exor exors execs execx executors coexecutor coex admrs adms admrx adx gdns trsts trtee trustes",
  "ind indiv indv persrep perrep decedent wid hus husb sgl unm mrd etcon jtten tbe wros lifeest benef",
);

/** An index contracts these in countless ways: TRSTEE, TRSTE, EXCTRX, CNSRVTR. */
const contractedCapacities =
  "cotrustees trustees executors executrix administrators administratrix guardians conservators custodians representatives successors beneficiary deceased".split(
    " ",
  );

/** A contraction keeps the first letter, and some later consonants in their order. "ART" is too short to be told from a name. */
function isContractedCapacity({ start, end, text }: WordRun): boolean {
  if (end - start > 1 || !/^([b-df-hj-np-tv-xz]{3,12}|[aeiou][b-df-hj-np-tv-xz]{3,12})(ees?|e)?$/.test(text))
    return false;
  const pattern = new RegExp(`^${[...text].join(".*")}`);
  return contractedCapacities.some((capacity) => pattern.test(capacity));
}

export const isCapacity = ({ start, end, text }: WordRun): boolean =>
  capacities.has(text) && (end - start === 1 || text.length >= minPhraseLetters);

export const introducesPartner = ({ text }: WordRun): boolean => partnerWords.has(text);

export const mayBeCapacity = (run: WordRun): boolean =>
  possibleCapacities.has(run.text) || introducesPartner(run) || isContractedCapacity(run);

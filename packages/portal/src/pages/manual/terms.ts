/** How the manual's search reads words: it ignores their forms, and knows what people say in place of our terms. */
import { stemmer } from "stemmer";

/** Words that questions have, and that say nothing of their subject. */
const fillers = new Set(
  `a an and are as at be by can could do does for from get how i if in is it me must my need of on or our should so some
  that the their them there this to us want was we what when where which who why will with would you your`.split(/\s+/),
);

/** Each line begins with the manual's word. */
const synonyms = `
staff user employee colleague coworker account personnel
invite add create onboard hire
leave quit fire retire offboard deactivate
passkey password login logon signin
role permission right privilege
verify check validate authentic genuine fake forge tamper real
notarize upload submit
revoke cancel void withdraw invalidate mistake wrong
supersede replace amend
correct fix typo misspell
erase delete remove expunge purge destroy
restore recover disaster crash
upgrade update
install setup
certificate ssl
vault store storage
retention keep retain
recording video footage bodycam
clip trim
redact blur mask pixelate censor
disclose discovery
mail email smtp
token apikey authenticate
api rest endpoint sdk integrate integration
limit throttle quota
setting configuration config configure
monitor health uptime
ledger blockchain
extract printout
import migrate spreadsheet excel csv
wallet phone mobile
sizing hardware requirement capacity`;

const ownWords = new Map(
  synonyms
    .trim()
    .split("\n")
    .map((line) => line.split(" ").map(stemmer))
    .flatMap(([own = "", ...others]) => others.map((other) => [other, own] as const)),
);

/** A word as it is indexed; null if it is left out. */
export function termOf(word: string): string | null {
  return fillers.has(word.toLowerCase()) ? null : stemmer(word);
}

/** A word of a query, and the manual's word for it. */
export function termsOfQuery(word: string): string[] {
  const term = termOf(word);
  return term === null ? [] : [term, ownWords.get(term) ?? []].flat();
}

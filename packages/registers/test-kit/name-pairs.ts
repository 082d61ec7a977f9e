/** Names as somebody types them and as an index has them, by how they must match. */
import { hash } from "node:crypto";
import * as fc from "fast-check";
import type { NameMatch } from "../src/fields/names/compare-names.ts";

type Pair = readonly [typed: string, stored: string];

const pairsOf = (lines: string): Pair[] =>
  lines
    .trim()
    .split("\n")
    .map((line) => line.trim().split(" | ") as [string, string]);

export const namePairs: Readonly<Record<NameMatch | "none", readonly Pair[]>> = {
  exact: pairsOf(`
    Ronan McDonald | MC DONALD, RONAN
    Ronan Mc Donald | MCDONALD, RONAN
    O'Brien, Pat | O BRIEN, PAT
    Pat O’Brien | OBRIEN, PAT
    Ana Delaespada | DE LA ESPADA, ANA
    Piet van der Berg | VANDERBERG, PIET
    Kim Smith-Jones | SMITHJONES, KIM
    José Müller | MUELLER, JOSE
    Siv Ødegård | OEDEGAARD, SIV
    Łukasz Weiß | WEISS, LUKASZ
    Nguyễn Văn An | NGUYEN, VAN AN
    Maryann Voss | VOSS, MARY ANN
    Acme Holdings LLC | ACME HOLDINGS, L.L.C.
    JP Lark Bank | J.P. LARK BANK
    A and B Roofing | A&B ROOFING
    AT&T | ATT
    Bob's Towing | BOBS TOWING
    3M Company | 3 M COMPANY
    1,000 Oaks LLC | 1000 OAKS LLC
    The | THE
    李 | 李
    02022005 | 02-022-005
    2022005 | 02-022-005
    2-22-5 | 02-022-005
    2-22-5 | 02022005
    02 022 005 | 02.022.005
    10-000-20 | 1000020
    14-r-203 | 14R203
    1234-05-06 | 1234.5.6
    Leilani Kaahumanu | KAʻAHUMANU, LEILANI
    Pat OʼBrien | O'BRIEN, PAT`),
  spelling: pairsOf(`
    Independa Savings Bank | INDEPENDA SAVS BANK
    Independa Svgs Bank | INDEPENDA SAVS BANK
    Independa Savs Bank | INDEPENDA SAVINGS BANK
    Lark Federal Savings and Loan Association | LARK FED SAV & LN ASSN
    First National Bank of Lark | FIRST NATL BK OF LARK
    Lark Mortgage Services Inc | LARK MTGE SVCS
    Lark Federal Credit Union | LARK FCU
    Lark Employees Credit Union | LARK EMPLOYEES CU
    Acme Development Corp | ACME DEV CORP
    Acme Property Management | ACME PPTY MGMT LLC
    Acme Holdings Inc | ACME HOLDINGS LLC
    Acme Holdings Limited Liability Company | ACME HOLDINGS
    Acme Holdings, L.P. | ACME HOLDINGS LIMITED PARTNERSHIP
    The Acme Company | ACME CO
    Acme Co | ACME COMPANY, THE
    Acme Milling Co., Inc. | ACME MILLING CORPORATION
    Acme & Co | ACME INC
    Lark Bank, N.A. | LARK BANK NATIONAL ASSOCIATION
    Citylark, N.A. | CITYLARK
    Doe Family Trust | DOE FAMILY TR
    Lark Bros | LARK BROTHERS
    Brask and Fenn | BRASKANDFENN
    First Lark Bank | 1ST LARK BANK
    3 Rivers LLC | THREE RIVERS LLC
    Ann St. Clair | SAINT CLAIR, ANN
    John Doe Jr. | DOE, JOHN
    John Doe | DOE JR, JOHN
    Doe, Jr., John | DOE, JOHN III
    Kim Jones-Smith | SMITH-JONES, KIM
    Lot 2 Blk 7 | LOT 2, BLOCK 7
    Block 7 Lot 2 | LOT 02 BLK 07`),
  initials: pairsOf(`
    Delores M Vardella | VARDELLA, DELORES EX
    Delores M Vardella | VARDELLA DELORES EX
    Delores M Vardella | VARDELLA, DELORES EXCTRX
    Delores M Vardella | VARDELLA, DELORES CNSRVTR
    Fay L Zombardi | ZOMBARDI, FAY(TRSTEE)
    Fay L Zombardi | ZOMBARDI, FAY TRSTEE
    Fay L Zombardi | ZOMBARDI, FAY (SURVIVING SISTER)
    Fay L Zombardi | ZOMBARDI (BUYER), FAY
    Dana M Ex | EX, DANA
    Jane Alexandra Doe | DOE, JANE A
    Jane Alexandra Doe | DOE JANE A
    Jane Alexandra Doe | JANE A. DOE
    Jane Alexandra Doe | DOE, JANE
    Jane Alexandra Doe | DOE, J A
    Jane Alexandra Doe | DOE, J.A.
    Jane Alexandra Doe | J.A. DOE
    Jane Alexandra Doe | DOE, J ALEXANDRA
    Jane Alexandra Doe | DOE, JANE B A
    Jane A. Doe | DOE, JANE ALEXANDRA
    J Doe | DOE, JANE ALEXANDRA
    Jane Doe | DOE, J
    Doe Jane | DOE, J
    Block, J A | BLOCK, J
    Maria E Doe | DOE, MARIA
    Émile Zola | ZOLA, E
    John Paul Lark | LARK, JP
    Nancy Ann Doe | DOE, N A
    John Quincy Doe Jr | DOE, JOHN Q, SR
    Wei Ming Li | LI, WEI M
    Pat Joan O'Brien | O BRIEN, PAT J
    Ana Maria de la Cruz | DELACRUZ, ANA M
    Ana Maria Delacruz | DE LA CRUZ ANA M
    Ana de la Cruz | CRUZ, ANA
    Maryann Beth Voss | VOSS, MARY ANN B
    Kim Jones | SMITH-JONES, KIM
    Kim Olga Smith | SMITH-JONES, KIM O
    Kim Smith-Jones | SMITH, KIM
    Kim Smith-Jones | JONES, K
    Ana Garcia Lopez | GARCIA, ANA
    Ana Elena Garcia | GARCIA LOPEZ, ANA E
    Jane Alexandra Doe | JANE A DOE REVOCABLE LIVING TRUST
    Jane Alexandra Doe | THE JANE A DOE TRUST DATED 3/4/2001
    Jane Alexandra Doe | DOE, JANE A, TRUSTEE
    Doe, Jane Alexandra | ESTATE OF JANE A DOE
    Jane Doe Revocable Trust | DOE, JANE
    Jane Alexandra Doe | DOE, JOHN B & JANE A
    John Brian Doe | JOHN B AND JANE A DOE
    Jane Alexandra Doe | DOE, JANE A ET AL
    Jane Alexandra Doe | DOE, JANE SUCCESSOR TRUSTEE
    Jane Alexandra Doe | DOE, JANE CO-TRUSTEE
    Jane Alexandra Doe | DOE, JANE LIFE ESTATE
    Jane Alexandra Doe | DOE, JANE ATTORNEY-IN-FACT
    Jane Alexandra Doe | DOE JANE PERS REP
    Jane Alexandra Doe | DOE JANE REV LIV TR
    Jane Alexandra Doe | DOE, JANE F/K/A JANE ROE
    Jane Alexandra Doe | DOE, JANE, BUYER IN POSSESSION
    Jane Alexandra Doe | DOE, JANE DULY APPOINTED GUARDIAN
    Jane Alexandra Doe | DOE JANE DYNASTY TRUST
    Jane Alexandra Doe | DOE ESTATE, JANE A
    Jane Alexandra Doe | DOE, MRS JANE
    Jane Alexandra Doe | JANE DOE SPECIAL NEEDS TRUST
    Jane Alexandra Doe | JANE DOE QUALIFIED PERSONAL RESIDENCE TRUST
    Jane Alexandra Doe | JANE A DOE, A SINGLE WOMAN
    Jane Alexandra Doe | JANE DOE, A NEVADA RESIDENT
    Jane Alexandra Doe | JANE A DOE, WHO ACQUIRED TITLE UNDER HER MAIDEN NAME
    Jane Alexandra Doe | JANE DOE AN UNMARRIED WOMAN AS HER SOLE AND SEPARATE PROPERTY
    Jane Alexandra Doe | ROE, JOHN BY JANE A DOE HIS AGENT
    Jane Alexandra Doe | JOHN B ROE, JANE A DOE
    Jane Alexandra Doe | DOE JOHN AND JANE
    Jane Alexandra Doe | DOE JOHN B & MARY & JANE H/W
    Jane Alexandra Doe | DOE JOHN ET UX JANE
    Jane Alexandra Doe | DOE, JOHN OR JANE
    Jane Alexandra Doe | JOHN DOE AND WIFE, JANE
    Jane Alexandra Doe | JANE AND JOHN DOE, HUSBAND AND WIFE
    Jane Alexandra Doe | JANE AND JOHN DOE JOINT TENANTS
    Jane Alexandra Doe | JANE OR JOHN DOE
    Ana Maria Garcia | GARCIA LOPEZ ANA M
    Jane Doe, a single woman | DOE, JANE A
    Dr. Jane Doe | DOE, JANE A
    Ana Garcia Lopez | GARCIA, ANA LIFE ESTATE
    Jane Alexandra Minor | JANE A MINOR, A WIDOW
    John Edward Senior | SENIOR, JOHN E
    John E Senior | JOHN EDWARD SENIOR
    Maria Elena Co | CO, MARIA E
    Paul Alan Garcia Lopez | GARCIA LOPEZ, P A
    Mary Diane Garcia Lopez | GARCIA LOPEZ M D
    Jack Robert Smith | SMITH, JR`),
  words: pairsOf(`
    McDonald | MC DONALD, RONAN
    Brien | O'BRIEN, PAT
    Delacruz | DE LA CRUZ, ANA
    Acme LLC | ACME HOLDINGS INC
    Alexandra Doe | DOE, JANE ALEXANDRA
    02-022 | 02-022-005
    02022005 | Parcel 02-022-005, rear
    Lot 4 Block 9 | LOTS 3 AND 4, BLOCK 9`),
  beginning: pairsOf(`
    McDon | MC DONALD, RONAN
    Müll | MUELLER, JOSE
    Jan Doe | DOE, JANET
    Acme Hold | ACME HOLDINGS LLC`),
  none: pairsOf(`
    Delores M Vardella | VARDELLA, DELORES B EX
    Fay L Zombardi | ZOMBARDI, FAY B (TRSTEE)
    Fay L Zombardi | FAY EX
    John B Doe | DOE, JOHN ART
    John B Doe | DOE, JOHN ERNST
    Patel Development | PATEL, DEV
    Khan American | KHAN, AMER
    Cole National | COLE, NAT
    Ana Cooperative | COOP, ANA
    Lee Authority | AUTH, LEE
    Ana Savings | SAV, ANA
    Donald | MCDONALD, RONAN
    Jane Doe | DOUGLAS, JANE
    Jane Doe | DOE, JOHN
    Jane Doe | DOE, MARY J
    Jane Doe | ROE, JANE D
    Jane Doe | J D
    Jane Doe | -
    Doe | ROE, D
    J Jones | JONES, MARY
    Jane Beth Doe | DOE, JANE A
    Maria E Doe | DOE, MARIA B
    John A Adams | ADAMS, JOHN Q
    Jane B Doe | JANE A DOE
    Jane Alexandra Doe | ROE, JANE ALEXANDRA
    Jane Alexandra Doe | JANE ALEXANDRA ROE
    Jane Doe | JOHN DOE REVOCABLE TRUST
    Ana de la Cruz | DE LA TORRE, ANA
    Kim Smith-Jones | SMITH-BROWN, KIM
    Kim Smith-Jones | BROWN-JONES, KIM
    Al Lee | FLEET NATIONAL BANK
    Li | LINCOLN, ABE
    Maria Co | LOPEZ, MARIA
    Nancy Lark | LARK SAVINGS BANK, N.A.
    Acme Holdings LLC | ACME, H
    Acme Holdings LLC | ACME ROOFING LLC
    Acme Holdings LLC | APEX HOLDINGS LLC
    A & B Roofing | A & C ROOFING
    A & E Roofing | A & A ROOFING
    123 Main LLC | 125 MAIN LLC
    Acme Fund 2 LLC | ACME FUND 3 LLC
    2-55-1 | 1-55-2
    2-55-1 | 1-2-55-1
    3-14-6 | 31-4-6
    7-41-120 | 07-041-012
    7-41-120 | 07041012
    14-R-203 | 203-R-14
    A-12-B | B-12-A
    Lot 2 Blk 7 | LOT 7, BLOCK 2
    Lot A Block B | LOT B BLOCK A
    Jane Alexandra Doe | DOE, JANE BETH TRUSTEE
    Jane Alexandra Doe | DOE, JANE B SUCCESSOR TRUSTEE
    Jane Alexandra Doe | DOE JANE BETH REVOCABLE TRUST
    Jane Alexandra Doe | DOE JANE B DYNASTY TRUST
    Jane Alexandra Doe | JANE B DOE, A SINGLE WOMAN
    Jane Alexandra Doe | JANE ALEXANDRA ROE TRUST
    Jane Alexandra Doe | JANE ALEXANDRA MINOR
    Jane Alexandra Doe | DOE JOHN AND JANE B
    Jane Alexandra Doe | DOE JOHN AND ROE JANE
    Jane Alexandra Doe | DOE, JOHN BY JANE ROE
    Alice Doe | JOHN DOE, A SINGLE MAN
    Martin Jose Lopez | MARTIN LOPEZ, ANA
    John Quincy Taylor | DOE, JOHN TAYLOR
    John Senior | DOE, JOHN
    Nancy Lark | LARK BANK, N.A.
    Acme Holdings, L.P. | ACME, H`),
};

const givenNames = ["Jane", "Janet", "J", "J.", "Mary Ann", "Maryann", "Ann", "A", "Joe", "Al", "JP", "Émile"];
const surnames = ["Doe", "Doering", "Mc Donald", "McDonald", "O'Hara", "O Hara", "de la Cruz", "Delacruz", "Cruz"];
const moreSurnames = ["Cruz-Doe", "Cruz Doe", "Müller", "Mueller", "St. Clair", "Saint Clair", "Li", "Co", "Senior"];
const plainForms = ["G S", "G S", "S, G", "S, G", "S G", "G S Jr.", "S III, G"];
const vestedForms = ["G S Living Trust", "Estate of G S", "G S Dynasty Trust", "G S, a widow", "S Al and G"];

/** Whole names of people, from so few words that many are alike. */
export const personArbitrary: fc.Arbitrary<string> = fc
  .tuple(
    fc.array(fc.constantFrom(...givenNames), { minLength: 1, maxLength: 2 }).map((names) => names.join(" ")),
    fc.constantFrom(...surnames, ...moreSurnames),
    fc.constantFrom(...plainForms, ...vestedForms),
  )
  .map(([given, surname, form]) => form.replace(/\b[GS]\b/g, (part) => (part === "G" ? given : surname)));

/** A word of ten letters that no other number's word resembles. */
export function inventName(number: number): string {
  const bytes = [...hash("sha256", String(number), "buffer").subarray(0, 10)];
  return bytes.map((byte, place) => (place % 2 === 0 ? "bcdfghklmnprstvz"[byte % 16] : "aiou"[byte % 4])).join("");
}

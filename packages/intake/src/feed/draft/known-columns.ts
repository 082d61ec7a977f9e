/** What offices' systems call their columns and codes. Names are in lower case, with one space between words. */

/**
 * The usual names of columns, by meaning. A column that is named like the meaning itself, or like its label, need not
 * be listed.
 */
export const knownColumnNames: Readonly<Record<string, readonly string[]>> = {
  number: [
    "number",
    "crfn",
    "cfn",
    ...["instrument", "document", "doc", "state file", "certificate", "cert", "order"].flatMap((noun) =>
      ["number", "num", "no"].map((word) => `${noun} ${word}`),
    ),
    "no",
  ],
  id: ["document id", "doc id", "evidence id"],
  state: ["status"],
  correction: ["corrected", "amended"],
  file: ["file name", "filename", "image", "image file"],
  party: ["name", "party name"],
  role: ["party type", "role"],
  holder: ["owner", "owner name"],
  parcel: ["parcel id", "parcel number", "apn"],
  refers: ["reference by crfn"],
  "entry seal": ["sealed", "is sealed", "sealed flag", "seal flag", "under seal", "confidential"],
  "entry grantor": ["direct name"],
  "entry grantee": ["indirect name"],
  "entry parcel": ["parcel id", "parcel number", "apn", "folio"],
  "field kind": ["doc type", "document type", "instrument type", "type"],
  "field recorded": ["recorded filed", "record date", "recording date", "recorded on", "date recorded"],
  "field price": ["doc amount", "consideration", "amount"],
  "field legal-description": ["legal"],
  "field date-of-birth": ["dob", "born", "birth date"],
  "field entered-on": ["date entered", "entry date", "order date"],
  "field last-day": ["expires", "expiration", "expiration date", "expiry date"],
  "field case": ["case number", "id"],
  "field officer": ["owner"],
  "refers-id": ["reference by doc id"],
  "book-year": ["reel year"],
  "book-district": ["borough"],
  "cited-year": ["reference by reel year"],
  "cited-district": ["reference by reel borough"],
};

/** By meaning: the columns that make one value, and what stands between them. */
export const knownColumnGroups: Readonly<Record<string, readonly (readonly [string, ...string[]])[]>> = {
  "entry parcel": [["-", "borough", "block", "lot"]],
  "field book": [
    ["/", "reel nbr", "reel page"],
    ["/", "book", "page"],
  ],
  "field name": [
    [" ", "first", "last"],
    [" ", "first name", "middle name", "last name"],
    [" ", "first name", "last name"],
  ],
  "cited-book": [["/", "reference by reel nbr", "reference by reel page"]],
};

/** By choice: the codes that usually mean it. */
export const knownCodes: Readonly<Record<string, readonly string[]>> = {
  deed: ["d", "wd", "qcd"],
  mortgage: ["m", "mtg", "mtge"],
  release: ["sat", "rel", "rst"],
  assignment: ["ast", "asst"],
  lien: ["lie", "ln"],
  easement: ["eas", "ease"],
  "military-discharge": ["dd214", "dd 214"],
  grantor: ["d", "1", "frm", "from"],
  grantee: ["r", "2", "to"],
  female: ["f"],
  male: ["m"],
};

/** Only letters and digits count, so that InstrumentNumber, INSTRUMENT_NUMBER and "Instrument number" are one name. */
export const toPlainName = (name: string): string => name.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, "");

/** English words of the page that imports an older register. */
import { type MappingAnswer, type MappingQuestion, type ReasonMessages, reasonMessages } from "@attestry/intake";
import { words as set } from "./register-correction-set.ts";
import { terms } from "./register-terms.ts";

const counted = (count: number, what: string): string =>
  `${count.toLocaleString("en")} ${what}${count === 1 ? "" : "s"}`;
const listed = (rows: readonly number[]): string => `${rows.length === 1 ? "row" : "rows"} ${rows.join(", ")}`;

type Say<About> = (about: About) => string;

const areaUnits = {
  "?": "As the file shows",
  m2: "Square meters",
  "sq ft": "Square feet",
  acres: "Acres",
  ares: "Ares",
  ha: "Hectares",
};

const states: Readonly<Record<string, string>> = {
  "in force": "In force",
  sealed: "In force, and sealed from the public",
  "not imported": "Not in force: do not import",
  stayed: "Stayed",
  vacated: "Vacated",
  ended: "Ended",
  expired: "Expired",
};

const seals: Readonly<Record<string, string>> = {
  no: "No: the public can see it",
  content: "Yes, but the public can see that it exists",
  existence: "Yes: hide it from the public",
  "*": "Yes, and for every other value without an answer",
};

const ask: Readonly<Record<MappingQuestion["code"], Say<string>>> = {
  names: (names) => `Who is meant by “${names}”?`,
  number: () => "Which column has the record’s number?",
  holder: () => "Which column names the owner?",
  state: (text) => (text === "" ? "What does an empty status mean?" : `What does the status “${text}” mean?`),
  seal: (text) => `Is a record sealed if its cell is ${{ "": "empty", "*": "anything else" }[text] ?? `“${text}”`}?`,
  rank: (text) => `Which priority is “${text}”?`,
  ended: (column) => `Does ${column} say that something has ended? If so, remove that from the table.`,
  "area-parts": (columns) => `Are ${columns} the parts of one area?`,
  unit: (column) => `In which unit is ${column}?`,
  currency: (column) => `In which currency is ${column}? Others are listed under “Currency”.`,
  order: (column) => `Does the day or the month come first in ${column}?`,
  mark: (column) => `Which mark comes before the decimals in ${column}?`,
  date: (column) => `Some cells of ${column} are not complete dates. Correct the table, or choose how to read them.`,
};

const answer: Readonly<Record<MappingAnswer["code"], Say<readonly string[]>>> = {
  holders: (names) => `${counted(names.length, "owner")}: ${names.join(" + ")}`,
  "all-whole": () => "In all such rows: each part is a whole name",
  "all-one": () => "In all such rows: one owner, as written",
  separator: ([mark]) => `In all rows: split at ${mark === "\n" ? "each line" : `“${mark}”`}`,
  column: ([column]) => `The column ${column}`,
  rows: () => "None: number the rows",
  state: ([state = ""]) => states[state] ?? state,
  seal: ([meaning = ""]) => seals[meaning] ?? meaning,
  rank: ([rank = ""]) => rank,
  yes: () => "Yes",
  ignore: () => "No",
  unit: ([unit]) => areaUnits[unit as keyof typeof areaUnits],
  currency: ([code = ""]) => code,
  order: ([order]) => (order === "day-month-year" ? "The day" : "The month"),
  mark: ([mark]) => (mark === "." ? "A point: 1,234.5" : "A comma: 1.234,5"),
  date: () => "Keep them as text",
  days: ([zone]) => (zone ? `They are times in ${zone}` : "They are the days shown"),
  pattern: ([pattern, years]) => `They are written as ${pattern}${years ? `, in the years ${years}` : ""}`,
};

export const words = {
  title: "Import records",
  intro: "Bring in an older register’s table or map. You see the records first; nothing changes until you import them.",
  manual: "How to import a register",
  loading: "Loading…",
  signIn: "Importing records is for registrars.",
  forbidden: {
    heading: "Your account cannot import records",
    text: "It requires the role registrar. Ask the person who manages access at your agency.",
  },
  terms: terms as typeof terms,
  files: "Files and their columns",
  choose: "choose from this device",
  chooseAnother: "choose another",
  chosen: (name: string): string => `${name}, or`,
  table: {
    label: "Drop the table here or",
    hint: "A workbook (.xlsx), CSV, a zipped shapefile, GeoPackage or GeoJSON",
  },
  parcels: { label: "Drop a file of parcels here or", hint: "Only if the outlines are in a second file" },
  columns: "What each column contains",
  notChosen: "Choose…",
  mustChoose: "The file has several sheets or layers. Choose the one to import.",
  header: ({ rows, skipped }: Readonly<Record<"rows" | "skipped", readonly number[]>>): string =>
    (rows.length === 0 ? "No header: the columns are named by their letters." : `Header: ${listed(rows)}.`) +
    (skipped.length === 0 ? "" : ` Skipped${rows.length === 0 ? "" : " above it"}: ${listed(skipped)}.`),
  mayBeData: "The header looks like data. If it is, check the box below.",
  noHeader: "The table has no header",
  noColumn: "None",
  addColumn: "Add a column",
  nthColumn: (part: string, position: number): string => `${part}, column ${position}`,
  inEveryRow: (text: string): string => `“${text}” in every row`,
  byRow: "The row’s number",
  rowPrefix: { label: "Text before each number", hint: "If several books begin at 1: B2-" },
  states: states as typeof states,
  standing: "What decides a record’s standing",
  byRowOrder: "None: the order of the rows",
  columnTable: {
    heading: "All columns",
    headings: ["Column", "Some values", "Imported as"],
    options: { keep: "Keep as text", ignore: "Ignore" },
    rest: {
      keep: (count: number): string => `Keep the remaining ${counted(count, "column")} as text`,
      ignore: (count: number): string => `Ignore the remaining ${counted(count, "column")}`,
    },
  },
  openChoices: {
    heading: "Nothing can be imported yet",
    parts: (parts: string): string => `Choose a column, or “None”, for: ${parts}.`,
    columns: (columns: string): string =>
      `Decide about these columns: ${columns}. If one belongs to a choice above, such as a second name, choose it there. Keep or ignore the rest.`,
  },
  rareParts: { joint: "Joint owners", key: "Owner’s key", entryKey: "Lender’s key" },
  holders: "Owners",
  nthHolder: (position: number): string => `Owner ${position}`,
  nthShare: (position: number): string => `Share of owner ${position}`,
  jointWithFirst: "Jointly with the first",
  holderSeparator: {
    label: "Several owners in one cell",
    options: { "": "Do not split", ";": "Split at “;”", " & ": "Split at “&”", " and ": "Split at “and”" },
  },
  doubtfulNames: {
    label: "Names in doubt",
    options: {
      "": "Ask about each",
      "one holder": "One owner, as written",
      "a holder in each cell": "An owner in each cell",
    },
  },
  entries: "Mortgages and other entries",
  currencyFromAmounts: "As the amounts show",
  noCurrency: "None: whole amounts are cents",
  dayOrder: {
    label: (column: string): string => `Order of the dates in ${column}`,
    options: { "": "As the column shows", "day-month-year": "Day first", "month-day-year": "Month first" },
  },
  parts: {
    number: "Record’s number",
    state: "Status",
    holder: "Owner",
    share: "Share",
    parcel: "Parcel",
    area: "Area",
    address: "Address of the land (public)",
    outline: "Outline",
    entryHolder: "Lender or beneficiary",
    entry: "Kind of entry",
    amount: "Amount",
    currency: "Currency",
    until: "End date",
    text: "What it is for",
    rank: "Priority of a mortgage or lien",
  },
  areaUnit: "Unit of the area",
  areaUnits: areaUnits as typeof areaUnits,
  moreSettings: "More settings",
  settings: {
    on: {
      label: "Column that names the parcel in both files",
      hint: "APN, or APN=PARCEL_ID if the names differ",
    },
    sheet: { label: "Sheet" },
    headerRows: { label: "Header rows", hint: "If the wrong ones were found: 5, 5-6, or none" },
    layer: { label: "Layer" },
    crs: { label: "Coordinate system", hint: "If the file names none: EPSG:2272" },
    encoding: { label: "Encoding", hint: "If it is not Unicode: windows-1252" },
    decimal: { label: "Decimal mark", hint: "A point or a comma, if unclear" },
  },
  savedMapping: {
    label: "Drop saved choices here or",
    hint: "A mapping that was saved here, or written for the command",
    save: "Save these choices",
  },
  questions: (rows: number): string => `Questions about ${counted(rows, "row")}`,
  questionRow: (row: number, others: number): string =>
    `Row ${row}${others > 0 ? `, and ${others.toLocaleString("en")} more` : ""}`,
  questionTexts: ask as typeof ask,
  answerTexts: answer as typeof answer,
  otherNames: { label: "Or write the owners", hint: "With “;” between them", submit: "Use these names" },
  previewAgain: "Preview again",
  reading: "Reading the files",
  checking: "Checking the records",
  importing: "Importing. Keep this page open.",
  interrupted: "The import stopped. Preview and import the same files again: no record is imported twice.",
  importable: (count: number): string => `${counted(count, "record")} can be imported`,
  inForceCount: (inForce: number, others: number): string =>
    `In force after the import: ${counted(inForce, "record")}. Not in force: ${counted(others, "record")}.`,
  imported: (count: number): string => `${counted(count, "record")} imported`,
  unchanged: (count: number): string => `In the register already: ${counted(count, "record")}.`,
  refused: (count: number): string => `${counted(count, "row")} rejected`,
  warningCount: (count: number): string => counted(count, "warning"),
  row: ({ row, number }: { readonly row: number; readonly number?: string }): string =>
    `Row ${row}${number ? `, ${number}` : ""}:`,
  reasons: reasonMessages as ReasonMessages,
  /** Why the notary has refused a record: its sentence, its code, and for a field's value the field and the problem. */
  notaryRefusal: ([sentence = "", code]: readonly string[]): string =>
    code === "EXISTS" ? "it is in the register already, where it differs from this row or is canceled" : sentence,
  warnings: {
    crossed: "its outline crosses itself",
    deceased: "an owner seems to have died, and is imported as written:",
    "doubtful-name": "its names may not be one owner each, and are imported as the mapping says",
    duplicate: "it has the same name and date of birth as",
    expired: "it is not in force, whatever its status says, because its last day was",
    overlap: "its outline overlaps that of",
    "no-outline": "it has no outline, so it does not appear on a map",
    "no-value": "it has no value for",
    unowned: "no row of the table refers to this parcel row, so it is left out",
  },
  leftOut: (columns: string): string => `These columns are ignored: ${columns}.`,
  saveList: "Save the whole list",
  sample: "Some of the records",
  record: (number: string): string => `Record ${number}`,
  rows: "Rows in the file",
  jointly: "jointly",
  set: set as typeof set,
  correct: {
    heading: "Was an earlier import wrong?",
    text: (count: number): string =>
      `${counted(count, "record")} from an earlier import can be corrected to match the rejected rows below.`,
    alsoImports: (count: number): string => `Filing also imports ${counted(count, "new record")} at once.`,
    otherRecords: "If these rows are other records with the same numbers, fill in “Text before each number” instead.",
    submit: (count: number): string => `File ${counted(count, "correction")}`,
  },
  permanenceNote: "Once imported, a record changes only by an application.",
  settingsChanged: "You have changed the settings. Preview again before you import.",
  submit: (count: number): string => `Import ${counted(count, "record")}`,
};

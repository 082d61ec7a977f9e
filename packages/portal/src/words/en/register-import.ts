/** English words of the page that imports an older register. */
import { terms } from "./register-terms.ts";

const counted = (count: number, what: string): string =>
  `${count.toLocaleString("en")} ${what}${count === 1 ? "" : "s"}`;
const listed = (rows: readonly number[]): string => `${rows.length === 1 ? "row" : "rows"} ${rows.join(", ")}`;

export const words = {
  title: "Import records",
  intro: "Bring in an older register’s table or map. You see the records first; nothing changes until you import them.",
  manual: "How files are read",
  loading: "Loading…",
  signIn: "Importing records is for registrars.",
  forbidden: {
    heading: "Your account cannot import records",
    text: "It requires the role registrar. Ask whoever manages access in your agency.",
  },
  terms: terms as typeof terms,
  files: "Files and their columns",
  choose: "choose from this device",
  another: "choose another",
  chosen: (name: string): string => `${name}, or`,
  table: {
    label: "Drop the table here or",
    hint: "A workbook (.xlsx), CSV, a zipped shapefile, GeoPackage or GeoJSON",
  },
  parcels: { label: "Drop a file of parcels here or", hint: "Only if the outlines are in a second file" },
  columns: "Which column has what",
  notChosen: "Choose…",
  mustChoose: "The file has several sheets or layers. Choose the one to import.",
  header: ({ rows, skipped }: Readonly<Record<"rows" | "skipped", readonly number[]>>): string =>
    (rows.length === 0
      ? "No row looks like a header, so the columns are named by their letters."
      : `Header: ${listed(rows)}.`) + (skipped.length === 0 ? "" : ` Skipped above it: ${listed(skipped)}.`),
  noColumn: "None",
  parts: {
    number: "Record’s number",
    holder: "Holder",
    share: "Share",
    parcel: "Parcel",
    area: "Area",
    address: "Address of the land (public)",
    outline: "Outline",
  },
  areaUnit: "Unit of the area",
  areaUnits: {
    "?": "As the file shows",
    m2: "Square meters",
    "sq ft": "Square feet",
    acres: "Acres",
    ares: "Ares",
    ha: "Hectares",
  },
  more: "More settings",
  settings: {
    on: {
      label: "Column that names the parcel in both files",
      hint: "APN, or APN=PARCEL_ID if the names differ",
    },
    sheet: { label: "Sheet" },
    headerRows: { label: "Header rows", hint: "If the wrong ones were found: 5, or 5-6" },
    layer: { label: "Layer" },
    crs: { label: "Coordinate system", hint: "If the file names none: EPSG:2272" },
    encoding: { label: "Encoding", hint: "If it is not Unicode: windows-1252" },
    decimal: { label: "Decimal mark", hint: "A point or a comma, if unclear" },
  },
  mapping: "The whole mapping, with mortgages and other fields (JSON)",
  check: "Preview again",
  reading: "Reading the files",
  checking: "Checking the records",
  importing: "Importing. Keep this page open.",
  interrupted: "The import stopped. Preview and import the same files again: no record is imported twice.",
  possible: (count: number): string => `${counted(count, "record")} can be imported`,
  imported: (count: number): string => `${counted(count, "record")} imported`,
  unchanged: (count: number): string => `In the register already: ${counted(count, "record")}.`,
  refused: (count: number): string => `${counted(count, "row")} rejected`,
  warned: (count: number): string => counted(count, "warning"),
  row: ({ row, number }: { readonly row: number; readonly number?: string }): string =>
    `Row ${row}${number ? `, ${number}` : ""}:`,
  warnings: {
    crossed: "its outline crosses itself",
    deceased: "a holder seems to have died, and is imported as written:",
    "doubtful-name": "its names may not be one holder each, and are taken as the mapping says",
    duplicate: "it has the same name and date of birth as",
    overlap: "its outline overlaps that of",
    "no-outline": "it has no outline of an area, so it is on no map",
    "no-value": "it has no value for",
    unowned: "no row of the table names this row of the parcels, so it is left out",
  },
  leftOut: (columns: string): string => `These columns are left out: ${columns}.`,
  save: "Save the whole list",
  sample: "Some of the records",
  record: (number: string): string => `Record ${number}`,
  rows: "Rows in the file",
  jointly: "jointly",
  lasting: "Once imported, a record changes only by an application.",
  changed: "You have changed the settings. Preview again before you import.",
  go: (count: number): string => `Import ${counted(count, "record")}`,
};

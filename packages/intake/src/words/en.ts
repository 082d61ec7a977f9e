import { areaReasons } from "./area-reasons.ts";
import { fileReasons } from "./file-reasons.ts";

/** The English words of each `Reason`. "{0}" stands for its first value. The portal has the Spanish ones. */
export const reasonMessages = {
  ...areaReasons,
  ...fileReasons,
  // A row's number and place
  "no-number": "it has no number",
  "no-number-column": "no column is mapped to the number",
  "not-a-number": '"{0}" is not the number of a record',
  "shortened-number": "a spreadsheet has shortened its number to {0}: format the column as text, then write it again",
  "long-number": "its number is longer than {0} characters",
  "ditto-number": 'its number "{0}" refers to another row; write the number alone, and in full',
  continues: "it has no number, and may belong to {0} above it: fill in its number, or remove the row",
  "repeats-heads": "it repeats the heads of the columns",
  "other-heads": "it has the heads of another table",
  "below-heads":
    "it is below other heads in row {0}; give that table a file of its own, or if its columns are the same, remove those heads",
  heading: 'it is a heading ("{0}"), not a record',
  "below-heading":
    'it is below the heading "{0}" in row {1}; remove these rows, or if they are records in force, the heading',
  totals: 'it is a row of totals ("{0}"), not a record',
  footer: 'it is a footer ("{0}"), not a record',
  "lone-text":
    'it has only the text "{0}", as a heading or a footer does; remove the row, or if it is a record, fill in its other cells',
  unmapped: "it has nothing in the mapped columns; remove the row, or if it is a record, fill in its other cells",
  note: 'it seems to be a heading or a note ("{0}"); remove the row, or if it is a record, fill in its other cells',
  // Its cells
  surplus: "it has more cells than the header has names; name the column",
  "surplus-separator":
    'it has more cells than the header has names; put a cell with "{0}" in quotation marks, or name the column',
  ditto: 'its {0} "{1}" refers to another row; write it out',
  merged: "its {0} is merged over several {1} ({2}); split the cell, and give each row its own value",
  "over-parcels": "parcels or titles",
  "over-lenders": "lenders or titles",
  "over-holders": "holders",
  "over-records": "rows, each of which would be a record",
  "sheet-error": "it has the spreadsheet's error {0} in place of a value",
  struck: "its {0} is struck through; remove what has ended from the table, or else the line through it",
  ended: 'its "{0}" is "{1}", so the record or its entry may have ended; remove what has ended from the table',
  "not-in-force": 'its state "{0}" is not one of those in force: {1}',
  "unknown-state": 'it is not known what its status "{0}" means',
  "unknown-seal": 'it is not known whether "{0}" means that it is sealed',
  "unknown-rank": 'it is not known which priority "{0}" means',
  "unclear-ranks":
    "its mortgages and liens have the priorities {0}. Number them from 1, without a gap or a tie, and add any that is missing",
  "not-imported": 'records with the status "{0}" are not imported, as you chose',
  "long-field": "its {0} is longer than {1} characters",
  "name-part-kept":
    '"{0}" in the column {1} is kept as a part of a name (rows: {2}). If it means no value, list it under "empty" in the mapping.',
  "name-part-empty":
    '"{0}" in the column {1} is read as no value (rows: {2}). If it is a name, give that column a list without it under "empty" in the mapping.',
  // Holders
  "no-holder": "it has no holder",
  "no-holder-column": "no column is mapped to the holder",
  holder: 'its holder "{0}" {1}',
  "entry-holder": 'its entry\'s holder "{0}" {1}',
  "is-ditto": "refers to another row; write the name out",
  "is-no-name": "is not a name; correct the cell",
  "is-several": "seems to be several; give each entry a row",
  "is-nobody": "names nobody; write the name",
  "long-holder": "its holder is longer than {0} characters",
  "not-a-key": '"{0}" is not a key thumbprint: 64 hexadecimal digits',
  "care-of": '"{0}" is a line for the mail, not a holder; write the holder',
  "after-care-of": '"{0}" may be a further holder, or continue "{1}"',
  "family-name": 'the holders in "{0}" may share a family name',
  "open-end": '"{0}" is followed by a holder whom the row does not name',
  "one-or-two": '"{0}" may be a further holder, or belong to the name "{1}"',
  nobody: '"{0}" names nobody',
  unnamed: '"{0}" stands for holders whom it does not name',
  "with-share": '"{0}" seems to include a share',
  address: '"{0}" seems to be an address',
  "part-of-name": '"{0}" is not a whole name',
  "for-life": '"{0}" holds only for life, and the row does not say who holds afterwards',
  several: '"{0}" seems to name several holders',
  // Shares
  "lone-share": "the share {0} has no holder; write the holder",
  "uneven-shares": "it has {0} shares for {1} holders; give each holder a row",
  "not-a-share": '"{0}" is not a share; write it like 1/2',
  "share-range": "a share is above 0 and at most 1, not {0}",
  "share-percent": "a share is above 0 and at most 1, not {0}; for percent, add % to the column's head",
  "share-precise": "the share {0} is too precise to be stored",
  "share-date":
    '"{0}" is a date: a spreadsheet has converted a share such as 1/2. Format the column as text, then write the share again',
  // Entries
  "no-kind": "it has the particulars of an entry, but not its kind; say which column has it",
  scaled: '"{0}" seems to count in thousands or millions; write the whole amounts, and rename it',
  amount: 'the amount "{0}" {1}',
  "amount-unreadable": "is not an amount; write it like 250,000.00 EUR",
  "amount-currency": "does not say which currency it is in; write it like 250,000.00 EUR",
  "amount-unclear": "can be read in two ways; write all decimal places",
  "amount-decimals": "has more decimal places than its currency",
  "amount-large": "is too large to be stored exactly",
  // Land
  "no-parcel": 'the file of parcels has no {0} "{1}"',
  "parcel-surplus": "row {0} of the file of parcels has more cells than its header",
  arcs: "its outline has arcs; convert them to lines, as ogr2ogr -nlt CONVERT_TO_LINEAR does",
  "no-rings": "its outline is cut off, or is not made of closed rings of points",
  outside: "its outline lies outside the coordinate system; check --crs",
  // The rows of one record
  "with-broken": "row {0} belongs to the same record and cannot be imported",
  "same-number": "{0} rows have the number {1}",
  "no-shares": "{0} rows have the number {1}, and no column is mapped to their shares",
  differs: '{0} is "{1}" in row {2}, and "{3}" in row {4}; correct one, or ignore the column',
  its: "its {0}",
  "its-state": "its state",
  "same-entry":
    "rows {0} and {1} have the same {2}, which may be one or two; write it once, or tell them apart by their text",
  "like-entry":
    "rows {0} and {1} have nearly the same {2}, which may be one or two; write it alike in both, or tell them apart by their text",
  notary: "{0}",
  // Remarks on the files as a whole
  cents: "Amounts without a currency are taken as cents: 80000 is 800.00. If they are whole sums, set their currency.",
  "no-names":
    'No column is mapped to the field "name", so a search will not find these children, nor a certificate name them.',
  unsearched:
    'A search will not look in {0}. If it is the land\'s address, which is public, map it to the field "address".',
  "private-address":
    "Records without a parcel, such as {0}, keep their address private, so the public cannot find them by it. To publish it, map a column to the parcel; the record's number will do.",
  "old-datum":
    "The coordinate system has an older datum whose shift is not known here. Shapes are right, but may lie some hundred meters off. For their true place, convert the file to WGS 84 in QGIS first.",
  "parcels-skipped": "In the file of parcels, the rows above the header are skipped: {0}.",
  // Settings that do not fit the file
  "open-choices": "Nothing is imported until each column is mapped, kept or ignored, and each choice is made.",
  "changed-export":
    'The table is an export of a register, with added columns: {0}. Remove them, or write "field: " before each heading to keep the column as text.',
  "maybe-export":
    "The map may be an export of a register, whose amounts are cents. If it is, export the register as CSV instead. Otherwise, save the map as CSV.",
  "two-columns": 'The table has two columns "{0}". Rename one.',
  "no-column": 'The table has no column "{0}". It has {1}.{2}',
  "maybe-no-header": " If the table has no header, set --header-rows to none.",
  "set-order": "The column {0}. Set its order in the mapping.",
  "which-key":
    "Say which column names the parcel in both files: --on COLUMN, or --on COLUMN=COLUMN. The table has {0}. The parcels have {1}.",
  "no-match":
    'No row names a parcel of the other file: {0} has "{1}", and the parcels\' {2} has "{3}". Write both alike, or choose other columns with --on.',
  "not-degrees":
    "The outline in row {0} begins at {1}, which is not longitude and latitude, and the file names no other coordinate system. Name it, as in --crs EPSG:2272. For meters of your own grid, use --crs local.",
  "unknown-system":
    'The coordinate system "{0}" is not known. Name it with --crs: an EPSG code such as EPSG:2272, or its definition from a .prj file.',
};

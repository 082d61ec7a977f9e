/** English words of a register's counter. */

import { words as charges } from "./counter-charges.ts";
import { words as lost } from "./lost-numbers.ts";
import { names } from "./register-names.ts";

export const words = {
  charge: charges.charge as typeof charges.charge,
  access: charges.access as typeof charges.access,
  voiding: charges.voiding as typeof charges.voiding,
  onRecord: charges.onRecord as typeof charges.onRecord,
  releasing: charges.releasing as typeof charges.releasing,
  versions: charges.versions as typeof charges.versions,
  pages: charges.pages as typeof charges.pages,
  chargeFaults: charges.chargeFaults as typeof charges.chargeFaults,
  lost: lost as typeof lost,
  title: "Record a document",
  intro: "Record a scanned document, and hand back its stamped copy and its receipt.",
  names: names as typeof names,
  loading: "Loading…",
  signIn: "The recording desk is for clerks. Searching the index and getting a certified copy need no account.",
  forbidden: {
    heading: "Your account has no access to the recording desk",
    text: "Ask your administrator for the role of registrar in this register.",
  },
  links: {
    search: "Search the index",
    counter: "Record a document",
    "day-book": "Daily report",
    fees: "Fees and withholding",
    "old-index": "Import an old index",
    "name-alerts": "Alerts for your name",
  },
  drop: {
    label: "Drop a scanned document here or",
    action: "choose a PDF or TIFF",
  },
  reading: "Reading the scan…",
  lostEdits: {
    text: "You removed pages or blacked out areas on the earlier scan. Do that again on this one before you record it.",
    done: "I have checked this scan",
  },
  unseenContent:
    "This PDF holds more than its pages show, such as an attachment, a comment, hidden text or an earlier version. Copies have only the pages that you see here. If the filer wants anything else recorded, ask for it as pages.",
  scanSummary: (name: string, pages: number): string => `${name}: ${pages === 1 ? "1 page" : `${pages} pages`}`,
  choose: "Choose…",
  noChange: "No change",
  refersTo: "Refers to",
  refersToHint:
    "The number of an earlier instrument, such as the mortgage that a release ends. Separate several with commas.",
  notIndexed: "Not in this index.",
  refersOutside: "The number is right. It is in an older book.",
  refersUnrelated: "I have checked it. The document gives this number.",
  shieldPerson: "Shield a protected person",
  shieldHint:
    "Only staff will see or find a checked name here. Black it out on the pages too, with the address and the signature.",
  namesToWithhold: "Withhold from the public",
  withhold: (name: string): string => `Withhold “${name}”`,
  staleSelection: "A checked name has changed. Check the new spelling, and uncheck the old one.",
  willWithhold: "The public gets no image until a clerk releases it.",
  awaitsRelease:
    "The image is withheld. To release it, open “Shield a person, or black out parts” on the document’s page.",
  checkAreas:
    "The image is withheld. Before you release it, check on every page that black areas cover the address, the signature and:",
  release: "Release the image",
  released: "The public now gets the image, with the black areas.",
  publicNames: "Similar to a protected name",
  mayBePublic: (name: string): string => `“${name}” may be public`,
  fee: (amount: string): string => `Fee: ${amount}`,
  noLines: "Enter at least one name or parcel.",
  record: "Record",
  submitting: "Recording…",
  recordHint: "Or press Ctrl+Enter. This cannot be undone.",
  recordedAs: (number: string): string => `Recorded as ${number}`,
  alreadyRecorded: (number: string): string => `This scan is already recorded as ${number}`,
  rejectedAs: (number: string): string => `Rejected under number ${number}`,
  openInIndex: (number: string): string => `Open ${number} in the index`,
  reject: "Reject a document",
  reason: "Reason",
  reasonHint: "The reason is public, to explain the unused number. Do not name anyone.",
  submitRejection: "Reject",
  wasCanceled: "Recorded in error. The agency has canceled this entry, and nothing is recorded under this number.",
  wasRejected: "The document with this number was rejected. Nothing is recorded under it.",
  papers: {
    "certified-copy": "Save a certified copy",
    "stamped-copy": "Save the stamped document",
    receipt: "Save the receipt",
    notice: "Save the notice",
  },
  generatingPdf: "Creating the PDF…",
  noCopy: "There is no public image of this document. Ask the agency for a copy.",
  withheld: "Withheld",
  indexCorrectedOn: "The index was corrected on",
  correctedOn: "Indexed in error, and corrected on",
  addedAt: "Added to the index on",
  related: "Related documents",
  referredBy: "Referred to by",
  correct: "Correct the index",
  wrongReference: "Indexed in error. This reference does not count.",
  wrongReferences: "Wrong references, which stay visible",
  wrongLines: "Wrong lines, which stay visible",
  correctionHint: "Enter only what you want to add or change.",
  correctionReason: "Why it is corrected",
  submitCorrection: "Save the correction",
  corrected: "The index is corrected.",
  shield: "Shield a person, or black out parts",
  submitShield: "Change what is public",
  shielded: "Saved. Copies that were handed out earlier do not change.",
  stillPublic: (names: string): string =>
    `Protected, but not yet withheld from the public: ${names}. Unless that is intended, open “Shield a person, or black out parts”, check the name, and save.`,
  others: {
    alsoHere: (texts: string): string =>
      `This document still shows: ${texts}. Above, check every entry that names this person.`,
    title: "This person’s other documents",
    hint: "Check the names that are this person’s. Uncheck other people with the same name, or the public will not find their documents by name.",
    otherName: "Another name or spelling of this person",
    search: "Search",
    searching: "Looking for other documents…",
    searched: (names: string): string => `Searched for: ${names}.`,
    none: "The index has no other document with such a name.",
    incomplete:
      "This list may be incomplete: the name is very common, or a record is damaged. If it still says so after you have saved, tell your administrator.",
    failed: "The other documents could not be listed, so saving shields only this one. Press Search to try again.",
    checkSame: "Check all with the same name",
    uncheckAll: "Uncheck all",
    removed: "Removed",
    canceled: "Recorded in error. What you select would be erased, for staff too.",
    rejected: "Rejected. Its whole reason would be erased, for staff too.",
    checkFirst: "Nothing is saved yet. Check the list of other documents, and save again.",
    willShield: (count: number): string =>
      count === 1
        ? "Saving also shields 1 other document, and withholds its image."
        : `Saving also shields ${count} other documents, and withholds their images.`,
    shielded: "These documents are shielded too. Their images are withheld until you black out and release each one:",
    halfDone: (number: string): string =>
      `Only a part was saved: it stopped at ${number}. Save again to finish. If it stops there again, uncheck that document, and tell your administrator. The name may still be public in:`,
    maybeHalfDone: "A part may have been saved. Save again to finish.",
    stillNamed:
      "Other documents may still show this person’s name. To shield them, open “Shield a person, or black out parts” on this document’s page.",
  },
  scan: {
    previous: "Previous page",
    next: "Next page",
    add: "Black out an area",
    clear: "Clear this page",
    page: (page: number, pages: number): string => `Page ${page} of ${pages}`,
    hiddenAreaCount: (count: number): string => `Black areas in the public copy: ${count}.`,
    failed: "This page cannot be shown now.",
    area: (count: number): string => `Black area ${count}`,
    hint: "Drag over what the public must not see. The arrow keys move an area, with Shift they resize it, and Delete removes it.",
  },
  balance: {
    title: "Numbers and fees",
    numbers: "Numbers given",
    recorded: "Recorded",
    canceled: (number: string): string => `${number} was recorded in error`,
    rejected: (number: string): string => `${number} was rejected`,
    total: "Total of fees",
    hiddenFees: (count: number): string => `Fees that are not shown to you, and not counted: ${count}`,
  },
  faults: {
    followed:
      "This register follows your agency’s own system, which gives out the numbers. Record the document there. To shield a name or make a copy, search for the document.",
    no_counter: "This register has no recording desk. Its profile needs a stamp and fees.",
    not_scan: "This is neither a PDF nor a TIFF. Scan the document to one of these.",
    damaged: "The file is damaged or incomplete. Scan the document again, or ask for a new PDF.",
    dynamic_form:
      "This is a dynamic form, and its page only asks for another viewer. Ask the filer to open it in Adobe Acrobat Reader, and print it to a new PDF or on paper.",
    portfolio:
      "This is a PDF portfolio, and its page is only a cover sheet. Ask the filer to open it in Adobe Acrobat Reader, and save each document in it as a separate PDF.",
    undrawable:
      "The stored image cannot be displayed in full, so it cannot be shown or copied. The agency keeps the file as it was received. Ask the agency to scan the document again.",
    encrypted: "The file is locked with a password. Ask for a copy without one.",
    encoding: "This kind of TIFF cannot be read. Scan in black and white, gray or RGB color, or to PDF.",
    too_large:
      "The file has over 500 pages, or a page of over 100 million pixels, or takes over two minutes to read. Scan at 300 dpi, in black and white.",
    kind: "Choose the kind of document.",
    name: "Each line needs a name or a number, without “|”.",
    reason: "Give a reason.",
    not_indexed: "A number that it refers to is not in the index. Correct it, or confirm that it is in an older book.",
    unrelated:
      "Nothing is saved yet: a document that it refers to has no party or parcel in common with it. Correct the number, or confirm it below.",
    rejected: "It cannot refer to a rejected or canceled document, or to itself.",
    protected_name:
      "Nothing is saved yet: this is similar to a name that another document protects. If it is the same person, shield it. If not, confirm below that it may be public.",
    other_details:
      "This was saved before, with other details. Your changes were not saved. Open it in the index, and correct or shield it there.",
    old_feed_rules:
      "The rules do not allow shielding a removed document yet. Ask your administrator to save the nightly export’s settings again, and have the new rules approved.",
    uncovered: "Black out what is protected first.",
    unchanged: "Select a wrong line, or enter a new one.",
  },
  errors: {
    CONFLICT_EXISTS: "Someone has changed this meanwhile. Reload the page.",
    POLICY_TOO_LARGE: "A scan can be at most 48 MB. Scan at 300 dpi, in black and white.",
    POLICY_ERASED: "The scan was erased by order.",
    UNAVAILABLE_SERVER: "The system did not respond. It is safe to try again: nothing is done twice.",
    PUSHBACK: "The system is busy. Try again in a minute.",
  },
  alerts: {
    title: "Alerts for your name",
    intro:
      "Get an email when a document is recorded under your name or your parcel. It is free, and no one learns that you asked.",
    name: "Name or parcel number",
    nameHint:
      "Your full name. “Jane Alexandra Doe” also finds “DOE, JANE A”. A nickname or former name needs its own alert.",
    address: "Your email address",
    addressHint: "It is stored encrypted, and used only for these alerts. Every alert has a link to unsubscribe.",
    submit: "Send me alerts",
    sent: "An email is on its way. Open the link in it to confirm your address.",
    errors: {
      MALFORMED_REQUEST: "Enter a name, and an email address like name@example.org.",
      NOT_FOUND: "This agency sends no alerts by email.",
      POLICY_FORBIDDEN: "This register has no public index of names.",
      POLICY_RATE: "Each email address is limited to five requests a day. Try again tomorrow.",
    },
  },
  oldIndex: {
    intro:
      "Choose the tables of your earlier system, as CSV or as workbooks. Nothing is imported until you have seen the result.",
    tables: {
      documents: "Documents",
      parties: "Parties",
      parcels: "Parcels (optional)",
      references: "References (optional)",
    },
    drop: "Drop a file here or",
    pick: (table: string): string => `choose the table: ${table}`,
    noTable: "This is a map. Choose a table.",
    rows: (count: number): string => `Rows: ${count}`,
    meanings: {
      "book-year": "Year of the book",
      "book-district": "Borough or district of the book",
      "refers-id": "ID of an earlier document",
      "cited-book": "Book and page of an earlier document",
      "cited-year": "Year of the earlier document’s book",
      "cited-district": "Borough or district of the earlier document’s book",
    },
    leftOut: "Its document is left out.",
    sheetOf: (table: string): string => `Sheet with the table: ${table}`,
    encoding: {
      question: (line: string): string =>
        `Does this line read correctly? “${line}” If not, save the table as “CSV UTF-8”.`,
      confirm: "Yes, it reads correctly",
    },
    numbers: {
      question: (table: string, column: string): string =>
        `${table}: has a spreadsheet changed the numbers in “${column}”?`,
      answers: { restore: "Yes: restore them", keep: "No: they are correct as written" },
    },
    books: {
      searching: (count: number): string => `Looking for cited pages in the index: ${count}`,
      retry: "Try again",
    },
    example: (row: string): string => `As in: ${row}`,
    incomplete: "Choose the documents and the parties, and answer each question.",
    ready: (count: number): string => `Documents to import: ${count}`,
    problems: "Rows to look at",
    why: {
      lost_id:
        "A spreadsheet has lost its ID’s last digits. It may belong to any document, so none is imported. Export the table again, with the column as text.",
      no_name: "It has no name or number. Its document is imported without it.",
      unknown_book:
        "No document here or in the index has this book and page. The row’s document is imported without this reference.",
      several_targets:
        "Several documents have this book and page. The row’s document is imported without this reference.",
      no_party: "It has no party. It is imported, but a search by name will not find it.",
      no_target: "It names no earlier document. The row’s document is imported without this reference.",
    },
    submit: "Import",
    sending: "Importing. Keep this page open.",
    done: (imported: number, known: number, refused: number): string =>
      `Imported: ${imported}. Already in the index: ${known}. Refused: ${refused}.`,
    exists: "The index has this number already, with other content.",
  },
};

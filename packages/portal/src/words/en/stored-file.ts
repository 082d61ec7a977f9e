/** English words for what a stored file is. */
export const storedFile = {
  scan: "Scanned document",
  instrument: "Recorded as",
  paperOf: "Belongs to",
  erasedByRegistrar: "This document belongs to a register. A custodian who is also its registrar can erase it here.",
  withheld:
    "The register’s rules do not let you see this document. You can see what prevents its erasure, and a custodian can lift that.",
  sourceTitle: "The original’s title:",
  redactedCopy: {
    made: "Redacted copy, made",
    newer: "There is a newer copy.",
    hides: "What it hides",
    ofOriginal: "This is an unredacted original. A redacted copy was made of it.",
  },
  documentOf: (number: string): string => `Document of ${number}`,
  applicationDocument: "Document of an application",
  databaseScan: (guard: string): string => `Scan of the database “${guard}”`,
  kinds: {
    video: "Video",
    audio: "Sound recording",
    image: "Picture",
    pdf: "PDF document",
    text: "Text",
    route: "Route",
    scan: "Scan",
    other: "File",
  },
  columns: { name: "Record", kind: "Kind", dates: "Dates", state: "State" },
};

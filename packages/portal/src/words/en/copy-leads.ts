/** English words for the next steps that are offered for a file that was not found. */

export const words = {
  heading: "Was it saved again, merged or scanned?",
  searching: "Looking for a QR code in the file…",
  compare: {
    openRecord: "Open record",
    openEntry: "Open registration",
  },
  foreign:
    "This file has a code that does not lead to a record on this site, so it was not followed. If another agency issued the document, find that agency’s site yourself and check the document there. The code says:",
  noCode: "No QR code was found in the file.",
  partial: "The file could not be searched completely for QR codes.",
  enterNumber: "If the document claims to be from this agency, enter its number here.",
  advice: "Scan the QR code on the document with your phone, or enter the document number here.",
};

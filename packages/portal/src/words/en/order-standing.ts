/** English words for what has become of a court's order, on the page behind its code and beside its file's verdict. */
export const words = {
  heading: (number: string): string => `Court order ${number}`,
  unnumberedHeading: "Court order",
  loading: "Asking the court…",
  inForce: "In force",
  until: (day: string): string => `In force until ${day}`,
  throughTheDay: "It is in force through the end of that day.",
  noLastDay: "No last day is on record.",
  vacated: (day: string | undefined): string => (day === undefined ? "Vacated" : `Vacated on ${day}`),
  stayed: "Stayed",
  stayedText: (day: string | undefined): string =>
    `The court has stayed the order${day === undefined ? "" : ` since ${day}`}. It is not in force while the stay lasts.`,
  expired: "Expired",
  lastDay: (day: string): string => `Its last day was ${day}.`,
  ended: (day: string | undefined): string => (day === undefined ? "Ended" : `Ended on ${day}`),
  endedText: "The order is no longer in force.",
  mistake: "Recorded in error",
  mistakeText:
    "The court has withdrawn this document from this record. Do not rely on it. Ask the court whether an order is in force.",
  pending: "Not in force yet",
  pendingText: "A judge has signed the order. The clerk has not entered it.",
  review: "Under review",
  reviewText: "The court is reviewing its record of this order. The order may be in force. Ask the court.",
  unconfirmed: "Not confirmed",
  unconfirmedText: "The court’s system cannot confirm this order right now. The order may be in force. Ask the court.",
  unknownCode: {
    title: "Unknown code",
    sentence:
      "The court’s register answered, and has no copy with this code. The order may still exist. Ask the court.",
  },
  noConnection: {
    title: "No connection to the court",
    sentence:
      "This device has no signal, or the court’s system is down. This says nothing about the order. The page keeps trying. If you cannot wait, call the court.",
  },
  notServed: "No service is on record.",
  served: (day: string | undefined): string => (day === undefined ? "Served." : `Served on ${day}.`),
  changeNotServed: "No service of the court’s last change is on record.",
  reinstated: (day: string): string => `Reinstated on ${day}, after it had ended.`,
  extended: (day: string): string => `Extended on ${day}. This document may show an earlier last day.`,
  amended: (day: string): string => `Amended on ${day}. The terms may differ from this document: ask the court.`,
  corrected: (day: string): string =>
    `The court corrected a name, a date or another detail on ${day}, after it issued this copy. Ask for a new copy.`,
  ancillary: "This document is not the order itself, but a related one, such as a stay. The answer is about the order.",
  compare: "Compare with the document",
  host: (host: string): string => `Check that ${host} is the court’s website.`,
  otherFiles: "This does not replace the state’s or the FBI’s (NCIC) file of protection orders. Check those too.",
  copy: {
    issue: "Issue a certified copy",
    issueOriginal: (day: string): string => `Issue a certified copy of the original order of ${day}`,
    issueOfStep: (step: string, day: string): string => `Issue a certified copy of “${step}” of ${day}`,
    oneOf: (label: string, position: number, count: number): string => `${label} (document ${position} of ${count})`,
    busy: "The certified copy is being created…",
    save: "Save the certified copy (PDF)",
    missing: "The agency has not stored this document. Apply for “Add the judge’s signed order” first.",
    unreadable: "A certified copy needs the judge’s document as a PDF or TIFF file.",
    none: "For a certified copy, the agency needs the judge’s signed order.",
    add: "Add the judge’s signed order",
    askClerk: "A certified copy shows the judge’s own pages. Ask the court’s clerk for one.",
  },
  extract: {
    summary: "Extract of the register’s entries",
    warning:
      "An extract is not a certified copy: it lacks the judge’s pages. Issuing one makes this order’s number permanently public, even if the order is later sealed or expunged. A certified copy leaves no such trace.",
  },
};

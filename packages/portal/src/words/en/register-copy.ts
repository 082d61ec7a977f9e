/** English words of the page behind a certified copy's QR code. */
import { words as counter } from "./register-counter.ts";
import { verdicts } from "./verdicts.ts";

export const words = {
  title: "Certified copy",
  counter: counter as typeof counter,
  verdicts: verdicts as typeof verdicts,
  heading: (number: string): string => `Certified copy of ${number}`,
  thisOffice: "this agency",
  current: {
    heading: (agency: string): string => `On record at ${agency}`,
    text: "Recording does not prove ownership or validity. The code alone does not prove that your pages are the recorded ones.",
  },
  changed: "Its index or its redactions were changed after this copy was made. A new copy shows that.",
  unknown: {
    heading: (agency: string): string => `Not confirmed by ${agency}`,
    text: "No recorded document matches this code. Do not rely on the document, and ask the agency.",
  },
  closed: {
    heading: (agency: string): string => `Ask ${agency}`,
    text: "These records are not public, so this page can neither confirm nor deny the copy.",
  },
  incomplete: {
    heading: "This link is incomplete",
    text: "Its end is missing, so this page can neither confirm nor deny the document. Scan the QR code on the copy again, or ask the agency.",
  },
  compare: "Compare with your document",
  comparePages: "To be sure, compare each page with the agency’s own copy.",
  openRecord: "Open the record, with releases and other related documents",
};

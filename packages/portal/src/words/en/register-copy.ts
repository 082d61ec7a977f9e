/** English words of the page behind a certified copy's QR code. */
import { words as counter } from "./register-counter.ts";

export const words = {
  title: "Certified copy",
  counter: counter as typeof counter,
  heading: (number: string): string => `Certified copy of ${number}`,
  thisOffice: "this office",
  current: {
    heading: (agency: string): string => `Recorded by ${agency}`,
    text: "Its index has not changed since this copy was made. The code alone does not prove that your pages are the recorded ones.",
  },
  changed: {
    heading: (agency: string): string => `Recorded by ${agency}, and changed since`,
    text: "Its index or its redactions were changed after this copy was made. Get a new copy before you rely on it.",
  },
  unknown: {
    heading: (agency: string): string => `Not confirmed by ${agency}`,
    text: "No recorded document matches this code. Do not rely on the paper, and ask the agency.",
  },
  closed: {
    heading: (agency: string): string => `Ask ${agency}`,
    text: "These records are not public, so this page can neither confirm nor deny the copy.",
  },
  compare: "Compare with your paper",
  comparePages: "To be sure, compare each page with the office’s own copy.",
  openRecord: "Open the record, with releases and other related documents",
};

/** English words of the page that an extract's QR code opens. */
import { terms } from "./register-terms.ts";

export const words = {
  title: "Extract",
  terms: terms as typeof terms,
  loading: "Asking the register…",
  heading: (number: string): string => `Extract of record ${number}`,
  version: (version: number): string => `version ${version}`,
  asOf: "Status as of",
  currentAsOf: "Current as of",
  proved: "The notary’s log proves that, and this device has checked the proof.",
  holds: {
    heading: "This extract is still current",
    text: "Nothing has been registered since that changes what it says.",
  },
  inDoubt: {
    heading: "This extract may be out of date",
    text: "The register cannot tell now whether the record has changed. Ask the register before you rely on it.",
  },
  outdated: {
    heading: "No longer current",
    text: "The extract was correct when it was issued. The record has changed since.",
  },
  revoked: {
    heading: "Revoked",
    text: "The record that this extract is about is no longer valid.",
  },
  unknown: {
    heading: "There is no such extract",
    text: "The register has no such version of this record. Check the address, or scan the code again.",
  },
  changed: "Registered since",
  paper: {
    heading: "Is the paper itself genuine?",
    text: "This page describes the register, not the paper in your hand. Compare its shares and charges with the record, or check the PDF file.",
    drop: "Drop the PDF file here or",
    choose: "choose it",
    hint: "It stays on your device.",
    hashing: "Reading the file…",
    unreadable: "The file could not be read.",
    genuine: "Genuine. The notary issued this exact file on",
    other: (number: string, version: number): string =>
      `This is another extract: of record ${number}, version ${version}. The notary issued it on`,
    unknown: "This notary has issued no such file. Ask for the file as it was issued.",
    unreachable: "The notary cannot be reached.",
    record: "Current record",
    verify: "Check it with its proof file",
  },
  errors: {
    NOT_FOUND: "There is no record with this number. Check the address, or scan the code again.",
  },
};

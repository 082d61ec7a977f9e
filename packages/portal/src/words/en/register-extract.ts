/** English words of the page that an extract's QR code opens. */

import { office } from "./office-name.ts";
import { terms } from "./register-terms.ts";
import { verdicts } from "./verdicts.ts";

export const words = {
  title: "Extract",
  terms: terms as typeof terms,
  verdicts: verdicts as typeof verdicts,
  loading: "Asking the register…",
  heading: (number: string): string => `Extract of record ${number}`,
  version: (version: number): string => `version ${version}`,
  currentAsOf: "Current as of",
  proved: "The agency’s audit trail proves that, and this device has checked the proof.",
  current: {
    heading: "This extract is still current",
    text: "Nothing has been registered since that changes what it says.",
  },
  unknown: {
    heading: "There is no such extract",
    text: "The register has no such version of this record. Check the link, or scan the code again.",
  },
  certificate: {
    heading: (title: string | undefined, number: string): string => `${title ?? "Certificate"}, record ${number}`,
    current: "This certificate is still current",
    unknown: "There is no such certificate",
  },
  changedOrder:
    "Only this extract is out of date. The order itself may still be in force: scan its certified copy, or ask the court.",
  registeredSince: "Registered since",
  doubts: {
    not_issued: {
      heading: "Do not rely on this document",
      text: "The register has issued nothing with the facts in this QR code. Scan it again. If you get this answer again, ask the agency.",
    },
    unknown: {
      heading: "This document could not be checked",
      text: "This device could not confirm the facts in the QR code with the agency’s system. Try again later, or ask the agency before you rely on the document.",
    },
  },
  facts: {
    heading: "Compare with your document",
    signedOn: "The register signed these facts on",
    compare: "If the document says anything else, do not rely on it.",
    state: "State on that day",
    holders: "Owners",
    charges: "Mortgages, liens, restrictions and notices",
    entries: "Persons and notices",
    parcels: "Parcels",
    fields: "Details",
    none: "None is entered in this register.",
    /** As the paper says it. */
    wholeShare: "In full",
    /** The paper says why: the value is private, or is no longer kept. */
    notShown: "Not shown here",
    more: (left: number, all: number): string =>
      `The document should list ${all} here. The QR code has no room for ${left} of them: check the PDF file for the rest.`,
    shortened: "A text that ends in “…” is longer on the document. Check the PDF file for the rest.",
    privacyNote: (host: string): string =>
      `Make sure that ${host} is the agency’s website. These facts come from the QR code, and were not sent to that website.`,
  },
  paper: {
    fileHeading: "Do you have the PDF file?",
    heading: "Is the document itself genuine?",
    text: "This link contains no signed facts, so this page cannot confirm any name on the document. If you typed the link, scan the QR code. Otherwise check the PDF file, or ask for a new one.",
    drop: "Drop the PDF file here or",
    choose: "choose it",
    hint: "It stays on your device.",
    hashing: "Reading the file…",
    unreadable: "The file could not be read.",
    genuine: `Genuine. ${office} issued this exact file on`,
    otherExtract: (number: string, version: number): string =>
      `This is a different extract: record ${number}, version ${version}. It was issued on`,
    unknown: `${office} has issued no such file. Ask for the file as it was issued.`,
    unreachable: "The system cannot be reached.",
    record: "Current record",
    verify: "Check it with its proof file",
  },
  errors: {
    NOT_FOUND: "There is no record with this number. Check the link, or scan the code again.",
  },
};

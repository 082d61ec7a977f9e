/** English words of the page that leads to one register's certificate or copy. */
import { words as offers } from "./paper-offers.ts";
import { words as application } from "./register-application.ts";
import { terms } from "./register-terms.ts";

export const words = {
  title: "Get a certificate or copy",
  terms: terms as typeof terms,
  offers: offers as typeof offers,
  application: application as typeof application,
  intros: {
    search: "Anyone can download a certified copy of a public record now, as a PDF. You need no account.",
    download: "If the record is in your name, you can download it now, as a certified PDF. You need no account.",
    order: "You can order it here if the agency has linked the record to you. You need no account.",
    office: "Only the agency’s staff issue this document. It cannot be ordered on this site.",
  },
  search: {
    label: "Name or number on the record",
    hint: "Such as your last name. Then open the record, and download its copy.",
    empty: "Enter a name or a number.",
    submit: "Find the record",
  },
  online: "Get it online",
  steps: {
    download: [
      "Identify yourself with your passkey: unlock your phone or computer by finger, face or PIN.",
      "Choose the record, and download the PDF.",
    ] as string[],
    order: [
      "Identify yourself with your passkey: unlock your phone or computer by finger, face or PIN.",
      "Choose the record, and add a photo or scan of your ID.",
      "Once the agency has approved, come back to this page and download the PDF.",
    ] as string[],
  },
  start: "Start now",
  yours: "Your records",
  notLinked:
    "No record of this kind is linked to your passkey. The agency may still have it: older records, and those filed on paper, are not linked to anyone yet. See below for what to do.",
  otherwise: {
    unknown: {
      heading: "If this is your first time, or your record is not shown",
      text: "Contact the agency, or go there with a photo ID. Its staff can issue the document without a passkey. They also handle requests for other people’s records.",
    },
    search: {
      heading: "If you cannot find it",
      text: "Older documents may not be online, and some are not public. Contact the agency, and give the names on the document and its year.",
    },
    office: {
      heading: "Ask the agency",
      text: "Contact the agency, or go there with a photo ID. Give the names on the record, and its number or year.",
    },
  },
  nextTime: "To get it online next time, bring your phone, and ask them to link the record to your passkey.",
  createPasskey: "Create a passkey",
  fees: {
    heading: "Fee",
    free: "A download from this site is free.",
    howToPay: "This site takes no payments. Ask the agency how to pay.",
    unknown: "This site takes no payments. Ask the agency whether it charges a fee.",
  },
  errors: {
    NOT_FOUND: "This agency keeps no such records. Go back, and choose from the list.",
    USAGE: "Your device did not use a passkey. If you have none yet, see below for what to do.",
  },
};

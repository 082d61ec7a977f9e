/** English words of the pages that show registers: the search, and a record. */

import type { RecordOnLedger } from "@attestry/core/client";
import { history } from "./register-history.ts";
import { names } from "./register-names.ts";
import { terms } from "./register-terms.ts";

export const words = {
  title: "Registers",
  intro: "See who owns what today, which applications are pending, and the full history. You need no account.",
  proofsIntro: "This register is not published. You can check a file that you have. For anything else, ask the agency.",
  terms: terms as typeof terms,
  history: history as typeof history,
  names: names as typeof names,
  loading: "Loading…",
  firstStep: {
    heading: "There are no public records here yet",
    text: "Every change in a register needs the approval of the people concerned, and stays in its history.",
    action: "How to start a register (staff)",
    command: "Staff bring in existing records with",
  },
  search: {
    register: "Register",
    text: "Number, parcel or place",
    hint: "Part of an address, or the beginning of a number, is enough.",
    textForStaff: "Number, parcel, place or name",
    hintForStaff: "A surname or part of an address is enough.",
    withoutLand: {
      intro: "Look up a record, as far as the law makes it public. You need no account.",
      text: "Record number",
      hint: "The beginning of a number is enough.",
      textForStaff: "Number or name",
      hintForStaff: "A surname, or the beginning of a number, is enough.",
    },
    alsoSearched: (fields: string): string => `Also searched: ${fields}.`,
    submit: "Search",
    results: "Results",
    found: (count: number): string => (count === 1 ? "1 record" : `${count} records`),
    moreResults: "There are more. Add a word, or more of the number.",
    incomplete: "The register is still being indexed, so records may be missing.",
    none: "No record was found. Check the number on the deed or on the extract.",
    unpublished:
      "This register cannot be searched here. It may still have what you are looking for, so ask the agency. If you have a file, choose “Check a document”.",
    noNames: "Only people who may see names, such as a signed-in registrar, can search by name.",
    pending: "Pending applications",
    noSuchRegister: "This agency keeps no such register.",
    noOfficials: "Not accepting applications yet",
    noRegisters: "This agency keeps no registers.",
    all: "All registers",
    records: (count: string): string => (count === "1" ? "1 record" : `${count} records`),
    uncounted: "Some or all of its records are not public",
    empty: "No records yet",
    parcels: (numbers: string): string => `Parcel ${numbers}`,
    workList: "Work queue",
    passkey: "Buying, selling or lending?",
    passkeyText:
      "You approve with a passkey on your phone: no account, no password. Create one, and see what awaits your approval.",
    myRecords: "My records",
    passkeyLink: "Your passkey",
  },
  record: {
    title: (number: string): string => `Record ${number}`,
    searchAgain: "Search again",
    version: (version: number): string => `Version ${version}`,
    partial: "This register is not public. You see only part of the record.",
    since: "since",
    owners: "Owners",
    unnamedOwner: "Name not shown",
    lastOwners: "Last owners",
    holders: "Owners",
    charges: "Mortgages, liens, restrictions and notices",
    entries: "Entries",
    askForExtract: "For a name that is not shown here, ask the agency.",
    getExtract: "Get a certified extract",
    noCharges: "No mortgage, restriction or notice is on this record.",
    parcel: "Parcel",
    notPublic: "Kept by the register, not public",
    blocked: {
      orders: (numbers: string): string => `Order ${numbers}.`,
      court: "A court has frozen this record. Nothing changes without the court.",
      holder: "This record is restricted. Nothing changes unless the person named in the restriction approves.",
    },
    pending: "Pending applications",
    awaitsYou: "Your approval is missing.",
    history: "History",
    continuesIn: "This record is closed. It continues in",
    predecessors: "Created from",
    successors: "Continued in",
    togetherWith: "Together with",
    application: (number: number): string => `Application ${number}`,
    lodged: "received",
    entry: (index: number): string => `Proof of registration ${index}`,
    documents: (count: number): string => (count === 1 ? "1 supporting document" : `${count} supporting documents`),
    fingerprintText: "Anyone who has the document can compare its digital fingerprint:",
    inDoubt: "This may be out of date: the register’s ledger does not confirm it as the newest version.",
    decidedByLabel: "Who decides",
    decidedBy: (ledger?: RecordOnLedger): string => {
      if (ledger === undefined) return "only this agency’s system, which follows the register’s rules.";
      const { chainId, contract, state, block } = ledger;
      const onLedger = {
        "in force": `The contract has this version of the record${block === undefined ? "" : `, since block ${block}`}.`,
        absent: "The record is not on the ledger yet; it is added with its next change or extract.",
        ahead: "The contract has later changes of this record. What you see here is out of date.",
        different: "The contract’s copy of this record differs. Ask the agency before you rely on it.",
        unreachable: "The ledger cannot be reached now.",
      }[state];
      return `this agency’s system, and the register’s contract on a ledger (chain ID ${chainId}, ${contract}). ${onLedger}`;
    },
    apply: "Apply for a change",
    invite: (name: string): string => `Add the passkey of ${name}`,
    identifyOnce: (name: string): string => `Identify ${name} once, for all their titles and liens`,
    represented: (who: string, ground: string): string => `${who} acted for those without a passkey, on ${ground}.`,
    storedDocuments: "The application, with the documents that the agency has",
    inviteText:
      "Check the person’s identity. Then have them scan this code with their phone, where they create a passkey and apply.",
  },
  follow: {
    heading: "Follow this record",
    feed: "With a feed reader",
    text: "Add this URL to a feed reader. It notifies you as soon as someone applies for a change, while there is still time to object.",
  },
  extract: {
    issue: "Issue an extract",
    busy: "Issuing…",
    sealed: "An extract shows the whole history, and part of this one is sealed. Order a certificate instead.",
    done: "Issued. The PDF carries its own proof, so it is all that you need to hand over.",
    pdf: "Extract (PDF)",
    proof: "Proof file",
  },
  errors: {
    NOT_FOUND: "There is no record with this number, or it is not public.",
    UNAVAILABLE_FONT:
      "No extract was issued: the system has no font for a name on it. Ask your administrator to run “attestry install fonts”.",
    PUSHBACK: "The system is busy. Try again in a minute.",
  },
};

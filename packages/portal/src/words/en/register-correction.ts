/** English words of the page "Correct a mistake". */
import { words as application } from "./register-application.ts";
import { words as set } from "./register-correction-set.ts";
import { words as registers } from "./registers.ts";

const records = (count: number): string => `${count.toLocaleString("en")} ${count === 1 ? "record" : "records"}`;

export const words = {
  terms: registers.terms as typeof registers.terms,
  record: registers.record as typeof registers.record,
  apply: application.apply as typeof application.apply,
  set: set as typeof set,
  title: "Correct a mistake",
  intro: "Registrars correct or cancel an entry that the agency made by mistake.",
  loading: "Loading…",
  signIn: "Sign in as a registrar to correct a mistake.",
  forbidden: {
    heading: "Only registrars can correct a mistake",
    text: "Ask a registrar of this register.",
  },
  chooseEntry: "Choose the entry that was wrong.",
  wrongEntry: "The entry that was wrong",
  seeUpdate: "See the offered update of the rules",
  choice: "What was wrong?",
  giveValues: "It has wrong values or documents",
  cancel: "It should not have been made",
  cancelImport: "The whole import should not have been made",
  wholeImport: {
    wrongTable: "If the table was wrong or was read wrongly, you can correct all of its records at once:",
    importAgain: "import it again",
    counting: "Counting the records of this import",
    effect: (count: number): string =>
      `This cancels ${records(count)} imported from the same file. A canceled record reads “Recorded in error”.`,
    nothing: "This import has no record that can be canceled now.",
    submit: (count: number): string => `File the cancellation of ${records(count)}`,
    filing: "Filing. Keep this page open.",
    refused: (count: number): string => `${records(count)} cannot be canceled with the import`,
  },
  cancelsEntry:
    "The entry will be canceled, and the record will read as if it had not been made. The history keeps it.",
  cancelsRecord:
    "This entry opened the record, so the whole record will be canceled. It will read “Recorded in error”.",
  useCounter: "To correct the index, the scan or the price instead, use the forms on the document’s page.",
  rightValues: "The right values",
  spellingHint: "Correct only the spelling. It stays the same person.",
  shareHint: "As a fraction, like 1/2. Leave it empty if this person is not an owner.",
  joint: "Owns jointly, with right of survivorship",
  lastDay: "Last day",
  entryText: "What it is for",
  removeEntry: "This should not have been added",
  rightDocuments: "The right documents",
  drop: "If a wrong file was attached, drop the right one here or",
  dropHint: "They replace all of the entry’s documents.",
  cancellationDocuments: {
    rightDocuments: "Supporting document",
    drop: "Drop the document that shows the mistake here or",
    dropHint: "A cancellation needs a document if it takes a right from a holder.",
  },
  cannotStore: "This file is empty or larger than 20 MB. Remove it, and add another.",
  reason: "Reason",
  reasonHint: "It stays in the record’s history. Leave out personal details.",
  checkInputs: "Check the marked fields above.",
  approvers: "Nothing changes until two officials have approved.",
  takesRight:
    "If the correction removes or renames an owner or lender who has no passkey, add the document that shows the mistake. The correction then waits 15 working days for objections, unless a clerk, conveyancer or court confirms it.",
  submit: "File the correction",
  submitCancellation: "File the cancellation",
  sharesInvalid: "The owners’ shares must add up to the whole.",
  faults: {
    old_rules: "This register’s rules do not allow corrections yet. Its officers must approve the updated rules first.",
    reason: "Say what went wrong.",
    unchanged: "Nothing has changed. Correct a value, add the right document, or cancel the entry.",
    canceled: "This entry is already canceled.",
    fed: "This entry came from the agency’s own system. Correct it there.",
    sealed:
      "A correction cannot change what is sealed, shielded or confidential. Apply for the change that lifts the protection.",
    later_entry: "A later entry depends on this one. Correct or cancel that entry first:",
    freeze: "This order freezes a record of another register. A judge must vacate or reinstate the order instead.",
    successor: "This entry opened another record. Cancel the first entry of that record first:",
    pending: "Another correction of this record is pending. Approve or refuse it first:",
    no_source:
      "This entry names no imported file, so the other records of its import are unknown. Cancel each record by itself.",
    value:
      "This value cannot be used. Fill in every name and required value, and change only what this entry recorded.",
  },
};

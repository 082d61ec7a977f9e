/** English words of the page on which a person or bank is identified. */
import { words as naming } from "./register-naming.ts";
import { terms } from "./register-terms.ts";

export const words = {
  title: "Identify a person or bank",
  intro: "Check their identity once, and add their passkey to all their titles and mortgages.",
  loading: "Searching…",
  signIn: "This page is for registrars.",
  forbidden: {
    heading: "Your account cannot identify people",
    text: "It requires the role registrar. Ask the person who manages access at your agency.",
  },
  terms: terms as typeof terms,
  workList: "Work list",
  name: "Name",
  nameHint: "A surname alone also finds other spellings of the name.",
  search: "Search",
  none: "No one of that name is without a passkey.",
  lostPasskey: "They have lost their passkey. The new one takes effect after a notice period.",
  noneWithKey: "No one of that name has a passkey.",
  choose: "Which of these are theirs?",
  namesakes: "Other people may have the same name. Leave their records out.",
  record: (number: string): string => `Record ${number}`,
  holder: "Owner",
  pending: (application: number): string => `application ${application} is decided first`,
  partial:
    "The ledger accepts only one of these for each record at a time. Come back for the others once these are registered.",
  passkey: "Their passkey",
  naming: naming as typeof naming,
  drop: "Drop the proof of identity here or",
  pick: "choose it",
  dropHint: "It is kept in Stored files, with the first application.",
  noRecordChosen: "Choose at least one record.",
  noDocument: "The proof of identity is missing.",
  submit: "Apply and approve with your passkey",
  progress: (done: number, all: number): string => `${done} of ${all} approved`,
  nextStepNote:
    "Your device asks once for each record. Then the person and a second registrar approve them all from one page.",
  errors: {
    NOT_FOUND: "This passkey does not belong to an officer of this register.",
    USAGE: "Your device did not ask you, or you declined. Press the button again to continue.",
    POLICY_TOO_LARGE: "The applications were submitted, but the document was not stored. The limit is 20 MB.",
  },
};

/** English words of the registrars' work list. */
import { terms } from "./register-terms.ts";

export const words = {
  title: "Work list",
  intro: "Pending applications, with what to check before approval.",
  loading: "Loading…",
  signIn: "The work list is for registrars. Looking up a record and approving an application need no account.",
  forbidden: {
    heading: "Your account has no access to the work list",
    text: "It requires the role registrar or auditor. Ask whoever manages access in your agency.",
  },
  terms: terms as typeof terms,
  show: "Show",
  all: "All pending",
  mine: "Awaiting your approval",
  noPasskey: "To approve, you need a passkey, and an administrator must appoint you with its code.",
  passkey: "Create your passkey",
  noOffice: "Your passkey holds no office in this register yet. An administrator needs its code.",
  code: "Your code",
  nothing:
    "No applications are pending. Those that people send from a record’s page appear here; you can also start one below.",
  older: "Earlier ones",
  unlisted: {
    heading: "Not listed yet",
    text: "No officer or holder has signed these. Each is deleted after a day unless one does.",
  },
  record: (number: string): string => `Record ${number}`,
  application: (number: number): string => `application ${number}`,
  waitsFor: "Still to approve",
  proposed: {
    heading: "Changes to rules or office holders",
    version: (version: number): string => `Version ${version} of the rules`,
    until: "It expires on",
    joins: "this person is appointed",
    leaves: "this person leaves office",
    how: { new: "new", "taken out": "no longer possible", changed: "changed rules" },
    members: {
      visibility: "Who sees what",
      title: "Name of the register",
      page: "Address where passkeys approve",
      ledger: "Ledger that decides as well",
      states: "States of a record",
      held: "States with holders",
      revoked: "States that read “revoked”",
      days: "Days to collect approvals",
      holidays: "Holidays",
      apart: "Offices that one person may not combine",
      amend: "Who must approve rule changes",
    },
    approve: "Approve with your passkey",
    errors: {
      NOT_FOUND: "This passkey does not belong to an office holder.",
      USAGE: "Nothing was signed. Your device did not ask you, or you declined.",
    },
  },
  begin: {
    heading: "Start an application",
    number: "Record",
    hint: "To carry out a court’s order, correct a mistake, enter an inheritance",
    go: "Choose what to do",
    open: "Open a new record",
  },
};

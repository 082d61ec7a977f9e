/** English words of the registrars' work queue. */

import { type RuleWords, ruleWords } from "@attestry/core/internal/rule-words";
import { additions } from "./register-additions.ts";
import { publication } from "./register-publication.ts";
import { terms } from "./register-terms.ts";

export const words = {
  title: "Work queue",
  intro: "Pending applications, with what to check before approval.",
  loading: "Loading…",
  signIn: "The work queue is for registrars. Looking up a record and approving an application need no account.",
  forbidden: {
    heading: "Your account has no access to the work queue",
    text: "It requires the role registrar or auditor. Ask the person who manages access at your agency.",
  },
  terms: terms as typeof terms,
  publication: publication as typeof publication,
  show: "Show",
  all: "All pending",
  awaitingYourApproval: "Awaiting your approval",
  noPasskey: "To approve, you need a passkey, and an administrator must appoint you.",
  createPasskey: "Create your passkey",
  noOffice: "You hold no position in this register yet. An administrator picks you by name, under People.",
  yourPasskey: "Your passkey",
  nothing:
    "No applications are pending. Those that people send from a record’s page appear here; you can also start one below.",
  dayBook: "Daily report",
  older: "Earlier ones",
  unlisted: {
    heading: "Not listed yet",
    text: "No officer, owner or lender has signed these. Each is deleted after a day unless one does.",
  },
  columns: { application: "Application", record: "Record", received: "Received", next: "Waiting for" },
  record: (number: string): string => `Record ${number}`,
  application: (number: number): string => `Application ${number}`,
  stillToApprove: "Still to approve",
  proposalTexts: {
    forMembers: "For those agencies’ technical staff",
    memberCommand: "Each runs this, with its own node and account. It shows the change, and the command that votes:",
    heading: "Changes to rules or appointments",
    version: (version: number): string => `Version ${version} of the rules`,
    expiresOn: "It expires on",
    code: "The code of their key:",
    joins: "this person is appointed",
    leaves: "this person leaves the position",
    additions: additions as typeof additions,
    rules: ruleWords as RuleWords,
    update: {
      heading: (register: string): string => `${register}: new rules are available`,
      intro:
        "This version of Attestry comes with new rules. The register works as before until its officers approve them.",
      introWithoutApprovers:
        "This version of Attestry comes with new rules. No officers are appointed to approve them, so you decide.",
      newSteps: "The register gets the change types and checks that newer registers have.",
      consequences:
        "Your records, your officers and your own changes to the rules stay. Applications that are pending when the rules change must be approved again.",
      kept: (names: string): string => `You have changed these yourself, so your version stays: ${names}.`,
      contradicts:
        "Your own changes to the rules do not fit the new ones. Ask your administrator to combine them in the rule file.",
      propose: "Propose the new rules",
      apply: "Put the new rules in force",
      details: "Each change",
      errors: { NOT_FOUND: "The register has the new rules already. Reload the page." },
    },
    approve: "Approve with your passkey",
    errors: {
      NOT_FOUND: "This passkey does not hold a position in this register.",
      POLICY_FORBIDDEN: "This change appoints a passkey that has since been revoked, so it can no longer be approved.",
      USAGE: "Nothing was signed. Your device did not ask you, or you declined.",
      VERIFY_REGISTER:
        "A change of the rules did not arrive intact, so it cannot be approved. Tell your administrator.",
    },
  },
  startApplication: {
    missing: "Enter the record’s number.",
    heading: "Start an application",
    number: "Record",
    hint: "The number of the record that you want to change or correct",
    submit: "Choose what to do",
    openNewRecord: "Open a new record",
    import: "Import records",
    identify: "Identify a person or bank",
  },
};

/** English words that every page shares. */
import type { Alarm } from "@attestry/core/client";
import { office } from "./office-name.ts";

export const words = {
  skip: "Skip to main content",
  navigation: "Main",
  menu: "Menu",
  language: "Language",
  languages: { en: "English", es: "Español" },
  pages: {
    find: "Find a record",
    verify: "Check a document",
    apply: "Apply",
    help: "Help",
    home: "Home",
    counter: "Record a document",
    work: "Work queue",
    dayBook: "Daily report",
    cases: "Cases",
    vault: "Stored files",
    notarize: "Certify a file",
    admin: "Administration",
  },
  search: {
    label: (terms: string): string => `Search by ${terms}`,
    terms: { number: "number", name: "name", address: "address", parcel: "parcel", case: "case" },
    submit: "Search",
  },
  timeZone: (name: string): string => `Dates and times are in ${name}.`,
  contact: "Contact:",
  forStaff: "For staff",
  signedInAs: "Signed in as",
  signIn: {
    heading: "Sign in first",
    with: (label: string): string => `Sign in with ${label}`,
    passkey: "Sign in with your passkey",
    passkeyAt: "Staff with a passkey sign in at",
    errors: {
      USAGE: "Your device did not use a passkey, or you declined. Try again, or use the device that has it.",
      POLICY_FORBIDDEN:
        "This passkey does not belong to a staff member, or it was revoked. Ask an administrator for a link.",
      POLICY_SIGN_IN: "The sign-in took too long, or was refused. Try again.",
    },
    local:
      "New staff get a link from an administrator. The operator can open the link that the system printed when it started. This command prints a new one:",
    useLocalhost: "If you already signed in, or have a passkey, continue at",
  },
  sessionEnded: "Not signed in",
  signOut: "Sign out",
  signOutUnstored: "Some files are not certified or stored yet. Sign out anyway?",
  signOutFailed: "The sign-out failed. Try again.",
  notarizing: {
    count: (files: number): string =>
      files === 1 ? "1 file is still being certified" : `${files} files are still being certified`,
    continues: "Certifying continues while you look at this page. Keep this tab open until it is done.",
  },
  checkedOn: "Checked on",
  couldNotAskAgain: "Could not ask again.",
  lastTriedOn: "Last tried on",
  problem: {
    unreachable: "The system cannot be reached.",
    mismatch:
      "The stored data differs from the audit trail, so the system does not show or use it. Ask the agency to have its IT staff fix it.",
    storage: "The system cannot save anything right now. Keep this page open and try again later, or tell the agency.",
    closed: "This is closed for now. Try again later, or ask the agency.",
    rate: "Too many requests. Wait a few seconds.",
    signedOut: "This was not done, because you were not signed in. If you are signed in now, try again.",
    refused: "The system could not complete this request.",
    dataAsOf: "What you see is as of",
  },
  mirror: "This is a mirror of the agency’s site. It has no registrations or revocations made after",
  noticeAlarm: "Emails or warnings cannot be sent. Please tell an administrator, who may not know yet.",
  backupAlarm: "Backups are failing. An administrator must look into it.",
  repair: {
    heading: "Stored data needs repair.",
    text: "The system does not show or use data that differs from the audit trail. The agency’s IT staff can fix it.",
    affectedCount: (count: number): string => `Affected items (${count})`,
    kinds: {
      mismatch: "Differs from the audit trail:",
      ledger: "Differs from its ledger, and needs a newer backup:",
      "audit-failed": "An audit found inconsistencies:",
      "audit-stopped": "An audit did not finish:",
    },
    /** @param what the notary's own description, which is in English */
    item: (_item: NonNullable<Alarm["item"]>, what: string): string => what,
    hint: "Only then have the IT staff run this on the server:",
    audit: "First run an audit, and save its report.",
  },
  footer: {
    about: `${office} keeps proof of who signed each document that is registered here, and when, so that any later change can be detected.`,
    status: "System status",
    help: "Help",
    accessibility: "Accessibility",
    privacy: "Privacy",
    manual: "Manual",
    interface: "API for developers",
    checkpoint: "Data for auditors",
  },
};

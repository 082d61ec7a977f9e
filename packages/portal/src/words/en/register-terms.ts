/** English for what all registers have. `inRegister` adds the words of one register, from its profile. */
import type { Profile } from "@attestry/core/internal/register";
import { words as share } from "./share.ts";

type Names = Readonly<Record<string, string>>;

export const terms = {
  /** Set by `inRegister`. */
  profile: undefined as Profile | undefined,
  people: {
    you: "you",
    unnamed: (code: string): string => `Person ${code}`,
    joint: "jointly with others",
    noPasskey: "no passkey yet",
    none: "No one holds shares in this record.",
    for: "for",
  },
  /** Describes a party whose name the reader may not see, by their role in the step. */
  partyRoles: {
    owner: "Current owner",
    lender: "Current lender",
    entitled: "Entitled person",
    formerOwner: "Former owner",
    newOwner: "New owner",
    newLender: "New lender",
    newKey: "New passkey",
    applicant: "Applicant",
  },
  /** The grounds on which somebody may act for people without a passkey. */
  grounds: { "signed paper": "a signed paper document", "power of attorney": "a power of attorney" },
  choices: {} as Names,
  askWhich: "A registrar can see which record that is.",
  compareCode: (code: string): string => `“Your passkey” on their own device must show ${code}.`,
  handOver: share as typeof share,
  change: {
    before: "Today",
    after: "Afterwards",
    endsBadge: "ends",
    newBadge: "new",
    share: (share: string): string => (share === "1/1" ? "Full ownership" : `A share of ${share}`),
    from: "from",
    to: "to",
    rightsOf: "The rights of",
    newPasskey: "are now linked to this passkey:",
    formerEntry: (id: string): string => `entry ${id}, which is no longer in the record`,
    added: "New",
    ended: "Ends",
    ranks: "New order of the mortgages",
    name: "Name in the register",
    hidden: "not shown to you",
    hiddenText: "with a name or text that is not shown to you",
    unchecked: "according to the agency",
    joint: (group: number): string => `jointly, in group ${group}`,
    carriedOver: "Mortgages and other rights that carry over",
    noEntries: "none",
    outline: "With a boundary on the map",
    opened: (number: string): string => `A new record ${number}`.trim(),
    newParcels: (parcels: string): string => `The parcels are corrected to: ${parcels}`,
    parcels: (numbers: string): string => `parcel ${numbers}`,
    record: (number: string): string => `Record ${number}`,
    closed: (number: string): string => `The record ${number} is closed`.replace("  ", " "),
    linked: "Related to",
    frozen: "Freezes",
  },
  /** Texts for the records that a court order freezes. */
  freezes: {
    heading: "What this order freezes",
    frozen: "frozen",
    notFrozen: "not frozen",
    notFrozenYet: "Not frozen yet.",
    stillFrozen: "Still frozen.",
    awaitsCourt: "A court with a position in that register must still approve it there:",
    application: (number: number): string => `Application ${number}`,
  },
  map: {
    label: (number: string): string => `Map of parcel ${number}, north is up`,
    north: "N",
    note: "Drawn from the recorded boundary; not a survey.",
    neighboursNote:
      "The parcel among its neighbors. Choose one to open its record. The map may lack some, and does not settle boundaries.",
    neighbour: (number: string): string => `Neighboring parcel: record ${number}`,
  },
  approval: {
    done: "approved",
    missing: "missing",
    noPasskeyBeforeApplying: "Has no passkey yet, and cannot approve. A registrar has to add it before you apply.",
    noPasskeyWhilePending:
      "Has no passkey yet, and cannot approve. This application has to be withdrawn first; then a registrar can add the passkey.",
  },
  passkey: {
    explanation: "A passkey is a key in your phone or computer. You use it with your finger, face or PIN.",
    name: "What should it be called?",
    nameHint: "Your name, so that you find it again. It stays on your device until you pass it on.",
    unnamed: "Registers",
    create: "Create a passkey",
    useExisting: "Use an existing passkey",
    useExistingText: "If you created yours on another device, this one asks for it twice.",
    errors: {
      USAGE: "Your device did not create or use a passkey, or you declined. Try again.",
      NOT_FOUND: "You used two different passkeys. Use the same one both times.",
    },
  },
  identify: {
    heading: "Does it concern you?",
    text: "Some information in the registers is shown only to the people involved. Your passkey shows who you are; it approves nothing.",
    showPasskey: "Show with your passkey",
    recognized: "You are recognized by your passkey",
    recognizedText: "For half an hour this tab shows the private details that you may see, as well as the public ones.",
    clearPass: "Show only what is public",
  },
  elsewhere: {
    continueAt: "Passkeys work at only one URL, to protect you from phishing. Continue at",
    noOrigin: "Passkeys do not work here yet: the operator of this site has not set its public URL.",
    noPasskeys: "This browser does not support passkeys. Use a newer one, or your phone.",
  },
  /** Formats an amount that is given in the smallest unit of the currency. */
  amount: (amount: string): string => `${amount} cents`,
  rank: (rank: number): string => `rank ${rank}`,
  until: "until",
  states: { undisclosed: "Not disclosed", expired: "Expired", removed: "Removed from the agency’s system" } as Names,
  steps: { change: "Change", "take-over": "Import from an older register" } as Names,
  /** What a step is for, where its name is not enough. */
  stepDescriptions: {} as Names,
  entries: {} as Names,
  /** Why a named party must approve. */
  roles: {
    losers: "rights are affected",
    taker: "receives the share",
    owner: "owner",
    holder: "holder",
    applicant: "applicant",
    restriction: "holder of the restriction",
  },
  /** Describes a missing approver who is not known by name. */
  officeLabels: {
    losers: "Someone who gives something up",
    taker: "The recipient of the share",
    owner: "An owner",
    holder: "The holder of the entry",
    applicant: "The applicant",
    order: "A court",
    officer: "The registrar",
    senior: "A second registrar",
    keeper: "The register’s keeper",
    court: "A court",
    clerk: "The clerk",
    restriction: "The holder of the restriction",
    entitled: "Someone who is entitled to certificates",
  },
  fields: { parcels: "Parcels" } as Names,
  refusals: {
    RULES: "The register’s rules have changed since. Apply again.",
    STEP: "The register’s rules do not define this kind of change.",
    STRANGER: "No required approver has approved it yet.",
    OWN_REQUEST: "The applicant cannot approve as the registrar. Another registrar must.",
    NUMBER: "This number has already been used. Choose another.",
    RECORD: "There is no record with this number.",
    VERSION: "The record has changed since this application was made. Check what it says now, and apply again.",
    STATE: "The record’s current state does not allow this.",
    LAPSED: "The deadline for approvals has passed. Apply again.",
    CHANGE: "The rules do not allow this change in this way.",
    SHARES: "The shares do not add up. No one can give more than they have.",
    PARTY: "A person named here has no such right in the record.",
    ENTRY: "An entry named here is no longer in the record.",
    JOINT: "This share is held jointly and cannot be given alone.",
    BURDEN: "Someone else’s right would be lost.",
    PARCEL: "A parcel would be in two records, or in none.",
    INSTRUMENT: "The supporting document is missing.",
  },
  waits: {
    APPROVALS: "Approvals are missing.",
    SECOND_OFFICIAL: "A second official must approve, because one official must not decide this alone.",
    OWN_INTEREST: "An official who is a party to the record or the change cannot also approve it as an official.",
    IMPOSSIBLE:
      "This change is no longer possible. The applicant can withdraw it, or the agency can refuse it. It does not hold up other applications.",
    EARLIER:
      "An earlier application on this record is decided first. Its parties must approve or withdraw it, or a registrar must refuse it. If it is registered, this one may have to be approved again.",
    RESERVED:
      "Someone has reserved the next change to this record. This application waits until they apply or the reservation expires.",
    RESTRICTED: "An entry in the record blocks this change until its holder or a court allows it.",
    OBJECTION:
      "Someone objects. This application waits until they withdraw the objection, a registrar dismisses it, or a court overrules it.",
    NOTICE: "Everyone has approved, and no action is needed. Anyone may still object.",
  },
  next: {
    approvals: (people: string): string => `Still to approve: ${people}.`,
    firstApproval: (people: string): string => `It becomes pending once one of these people has approved: ${people}.`,
    mustEndEntry: (steps: string): string => `The agency must first settle an entry in the record, with ${steps}.`,
    vacant: (offices: string): string =>
      `No one can give this approval: ${offices}. One person cannot fill two positions, or approve their own application as an official. An administrator must appoint someone, or a party must apply instead.`,
    members: (count: number, names: string): string =>
      `The register’s rules and officers await the approval of ${count} more of these agencies, which share its ledger: ${names}.`,
    cannotApprove: (people: string): string =>
      `Cannot approve without a passkey: ${people}. The application has to be withdrawn first; then a registrar can add the passkey.`,
    reapproval: "Something has changed since it was approved, so it must be approved again.",
    moreRequested: "The agency has asked the parties for more information.",
    answered: "The request for more information was answered.",
    officesTurn: "It is the agency’s turn.",
    ledger: "Everyone has approved, and no action is needed. It is being sent to the register’s ledger.",
  },
  underReview: "Under review",
  mail: {
    heading: "Alerts by email",
    ownRecordsIntro: "Get an email when your approval is needed, and when someone applies for a change to your titles.",
    record: "Get an email when someone applies for a change to this record, while there is still time to object.",
    address: "Your email address",
    hint: "It is stored encrypted, and used only for these alerts. Every alert has a link to unsubscribe.",
    submit: "Send me alerts",
    sent: "An email is on its way. Open the link in it to confirm your address.",
    awaitingConfirmation:
      "You have asked for alerts. They begin once you open the link in our email, which works for a day.",
    subscribed: (addresses: string): string =>
      `You already get alerts for your titles at ${addresses}. Every alert has a link to unsubscribe.`,
    anotherAddress: "Enter another address",
    errors: {
      MALFORMED_REQUEST: "Enter an email address like name@example.org.",
      POLICY_RATE: "Too many emails were requested. Look in your spam folder, or try again tomorrow.",
      UNAVAILABLE_SERVER: "The email could not be sent. Check the address, or try again later.",
    },
    confirm: {
      text: "Confirm that you want alerts at the address that this link was sent to.",
      submit: "Confirm my address",
      done: "Your address is confirmed",
      doneText: "Every alert has a link to unsubscribe.",
      errors: {
        NOT_FOUND: "This link is incomplete or has expired. Ask for alerts again.",
        POLICY_FORBIDDEN: "This register no longer sends these alerts. Ask the agency.",
        POLICY_TOO_LARGE: "There are too many subscriptions. Try again in an hour.",
      },
    },
    stop: {
      text: "You will no longer be told when someone applies for a change, or when your approval is needed.",
      submit: "Stop the alerts",
      done: "The alerts have stopped",
      doneText: "Your address was deleted with them.",
      errors: { NOT_FOUND: "These alerts have stopped already, or the link is incomplete." },
    },
  },
  documents: {
    extract: "Get an extract (PDF)",
    certificate: (title = "certificate"): string => `Get the ${title.toLowerCase()} (PDF)`,
    ready: "The agency has approved a certificate.",
    busy: "Issuing…",
    done: "It is in your downloads. The file contains its own proof, so pass it on unchanged.",
    saveAgain: "Save it again",
    wallet: {
      add: "Add to wallet",
      newCode: "Show a new code",
      scan: "Scan this code with your wallet app. It works once, for five minutes. Do not show it to anyone else.",
      code: "QR code for your wallet",
      open: "Open the wallet on this device",
    },
    errors: {
      UNAVAILABLE_KEYS: "The agency has not set this up yet. Tell the agency.",
      POLICY_FORBIDDEN: "This document is not issued to your passkey. Ask the agency.",
      USAGE: "Your device did not use a passkey, or you declined.",
      UNAVAILABLE_FONT: "Nothing was issued: the system has no font for a name. Tell the agency.",
      PUSHBACK: "The system is busy. Try again in a minute.",
    },
  },
  /** Records for whose next step nobody has applied yet. */
  declared: {
    heading: "Waiting for the agency to continue",
    text: "No one has applied for the next change to these records yet.",
    incomplete: "The system is still reading this register, so records may be missing here.",
    more: "More records are waiting. They appear here as you finish these.",
  },
  /** Warnings about an application, for those whom they concern. */
  warnings: {
    DUPLICATE:
      "A similar person is already in the register. Make sure that it is not the same person. Twins raise this warning too.",
    REPEATED: "An earlier application for the same change is still pending. Refuse this one if it was sent twice.",
    CHARGE: "A mortgage stays on the record: the new owner takes it over.",
    LATE: "This was reported late. Check whether it needs a late registration.",
    IDENTITY: "Check the person’s identity.",
    REPRESENTED:
      "People without a passkey do not approve this themselves. Check each person’s signed document or power of attorney.",
    REMAINDER: "Part of the share stays with the person who has died. Check that no heir is missing.",
    SUCCESSOR: "It names no new record that is in this register. Check the number, since closing cannot be undone.",
    UNCOMPARED: "This could not be compared with every record, so a duplicate is possible. Look again later.",
    RUNS_OUT: "It expires soon. Approvals are missing, and can be given until",
  },
};

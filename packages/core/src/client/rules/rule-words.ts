/** The words in which an officer reads a change of rules. The portal has them in Spanish too. */
import type { RuleConcern } from "./rule-concerns.ts";

type Labels = Readonly<Record<string, string>>;

type Phrase =
  | "before"
  | "after"
  | "added"
  | "removed"
  | "none"
  | "yes"
  | "no"
  | "or"
  | "lostNeeds"
  | "isNew"
  | "isGone"
  | "order"
  | "form"
  | "usualDays"
  | "allSteps"
  | "newRecord"
  | "joins"
  | "leaves"
  | "unguarded"
  | "chain"
  | "contract"
  | "ledgerShows"
  | "sealingEnds"
  | "setAside"
  | "corrections"
  | "correctionsAct"
  | "feed"
  | "feedActs"
  | "feedSteps";

export interface RuleWords {
  readonly concerns: Readonly<Record<RuleConcern, string>>;
  readonly phrases: Readonly<Record<Phrase, string>>;
  /** The members of a rule file. */
  readonly members: Labels;
  /** What one item of a member is called. */
  readonly items: Labels;
  /** The members of a step, a kind of entry, a field or a certificate. */
  readonly properties: Labels;
  readonly audiences: Labels;
  readonly roles: Labels;
  /** In these two, "step *" stands for "step" with a name. */
  readonly grants: Labels;
  readonly verbs: Labels;
  readonly checks: Labels;
  readonly types: Labels;
}

export const ruleWords: RuleWords = {
  concerns: {
    ledger: "What a ledger will show",
    consent: "Fewer approvals or safeguards",
    official: "Who holds a position",
    visibility: "More is shown",
    other: "Other rules",
  },
  phrases: {
    before: "Until now",
    after: "From now on",
    added: "Added",
    removed: "Taken out",
    none: "none",
    yes: "yes",
    no: "no",
    or: "or",
    lostNeeds: "No longer has to approve",
    isNew: "new",
    isGone: "taken out",
    order: "another order",
    form: "It is written differently, and means the same.",
    usualDays: "as for all change types",
    allSteps: "every change",
    newRecord: "a new record",
    joins: "comes into office",
    leaves: "leaves office",
    unguarded:
      "A position that approves rule changes will be vacant, so the administrator alone can then change the rules.",
    chain: "chain",
    contract: "contract",
    ledgerShows:
      "Everyone who can read the ledger will see, for good, each record that is changed or certified from now on, even " +
      "a sealed or confidential one: its number and state, the kind and time of each change (such as a sealing or an " +
      "adoption), the keys of its parties and signers, shares, amounts, entries, parcels, linked records, which fields " +
      "were set, and the digital fingerprints of its documents. Names and the fields’ values stay off the ledger. Sealing, " +
      "expunging and erasing remove nothing from it.",
    sealingEnds: "A seal will no longer hide any record.",
    setAside: "Set aside, and not shown until the officers approve that:",
    corrections: "Correcting the agency’s own mistakes",
    correctionsAct:
      "A registrar can ask to correct or cancel any entry, which can change or end somebody’s rights. The history keeps the original entry. Two different officials must approve.",
    feed: "Feed from the agency’s own system",
    feedActs: "The system alone enters and changes records with these change types. No owner or officer signs them.",
    feedSteps: "the feed’s change types",
  },
  members: {
    register: "Short name of the register",
    title: "Name of the register",
    page: "URL where passkeys approve",
    ledger: "Ledger that decides as well",
    states: "States of a record",
    held: "States with owners",
    revoked: "States that read “revoked”",
    valid: "States in force",
    expires: "Last day in force",
    days: "Days to collect approvals",
    holidays: "Holidays",
    officials: "Positions",
    names: "Name on certificates",
    ordersFrom: "Register whose court orders count",
    apart: "Positions that one person may not combine",
    amend: "Who must approve rule changes",
    entries: "Kinds of entries",
    steps: "Change types",
    fields: "Types and checks of particulars",
    numbers: "Form of new numbers",
    visibility: "Who sees what",
    certificates: "What certificates show",
  },
  items: {
    steps: "Change type",
    entries: "Entry",
    fields: "Particular",
    certificates: "Certificate",
    officials: "Position",
  },
  properties: {
    from: "Starts from",
    to: "Leads to",
    opens: "State of the records that it opens",
    needs: "Who must approve",
    change: "What it may do",
    days: "Days to collect approvals",
    notice: "Days to object",
    ground: "Ground for acting without consent",
    instrument: "Needs a document",
    urgent: "Goes before earlier applications",
    checks: "Conditions",
    replaces: "Puts the applicant in another party’s place",
    ranked: "Is paid in order of rank",
    burdens: "Needs the owners’ consent",
    stops: "Blocks",
    unless: "Who can waive the block",
    own: "Is only for its applicant",
    reserves: "Days that others must wait",
    type: "Type",
    of: "Choices",
    required: "Required in these states",
    past: "Cannot be in the future",
    late: "Days until a report is late",
    steps: "Issued only after",
    fields: "Particulars that it prints",
    parties: "Whose names it prints",
    for: "Who gets it",
  },
  audiences: {
    public: "the public",
    recordParties: "a record’s parties",
    applicationParties: "an application’s parties",
    officers: "registrars",
    auditors: "auditors",
    confidentialBy: "the particular that makes a record confidential",
    staff: "staff only",
    signers: "those who signed",
    parties: "the record’s parties",
    anybody: "anyone",
  },
  roles: {
    losers: "anyone who gives up a right (such as a seller)",
    taker: "anyone who gets a share (such as a buyer)",
    owner: "all owners",
    holder: "the entry’s holder",
    applicant: "the applicant",
    order: "a court’s order",
    keeper: "the system itself",
  },
  grants: {
    all: "everything (with names and particulars)",
    "all but values": "everything but names and particulars",
    record: "that a record exists",
    count: "the number of records",
    state: "a record’s state",
    "state *": "the state",
    step: "a record’s history",
    "step *": "the change type",
    application: "applications",
    "application *": "applications for",
    holders: "owners’ shares",
    entries: "entries",
    parcels: "parcels",
    links: "linked records",
    orders: "court orders",
    names: "people’s names",
    field: "all particulars",
    "field *": "the particular",
    "field names": "which particulars are filled in",
    "field with file": "a check of a file that they already have",
    "field under seal": "sealed records too",
  },
  verbs: {
    open: "open a record",
    close: "close a record",
    move: "transfer shares",
    link: "link records",
    "link *": "link",
    add: "add any entry",
    "add *": "add",
    end: "end any entry",
    "end *": "end",
    set: "set any particular",
    "set *": "set",
  },
  checks: {
    survivors: "shares move only among joint owners",
    "not joint": "nothing leaves a joint holding",
    "leaves joint": "the applicant leaves a joint holding",
    "same owners": "the owners stay the same",
    "by name": "parties without a key do not sign",
    assigns: "only the entry’s holder changes",
  },
  types: { text: "text", date: "date", time: "time", number: "number", choice: "choice" },
};

/**
 * What a notary's registers answer over HTTP, and what they are sent (docs/http.md): records, applications, orders of
 * courts, extracts. Times are ISO 8601.
 */
import type { Approval, Hash, Order, Parcel, Party, Share } from "../register/index.ts";

export interface RegisterSummary {
  readonly name: string;
  readonly title: string;
  readonly records: number;
  /** SHA-256 of the rule file in force, which new steps must name. */
  readonly rules: Hash;
  readonly steps: readonly string[];
  readonly offices: readonly string[];
  readonly decidedBy: string;
}

/** The rule file in force: `parseRules` reads its text. */
export interface RegisterRules {
  readonly register: string;
  readonly version: number;
  /** SHA-256 of the text, which new steps must name. */
  readonly hash: Hash;
  readonly text: string;
}

/** The next version of a rule file, which waits for people in office. */
export interface RulesProposal {
  /** What they sign. */
  readonly id: Hash;
  readonly version: number;
  readonly text: string;
  /** A line for each thing that it changes. */
  readonly changes: readonly string[];
  readonly approvedBy: readonly Party[];
  readonly missing: readonly { readonly as: string }[];
  readonly proposedAt: string;
  /** When it is forgotten. */
  readonly until: string;
}

export interface RulesChange {
  readonly inForce: RegisterRules;
  /** Left out when what was asked for is in force already. */
  readonly proposal?: RulesProposal;
}

export interface FoundRecord {
  readonly number: string;
  readonly state: string;
  readonly parcels: readonly Parcel[];
}

/** A record as it holds now. Names and values are there for those who may see them. Times are ISO 8601. */
export interface RegisterRecord {
  readonly register: string;
  readonly number: string;
  readonly version: number;
  /** Extracts of this version and of later ones still hold. */
  readonly since: number;
  readonly state: string;
  readonly holders: readonly RegisterHolder[];
  /** Charges in the order of their ranks, restrictions, notices. */
  readonly entries: readonly RegisterEntry[];
  readonly parcels: readonly Parcel[];
  readonly fields: readonly { readonly name: string; readonly digest: Hash; readonly value?: string }[];
  /**
   * Records that it has to do with: "from" the ones that it came out of; of a court's order, what it freezes ("land/4711"). Those that the
   * law hides are there for who may see names.
   */
  readonly links?: readonly RecordLink[];
  /** Where the land is: a GeoJSON geometry (RFC 7946), as a survey gave it. */
  readonly outline?: unknown;
  /** What is applied for and not decided yet, the earliest first. */
  readonly applications: readonly ApplicationSummary[];
  /** The oldest first. */
  readonly steps: readonly RegisterStep[];
  readonly rules: Hash;
  /** Who decides what is registered. */
  readonly decidedBy: string;
  /** The contract that takes each step before it counts; left out where the notary decides alone. */
  readonly ledger?: RecordOnLedger;
}

export interface RecordLink {
  readonly kind: string;
  readonly record: string;
  /** Of what a court's order is to freeze: whether that order's freeze stands on it now. */
  readonly frozen?: boolean;
  /** In the register of that record: the freeze or its end, which waits for a court of that register. */
  readonly application?: number;
}

export interface RecordOnLedger {
  readonly chainId: number;
  /** 0x and 40 hexadecimal digits. */
  readonly contract: string;
  /** Whether the contract has the record as it is. "absent": it gets there with its next step or extract. */
  readonly state: "in force" | "absent" | "different" | "unreachable";
  /** In which it took this version, where the node still tells. */
  readonly block?: number;
  /** The step there that approvals of the next one build on; left out before the first. */
  readonly made?: Hash;
}

export interface RegisterHolder {
  readonly name?: string;
  /** "1/2" */
  readonly share: string;
  readonly party: Party;
  readonly joint?: number;
}

export interface RegisterEntry {
  readonly id: string;
  readonly kind: string;
  readonly party?: Party | undefined;
  readonly name?: string;
  readonly rank?: number | undefined;
  /** In the smallest unit of the currency. */
  readonly amount?: number | undefined;
  /** ISO 4217 */
  readonly currency?: string | undefined;
  readonly until?: string;
  /** The number of the court's order that it rests on. */
  readonly order?: string;
}

export interface RegisterStep {
  /** That it made. */
  readonly version: number;
  readonly name: string;
  readonly application: number;
  readonly lodgedAt: string;
  readonly registeredAt: string;
  /** In the log. */
  readonly entryIndex: number;
  /** SHA-256 of the documents that it rests on. */
  readonly instruments: readonly Hash[];
  /** Other records that it closed. */
  readonly closed?: readonly string[];
  /** Other records that it opened, to follow those that it closed. */
  readonly opened?: readonly string[];
}

/** A record as tables have it: as an older register says it, and as an export gives it. */
export interface OldRecord {
  readonly number: string;
  /** As the rules name it; only records that are in force are taken over. */
  readonly state?: string;
  readonly holders: readonly OldHolder[];
  readonly parcels?: readonly Parcel[];
  /** Charges in the order of their ranks, then the others. */
  readonly entries?: readonly OldEntry[];
  /** Whatever else it says, by name: each value is kept encrypted. */
  readonly fields?: Readonly<Record<string, string>>;
}

interface OldParty {
  readonly name?: string;
  /** Of who has one: the key's thumbprint. Of a name that was erased: the party that it stood for. */
  readonly key?: Party;
}

export interface OldHolder extends OldParty {
  readonly share: Share;
  /** Those who hold jointly have the same number. */
  readonly joint?: number;
}

export interface OldEntry extends OldParty {
  /** As the rules name it: "mortgage". */
  readonly kind: string;
  /** In the smallest unit of the currency. */
  readonly amount?: number;
  /** ISO 4217 */
  readonly currency?: string;
  /** ISO 8601 */
  readonly until?: string;
  readonly text?: string;
}

export interface ImportAnswer {
  readonly imported: number;
  /** In the register already, and the same. */
  readonly unchanged: number;
  /** `at`: its index among those that were sent. */
  readonly refused: readonly {
    readonly at: number;
    readonly number: string;
    readonly reason: string;
    readonly why: string;
  }[];
}

/** A value that a hash in a step stands for: the notary keeps it encrypted. `salt`: 16 bytes, base64url. */
export interface RegisterValue {
  readonly salt: string;
  readonly field: string;
  readonly value: string;
}

export interface ApplicationSummary {
  readonly application: number;
  readonly record: string;
  /** Which step it asks for, as the rules name it: "transfer". */
  readonly name: string;
  /** `received`: nobody has signed it whose approval is needed, so it holds up nothing yet. */
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why it waits or was refused: a code that never changes. */
  readonly reason?: string;
  /** The same for people. */
  readonly message: string;
  readonly missing?: readonly {
    readonly as: string;
    readonly party?: Party | undefined;
    readonly entry?: string | undefined;
  }[];
  /** Those that stand: it waits for them. */
  readonly objections?: readonly { readonly party: Party; readonly reason: string; readonly lodgedAt: string }[];
  /** When it is decided again at the latest. */
  readonly until?: string;
  readonly lodgedAt: string;
  /** What to look at before it is approved; for those who decide. */
  readonly warnings?: readonly ApplicationWarning[];
}

export interface ApplicationWarning {
  /**
   * `DUPLICATE`: it may be there already. `REPEATED`: an earlier application asks for the same, and waits. `CHARGE`: one stays on the
   * record. `RUNS_OUT`: approvals are missing, and their time is nearly over.
   */
  readonly code: "DUPLICATE" | "REPEATED" | "CHARGE" | "RUNS_OUT";
  readonly message: string;
  /** That it looks like. */
  readonly records?: readonly string[];
}

export interface ApplicationState extends ApplicationSummary {
  /** What is signed is the SHA-256 of these bytes: base64url. */
  readonly step: string;
  /** What hashes in it stand for; for those who may see names. */
  readonly values?: readonly RegisterValue[];
}

export interface ApplicationQuery {
  /** Those on one record. */
  readonly record?: string;
  /** Those that await this party: by name, or in an office that they hold. */
  readonly party?: Party;
  readonly state?: "waiting" | "registered" | "refused";
  /** Only those with smaller numbers: `next` of the page before. */
  readonly before?: number;
}

export interface ApplicationPage {
  /** The newest first. */
  readonly applications: readonly ApplicationSummary[];
  /** Left out on the last page. */
  readonly next?: number;
}

/** What has become of an application. */
export interface RegisterNews {
  /** Counts up. */
  readonly id: number;
  readonly type: "lodged" | "registered" | "refused";
  readonly register: string;
  readonly record: string;
  readonly application: number;
  /** As the rules name it: "transfer". */
  readonly step: string;
  /** Why it was refused. */
  readonly reason?: string;
  readonly time: string;
  /** The page about the application. */
  readonly link: string;
}

export interface NewsQuery {
  /** Left out, the whole register. */
  readonly record?: string;
  /** Only what came after the news with that id. */
  readonly after?: number;
  readonly before?: number;
}

/** What an extract is worth today. */
export interface ExtractStatus {
  readonly register: string;
  readonly number: string;
  readonly version: number;
  /** `outdated`: it was right when it was issued, and the record has changed since. */
  readonly standing: "current" | "outdated" | "revoked";
  readonly issuedAt: string;
  /** In the log. */
  readonly entryIndex: number;
  /** What has been registered since, the oldest first. */
  readonly since: readonly { readonly version: number; readonly name: string; readonly registeredAt: string }[];
}

/** Somebody who is told at an address of theirs. */
export interface NewFollow {
  readonly id: string;
  /** What the messages are signed with, as Standard Webhooks 1.0 has it: "whsec_…". */
  readonly secret: string;
}

/** What somebody says of an application, with their approval of its `answerHash`. */
export interface SignedAnswer {
  readonly reason: string;
  readonly approval: Approval;
}

/** A court's order, with what is to be done by it at once. */
export interface NewCourtOrder {
  readonly order: Order;
  /** Of its `orderHash`; one by a key in the office "court". */
  readonly approvals: readonly Approval[];
  /** Steps as `encodeStep` gives them, whose changes the order names. Who applies, version and rules are the notary's to fill in. */
  readonly steps: readonly { readonly step: Uint8Array; readonly values?: readonly RegisterValue[] }[];
}

export interface CourtOrder {
  readonly number: string;
  /** What was signed: its `orderHash`. */
  readonly hash: Hash;
  readonly state: "in force" | "stayed" | "ended";
  readonly records: readonly string[];
  readonly until?: string;
  /** Why it has ended. */
  readonly reason?: string;
  /** Records that rest on it although it is no longer in force. Nothing is undone by itself: somebody has to look at them. */
  readonly resting: readonly string[];
  /** What was applied for with it. */
  readonly applications: readonly ApplicationState[];
}

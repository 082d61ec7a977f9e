// biome-ignore-all format: generated
/**
 * What a notary's HTTP API answers and takes in JSON (docs/develop/vendors.md).
 * Do not edit: `npm run api-types` writes this file from the server's schemas.
 */

/** A token or an enrolled client certificate, without its secret */
export interface AccessToken {
  readonly id: string;
  readonly kind: "token" | "certificate";
  readonly name: string;
  readonly roles: readonly string[];
  readonly certificate?: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly addedAt: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly expiresAt?: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly lastUsedAt?: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly revokedAt?: string;
  /** The name of the person or token that made it */
  readonly madeBy?: string;
  /** Whose rights limit it: its maker, or whoever took it over */
  readonly owner?: string;
  /** True for a token without an owner, which nobody's rights limit yet */
  readonly needsOwner?: boolean;
  /** Those of `roles` that do not count now, since its owner has lost the right */
  readonly lostRoles?: readonly ("reader" | "creator" | "custodian" | "administrator" | "auditor" | "registrar" | "device" | "issuer")[];
}

/** An administrator's action, as the log has it */
export interface AdministrativeAction {
  readonly sequence: number;
  /** The log's entry with the hash of `event` */
  readonly entryIndex: number;
  readonly action: string;
  readonly who: string;
  /** How they had signed in. A token can have a person's name */
  readonly as?: "token" | "certificate" | "session" | "local";
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly time: string;
  readonly facts: Readonly<Record<string, unknown>>;
  /** Deterministic CBOR, base64url; empty if it has facts that your role may not see */
  readonly event: string;
}

/** Something that is wrong with the notary's stored data */
export interface Alarm {
  readonly kind: "mismatch" | "ledger" | "audit-failed" | "audit-stopped";
  /** The feature that stores the item, or audit */
  readonly part: string;
  /** In English: the item, or a sentence about the audit */
  readonly what: string;
  /** What differs, in codes; absent for an audit */
  readonly item?: {
    readonly kind: "record" | "parcel" | "application" | "order" | "rules" | "object" | "upload" | "class" | "issuer" | "token" | "session" | "code" | "subscription" | "anchor" | "entry" | "index" | "other";
    readonly id?: string;
    readonly register?: string;
  };
  readonly findings?: number;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly time: string;
}

/** An anchor or time stamp of the log */
export interface AnchorSummary {
  readonly place: string;
  readonly kind: "ledger" | "authority";
  readonly about: Readonly<Record<string, string | number>>;
  readonly size: number;
  /** 32 bytes, lower-case hexadecimal */
  readonly rootHash: string;
  readonly state: "submitted" | "included" | "final" | "lost";
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly submittedAt: string;
  readonly block?: number;
  readonly blockId?: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly time?: string;
  readonly problem?: string;
}

/** A ledger or time stamp authority, with the number of anchors in each state */
export interface AnchorTargetSummary {
  readonly name: string;
  readonly kind: "ledger" | "authority";
  readonly about: Readonly<Record<string, string | number>>;
  readonly submitted: number;
  readonly included: number;
  readonly final: number;
  readonly lost: number;
  /** Entries that a final anchor covers */
  readonly finalSize: number;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly finalTime?: string;
  /** What prevents new anchors */
  readonly problem?: string;
  /** The problem's cause, if it is one of these */
  readonly problemReason?: "fee-ceiling" | "rate-limit";
  /** What an anchor at each interval costs in 30 days at today's price, in whole coins such as ETH */
  readonly monthlyCost?: number;
  /** Present while entries have waited too long for an anchor */
  readonly isOverdue?: boolean;
  /** How long the account can pay for anchors, up to 365 */
  readonly fundedDays?: number;
}

/** A document of an application, in the vault */
export interface ApplicationDocument {
  /** 32 bytes, lower-case hexadecimal */
  readonly sha256: string;
  readonly size: number;
  /** ISO 8601 */
  readonly addedAt: string;
  /** The step names it, so the approvals cover it */
  readonly signed: boolean;
  /** withheld: the caller may not read it */
  readonly state: "readable" | "withheld" | "erased";
  readonly name?: string;
  /** The id of the vault's object */
  readonly object?: string;
}

/** An approval that is missing */
export interface ApplicationNeed {
  readonly as: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly party?: string | undefined;
  readonly entry?: string | undefined;
  /** In lists: the party's name, if the caller may see it */
  readonly name?: string;
}

/** Applications, newest first; the last page has no `next` */
export interface ApplicationPage {
  readonly applications: readonly ApplicationSummary[];
  readonly next?: number;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** Which applications to list. A page of all `waiting` ones, or of those that await an official, has one of each `set` */
export interface ApplicationQuery {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly record?: string;
  /** Key thumbprint: only applications that await this person */
  readonly party?: string;
  /** `received`: signed, but not listed yet; for registrars and office holders */
  readonly state?: "received" | "waiting" | "registered" | "refused";
  /** Only pending applications in this one's set: they identify one person, or correct one import */
  readonly with?: number;
  /** Only pending applications that name a key of the caller's pass, or await its answer to a request */
  readonly own?: boolean;
  /** Only pending applications with these words in `about` */
  readonly q?: string;
  /** `next` of the previous page */
  readonly before?: number;
}

/** What an examiner has asked for; answered once a document is added */
export interface ApplicationRequest {
  readonly text: string;
  /** ISO 8601 */
  readonly askedAt: string;
  /** ISO 8601 */
  readonly answeredAt?: string;
}

/** An application with its step */
export interface ApplicationState {
  readonly application: number;
  readonly record: string;
  /** The requested step */
  readonly name: string;
  /** In lists, while it is pending: the names, places and dates that the caller may see of it */
  readonly about?: readonly string[];
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why it waits or was refused: a code that never changes */
  readonly reason?: string;
  /** The same for people */
  readonly message: string;
  readonly missing?: readonly ApplicationNeed[];
  /** Open objections, which block the application */
  readonly objections?: readonly {
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    readonly reason: string;
    /** ISO 8601 */
    readonly lodgedAt: string;
  }[];
  /** While the application is pending. Only the parties and the officers get their texts */
  readonly requests?: readonly ApplicationRequest[];
  /** The record or the rules changed while it was pending, so earlier approvals no longer count. Read `step` and sign again, unless `reason` is IMPOSSIBLE */
  readonly reapproval?: {
    /** ISO 8601 */
    readonly since: string;
    /** The version of the record for which it was first signed */
    readonly signedVersion: number;
    readonly hasNewRules: boolean;
  };
  readonly ledgerWait?: LedgerWait;
  /** The requests for more are answered, and an official has yet to approve */
  readonly officesTurn?: boolean;
  /** When it is decided again at the latest, ISO 8601 */
  readonly until?: string;
  /** ISO 8601 */
  readonly lodgedAt: string;
  /** For the corrections of a whole import: the first application of their set */
  readonly set?: number;
  /** The applicant has signed, but it stays `received` until an official or a holder signs too */
  readonly signedByApplicant?: boolean;
  /** No official or holder has signed, so only parties see what it would change. `step` is a stand-in, which can be objected to but not approved */
  readonly withheld?: boolean;
  /** What to check before approval, as far as it concerns the caller */
  readonly warnings?: readonly ApplicationWarning[];
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
  /** Officials' answers to questions about its dates; for the parties and the officers */
  readonly answers?: readonly {
    readonly question: string;
    readonly text: string;
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    /** ISO 8601 */
    readonly answeredAt: string;
  }[];
  /** Other pending applications that will need their approvals again once this one is registered */
  readonly affects?: readonly {
    readonly application: number;
    readonly name: string;
  }[];
  /** The step's bytes, base64url; approvers sign their SHA-256 */
  readonly step: string;
  /** The names in its records; for its parties, once an owner has signed it */
  readonly names?: readonly {
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    readonly name: string;
  }[];
  /** The officials who have the name or the key of one of its parties; to check before approval */
  readonly officialNames?: readonly string[];
  /** What a birth's certificate would say now; for the officials who decide the step, once another official or a party of the record has signed it */
  readonly facts?: readonly {
    readonly name: string;
    readonly value: string;
  }[];
  /** Which names in its records a party is shown while it is pending. affected: of those whose rights change. after-owner, after-official: the others follow once an owner, or an official who decides it, has signed. none: the rules show none */
  readonly nameAccess?: "all" | "affected" | "after-owner" | "after-official" | "none";
  /** On a ledger, for a new application that completes a hidden record: the hash of that record's first step, which is needed to check the commitment */
  readonly buildsOn?: string;
  /** The values behind the hashes in the step; for registrars and auditors */
  readonly values?: readonly RegisterValue[];
}

/** An application; one that is only received has no needed approval yet, and holds up nothing */
export interface ApplicationSummary {
  readonly application: number;
  readonly record: string;
  /** The requested step */
  readonly name: string;
  /** In lists, while it is pending: the names, places and dates that the caller may see of it */
  readonly about?: readonly string[];
  readonly state: "received" | "waiting" | "registered" | "refused";
  /** Why it waits or was refused: a code that never changes */
  readonly reason?: string;
  /** The same for people */
  readonly message: string;
  readonly missing?: readonly ApplicationNeed[];
  /** Open objections, which block the application */
  readonly objections?: readonly {
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    readonly reason: string;
    /** ISO 8601 */
    readonly lodgedAt: string;
  }[];
  /** While the application is pending. Only the parties and the officers get their texts */
  readonly requests?: readonly ApplicationRequest[];
  /** The record or the rules changed while it was pending, so earlier approvals no longer count. Read `step` and sign again, unless `reason` is IMPOSSIBLE */
  readonly reapproval?: {
    /** ISO 8601 */
    readonly since: string;
    /** The version of the record for which it was first signed */
    readonly signedVersion: number;
    readonly hasNewRules: boolean;
  };
  readonly ledgerWait?: LedgerWait;
  /** The requests for more are answered, and an official has yet to approve */
  readonly officesTurn?: boolean;
  /** When it is decided again at the latest, ISO 8601 */
  readonly until?: string;
  /** ISO 8601 */
  readonly lodgedAt: string;
  /** For the corrections of a whole import: the first application of their set */
  readonly set?: number;
  /** The applicant has signed, but it stays `received` until an official or a holder signs too */
  readonly signedByApplicant?: boolean;
  /** No official or holder has signed, so only parties see what it would change. `step` is a stand-in, which can be objected to but not approved */
  readonly withheld?: boolean;
  /** What to check before approval, as far as it concerns the caller */
  readonly warnings?: readonly ApplicationWarning[];
}

/** Something to check before approval */
export interface ApplicationWarning {
  /** DUPLICATE: the record may exist already. REPEATED: an earlier application asks for the same. CHARGE: one stays on the record. RUNS_OUT: the time for the missing approvals is nearly over. LATE: a date was reported late. IDENTITY: a key takes over somebody's rights. REPRESENTED: somebody acts for parties without a key. REMAINDER: a share stays with somebody who has died. SUCCESSOR: a replacement names no other record of the register. UNCOMPARED: the search for duplicates could not cover every record */
  readonly code: "DUPLICATE" | "REPEATED" | "CHARGE" | "RUNS_OUT" | "LATE" | "IDENTITY" | "REPRESENTED" | "REMAINDER" | "SUCCESSOR" | "UNCOMPARED";
  readonly message: string;
  /** Possible duplicates */
  readonly records?: readonly string[];
}

/** The approved applications, and the errors of the others */
export interface ApprovedSet {
  readonly applications: readonly ApplicationState[];
  readonly unsigned: readonly {
    readonly application: number;
    readonly code: "POLICY_QUESTION" | "CONFLICT_EXISTS" | "VERIFY_SIGNATURE" | "UNAVAILABLE_MISMATCH";
    readonly message: string;
    readonly data: Readonly<Record<string, unknown>>;
  }[];
}

/** A field as the log has it, and as it is stored */
export interface AuditDifference {
  /** A code, such as holders, amount or fields */
  readonly field: string;
  /** Which one: a field's name, or an entry's number */
  readonly about?: string;
  readonly logged: AuditValue;
  readonly stored: AuditValue;
}

/** One inconsistency */
export interface AuditFinding {
  /** What was found; a stored report may lack it */
  readonly code?: string;
  /** The values that the code's words name */
  readonly params?: Readonly<Record<string, unknown>>;
  readonly record: string;
  readonly problem: string;
  /** What it concerns: index, object, segment, … */
  readonly at: Readonly<Record<string, unknown>>;
  readonly expected?: string;
  readonly found?: string;
  readonly differences?: readonly AuditDifference[];
  readonly omittedDifferences?: number;
  readonly message: string;
}

/** An audit has passed only if it has no findings and no problem; one that an error stopped has no scope */
export interface AuditReport {
  readonly startedAt: string;
  readonly endedAt: string;
  readonly by: string;
  readonly scope?: {
    readonly treeSize: number;
    readonly rootHash?: string;
    readonly checkpointTime?: string;
    readonly vault?: {
      readonly objects: number;
      readonly events: number;
      readonly bytes: number;
    };
    readonly registers?: {
      readonly records: number;
      readonly steps: number;
    };
  };
  /** Number of inconsistencies */
  readonly findings: number;
  /** The first 1,000 inconsistencies */
  readonly named: readonly AuditFinding[];
  /** What the audit did not or cannot check */
  readonly limits: readonly string[];
  /** The limits, with their codes */
  readonly notChecked?: readonly {
    readonly code: string;
    /** The values that the code's words name */
    readonly params: Readonly<Record<string, unknown>>;
    readonly message: string;
  }[];
  /** Stored data that nothing can be checked against */
  readonly unknown?: readonly string[];
  /** Why the audit did not finish */
  readonly problem?: {
    readonly code: string;
    readonly message: string;
  };
}

/** The running audit, the last one, and the next */
export interface AuditState {
  readonly running?: {
    readonly startedAt: string;
    readonly by: string;
    /** What is being audited; these follow each other */
    readonly part?: "log" | "map" | "renewals" | "files" | "settings" | "vault" | "registers";
    /** Entries of the log audited so far */
    readonly entries: number;
    readonly total: number;
    /** Stored objects audited so far */
    readonly objects: number;
    /** Records of registers replayed so far */
    readonly records?: number;
    readonly findings: number;
  };
  readonly last?: AuditReport;
  /** When the next scheduled audit starts; absent without a schedule */
  readonly next?: string;
}

/** A field's value, or why it is not given */
export interface AuditValue {
  /** none: there is no such field; unknown, erased: it cannot be known; unmatched: nothing that the caller may see has the stored hash; withheld: the caller may not see it; not-read: it was not looked up */
  readonly status: "shown" | "none" | "unknown" | "unmatched" | "erased" | "withheld" | "not-read";
  /** The value; if it is unmatched, the start of the stored hash */
  readonly text?: string;
}

/** The notary's own backups, and its last trial of a restore */
export interface BackupState {
  /** Whether the settings name a place for backups */
  readonly isSetUp: boolean;
  /** Set while this copy makes no backup and sends no mail, as in a rehearsal */
  readonly isIsolated?: boolean;
  /** backup or trial */
  readonly running?: string;
  /** When the last backup without a problem was made */
  readonly last?: string;
  /** When the next one is due; absent without a schedule */
  readonly next?: string;
  readonly failure?: {
    readonly time: string;
    readonly message: string;
  };
  readonly trial?: {
    readonly time: string;
    readonly snapshot?: number;
    /** Absent when the snapshot was restored and passed an audit */
    readonly problem?: string;
  };
}

/** Cancellations; the last page has no `next` */
export interface CanceledImport {
  /** In a dry run, those that would be filed */
  readonly filed: number;
  /** Filed earlier, and not decided yet */
  readonly pending: number;
  /** For the corrections of a whole import: the first application of their set */
  readonly set?: number;
  readonly refused: readonly {
    readonly number: string;
    readonly why: string;
    /** Why its correction is refused, as for a single one */
    readonly fault: string;
    readonly details: Readonly<Record<string, string | number>>;
  }[];
  readonly next?: string;
}

/** A case. While it is open or held, its exhibits cannot be erased */
export interface Case {
  readonly number: string;
  readonly isOpen: boolean;
  /** The orders that hold every exhibit in it */
  readonly holds?: readonly string[];
  /** With `isPartlyHeld`: the orders that hold single exhibits, and none that is filed later */
  readonly partialHolds?: readonly string[];
  /** ISO 8601 */
  readonly openedAt?: string;
  readonly notes?: Notes;
}

/** A public instrument that names a record's land */
export interface ChangedInstrument {
  readonly register: string;
  readonly number: string;
  readonly kindLabel?: {
    readonly en: string;
    readonly es: string;
  };
  /** Its last change, or that of an instrument that refers to it */
  readonly entryIndex: number;
}

/** What one of the notary's checks has found */
export interface CheckItem {
  /** The check's name, as in `attestry doctor` and the metrics */
  readonly check: string;
  readonly code: "name-set" | "name-missing" | "zone-set" | "zone-missing" | "https-on" | "https-unconfirmed" | "https-missing" | "https-unnamed" | "https-off" | "staff-present" | "staff-by-provider" | "staff-untried" | "owners-known" | "owners-missing" | "token-limited" | "staff-missing" | "admins-several" | "admins-by-provider" | "admins-one" | "admins-missing" | "officers-appointed" | "officers-missing" | "deputies-appointed" | "deputies-waiting" | "deputies-missing" | "members-awaited" | "recovery-key-set" | "recovery-key-missing" | "recovery-announced" | "recovery-objected" | "recovery-unacknowledged" | "holidays-ending" | "outside-time-on" | "outside-time-configured" | "outside-time-missing" | "outside-time-failing" | "trust-published" | "trust-unpublished" | "trust-outdated" | "not-checked" | "notary-ready" | "notary-unready" | "notary-closed" | "takeover-waiting" | "takeover-unknown" | "takeover-rehearsal" | "takeover-replaced" | "backup-unreachable" | "lost-entries-seen" | "lost-entries-unrepeated" | "repair-needed" | "guard-alarm" | "date-unconfirmed" | "pdf-unusable" | "pdf-missing" | "file-missing" | "security-log-whole" | "security-log-lost" | "witness-cosigns" | "witness-waiting" | "witness-idle" | "witness-missing" | "witness-silent" | "witness-forked" | "predecessors-missing" | "leader-present" | "leader-missing" | "anchors-final" | "anchors-waiting" | "anchors-missing" | "anchors-failing" | "ledger-degraded" | "anchors-overdue" | "fees-high" | "ledger-rate-limit" | "funds-low" | "notices-on" | "notices-untried" | "notices-missing" | "notices-stuck" | "ping-answered" | "ping-failed" | "partner-working" | "partner-waiting" | "partner-silent" | "partner-refuses" | "partner-shorter" | "partner-successor" | "partner-other-log" | "partner-rewritten" | "partner-outdated" | "partner-memory-lost" | "partner-ended" | "proxy-working" | "proxy-unused" | "proxy-invalid" | "proxy-missing" | "proxy-refuses" | "proxy-failing" | "register-ledger-working" | "register-ledger-degraded" | "register-ledger-unconnected" | "register-ledger-unreachable" | "register-ledger-stalled" | "register-ledger-unapproved" | "register-ledger-other-rules" | "feed-working" | "feed-untried" | "feed-unapproved" | "feed-unchosen" | "feed-unanswered" | "feed-overdue" | "feed-unreadable" | "feed-refused" | "feed-unread" | "feed-failed" | "feed-alarm" | "feed-awaited" | "feed-differs" | "guard-working" | "guard-overdue" | "guard-unreported" | "guard-unscheduled" | "guard-no-rules" | "guard-unreadable" | "devices-working" | "device-silent" | "device-failing" | "device-off" | "permissions-private" | "permissions-open" | "permissions-foreign" | "keys-encrypted" | "keys-exposed" | "keys-of-user" | "keys-replaced" | "folder-retired" | "settings-valid" | "settings-invalid" | "settings-seal" | "disk-free" | "disk-low" | "disk-full" | "disk-shared" | "disk-held" | "rotation-due" | "backup-recent" | "backup-lagging" | "backup-copying" | "backup-skipped" | "backup-on-own-disk" | "backup-repaired" | "backup-missing" | "backup-needed" | "backup-old" | "backup-behind" | "backup-failed" | "restore-tried" | "restore-untried" | "restore-old" | "restore-failed" | "audit-passed" | "audit-missing" | "audit-old" | "audit-failed" | "audit-stopped" | "objects-listed" | "objects-unavailable" | "log-readable" | "log-unreadable" | "indexes-present" | "indexes-missing" | "snapshots-on" | "snapshots-off" | "replicas-synchronous" | "replicas-asynchronous" | "replicas-unknown" | "ffmpeg-present" | "ffmpeg-missing" | "ffmpeg-unusable" | "vault-key-missing" | "registers-key-present" | "registers-key-unfinished" | "registers-key-missing" | "backup-lock-refused" | "backup-lock-partial" | "backup-lock-behind" | "backup-lock-fixed" | "erasure-held" | "erasure-in-case" | "erasure-copy-kept" | "erasure-part-kept" | "erasure-failed" | "files-unassigned" | "tls-valid" | "tls-expiring" | "tls-expired" | "tls-misnamed" | "tls-renewal-refused" | "client-ca-valid" | "client-ca-expiring" | "client-ca-expired" | "stamps-valid" | "stamps-expiring" | "stamps-expired" | "stamp-root-valid" | "stamp-root-expiring" | "stamp-root-expired" | "pdf-valid" | "pdf-expiring" | "pdf-expired" | "secret-valid" | "secret-expiring" | "secret-expired" | "secret-undated" | "tokens-valid" | "token-expiring" | "token-lapsed" | "issuers-valid" | "issuer-expiring" | "issuer-lapsed";
  readonly result: "pass" | "warn" | "fail" | "unknown";
  /** The name, address, register or witness that is meant */
  readonly about?: string;
  /** Offices, providers, channels or files */
  readonly names?: readonly string[];
  readonly count?: number;
  readonly time?: string;
  /** An error's own message */
  readonly problem?: string;
  /** When it expires, RFC 3339 */
  readonly deadline?: string;
  /** The agency's day on which it expires, like 2026-12-28 */
  readonly deadlineDay?: string;
  /** The finding in English */
  readonly message: string;
  /** What to do, in English */
  readonly cure?: string;
  /** Present if a device, guard or feed does not work, or the check could not be made */
  readonly failsStatusCheck?: boolean;
}

/** What an office needs before it goes live */
export interface Checklist {
  readonly items: readonly ChecklistItem[];
  /** The text of the trust file, as `attestry trust new` writes it */
  readonly trustFile: string;
  readonly trustOmissions: readonly TrustOmission[];
}

/** One thing that an office needs, and its state */
export interface ChecklistItem {
  readonly check: "name" | "time-zone" | "https" | "staff" | "admins" | "token-owners" | "officers" | "recovery" | "time-stamps" | "witnesses" | "notices" | "backup" | "trust-file" | "restore";
  readonly code: "name-set" | "name-missing" | "zone-set" | "zone-missing" | "https-on" | "https-unconfirmed" | "https-missing" | "https-unnamed" | "https-off" | "staff-present" | "staff-by-provider" | "staff-untried" | "owners-known" | "owners-missing" | "staff-missing" | "admins-several" | "admins-by-provider" | "admins-one" | "admins-missing" | "officers-appointed" | "officers-missing" | "recovery-key-set" | "recovery-key-missing" | "recovery-announced" | "recovery-objected" | "recovery-unacknowledged" | "outside-time-on" | "outside-time-configured" | "outside-time-missing" | "outside-time-failing" | "trust-published" | "trust-unpublished" | "trust-outdated" | "not-checked" | "backup-unreachable" | "witness-cosigns" | "witness-waiting" | "witness-idle" | "witness-missing" | "witness-silent" | "witness-forked" | "notices-on" | "notices-untried" | "notices-missing" | "notices-stuck" | "backup-recent" | "backup-lagging" | "backup-copying" | "backup-skipped" | "backup-on-own-disk" | "backup-repaired" | "backup-missing" | "backup-needed" | "backup-old" | "backup-behind" | "backup-failed" | "restore-tried" | "restore-untried" | "restore-old" | "restore-failed" | "backup-lock-refused" | "backup-lock-partial" | "backup-lock-behind" | "backup-lock-fixed";
  readonly result: "pass" | "warn" | "fail" | "unknown";
  /** The name, address, register or witness that is meant */
  readonly about?: string;
  /** Offices, providers, channels or files */
  readonly names?: readonly string[];
  readonly count?: number;
  readonly time?: string;
  /** An error's own message */
  readonly problem?: string;
}

/** The number that a paper has got */
export interface CounterAnswer {
  readonly number: string;
  /** An earlier request has got it, and this one has changed nothing */
  readonly isRepeated: boolean;
}

/** The fees of an instrument as they were charged, in the currency's smallest unit */
export interface CounterBill {
  readonly currency: string;
  readonly lines: readonly {
    readonly label: {
      readonly en: string;
      readonly es?: string;
    };
    readonly count: number;
    readonly amount: number;
    /** What a tax was charged on */
    readonly price?: number;
    readonly exemption?: {
      readonly label: {
        readonly en: string;
        readonly es?: string;
      };
      readonly reason: string;
    };
  }[];
  readonly total: number;
}

/** The members `fees` and `access` of a profile (docs/format/register.md) */
export interface CounterTerms {
  /** The version of the profile that they replace */
  readonly version: number;
  readonly fees: Readonly<Record<string, unknown>>;
  readonly access: Readonly<Record<string, string>>;
}

/** A court's order; `hash` is what was signed */
export interface CourtOrder {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly number: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly hash: string;
  /** The order's bytes, base64url; for the office court */
  readonly order?: string;
  readonly state: "in force" | "stayed" | "ended";
  readonly records: readonly string[];
  /** ISO 8601 */
  readonly until?: string;
  /** Why it ended */
  readonly reason?: string;
  /** Records that still depend on the order although it is no longer in force */
  readonly resting: readonly string[];
  /** Applications made with the order */
  readonly applications: readonly ApplicationState[];
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** A package, which its maker can download for a day */
export interface CourtPackage {
  readonly id: string;
  /** The name of its file */
  readonly name: string;
  readonly size: number;
  /** The witnesses whose confirmation was missing when the package was made */
  readonly unconfirmedBy?: readonly string[];
}

/** What a credential says, and whose wallet it is bound to */
export interface CredentialRequest {
  /** Cutoff dates: the credential states whether a date is before each, without revealing it */
  readonly before?: readonly string[] | undefined;
  /** COSE_Key of the holder's wallet, base64url */
  readonly holderKey?: string | undefined;
}

/** An object's chain of custody, according to the notary */
export interface Custody {
  /** The key whose statements register custody events: the notary's own */
  readonly issuer: string;
  /** The notary's earlier keys */
  readonly earlier?: readonly {
    readonly issuer: string;
    /** Index of the log entry that replaced this key */
    readonly until: number;
  }[] | undefined;
  readonly events: readonly CustodyEntry[];
  readonly withheld?: readonly WithheldEvent[];
}

/** What was done to an object, by whom, when and why; further members depend on the action */
export interface CustodyEntry {
  readonly action: "stored" | "read" | "exported" | "held" | "released" | "reclassified" | "erased" | "disclosed" | "delivered" | "received" | "closed";
  /** An id of 26 letters and digits */
  readonly objectId: string;
  readonly who: string;
  readonly purpose: string;
  /** ISO 8601 */
  readonly time: string;
  /** The log's entry with the SHA-256 of `event` */
  readonly entryIndex: number;
  /** False if the event was edited: the log has a different hash */
  readonly inLog: boolean;
  /** The event's bytes (docs/format/custody.md), base64 */
  readonly event: string;
  readonly order?: string;
  readonly recordClass?: string;
}

/** The registered steps of some days, in the order of the log */
export interface DayBook {
  /** A day in the agency's time zone: 2026-12-31 */
  readonly from: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly to: string;
  readonly timeZone: string;
  readonly lost?: readonly LostNumbers[];
  readonly lines: readonly DayBookLine[];
  /** Set if there is another page */
  readonly next?: number;
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** A registered step */
export interface DayBookLine {
  readonly application: number;
  readonly record: string;
  readonly name: string;
  /** The value that it gave the field `kind`, or else its name */
  readonly kind: string;
  /** ISO 8601 */
  readonly registeredAt: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly day: string;
  readonly entryIndex: number;
  readonly changes: readonly StepChange[];
  readonly bill?: CounterBill;
  readonly previousBill?: CounterBill;
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** For a correction of the price, or a cancellation: the fee before it */
  readonly previousFee?: string;
}

/** Which days to list; default: today */
export interface DayBookQuery {
  /** A day in the agency's time zone: 2026-12-31 */
  readonly from?: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly to?: string;
  /** `next` of the page before */
  readonly after?: number;
}

/** A code that enrolls one device, once */
export interface DeviceCode {
  /** 1 to 64 letters, digits, dots, dashes, underscores and inner spaces */
  readonly name: string;
  readonly code: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly expiresAt: string;
}

/** Some of a device's erased uploads, in the order of erasure */
export interface DeviceErasurePage {
  readonly ids: readonly string[];
  /** Pass it as after. Absent if the page is empty */
  readonly cursor?: string;
}

/** What a device says of itself, with the time by its own clock */
export interface DeviceReport {
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly time: string;
  readonly problems: readonly string[];
  readonly sources: number;
  /** How many of the sources record */
  readonly recording: number;
  /** Segments that are not registered yet */
  readonly waiting: number;
  /** Seconds for which the oldest of them has waited */
  readonly waitedFor: number;
  /** Recordings that are not in the vault yet */
  readonly uploads: number;
  readonly uploadBytes: number;
  /** Bytes */
  readonly diskFree: number;
  /** Bytes */
  readonly diskSize: number;
}

/** A device, with its last report */
export interface DeviceState {
  /** 1 to 64 letters, digits, dots, dashes, underscores and inner spaces */
  readonly name: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly enrolledAt: string;
  /** Present if its code expired unused. Then enrolledAt is when it was added */
  readonly isUnenrolled?: boolean;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly lastSeen?: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly revokedAt?: string;
  /** The class of everything that it stores */
  readonly recordClass?: string;
  /** The checks warn of failing and silent. Absent if it is revoked */
  readonly health?: "working" | "failing" | "silent" | "stopped" | "away" | "new";
  /** Seconds after its last contact at which it counts as silent. Absent if it never does */
  readonly maxSilence?: number;
  /** Present if an administrator has chosen that limit */
  readonly isSilenceStated?: boolean;
  readonly report?: DeviceReport;
  /** Seconds by which its clock was ahead of the notary's; negative if behind */
  readonly clockAhead?: number;
}

/** Exhibits that were sent to a person outside the agency */
export interface Disclosure {
  readonly id: string;
  readonly recipient: string;
  readonly address?: string;
  readonly sender: string;
  readonly purpose: string;
  /** The case that it belongs to, if that is known */
  readonly case?: string;
  readonly exhibits: readonly string[];
  /** ISO 8601 */
  readonly madeAt: string;
  /** ISO 8601 */
  readonly expiresAt: string;
  /** unsent: the mail is tried again each minute. refused: the mail server has refused it for good, so the link has ended. interrupted: by a crash, or by a new key of the notary. stopped: a register no longer releases one of its papers, or it has a file that nobody chose */
  readonly state: "packing" | "unsent" | "delivered" | "received" | "withdrawn" | "expired" | "interrupted" | "stopped" | "refused";
  /** ISO 8601 */
  readonly receivedAt?: string;
}

/** What became of earlier uploads of some content */
export interface EarlierUploads {
  /** The objects that the caller has stored, and that are not erased */
  readonly objects: readonly {
    readonly id: string;
    readonly entryIndex: number;
    readonly recordClass: string;
  }[];
  /** Whether the content was erased, and has not been stored again since */
  readonly isErased: boolean;
}

/** The token lets the device store recordings and send reports */
export interface EnrolledDevice {
  /** 1 to 64 letters, digits, dots, dashes, underscores and inner spaces */
  readonly name: string;
  readonly token: string;
}

/** A key or root that may sign statements */
export interface EnrolledIssuer {
  readonly id: string;
  /** Absent for a root whose certificates may use any of their names */
  readonly issuer?: string;
  readonly kind: "key" | "root";
  readonly thumbprint: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly enrolledAt: string;
  /** True for the notary's own key, which cannot be revoked */
  readonly isNotary?: boolean;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly revokedAt?: string;
  readonly reason?: string;
}

/** A page of entries */
export interface EntryPage {
  readonly entries: readonly EntrySummary[];
  readonly next?: string;
}

/** An entry of the log */
export interface EntrySummary {
  readonly index: number;
  /** 32 bytes, lower-case hexadecimal */
  readonly leafHash: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly hash: string;
  readonly issuer: string;
  readonly subject: string;
  /** ISO 8601, by the issuer's clock */
  readonly issuedAt?: string;
  /** ISO 8601, by the log's clock */
  readonly registeredAt: string;
  /** Whether `status` is `in_force`. Mirrors leave both out. */
  readonly inForce?: boolean;
  /** The notary's word on this entry. A `revocation` has the hash of the file that it revokes. */
  readonly status?: "in_force" | "superseded" | "revoked" | "revocation" | "issuer_revoked" | "unknown";
  readonly contentType?: string;
  readonly relation?: {
    readonly kind: "supersedes" | "revokes";
    /** 32 bytes, lower-case hexadecimal */
    readonly target: string;
    readonly reason: string;
  };
  /** For a sealed PDF: its hash before the signature or printed URL */
  readonly original?: string;
  /** The checkpoint that the statement quotes: it was signed after that */
  readonly after?: {
    readonly origin: string;
    readonly size: number;
    /** 32 bytes, lower-case hexadecimal */
    readonly rootHash: string;
  };
}

/** How many values were erased, and the log's entry that says so */
export interface ErasureAnswer {
  readonly erased: number;
  readonly entryIndex: number;
}

/** What to erase; without `fields`, `holders` and `paper`, all names and values of the record */
export interface ErasureRequest {
  /** SHA-256 of the order that requires the erasure */
  readonly order: string;
  /** For the record of administrative actions, so without personal data */
  readonly reason: string;
  readonly fields?: readonly string[] | undefined;
  readonly holders?: readonly string[] | undefined;
  /** In place of values: a scan or document, by its stored file's id or its own SHA-256, or `all` */
  readonly paper?: string;
}

/** Records in the order of their numbers; the last page has no `next` */
export interface ExportPage {
  readonly records: readonly OldRecord[];
  readonly next?: string;
  /** With `skipDamaged`: the records left out */
  readonly damaged?: readonly string[];
  /** With `skipDamaged`, on the first page: how many records are on no page */
  readonly missing?: number;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** Whether an extract is still current; an outdated one was right when it was issued */
export interface ExtractStatus {
  readonly register?: string;
  readonly number?: string;
  readonly version?: number;
  /** unknown: the notary is behind its log or the register's ledger, or cannot reach that ledger */
  readonly standing: "current" | "outdated" | "revoked" | "expired" | "unknown";
  /** ISO 8601 */
  readonly issuedAt: string;
  readonly entryIndex: number;
  readonly since: readonly {
    readonly version: number;
    readonly name: string;
    /** ISO 8601 */
    readonly registeredAt: string;
  }[];
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** An instrument's right price and exemptions. The table of fees is the one that applied at its recording */
export interface FeeCorrection {
  /** The version of the record that the clerk has looked at */
  readonly version: number;
  /** Why */
  readonly note: string;
  /** What a tax is charged on, in the currency's smallest unit */
  readonly price?: number;
  /** By their names in the table of fees */
  readonly exemptions?: readonly {
    readonly name: string;
    readonly reason: string;
  }[];
  /** Nothing is recorded if the fees come to another total */
  readonly expectedTotal?: number;
}

/** A difference that a person must accept or reject */
export interface FeedAlarm {
  /** An id of 32 hexadecimal digits */
  readonly id: string;
  readonly kind: "changed" | "file" | "vanished";
  readonly state: "open" | "accepted" | "rejected";
  /** The night that raised it */
  readonly night: string;
  /** ISO 8601 */
  readonly raisedAt: string;
  /** The start of the last night that had this difference */
  readonly lastSeenAt?: string;
  /** Set if it is a group, which stands for that many records */
  readonly count?: number;
  /** The group's records all differ in the same way, so accepting it changes them all. Accepting another group raises an alarm for each of 1,000 */
  readonly isUniform?: boolean;
  /** Up to five records of a group that is not accepted, chosen at random, as far as the caller may see them */
  readonly sample?: readonly {
    readonly number: string;
    readonly differences: readonly FeedDifference[];
    /** The export's image at a counter, if it differs and the caller may see its pages */
    readonly newScan?: {
      readonly id: string;
      readonly pages: number;
    };
  }[];
  /** With `count`: how many records it still stands for. If it is accepted, they wait for an export that has them */
  readonly remainingCount?: number;
  /** With `count`: how many of those records it keeps under review now. Absent if the alarm has no list of them */
  readonly reviewCount?: number;
  /** The export merely lacks a row, an image or values */
  readonly isLoss?: boolean;
  /** Later exports have what was missing, or have raised single alarms for it. It puts nothing under review, and cannot be accepted */
  readonly isRestored?: boolean;
  /** Absent if the caller may not know it */
  readonly number?: string;
  /** With values, if the caller may see them */
  readonly differences: readonly FeedDifference[];
  /** The export's image at a counter, if it differs and the caller may see its pages */
  readonly newScan?: {
    readonly id: string;
    readonly pages: number;
  };
  readonly obstacle?: FeedObstacle;
  /** Set if a birth's parent differs: whether the register's rules let it be accepted as an adoption */
  readonly adoption?: "possible" | "unapproved";
  readonly decided?: {
    readonly who: string;
    readonly reason: string;
    /** ISO 8601 */
    readonly time: string;
  };
}

/** What has become of an export's records */
export interface FeedCounts {
  readonly added: number;
  readonly corrected: number;
  readonly unchanged: number;
  readonly refused: number;
  /** Differences that wait for a person */
  readonly alarming: number;
  /** Differences that a person has rejected before */
  readonly rejected: number;
  /** Rows of an older export that later versions have replaced */
  readonly outdated: number;
}

/** One way in which an export differs from a record */
export interface FeedDifference {
  /** `record`: its values differ, and cannot be compared one by one */
  readonly part: "field" | "entry" | "holder" | "parcel" | "reference" | "state" | "file" | "record";
  /** The field, or the kind of entry */
  readonly name?: string;
  readonly before?: string;
  readonly after?: string;
}

/** A record of a night that was not just unchanged */
export interface FeedLine {
  readonly outcome: "added" | "corrected" | "refused" | "alarming" | "rejected" | "outdated";
  /** Absent if the row has none, or the caller may not know it */
  readonly number?: string;
  /** The parts that differ, such as `field kind` */
  readonly changed?: readonly string[];
  readonly refusal?: FeedRefusal;
  /** An id of 32 hexadecimal digits */
  readonly alarm?: string;
}

/** One export, and what has become of it */
export interface FeedNight {
  /** An id of 32 hexadecimal digits */
  readonly id: string;
  /** The name of the export's folder */
  readonly name: string;
  /** `older`: a later export was taken before, so this one changes no record */
  readonly state: "running" | "taken" | "older" | "unreadable";
  /** When its tables were written. ISO 8601 */
  readonly exportedAt: string;
  /** ISO 8601 */
  readonly startedAt: string;
  /** ISO 8601 */
  readonly endedAt?: string;
  readonly counts: FeedCounts;
  readonly missingColumn?: {
    readonly file: string;
    readonly column: string;
  };
  readonly unreadableTable?: {
    readonly file: string;
    readonly code: "xml" | "other_kind" | "sheet" | "too_large" | "damaged";
  };
}

/** A night with its lists */
export interface FeedNightReport {
  readonly night: FeedNight;
  /** The first 1,000 of each outcome. Absent while it runs, or if they are lost */
  readonly lines?: readonly FeedLine[];
}

/** Why an alarm cannot be accepted now */
export interface FeedObstacle {
  /** Somebody has `signed` a step since; values were `erased` or shielded; an application is `pending`; the `rules` do not allow the change; the feed has changed the record since (`outdated`); the alarm's details are `lost` */
  readonly code: "signed" | "erased" | "pending" | "rules" | "outdated" | "lost";
}

/** A row, an export, a folder or an archive that was not taken */
export interface FeedOpenRefusal {
  /** An id of 32 hexadecimal digits */
  readonly id: string;
  /** The last night that had it */
  readonly night: string;
  /** The name of its export */
  readonly name: string;
  /** ISO 8601 */
  readonly since: string;
  /** How many it stands for */
  readonly count: number;
  /** Absent if the row has none, or the caller may not know it */
  readonly number?: string;
  readonly refusal?: FeedRefusal;
  /** The row is kept, and is taken once its file comes */
  readonly awaitsFile?: boolean;
  /** Set unless it is a row. `unlisted`: rows beyond the first 10,000. `lost`: the stored list is gone. `export_lost`: a restore may have lost the exports since its backup */
  readonly problem?: "export_unreadable" | "export_unfinished" | "export_incomplete" | "export_merged" | "export_lost" | "folder_unreadable" | "archive_damaged" | "archive_ambiguous" | "archive_unsupported" | "archive_limit" | "archive_unused" | "unlisted" | "lost";
  /** The table, folder or archive that the problem is about */
  readonly file?: string;
}

/** How far a notary is with a feed's export */
export interface FeedProgress {
  /** It reads the export, then takes the new records, and last makes corrections and raises alarms */
  readonly phase: "reading" | "taking" | "finishing";
  /** How many records it has read, or taken */
  readonly done: number;
  /** While `taking`: the records that may need a change */
  readonly total?: number;
  /** An estimate for `taking` the rest. Absent while it is not known */
  readonly secondsLeft?: number;
}

/** Why a row was not taken. It quotes no value */
export interface FeedRefusal {
  readonly code: "width" | "quote" | "encoding" | "date" | "code" | "damaged" | "share" | "no_number" | "no_document" | "twice" | "not_record" | "holder" | "no_names" | "file_missing" | "file_unreadable" | "value" | "state" | "not_own" | "erased" | "rules";
  /** The table's position in the mapping, from 0 */
  readonly table?: number;
  /** The line in that table, from 1 */
  readonly row?: number;
  readonly column?: string;
  readonly field?: string;
  /** What the register's rules say, in English */
  readonly detail?: string;
}

/** A page of a feed's open refusals */
export interface FeedRefusalPage {
  readonly refusals: readonly FeedOpenRefusal[];
  /** How many are open in all */
  readonly count: number;
  /** Changes whenever the list does */
  readonly version: string;
}

/** Where a feed's exports come from, and how they are read */
export interface FeedSettings {
  /** Where its records go: the register of its name, or the vault's cases */
  readonly target: "register" | "cases";
  /** What the public gets of the register. `proofs` (recommended): whoever has a file can check it, and nothing can be searched or downloaded. `records`: what the register's own rules show. If it is absent, a public register changes to `proofs` */
  readonly publishes?: "proofs" | "records";
  /** The name of a folder in the notary's folder for feeds: letters, digits, hyphens and underscores */
  readonly folder?: string;
  /** The id of the token that may send exports */
  readonly sender?: string;
  /** After how many hours an export is missing. Default 36 */
  readonly overdueHours?: number;
  /** Whether each export has the files of all its rows, so that a missing one is an alarm */
  readonly repeatsFiles?: boolean;
  /** The tables and their columns (docs/format/feed.md) */
  readonly mapping: unknown;
}

/** A feed */
export interface FeedState {
  readonly name: string;
  readonly settings?: FeedSettings;
  /** Settings that are not approved yet. Until then, `settings` apply, if there are any */
  readonly proposed?: {
    readonly settings: FeedSettings;
    readonly ledgerWait?: LedgerWait;
    /** The change of the register's rules; absent if it has lapsed. For cases, the settings' hash */
    readonly proposal?: string;
  };
  /** What the public gets of the register, by the rules in force. Absent for cases */
  readonly publication?: {
    /** `images` includes the records */
    readonly shows: "nothing" | "proofs" | "records" | "images";
    /** The settings do not say, or the rules contradict them */
    readonly needsChoice: boolean;
  };
  /** For a register with a counter. `closed`: it gives out no numbers, since they may be the followed system's. `unused`: its numbers are its own, and it has given out none this year or last */
  readonly counter?: "open" | "unused" | "closed";
  readonly lastNight?: FeedNight;
  readonly progress?: FeedProgress;
  /** If an export is late: when its oldest table was written */
  readonly overdueSince?: string;
  readonly openAlarms: number;
  /** The rows, exports, folders and archives that are neither taken nor dismissed */
  readonly openRefusals?: number;
  /** The first folders and archives whose files the feed does not see */
  readonly unread?: readonly {
    readonly path: string;
    readonly code: "folder_unreadable" | "archive_damaged" | "archive_ambiguous" | "archive_unsupported" | "archive_limit" | "archive_unused";
    /** It is among the open refusals, where it can be dismissed */
    readonly isListed: boolean;
  }[];
  /** The records whose rejected changes are still exported */
  readonly rejectedRecords?: number;
  /** The records of accepted groups that wait for an export that has them */
  readonly awaitedRecords?: number;
  /** An export that is not complete, as this notary has last seen it */
  readonly waiting?: {
    readonly name: string;
    /** `failed`: an error has cut it off, or has kept the notary from looking */
    readonly code: "no_folder" | "no_table" | "no_done_file" | "changing" | "failed";
    readonly file?: string;
  };
}

/** Corrections in a set */
export interface FiledCorrections {
  /** In a dry run, those that would be filed */
  readonly filed: number;
  /** Filed earlier, and not decided yet */
  readonly pending: number;
  /** For the corrections of a whole import: the first application of their set */
  readonly set?: number;
}

/** A record that a search found */
export interface FoundRecord {
  readonly number: string;
  readonly state: string;
  readonly parcels: readonly RegisterParcel[];
  /** Its names, place and date, as far as the caller may see them */
  readonly about?: readonly string[];
  /** An instrument's lines of the index, as far as the caller may see them */
  readonly lines?: readonly {
    readonly role: string;
    readonly name: string;
  }[];
  /** The names and values that match, the closest first */
  readonly matches?: readonly {
    readonly name: string;
    readonly role: string;
    /** The record no longer has it */
    readonly isFormer?: boolean;
  }[];
  /** How the closest name or value matches: exactly, in another spelling, by initials or a middle name, by some of its words, or by their beginnings */
  readonly matchedBy?: "exact" | "spelling" | "initials" | "words" | "beginning";
  /** Its field `kind` */
  readonly kind?: string;
  /** The day in its field `recorded` */
  readonly day?: string;
  /** The recorded order by which a court has struck it */
  readonly voidedBy?: string;
  /** It was recorded in error */
  readonly isCanceled?: boolean;
  readonly laterInstruments?: readonly LaterInstrument[];
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** Its kind is for entitled persons only, so the caller finds it only by its number */
  readonly isRestricted?: boolean;
  /** Only in the list of records that await the office */
  readonly awaits?: {
    /** The office applies for one of these */
    readonly steps: readonly string[];
    /** The entry that those steps answer */
    readonly request?: {
      readonly kind: string;
      /** The application that added the entry */
      readonly application: number;
      /** What its applicant wrote, if the caller may read it */
      readonly text?: string;
    };
  };
}

/** What a scan found, one group of it, or that a guard has stopped reporting */
export interface GuardAlarm {
  /** The index of the alarm's own entry in the log */
  readonly id: number;
  /** ISO 8601, by the notary's clock */
  readonly time: string;
  /** The index of the scan's statement in the log */
  readonly entry: number;
  /** The scan's number, if it was reported */
  readonly scan?: number;
  readonly findings: readonly GuardFinding[];
  readonly acknowledged?: {
    readonly who: string;
    readonly reason: string;
    /** ISO 8601, by the notary's clock */
    readonly time: string;
    readonly entry: number;
  };
}

/** The changes that one day's scans found */
export interface GuardDay {
  /** In UTC, e.g. 2026-11-22 */
  readonly day: string;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
}

/** Findings of one kind in one table */
export interface GuardFinding {
  /** A code of docs/format/guard.md, or the notary's own: silent, unreported */
  readonly reason: string;
  /** Absent if it concerns the whole guard */
  readonly table?: string;
  readonly columns: readonly string[];
  /** How many changes of rows it concerns */
  readonly rows: number;
  /** Names and types from the catalogue, such as policy liens */
  readonly detail?: string;
  /** For a group of like changes */
  readonly kind?: "added" | "changed" | "removed";
  /** Whether it has few rows, beside many like changes in its table */
  readonly isOdd?: boolean;
  /** If it sums up findings that a limit left out: how many */
  readonly more?: number;
}

/** The documents of a registered scan, exactly as they were hashed. They have no key and no value of a row */
export interface GuardReport {
  /** The index of the scan's statement in the log */
  readonly entry: number;
  readonly scan: string;
  readonly report: string;
}

/** A reported scan. A first scan counts no row as added */
export interface GuardScan {
  readonly number: number;
  readonly kind: "scan" | "stream";
  /** The index of the scan's statement in the log */
  readonly entry: number;
  /** ISO 8601, by the notary's clock */
  readonly time: string;
  readonly rows: number;
  /** Seconds by which the source was behind, as an export or a replica may be */
  readonly age?: number;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
}

/** A guard that has reported to this notary */
export interface GuardState {
  readonly name: string;
  /** Who signs its scans */
  readonly issuer: string;
  /** Seconds between its scans; without them no silence is noticed */
  readonly every?: number;
  /** Whether a scan should have come by now */
  readonly isOverdue: boolean;
  /** Why it is not watching; the checks warn of each */
  readonly problems?: readonly ("unreported" | "unscheduled" | "no-rules" | "unreadable" | "overdue")[];
  /** How many tables its last scan could not read */
  readonly unreadableTables?: number;
  /** Present from its retirement until it scans again */
  readonly retired?: {
    readonly who: string;
    readonly reason: string;
    /** ISO 8601, by the notary's clock */
    readonly time: string;
    readonly entry: number;
  };
  /** Its newest scans in the log whose reports the notary lacks */
  readonly unreported: number;
  /** As of the last report */
  readonly tables: readonly {
    readonly name: string;
    readonly rows: number;
  }[];
  /** What the last report notes, which is no alarm */
  readonly notices: readonly GuardFinding[];
  /** The last 100, oldest first */
  readonly scans: readonly GuardScan[];
  /** The last 90 with a scan, oldest first */
  readonly days: readonly GuardDay[];
  /** How many alarms nobody has acknowledged */
  readonly openAlarms: number;
  /** 1,000 open ones, the unusual before batches and each oldest first; then the newest 50 acknowledged ones */
  readonly alarms: readonly GuardAlarm[];
}

/** A part of a page that the public copy lacks, in fractions of the page from its upper left corner */
export interface HiddenArea {
  readonly page: number;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** A clerk's word that the black areas cover all that is protected. `hidden`, if given, replaces the earlier areas */
export interface ImageRelease {
  /** The version of the record that the clerk has looked at */
  readonly version: number;
  readonly hidden?: readonly HiddenArea[];
}

/** What became of imported records */
export interface ImportAnswer {
  readonly imported: number;
  /** In the register already, and the same */
  readonly unchanged: number;
  /** In a dry run: how many of the imported records would be in force today */
  readonly inForce?: number;
  readonly corrections?: FiledCorrections;
  readonly refused: readonly {
    /** Its index among those that were sent */
    readonly at: number;
    readonly number: string;
    readonly reason: string;
    readonly why: string;
    /** The field whose value breaks its rule */
    readonly field?: string;
    /** date, time, future, number, choice or empty */
    readonly problem?: string;
    /** Why its correction is refused, as for a single one */
    readonly fault?: string;
    readonly details?: Readonly<Record<string, string | number>>;
  }[];
}

/** A request to cancel the records of an import */
export interface ImportCancellation {
  /** 1 to 512 characters, without NUL */
  readonly reason: string;
  /** The `set` of the previous answer */
  readonly with?: number;
  /** Counts the records without filing anything */
  readonly dryRun?: boolean;
  /** The `next` of the previous answer */
  readonly after?: string;
}

/** A correction of an instrument's index. A price or exemptions, if given, replace the earlier ones */
export interface IndexCorrection {
  /** The version of the record that is wrong */
  readonly version: number;
  /** Why */
  readonly note: string;
  /** The ids of the wrong entries */
  readonly ended?: readonly string[];
  /** The wrong references */
  readonly wrongRefers?: readonly string[];
  /** The recorded order by which a court has struck it. In `wrongRefers`, an order no longer counts */
  readonly voidedBy?: string;
  readonly lines?: readonly IndexLine[];
  /** By field, such as `kind` */
  readonly values?: Readonly<Record<string, string>>;
  /** The earlier instruments that it names */
  readonly refers?: readonly string[];
  /** Accepts numbers in `refers` that the index lacks */
  readonly refersOutside?: boolean;
  /** Refuses a number in `refers` whose instrument shares neither a party nor a parcel */
  readonly refersMustMatch?: boolean;
  /** Names and values that may be public, although they are like protected ones */
  readonly publicNames?: readonly string[];
  /** What a tax is charged on, in the currency's smallest unit */
  readonly price?: number;
  /** By their names in the table of fees */
  readonly exemptions?: readonly {
    readonly name: string;
    readonly reason: string;
  }[];
}

/** A name or a parcel under which an instrument is indexed */
export interface IndexLine {
  /** A kind of entry of the rules, such as `grantor` */
  readonly role: string;
  /** 1 to 512 characters, without NUL */
  readonly name: string;
  /** Only staff see the name */
  readonly isProtected?: boolean;
}

/** A step that gave an instrument a scan or a bill. What was erased is left out */
export interface InstrumentVersion {
  readonly version: number;
  /** The step's name */
  readonly name: string;
  /** As in RFC 3339 */
  readonly registeredAt: string;
  readonly clerk?: string;
  readonly note?: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly scan?: string;
  readonly pages?: readonly KeptPage[];
  readonly bill?: CounterBill;
}

/** The scans and bills that an instrument has had */
export interface InstrumentVersions {
  /** The profile's `fees` at the recording. Absent if the instrument's fee cannot be corrected */
  readonly fees?: Readonly<Record<string, unknown>>;
  readonly versions: readonly InstrumentVersion[];
}

/** A page of a scan that is recorded */
export interface KeptPage {
  readonly page: number;
  /** Quarter turns, clockwise */
  readonly turns: number;
}

/** The last number that a register gave out before it was restored */
export interface LastNumber {
  readonly register: string;
  /** Not needed if the number has it */
  readonly year?: string;
  /** Like 2026-000057, or 57. 0 if there was none */
  readonly lastNumber: string;
}

/** A run of numbers whose end a restore has lost */
export interface LastNumberQuestion {
  readonly register: string;
  /** A counter is asked for its last instrument */
  readonly kind: "instrument" | "application";
  /** For numbers that begin anew each year */
  readonly year?: string;
  /** The highest number that the copy or a proof shows */
  readonly known?: string;
  /** The number that would be given out now */
  readonly next: string;
  readonly isAnswered: boolean;
}

/** An instrument that refers to an earlier one. A hidden one is left out */
export interface LaterInstrument {
  readonly number: string;
  readonly kind?: string;
  readonly kindLabel?: {
    readonly en: string;
    readonly es: string;
  };
  /** The day of recording */
  readonly day?: string;
  readonly parties?: readonly {
    readonly role: string;
    readonly name: string;
  }[];
  /** The assignment or release that it refers to, if it does not name the instrument itself */
  readonly through?: string;
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
}

/** The members of a register's ledger that have yet to approve its rules and officers */
export interface LedgerWait {
  readonly members: readonly string[];
  /** How many of them must approve */
  readonly needed: number;
  /** What each of them runs */
  readonly command: string;
  /** All of that as a sentence, in English */
  readonly message: string;
}

/** A record that links to another */
export interface LinkingRecord {
  readonly register: string;
  readonly record: string;
  /** The kind of link */
  readonly kind: string;
  /** The linking record's field `kind` */
  readonly recordKind?: string;
}

/** Where this log took over from one that may have lost entries */
export interface LogGap {
  /** The entry that names the predecessor. Those before it were taken over. */
  readonly index: number;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly time: string;
  /** That log's origin */
  readonly predecessor?: string;
  /** At least this many were lost; absent if unknown */
  readonly missingEntries?: number;
  /** Whether the office has confirmed that it repeated the lost acts */
  readonly isRepeated: boolean;
}

/** Record numbers that a restore has lost. Some may have been recorded again since */
export interface LostNumbers {
  readonly first: string;
  readonly last: string;
  /** Each number is the pattern with a count of at least that many digits for `{application}` */
  readonly series: {
    readonly pattern: string;
    readonly digits: number;
    readonly from: number;
    readonly to: number;
  };
  /** The office knew its last number. Otherwise most of these were never used */
  readonly isExact: boolean;
  /** When the backup was made */
  readonly since: string;
  /** When the register went on */
  readonly until: string;
}

/** A confirmed address that gets alerts */
export interface MailSubscription {
  /** The address's first letter and its domain, such as `a***@example.org` */
  readonly hint: string;
}

/** A record on the index map */
export interface MappedRecord {
  readonly number: string;
  readonly state: string;
  /** A GeoJSON geometry (RFC 7946) */
  readonly outline?: unknown;
}

/** What a recording or photo holds, as ffmpeg reads it */
export interface MediaDescription {
  readonly kind: "video" | "audio" | "image";
  readonly tracks: readonly {
    readonly channel: number;
    readonly kind: "picture" | "sound" | "data";
    readonly codec: string;
    readonly isDecodable: boolean;
    /** Whether players choose it */
    readonly isDefault: boolean;
  }[];
  /** Whether browsers play all of the original, at the right times */
  readonly playsInBrowsers: boolean;
}

/** Why a file was not decoded or rendered */
export interface MediaFailure {
  readonly code: string;
  readonly message: string;
  /** Such as no_ffmpeg, format, damaged or too_large */
  readonly problem?: string;
}

/** An entry that was wrong, and what is right. Leave out what stays as it is */
export interface MistakeCorrection {
  /** The entry's number in the record's history */
  readonly application: number;
  /** 1 to 512 characters, without NUL */
  readonly reason: string;
  /** The entry should not have been made. Canceling the first entry cancels the record */
  readonly cancel?: boolean;
  /** By field. An empty value takes the field out */
  readonly fields?: Readonly<Record<string, string>>;
  /** By party */
  readonly names?: Readonly<Record<string, string>>;
  /** All holders */
  readonly holders?: readonly {
    /** One of the present holders */
    readonly party?: string;
    /** Somebody who is missing, and gets no key */
    readonly name?: string;
    readonly share: readonly [number, number];
    /** The same number for all members of a joint holding */
    readonly joint?: number;
  }[];
  /** All parcels */
  readonly parcels?: readonly RegisterParcel[];
  /** By id */
  readonly entries?: Readonly<Record<string, {
    /** It should not have been added */
    readonly cancel?: boolean;
    readonly amount?: number;
    readonly currency?: string;
    /** ISO 8601 */
    readonly until?: string;
    /** 1 to 512 characters, without NUL */
    readonly text?: string;
  }>>;
  /** SHA-256 of all the right documents. They replace the entry's. Add the files to the application */
  readonly documents?: readonly string[];
}

/** The names around a place in the alphabet */
export interface NameList {
  readonly before: readonly string[];
  /** Beginning with the name itself, if the register has it */
  readonly after: readonly string[];
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** A place in the alphabet */
export interface NameListQuery {
  /** A name, or its beginning */
  readonly from: string;
}

/** A party of one record who is known only by name */
export interface NamedParty {
  readonly record: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly party: string;
  readonly name: string;
  /** The name has exactly the words that were asked for, in any order */
  readonly sameName: boolean;
  /** The party holds a share */
  readonly holder: boolean;
  /** The kinds of the party's entries */
  readonly entries: readonly string[];
  readonly place?: string;
  /** An application on the record that is decided first */
  readonly pending?: number;
}

/** A new subscription to events */
export interface NewFollow {
  readonly id: string;
  /** The secret that signs the messages (Standard Webhooks 1.0) */
  readonly secret: string;
}

/** A scan to record, with its lines of the index */
export interface NewInstrument {
  /** 32 bytes, lower-case hexadecimal */
  readonly scan: string;
  /** Records a lost instrument again, as it was and without a fee */
  readonly lostTicket?: string;
  /** By field, such as `kind` */
  readonly values: Readonly<Record<string, string>>;
  readonly lines: readonly IndexLine[];
  /** The earlier instruments that it names */
  readonly refers?: readonly string[];
  /** Accepts numbers in `refers` that the index lacks */
  readonly refersOutside?: boolean;
  /** Refuses a number in `refers` whose instrument shares neither a party nor a parcel */
  readonly refersMustMatch?: boolean;
  /** The pages that stay; default: all. `hidden` is of these, as they are turned */
  readonly pages?: readonly KeptPage[];
  readonly hidden?: readonly HiddenArea[];
  /** Those of `values` that only staff see */
  readonly protectedFields?: readonly string[];
  /** Names and values that may be public, although they are like protected ones */
  readonly publicNames?: readonly string[];
  /** The public gets no image until a clerk releases it */
  readonly isWithheld?: boolean;
  /** What a tax is charged on, in the currency's smallest unit */
  readonly price?: number;
  /** By their names in the table of fees */
  readonly exemptions?: readonly {
    readonly name: string;
    readonly reason: string;
  }[];
  /** Nothing is recorded if the fees come to another total */
  readonly expectedTotal?: number;
}

/** A paper that is not recorded */
export interface NewRejection {
  /** 1 to 512 characters, without NUL */
  readonly reason: string;
  /** A random text, by which a repeated request is recognized */
  readonly request: string;
}

/** Which events to list; `after` and `before` are ids of events */
export interface NewsQuery {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly record?: string;
  readonly after?: number;
  readonly before?: number;
}

/** What staff write about an exhibit or a case. It is encrypted, and never reaches the log */
export interface Notes {
  readonly title?: string;
  readonly officer?: string;
  readonly notes?: string;
  /** As the office's own system has it */
  readonly category?: string;
  /** When it was recorded, according to the office's own system: ISO 8601, in UTC */
  readonly recorded?: string;
}

/** What tells objects apart in a list; it is private, and nothing of it is signed */
export interface ObjectLabel {
  readonly file?: {
    readonly name: string;
    /** Below the folder that a recorder watches */
    readonly folder?: string;
    /** ISO 8601, in UTC */
    readonly modifiedAt?: string | undefined;
    /** From a recorder: the sidecars that lay beside this recording, or the recordings beside this sidecar */
    readonly beside?: readonly {
      readonly name: string;
      readonly size: number;
      /** ISO 8601, in UTC */
      readonly modifiedAt?: string | undefined;
    }[];
  } | undefined;
  readonly preview?: {
    readonly seconds?: number | undefined;
    /** A JPEG picture, base64 */
    readonly thumbnail?: string | undefined;
  } | undefined;
  readonly notes?: Notes;
  readonly cases?: readonly string[];
}

/** An entry in the import and export format */
export interface OldEntry {
  /** mortgage, easement, …: charges in order of rank */
  readonly kind: string;
  /** 1 to 512 characters, without NUL */
  readonly name?: string;
  /** Thumbprint of the person's key; for an erased name, the party */
  readonly key?: string;
  /** In the smallest unit of the currency */
  readonly amount?: number;
  /** ISO 4217 */
  readonly currency?: string;
  /** ISO 8601 */
  readonly until?: string;
  readonly text?: string;
}

/** A holder in the import and export format */
export interface OldHolder {
  /** 1 to 512 characters, without NUL */
  readonly name?: string;
  /** Thumbprint of the person's key; for an erased name, the party */
  readonly key?: string;
  readonly share: readonly [number, number];
  /** Joint holders have the same number */
  readonly joint?: number;
}

/** A record in the import and export format */
export interface OldRecord {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly number: string;
  /** Only records in force are imported */
  readonly state?: string;
  readonly holders: readonly OldHolder[];
  readonly parcels?: readonly RegisterParcel[];
  readonly entries?: readonly OldEntry[];
  readonly fields?: Readonly<Record<string, string>>;
  /** The records that it refers to */
  readonly refers?: readonly string[];
}

/** What the holder of a court order's paper learns of the order */
export interface OrderStatus {
  /** Whether service is on record, and whether the court has changed the order since */
  readonly service: "none" | "served" | "served_before_change";
  /** The day of the last service */
  readonly servedOn?: string;
  /** The order's last day in force, as the court last set it */
  readonly lastDay?: string;
  /** The day of the last extension after this paper */
  readonly extendedOn?: string;
  /** The day of the last other change after this paper */
  readonly amendedOn?: string;
  /** The day of the last correction that this certified copy lacks */
  readonly correctedOn?: string;
  /** The day on which the court brought the order back, after it had ended */
  readonly reinstatedOn?: string;
  /** The day on which the order was stayed, vacated or closed */
  readonly endedOn?: string;
}

/** What a package would reveal, besides its files */
export interface PackagePreview {
  readonly case?: string;
  /** The cases that it could be made for */
  readonly cases: readonly string[];
  readonly exhibits: readonly {
    readonly id: string;
    readonly title: string;
    readonly officer?: string;
    /** It is an unredacted original: a redacted copy was made of the same content */
    readonly hasRedactedCopy?: boolean;
    /** The exhibit's file, and then its sidecars */
    readonly files?: readonly {
      /** As staff know it. A private name is not in the package */
      readonly name: string;
      readonly packageName: string;
    }[];
    /** The other names that its files, proofs and papers have. `original`: of a redacted copy */
    readonly names?: readonly {
      readonly kind: "file" | "record" | "signer" | "original" | "maker" | "reason";
      readonly text: string;
    }[];
    readonly events: readonly PreviewedEvent[];
  }[];
}

/** How many bytes of the exhibits have been checked */
export interface PackingProgress {
  readonly read: number;
  readonly size: number;
}

/** Another office that vouches for this one, or this one for it */
export interface Pairing {
  readonly id: string;
  readonly state: "invited" | "comparing" | "confirmed" | "active" | "ended" | "withdrawn";
  /** When it got that state, RFC 3339 */
  readonly since: string;
  /** Whether this office asks the other to cosign its log */
  readonly asksToCosign: boolean;
  /** Until it is accepted: the text for the other administrator */
  readonly invitation?: string;
  /** The name that the other office gives itself */
  readonly organization?: string;
  readonly url?: string;
  /** Whether the other office asks this one */
  readonly isAskedToCosign?: boolean;
  /** Until it is confirmed: the code to compare */
  readonly code?: string;
  readonly endedBy?: "us" | "them" | "renewal";
  /** What this office has found (docs/reference/witnesses.md#partner-findings) */
  readonly condition?: "working" | "waiting" | "silent" | "refuses" | "shorter" | "rewritten" | "successor" | "other-log" | "outdated" | "memory-lost";
  /** An error's own message */
  readonly problem?: string;
  /** At least this many entries that this office has cosigned are not in the other's log */
  readonly missingEntries?: number;
  /** How a former partner's log last compared with what this office has cosigned */
  readonly comparison?: "agrees" | "differs" | "unknown";
  /** Set if it has stopped cosigning */
  readonly witnessCondition?: "silent" | "refuses";
}

/** The office's pairings and open invitations */
export interface PairingList {
  /** The oldest first */
  readonly pairings: readonly Pairing[];
  /** Whether the notary knows its own address, which pairing needs */
  readonly hasAddress: boolean;
  /** Whether one more office may be asked to cosign */
  readonly canAskMore: boolean;
}

/** A registered step that has a paper among its documents */
export interface PaperStep {
  readonly register: string;
  readonly record: string;
  readonly application: number;
  readonly name: string;
  /** ISO 8601 */
  readonly registeredAt: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly day: string;
  readonly entryIndex: number;
  /** The registered step, base64url, whose SHA-256 is in that entry. Only if the caller may see all of it */
  readonly step?: string;
  /** The register gives the caller proofs only, so the record cannot be opened */
  readonly unpublished?: boolean;
  /** For a counter's scan: base64url, the salt of the hash that stands for it in the step */
  readonly salt?: string;
  /** The later step that ended its effect */
  readonly ended?: {
    readonly application: number;
    readonly name: string;
    /** ISO 8601 */
    readonly registeredAt: string;
    /** A day in the agency's time zone: 2026-12-31 */
    readonly day: string;
    readonly reason?: "revoked" | "replaced" | "expired" | "void" | "released" | "vacated" | "suspended" | "closed";
    /** The number under which the release or the court's order is recorded */
    readonly instrument?: string;
    /** Some of it is still in effect */
    readonly isPartly?: boolean;
  };
  readonly disputed?: RecordEnding;
  readonly laterInstruments?: readonly LaterInstrument[];
  /** Only a reader of `laterInstruments` can tell whether it holds. `incomplete` is set too */
  readonly isUnclear?: boolean;
  readonly order?: OrderStatus;
  /** For the key of an order's certified copy: the fields that it prints */
  readonly caption?: readonly {
    readonly name: string;
    readonly value: string;
  }[];
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** The document is not the order itself, but stays, ends, seals or serves it */
  readonly isAncillary?: boolean;
  /** The document was an order's, until a correction withdrew it */
  readonly wasOrder?: boolean;
  /** The order is not in force yet */
  readonly isPending?: boolean;
  /** The register cannot tell whether its effect has ended */
  readonly incomplete?: boolean;
}

/** What a recorder's index has on a record's land. An empty list proves nothing */
export interface ParcelIndex {
  readonly register: string;
  readonly title: {
    readonly en: string;
    readonly es: string;
  };
  readonly instruments: readonly ParcelInstrument[];
  /** A restore has lost some of its instruments */
  readonly hasLostNumbers?: boolean;
  /** The index is not public, so its instruments are left out */
  readonly isClosed?: boolean;
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
}

/** A public instrument that names a parcel */
export interface ParcelInstrument {
  readonly number: string;
  /** The parcel's number as the index has it */
  readonly parcel: string;
  readonly kind?: string;
  readonly kindLabel?: {
    readonly en: string;
    readonly es: string;
  };
  /** The day of recording */
  readonly day?: string;
  readonly standing: "recorded" | "released" | "void" | "canceled" | "unknown";
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** The number of the release, or of the court's order */
  readonly endedBy?: string;
  readonly laterInstruments?: readonly LaterInstrument[];
  readonly lastChange?: {
    readonly entryIndex: number;
    /** ISO 8601 */
    readonly at: string;
  };
}

/** A user who is signed in at the portal */
export interface PortalSession {
  /** Identifies the session; not a credential */
  readonly id: string;
  readonly name: string;
  readonly roles: readonly string[];
  /** Id of the OpenID provider, or `passkey`; absent for the one-time link */
  readonly provider?: string;
  /** True for the session that makes the request */
  readonly isOwn?: boolean;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly startedAt: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly seenAt: string;
}

/** A custody event. It has its texts only if the sender may read them */
export interface PreviewedEvent {
  readonly entryIndex: number;
  /** ISO 8601 */
  readonly time: string;
  /** undecided: it may be of another case, and is withheld unless `reveal` lists it */
  readonly state: "shown" | "undecided" | "withheld";
  readonly action?: string;
  readonly who?: string;
  readonly purpose?: string;
  readonly recipient?: string;
  readonly order?: string;
}

/** A class of records, with its least retention */
export interface RecordClass {
  readonly name: string;
  /** Seconds */
  readonly retention: number | "forever";
}

/** Why, when and by whom, as far as the caller may see that */
export interface RecordEnding {
  readonly reason: "revoked" | "replaced" | "expired" | "void" | "released" | "vacated" | "suspended" | "closed";
  /** ISO 8601 */
  readonly at?: string;
  /** The signer's name */
  readonly by?: string;
  /** The number under which the release or the court's order is recorded */
  readonly instrument?: string;
  /** The signer's own words */
  readonly note?: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly lastDay?: string;
  /** The agency recorded it in error */
  readonly isMistake?: boolean;
}

/** A related record */
export interface RecordLink {
  readonly kind: string;
  readonly record: string;
  /** Orders only: whether the freeze is in effect on that record */
  readonly frozen?: boolean;
  /** The application in that record's register to freeze or unfreeze it, which awaits a court of that register */
  readonly application?: number;
}

/** The contract that must accept each step, and whether its copy of the record is current */
export interface RecordOnLedger {
  readonly chainId: number;
  readonly contract: string;
  /** absent: the record gets there with its next step or extract. ahead: the ledger has later steps */
  readonly state: "in force" | "absent" | "ahead" | "different" | "unreachable";
  /** In which the contract took this version, if the node still knows */
  readonly block?: number;
  /** The ledger's step that approvals of the next step build on */
  readonly made?: string;
  /** For your own contract: the ABI encoding of the contract's Record, in hexadecimal after 0x. Only while it is in force there */
  readonly encoded?: string;
}

/** What has become of a record */
export interface RecordStanding {
  readonly record: string;
  readonly ended?: RecordEnding;
  readonly disputed?: RecordEnding;
  /** The instruments that name it have changed, and extracts before this entry are replaced */
  readonly instrumentsChanged?: {
    readonly entryIndex: number;
    /** ISO 8601 */
    readonly at?: string;
    readonly instruments?: readonly ChangedInstrument[];
  };
  readonly laterInstruments?: readonly LaterInstrument[];
  /** Only a reader of `laterInstruments` can tell whether it holds. `incomplete` is set too */
  readonly isUnclear?: boolean;
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** It is not in force yet */
  readonly isPending?: boolean;
  /** It is not public, so it may have ended in a way that this does not tell */
  readonly isClosed?: boolean;
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** The caller's last rendering of an object */
export interface RedactionJob {
  readonly state: "none" | "running" | "done" | "failed" | "interrupted";
  /** From 0 to 1. Missing while others come first */
  readonly progress?: number;
  /** The id of the redacted copy */
  readonly release?: string;
  /** Sound before the first picture, which the copy lacks */
  readonly droppedSeconds?: number;
  /** Left out, since they cannot be decoded */
  readonly skippedChannels?: readonly number[];
  readonly error?: MediaFailure;
}

/** A charge, restriction or notice */
export interface RegisterEntry {
  readonly id: string;
  readonly kind: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly party?: string | undefined;
  readonly name?: string;
  /** What it is for; shown to those who see names */
  readonly text?: string;
  /** The lowest rank is paid first. Ranks can have gaps. */
  readonly rank?: number | undefined;
  /** Number of the underlying court order */
  readonly order?: string;
  /** In the smallest unit of the currency */
  readonly amount?: number | undefined;
  /** ISO 4217 */
  readonly currency?: string | undefined;
  /** ISO 8601 */
  readonly until?: string;
}

/** A holder of a record */
export interface RegisterHolder {
  /** For readers with a role that allows it */
  readonly name?: string;
  /** 1/2 */
  readonly share: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly party: string;
  readonly joint?: number;
}

/** What has become of an application; ids count up */
export interface RegisterNews {
  readonly id: number;
  readonly type: "lodged" | "registered" | "refused" | "recorded";
  readonly register: string;
  readonly record: string;
  readonly application: number;
  readonly step: string;
  /** The kind of change in plain words */
  readonly label: {
    readonly en: string;
    readonly es: string;
  };
  /** The land's address, if it is public */
  readonly place?: string;
  /** When the notice period ends */
  readonly objectUntil?: string;
  /** For the type `recorded`: the recorder's instrument, to which `application` and `step` belong */
  readonly document?: {
    readonly register: string;
    readonly number: string;
  };
  readonly reason?: string;
  /** ISO 8601 */
  readonly time: string;
  readonly link: string;
}

/** A parcel, with its `area` in whole square meters */
export interface RegisterParcel {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly number: string;
  readonly area?: number | undefined;
  /** The area as it was given, such as `5000 sq ft`. It must round to `area`, which you may leave out */
  readonly statedArea?: string | undefined;
}

/** How a register is presented */
export interface RegisterProfile {
  readonly register: string;
  /** 0 until an administrator has set one */
  readonly version: number;
  /** 32 bytes, lower-case hexadecimal */
  readonly hash: string;
  /** A profile (docs/format/register.md) */
  readonly text: string;
}

/** A record as it is now; names and values are there for those who may see them */
export interface RegisterRecord {
  readonly register: string;
  readonly number: string;
  readonly version: number;
  /** Extracts of this version or later are still current */
  readonly since: number;
  readonly state: string;
  /** The office's own system differs from the record, and an officer has yet to decide */
  readonly isUnderReview?: boolean;
  /** If `state` is expired: the state from which steps start */
  readonly expiredFrom?: string;
  readonly holders: readonly RegisterHolder[];
  readonly entries: readonly RegisterEntry[];
  readonly parcels: readonly RegisterParcel[];
  readonly fields: readonly {
    readonly name: string;
    /** 32 bytes, lower-case hexadecimal */
    readonly digest: string;
    readonly value?: string;
  }[];
  /** Related records: its predecessors, or those that an order freezes (land/4711) */
  readonly links?: readonly RecordLink[];
  /** The land's boundary: a GeoJSON geometry */
  readonly outline?: unknown;
  /** Pending applications, oldest first */
  readonly applications: readonly ApplicationSummary[];
  readonly steps: readonly RegisterStep[];
  /** 32 bytes, lower-case hexadecimal */
  readonly rules: string;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
  readonly decidedBy: string;
  readonly ledger?: RecordOnLedger;
}

/** A register's recovery key, and its announced recoveries */
export interface RegisterRecovery {
  readonly register: string;
  /** False on a ledger, while an approving office is vacant, and if a key file holds one */
  readonly needsKey: boolean;
  readonly key?: {
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    readonly signedBy: readonly string[];
    /** ISO 8601 */
    readonly signedAt: string;
  };
  /** The next key's `previousKey`. It may have lapsed */
  readonly newestKey?: string;
  readonly proposedKeys: readonly {
    /** 32 bytes, lower-case hexadecimal */
    readonly party: string;
    readonly signedBy: readonly string[];
    /** ISO 8601 */
    readonly signedAt: string;
  }[];
  readonly announcements: readonly {
    /** 32 bytes, lower-case hexadecimal */
    readonly id: string;
    readonly state: "announced" | "objected" | "unacknowledged" | "acknowledged";
    /** The names under which new passkeys come into office */
    readonly successors: readonly string[];
    /** The holders of whom no mail address was known */
    readonly unreached: readonly string[];
    /** ISO 8601 */
    readonly announcedAt: string;
    /** ISO 8601 */
    readonly takesEffectAt: string;
    /** ISO 8601 */
    readonly answeredAt?: string;
  }[];
}

/** The rule file in force */
export interface RegisterRules {
  readonly register: string;
  readonly version: number;
  /** 32 bytes, lower-case hexadecimal */
  readonly hash: string;
  /** The rule file (JSON); its SHA-256 is the hash */
  readonly text: string;
}

/** A registered step of a record, with the version that it made */
export interface RegisterStep {
  readonly version: number;
  readonly name: string;
  readonly application: number;
  /** ISO 8601 */
  readonly lodgedAt: string;
  /** ISO 8601 */
  readonly registeredAt: string;
  readonly entryIndex: number;
  /** SHA-256 of the supporting documents */
  readonly instruments: readonly string[];
  readonly changes?: readonly StepChange[];
  /** For a correction: the step that it corrects or cancels */
  readonly corrects?: {
    readonly application: number;
    readonly isCanceled: boolean;
    /** For the corrections of a whole import: the first application of their set */
    readonly set?: number;
  };
  /** The application that has canceled this step */
  readonly canceledBy?: number;
  /** Who acted for the parties without a key, and on what: a signed paper, a power of attorney */
  readonly represented?: {
    readonly ground: string;
    readonly office?: string;
    /** 32 bytes, lower-case hexadecimal */
    readonly party?: string;
  };
  /** Other records that it closed */
  readonly closed?: readonly string[];
  /** Successors of the closed records */
  readonly opened?: readonly string[];
}

/** A register */
export interface RegisterSummary {
  readonly name: string;
  readonly title: string;
  readonly records: number;
  /** The number of records is not shown to the caller, and `records` is 0 */
  readonly uncounted?: boolean;
  /** SHA-256 of the rule file in force, which new steps must name */
  readonly rules: string;
  readonly steps: readonly string[];
  readonly offices: readonly string[];
  readonly decidedBy: string;
  /** Whether the notary sends alerts by mail */
  readonly mailsAlerts?: boolean;
}

/** A register that comes with Attestry, to start one from */
export interface RegisterTemplate {
  readonly name: string;
  /** A rule file (docs/format/register.md) */
  readonly rules: string;
  /** A profile (docs/format/register.md) */
  readonly profile: string;
  /** Today's name, if this is a former one. Offer only that. */
  readonly renamedTo?: string;
}

/** A value that a hash in a step stands for; `salt` has 16 bytes, base64url */
export interface RegisterValue {
  readonly salt: string;
  readonly field: string;
  readonly value: string;
}

/** A stored scan that takes the place of an instrument's image. The earlier black areas do not apply to it */
export interface Rescan {
  /** The version of the record that the clerk has looked at */
  readonly version: number;
  /** Why */
  readonly note: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly scan: string;
  /** The pages that stay; default: all. `hidden` is of these, as they are turned */
  readonly pages?: readonly KeptPage[];
  readonly hidden?: readonly HiddenArea[];
  /** The public gets no image until a clerk releases it */
  readonly isWithheld?: boolean;
}

/** Whether the log can go on under its name */
export interface RestoreDecision {
  /** Why a successor must begin */
  readonly finding: "unknown" | "missing";
  /** At least this many, if that is known */
  readonly missingEntries?: number;
  readonly sightings: readonly {
    readonly kind: "witness" | "partner" | "ledger";
    readonly name: string;
    /** The entries that it has seen; absent without an answer */
    readonly treeSize?: number;
  }[];
  /** The entries that this copy has */
  readonly treeSize: number;
  /** Why no successor can begin now */
  readonly obstacle?: "serve-only" | "moved" | "other-notaries" | "database-rights";
  /** Why the last attempt to begin one failed */
  readonly problem?: string;
}

/** What an administrator must confirm after a restore */
export interface RestoreReview {
  /** As in the status */
  readonly closed?: "behind" | "restored" | "acts-to-repeat";
  /** What was done after this time must be repeated */
  readonly backupTime?: string;
  /** The `backupTime` of the last confirmed restore */
  readonly confirmedBackupTime?: string;
  /** Why a restored copy uses no backup, partner, ledger or mail. waiting: the old notary has not been silent for long enough. unknown: its backup cannot be read. rehearsal: it has run since the restore. With replaced, another copy has taken over this notary's backup. */
  readonly takeover?: "waiting" | "unknown" | "rehearsal" | "replaced";
  /** Present until the takeover, if the configured backup has entries that this copy lacks */
  readonly newerBackup?: {
    readonly location: string;
    /** At least this many */
    readonly missingEntries: number;
    /** Of the backup's newest state, in ISO 8601 */
    readonly time: string;
  };
  readonly decision?: RestoreDecision;
  readonly gap?: LogGap;
  /** The offices that must pair again after a restore or with a successor */
  readonly partners?: readonly string[];
  /** Empty unless `closed` is restored */
  readonly grants: readonly RestoredGrant[];
  /** Stored files that are known to have been erased since */
  readonly erasedFiles: readonly {
    readonly id: string;
    readonly subject?: string;
  }[];
  /** Records in which something is known to have been erased or shielded since */
  readonly erasedValues: readonly {
    readonly register: string;
    readonly record: string;
  }[];
}

/** Somebody or something that a confirmation lets in again */
export interface RestoredGrant {
  /** A person may be only invited. Tokens include certificates and devices. A link is a disclosure's. */
  readonly kind: "person" | "token" | "issuer" | "link";
  readonly id: string;
  /** For a link, its recipient */
  readonly name: string;
  readonly roles: readonly string[];
  /** ISO 8601 */
  readonly since: string;
}

/** Has no proposal when what was asked for is in force already */
export interface RulesChange {
  readonly inForce: RegisterRules;
  readonly proposal?: RulesProposal;
}

/** The next version of a rule file; the office holders sign its `id` before `until` */
export interface RulesProposal {
  /** 32 bytes, lower-case hexadecimal */
  readonly id: string;
  readonly version: number;
  readonly text: string;
  readonly changes: readonly string[];
  readonly approvedBy: readonly string[];
  /** The officers' signatures, once only the ledger's members have yet to approve */
  readonly approvals?: readonly {
    readonly key: string;
    readonly signature: string;
    readonly authenticator?: string;
    readonly client?: string;
  }[];
  readonly missing: readonly {
    readonly as: string;
  }[];
  readonly ledgerWait?: LedgerWait;
  /** ISO 8601 */
  readonly proposedAt: string;
  /** ISO 8601 */
  readonly until: string;
}

/** The new rules of a register's template, with the office's own changes kept */
export interface RulesUpdate {
  /** In plain words */
  readonly changes: readonly {
    readonly en: string;
    readonly es: string;
  }[];
  /** The paths in the rule file where the office's own change stays in place of the template's */
  readonly kept: readonly (readonly string[])[];
  /** The next rule file. Absent if the office's own changes contradict the new rules. */
  readonly text?: string;
  /** The profile that will apply with those rules */
  readonly profile?: string;
}

/** A scan that the counter has stored */
export interface ScanAnswer {
  /** 32 bytes, lower-case hexadecimal */
  readonly scan: string;
  readonly pages: number;
  /** The instrument that it is recorded as already */
  readonly number?: string;
  /** The PDF holds something that its pages do not show. Copies leave it out. */
  readonly hasUnseenContent?: boolean;
  /** The file is the stamped copy of an instrument that a restore has lost */
  readonly lost?: {
    readonly number: string;
    /** ISO 8601, in the agency's time */
    readonly recorded: string;
    /** Its image was not wholly public, and will be withheld */
    readonly isWithheld: boolean;
    /** For `lostTicket` */
    readonly ticket: string;
  };
}

/** Narrows a search. The days are those of a record's field `recorded`, or else of its steps */
export interface SearchFilter {
  /** `holder`, a kind of entry, or a searchable field */
  readonly role?: string;
  /** The name of a step, or a value of the field `kind` */
  readonly kind?: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly from?: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly to?: string;
  /** How many records; default: 50 */
  readonly most?: number;
}

/** Applications with their records; the last page has no `next` */
export interface SetPage {
  readonly applications: readonly ApplicationState[];
  readonly records: readonly RegisterRecord[];
  readonly next?: number;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** What the public no longer sees of an instrument. `hidden`, if given, replaces the earlier areas */
export interface Shielding {
  /** The version of the record that the clerk has looked at */
  readonly version: number;
  /** Further protected names, or values of typed fields */
  readonly names?: readonly string[];
  readonly hidden?: readonly HiddenArea[];
  /** The public gets no image until a clerk releases it */
  readonly isWithheld?: boolean;
  /** The person's other instruments, each with the names as it spells them */
  readonly others?: readonly {
    /** A record's number: 1 to 128 characters, without NUL */
    readonly number: string;
    readonly names: readonly string[];
  }[];
}

/** A link that works once; it is not shown again */
export interface StaffInvitation {
  readonly link: string;
  /** ISO 8601 */
  readonly expiresAt: string;
  readonly person: StaffMember;
}

/** A person who signs in with a passkey or through a provider */
export interface StaffMember {
  readonly id: string;
  readonly name: string;
  /** `expired`: no passkey, and no link that works */
  readonly state: "invited" | "expired" | "active" | "left";
  /** Such as "creator", "registrar:land" for one register, or "reader:2026-1187" for one case */
  readonly roles: readonly string[];
  /** The thumbprint of their passkey */
  readonly party?: string;
  /** The id of their OpenID provider. `roles` are then those of their last sign-in */
  readonly provider?: string;
  /** The names of those whose passkey was made with this person's link */
  readonly invitedPeople?: readonly string[];
  readonly offices: readonly StaffOffice[];
  /** The names of the tokens in `givenOut` */
  readonly tokens: readonly string[];
  /** What they have given out, and has not ended */
  readonly givenOut: readonly {
    /** Invitations and enrollment codes end with the person's right to invite */
    readonly kind: "token" | "certificate" | "disclosure-link" | "invitation" | "enrollment-code";
    readonly id: string;
    /** Empty for a disclosure link, unless the caller may export evidence */
    readonly name: string;
    /** ISO 8601 */
    readonly madeAt: string;
    /** Somebody else answers for it now, so no change of this person ends it */
    readonly isTakenOver?: boolean;
    /** When a token stops because a token that owns it expires */
    readonly ownerExpiresAt?: string;
    /** The roles that a token lacks until somebody takes it over */
    readonly lostRoles?: readonly string[];
  }[];
  /** The names of the enrolled keys that are withdrawn when they leave */
  readonly keys: readonly string[];
  /** ISO 8601 */
  readonly addedAt: string;
  /** ISO 8601 */
  readonly expiresAt?: string;
  /** ISO 8601 */
  readonly leftAt?: string;
}

/** An office that a person's present or former passkey holds, or is proposed for */
export interface StaffOffice {
  readonly register: string;
  readonly office: string;
  /** 32 bytes, lower-case hexadecimal */
  readonly party: string;
  /** `joining` and `leaving` await approval. `stale`: a former passkey holds it, and no removal is proposed */
  readonly state: "held" | "joining" | "leaving" | "stale";
  /** Whether no change of the register's offices can be approved without this key. Other holders count only if their passkeys work */
  readonly isNeeded: boolean;
  /** What replaces a needed passkey after it has ended: 7 days and the other holders, 7 days and the recovery key, 30 days of public notice, or nothing on a ledger. Absent if unknown */
  readonly recovery?: "holder" | "key" | "announcement" | "impossible";
}

/** The log's keys, size and health */
export interface StatusAnswer {
  readonly origin: string;
  readonly version: string;
  readonly verifierKeys: readonly string[];
  /** RFC 9679 thumbprint URI */
  readonly receiptKey: string;
  /** The signed changes of the log's keys, oldest first, base64 */
  readonly keyChanges?: readonly string[];
  /** The log's signed statement of the agency's name and the notary's own keys, base64 */
  readonly operator?: string;
  /** The agency's time zone, like America/Denver */
  readonly timeZone?: string;
  readonly treeSize: number;
  /** 32 bytes, lower-case hexadecimal */
  readonly rootHash: string;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly checkpointTime: string;
  /** Why this copy may lack entries of its log */
  readonly behind?: string;
  /** Why the notary serves only proofs and verdicts. With acts-to-repeat only its registers are closed, and only to the public. */
  readonly closed?: "behind" | "restored" | "acts-to-repeat";
  /** Why a restored copy uses no backup, partner, ledger or mail. waiting: the old notary has not been silent for long enough. unknown: its backup cannot be read. rehearsal: it has run since the restore. With replaced, another copy has taken over this notary's backup. */
  readonly takeover?: "waiting" | "unknown" | "rehearsal" | "replaced";
  /** While a restore is unconfirmed: the time of its backup */
  readonly backupTime?: string;
  /** Only while the office is open. seen: a proof has shown entries that its restore lost. unrepeated: it has begun a successor, and not confirmed that the lost acts were repeated. */
  readonly lostEntries?: "seen" | "unrepeated";
  /** One for each log that this one has succeeded */
  readonly gaps?: readonly LogGap[];
  readonly witnesses: readonly WitnessSummary[];
  /** C2SP verifier keys of former partners, whose cosignatures still count */
  readonly formerWitnessKeys?: readonly string[];
  /** Statements that wait to be registered */
  readonly queue: {
    readonly entries: number;
    readonly bytes: number;
  };
  readonly anchoring: {
    /** Why no ledger or authority is listed although some are configured */
    readonly problem?: string;
    readonly places: readonly AnchorTargetSummary[];
  };
  /** How many notaries are running on its database; absent without one */
  readonly notaries?: number;
  /** The notary of the database that runs the audits and other periodic work; absent while none does */
  readonly leader?: {
    readonly name: string;
    readonly isThisNotary: boolean;
  };
  /** Present while a guard has an alarm that nobody has acknowledged, or may have one */
  readonly guardAlarm?: boolean;
  /** Present while the notary's own backups fail */
  readonly backupAlarm?: boolean;
  /** Present while one of the notary's checks fails */
  readonly checkAlarm?: boolean;
  /** Present while mail or notices cannot be sent; only for those who are signed in */
  readonly noticeAlarm?: boolean;
  /** Present while stored data differs from the log, or the last audit has failed */
  readonly repairNeeded?: boolean;
  /** What needs repair; only for administrators and auditors */
  readonly alarms?: readonly Alarm[];
}

/** How the log did over time; a list has null for a step in which nothing happened */
export interface StatusHistory {
  readonly span: "hour" | "day" | "month";
  /** Seconds */
  readonly step: number;
  /** Start of the first step, ISO 8601; the last step is not over yet */
  readonly from: string;
  /** Tree size at the start of each step, and now */
  readonly sizes: readonly number[];
  /** How long registrations took, in milliseconds; nineteen of twenty were faster than `slow` */
  readonly latency: {
    readonly count: readonly number[];
    readonly median: readonly (number | null)[];
    readonly slow: readonly (number | null)[];
  };
  /** Seconds from the registration of each step's last entry to the anchor that covers it */
  readonly anchors: readonly {
    readonly place: string;
    readonly kind: "ledger" | "authority";
    readonly delay: readonly (number | null)[];
  }[];
}

/** One change that a step made. Names and values are there for those who may see them */
export interface StepChange {
  /** move: a share or a charge went from one to another. rekey: a party got a key, or a new one */
  readonly verb: "add" | "end" | "move" | "rekey" | "set";
  /** `holder`, `parcels`, the kind of entry, or the field's name */
  readonly role: string;
  /** Who gave it up */
  readonly from?: string;
  /** Who got it */
  readonly to?: string;
  /** 1/2 */
  readonly share?: string;
  /** In the smallest unit of the currency */
  readonly amount?: number;
  /** ISO 4217 */
  readonly currency?: string;
  /** The entry's text, or the beginning of the field's value */
  readonly text?: string;
  /** ISO 8601. When a correction replaced the entry, whose name only staff see since */
  readonly correctedAt?: string;
}

/** How many steps were registered, by period and kind */
export interface StepCounts {
  /** A day in the agency's time zone: 2026-12-31 */
  readonly from: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly to: string;
  readonly timeZone: string;
  /** At a counter: imported records, which `counts` leaves out */
  readonly imported?: number;
  readonly counts: readonly {
    /** 2026, 2026-12 or 2026-12-31 */
    readonly period: string;
    /** As in the day book */
    readonly kind: string;
    readonly count: number;
  }[];
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** Which days to count; default: today */
export interface StepCountsQuery {
  /** A day in the agency's time zone: 2026-12-31 */
  readonly from?: string;
  /** A day in the agency's time zone: 2026-12-31 */
  readonly to?: string;
  readonly per?: "day" | "month" | "year";
}

/** A file that is notarized and stored */
export interface StoredFile {
  /** The entry's number in the log */
  readonly entry: number;
  /** The proof file, in base64 */
  readonly proof: string;
  /** After a revocation or replacement: your other entries that it has ended, if any */
  readonly alsoEnded?: readonly number[];
  /** After a revocation or replacement: your entries of that content or record number that stay in force, if any */
  readonly stillInForce?: readonly number[];
  readonly object: VaultObject;
}

/** The caller's unfinished redaction of an object */
export interface StoredRedactionDraft {
  /** 0 before the first. When writing, the one to replace */
  readonly revision: number;
  /** In the editor's own form. Missing: there is none */
  readonly text?: string;
}

/** A ledger that a trust file leaves out */
export interface TrustOmission {
  readonly name: string;
  readonly reason: "own-chain" | "block-hash-only" | "unavailable" | "not-described";
}

/** The ledgers and authorities for a trust file, and who runs them */
export interface TrustSources {
  /** Entries of a trust file, one for each known set of a ledger's validators or members */
  readonly ledgers: readonly Readonly<Record<string, unknown>>[];
  /** The contracts of the registers that are on a ledger */
  readonly registers?: readonly {
    readonly register: string;
    readonly chainId: number;
    readonly contract: string;
  }[];
  readonly timeStampRoots: readonly string[];
  /** The organizations other than the agency */
  readonly runBy: readonly {
    readonly organization: string;
    readonly signers: readonly string[];
  }[];
  /** Where verifiers reach the notary, if it knows that */
  readonly address?: string;
  /** The logs that this one has succeeded, the oldest first */
  readonly predecessors?: readonly {
    readonly origin: string;
    readonly keyChanges: readonly string[];
  }[];
  readonly omissions: readonly TrustOmission[];
}

/** Parties without a key who have a name */
export interface UnidentifiedParties {
  readonly parties: readonly NamedParty[];
  /** There are more. Ask again once these have applications */
  readonly more?: boolean;
  /** The notary is still indexing, so records may be missing. Ask again shortly */
  readonly incomplete?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** An instrument that shows a sought name */
export interface UnshieldedInstrument {
  /** A record's number: 1 to 128 characters, without NUL */
  readonly number: string;
  readonly state: string;
  readonly kind?: string;
  readonly recorded?: string;
  readonly texts: readonly UnshieldedText[];
  /** Whether the register's rules allow it in this state */
  readonly canBeShielded: boolean;
}

/** The instruments that show a person's name */
export interface UnshieldedInstruments {
  readonly instruments: readonly UnshieldedInstrument[];
  /** False if there are too many to check, or if a record is damaged */
  readonly isComplete: boolean;
}

/** A line of an index, or a value that is like a sought name */
export interface UnshieldedText {
  readonly text: string;
  /** The kind of line */
  readonly role?: string;
  readonly field?: string;
  /** The sought names by which a search finds it */
  readonly like: readonly string[];
  /** Those of them that differ at most in spelling or initials */
  readonly sameAs: readonly string[];
}

/** The vault's keys */
export interface VaultKeys {
  /** The current key-encryption key */
  readonly key: string;
  /** Data keys that are still wrapped with another key: a rotation is unfinished */
  readonly pending: number;
  readonly rotation: {
    readonly state: "none" | "running" | "done" | "failed";
    readonly done: number;
    readonly total: number;
    /** A code of the error catalogue */
    readonly problem?: string;
  };
}

/** An object in the vault; `holds` names the orders that hold it */
export interface VaultObject {
  /** An id of 26 letters and digits */
  readonly id: string;
  /** whole, or erased: content and key are deleted, the rest remains */
  readonly state: "whole" | "erased";
  /** SHA-256, lower-case hexadecimal */
  readonly hash: string;
  readonly size: number;
  readonly subject: string;
  /** For staff only: the subject with the file's own name, which the log does not have */
  readonly privateName?: string;
  readonly contentType?: string;
  readonly recordClass: string;
  /** The statement that it was stored with */
  readonly entryIndex: number;
  /** ISO 8601 */
  readonly storedAt: string;
  /** ISO 8601 */
  readonly retainUntil?: string;
  readonly holds: readonly string[];
  /** Those of `holds` that are only on one of its cases, and are lifted there */
  readonly caseHolds?: readonly string[];
  /** ISO 8601 */
  readonly erasedAt?: string;
  /** A read has found the content damaged. It needs `attestry repair`. */
  readonly isDamaged?: boolean;
  /** The other objects of its exhibit. Holds, classes, cases and erasure cover them all */
  readonly parts?: readonly {
    /** An id of 26 letters and digits */
    readonly id: string;
    readonly subject: string;
    /** For staff only: the subject with the file's own name, which the log does not have */
    readonly privateName?: string;
    readonly role: "proof" | "sidecar";
  }[];
  /** It belongs to a register, and is kept as long as its records. `recordClass` has no effect */
  readonly paper?: {
    readonly records: readonly {
      readonly register: string;
      readonly number: string;
    }[];
    /** You may see its state, but not its content or its records */
    readonly isWithheld?: boolean;
  };
  /** The recording whose proof or sidecar this is */
  readonly partOf?: string;
  readonly cases?: readonly {
    readonly number: string;
    readonly isOpen: boolean;
  }[];
  /** The recording that this is a release of */
  readonly source?: string;
  /** Its redacted copies, newest first */
  readonly releases?: readonly string[];
  /** The newest redacted copy of `source`, if that is another */
  readonly newerCopy?: string;
  /** In the answer for one object: this content was redacted, here or in another object */
  readonly hasRedactedCopy?: boolean;
  /** With an erasure, a disposal or `withCopies`: the stored files that its erasure leaves, as far as you may see them. They have the same content, or are redacted copies or originals */
  readonly remaining?: {
    readonly copies: readonly {
      /** An id of 26 letters and digits */
      readonly id: string;
      readonly subject: string;
      /** For staff only: the subject with the file's own name, which the log does not have */
      readonly privateName?: string;
      readonly relation: "same" | "redacted" | "original";
    }[];
    /** False if damaged data may hide further copies */
    readonly isComplete: boolean;
  };
  /** Its disposal is approved, and it will be erased then */
  readonly disposalAt?: string;
  /** After an erasure: the storage keeps the ciphertext until its own policy ends */
  readonly keptByStorage?: true;
}

/** Whether extracts of one version of a record are still current */
export interface VersionStatus {
  /** unknown: the notary is behind its log or the register's ledger, or cannot reach that ledger */
  readonly standing: "current" | "outdated" | "revoked" | "expired" | "unknown";
  readonly since: readonly {
    readonly version: number;
    readonly name: string;
    /** ISO 8601 */
    readonly registeredAt: string;
  }[];
  /** The entry of the extract with those signed facts, if there is one */
  readonly entryIndex?: number;
  /** In base64: the claims that this entry hides, if it hides any */
  readonly opening?: string;
  /** That entry is a certificate that has not been replaced. Only a record in force gets one */
  readonly isCertificate?: boolean;
  /** Why the notary may lack entries of its log; the answer may then be out of date */
  readonly behind?: string;
}

/** A custody event that may be of another case, and is not in `events` */
export interface WithheldEvent {
  /** An id of 26 letters and digits */
  readonly objectId: string;
  readonly sequence: number;
  /** ISO 8601 */
  readonly time: string;
  /** The log's entry with `hash` */
  readonly entryIndex: number;
  /** SHA-256, lower-case hexadecimal */
  readonly hash: string;
}

/** A witness that the notary asks to cosign */
export interface WitnessSummary {
  readonly name: string;
  /** Who runs it, according to this office */
  readonly organization?: string;
  readonly url: string;
  readonly verifierKeys: readonly string[];
  /** Size of the last tree that it cosigned; 0 for none */
  readonly lastSize: number;
  /** ISO 8601, e.g. 2026-11-22T10:00:00Z */
  readonly lastTime?: string;
  readonly healthy: boolean;
  /** It is asked at its own pace, and no quorum counts it */
  readonly isOptional?: boolean;
  /** Why it is not healthy; VERIFY_CONSISTENCY: it has seen a different history of this log */
  readonly code?: string;
}

/** Chosen tracks as the renderer decodes them. It is no evidence */
export interface WorkingCopy {
  /** Its SHA-256, in hexadecimal */
  readonly digest: string;
  readonly contentType: string;
  /** What a recipe must have, if its times and boxes were set by this copy */
  readonly recipe: {
    readonly channels?: readonly number[];
    readonly isConverted?: boolean;
    readonly from?: number;
  };
  /** Sound before the first picture, which `dropsEarlySound` leaves out */
  readonly earlySeconds: number;
}

/** What an editor needs to step through a working copy */
export interface WorkingCopyIndex {
  /** Milliseconds */
  readonly frameTimes: readonly number[];
  /** From 0 to 255, twenty a second */
  readonly peaks: readonly number[];
}

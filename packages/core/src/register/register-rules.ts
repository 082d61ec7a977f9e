/**
 * A register's parsed rules: its states, its offices, the effects of its entries, and the requirements of each step.
 */

import type { FieldRule } from "./field-rules.ts";
import type { LedgerAddress } from "./ledger-address.ts";
import type { Hash, RegisterParty } from "./record-state.ts";
import type { ChangeVerb } from "./register-step.ts";
import type { Visibility } from "./visibility.ts";
import type { WrittenApproval } from "./written-approval.ts";

export interface Rules {
  /** SHA-256 of the file's text. Steps refer to the rules by this hash. */
  readonly hash: Hash;
  /** The hash that officials approve. It covers everything except `approvals`. */
  readonly draft: Hash;
  /** A hash of everything except who is in office, so that applications survive a change of staff. */
  readonly terms: Hash;
  /** A hash like `terms` that also leaves out `page` and `ledger`, which the notary sets. */
  readonly ownRules: Hash;
  /**
   * Derived from the other members. `recorder`: a county recorder's index of scanned documents. `court`: orders that are
   * served, expire and can be sealed. `general`: any other register, such as one of land or births.
   */
  readonly kind: "recorder" | "court" | "general";
  /** The register's name, as addresses have it. */
  readonly register: string;
  readonly version: number;
  readonly title: string;
  /**
   * The origin of the page where people approve with passkeys, such as "https://titles.example.gov". Passkeys are bound
   * to its host name.
   */
  readonly page: string | undefined;
  /** The ledger that must accept each step before it counts; undefined if the notary decides alone. */
  readonly ledger: LedgerAddress | undefined;
  readonly states: readonly string[];
  /** States in which a record has holders, whose shares add up to one. */
  readonly held: readonly string[];
  /** States in which every extract of the record has the status "revoked", whatever its version. */
  readonly revoked: readonly string[];
  /** States in which a record is in force. If there are none, `legalForceOf` derives them. */
  readonly valid: readonly string[];
  /** The field with a record's last day in force. A record without that field does not expire. */
  readonly expires: string | undefined;
  /** Working days to collect the approvals, unless a step sets its own. */
  readonly days: number;
  /** Non-working days besides Saturdays and Sundays: "2026-12-25". */
  readonly holidays: readonly string[];
  /** Who acts in which office, by the thumbprints of their keys. */
  readonly officials: Readonly<Record<string, readonly RegisterParty[]>>;
  /** The names that certificates print for officials, by their keys. They are public. */
  readonly names: Readonly<Record<RegisterParty, string>>;
  /**
   * Separation of duties: one person cannot fill two of these offices in a step, or any of them in a step that they
   * applied for.
   */
  readonly apart: readonly string[];
  /** The offices that must each approve the next version of the file. If empty, the administrator decides alone. */
  readonly amend: readonly Need[];
  /** Approvals of this version, by officials of the previous version. */
  readonly approvals: readonly WrittenApproval[];
  readonly entries: Readonly<Record<string, EntryRule>>;
  readonly steps: Readonly<Record<string, StepRule>>;
  /** The types and checks of fields, by name. Other fields are free text. */
  readonly fields: Readonly<Record<string, FieldRule>>;
  /** The form of the record numbers that the office assigns: "B-{year}-{application}". */
  readonly numbers: string;
  /** The register in which a court keeps its orders. Its steps can freeze this register's records. */
  readonly ordersFrom: string;
  /** Who sees what. A file without this member gets restrictive defaults. */
  readonly visibility: Visibility;
  /** By their kinds. */
  readonly certificates: Readonly<Record<string, CertificateRule>>;
}

export const certificateAudiences = ["staff", "signers", "parties", "anybody"] as const;

export interface CertificateRule {
  /** It is issued while one of these is the record's last step. If there are none, at any time. */
  readonly steps: readonly string[];
  /** The fields that it prints. */
  readonly fields: readonly string[];
  /** Whose names it prints: "holders", and kinds of entries. */
  readonly parties: readonly string[];
  /** Who gets it, besides staff who may see whole records: the step's signers, the record's parties, or anybody. */
  readonly for: (typeof certificateAudiences)[number];
}

/** The effects of one kind of entry. */
export interface EntryRule {
  /** Whether entries of this kind have a rank, and are paid in order of rank. */
  readonly ranked: boolean;
  /** The entry imposes a duty on the holders, so they must approve a new entry of this kind. */
  readonly burdens: boolean;
  /** Steps that the entry blocks; "all" for every step. */
  readonly stops: readonly string[] | "all";
  /** What unblocks a step: the entry holder's approval, or only a court order. Undefined: nothing does. */
  readonly unless: "holder" | "order" | undefined;
  /** Whether the entry's party must be the applicant who adds it. That person cannot later end it as an officer. */
  readonly own: boolean;
  /** Working days during which steps that do not benefit the entry's party must wait, unless they are urgent. */
  readonly reserves: number | undefined;
}

/**
 * Words in `needs` that stand for parties which the engine derives from the change. Any other word names an office, or
 * a kind of entry whose party must approve.
 */
export const derivedRoles = ["losers", "owner", "taker", "holder", "applicant", "order"] as const;

/** The extra checks that a step's rule can ask for in `checks`. */
export const stepCheckNames = ["survivors", "not joint", "leaves joint", "same owners", "by name", "assigns"] as const;
export type StepCheckName = (typeof stepCheckNames)[number];

/** One required approval, as a list of offices or party words. Any one of them is enough. */
export type Need = readonly string[];

export interface StepRule {
  /** The states in which the step is allowed; "none" for a record that does not exist yet. */
  readonly from: readonly string[];
  /** The record's state after the step; undefined if it does not change. */
  readonly to: string | undefined;
  /** The state of records that the step opens beside its own. */
  readonly opens: string | undefined;
  readonly needs: readonly Need[];
  /** The changes that the step may make: a verb ("move"), or a verb and its object ("add mortgage"). */
  readonly change: readonly string[];
  /** Working days to collect the approvals. */
  readonly days: number;
  /** Working days in which anybody may object before the step is registered. */
  readonly notice: number;
  /** The ground on which somebody may lose a right without approving: "death". */
  readonly ground: string | undefined;
  /** Whether the step requires a document. */
  readonly instrument: boolean;
  /** Whether the step has priority over earlier applications. */
  readonly urgent: boolean;
  /**
   * Whether `move` transfers all of a party's rights to another: when a named party gets a key, or a key is replaced.
   */
  readonly replaces: boolean;
  readonly checks: readonly StepCheckName[];
}

/**
 * Whether the step's rule allows this change, by listing the verb alone or the verb with its object. "set name" covers
 * each party's name. Setting the charges' ranks must be listed explicitly, as "set ranks".
 */
export function allows({ change }: StepRule, verb: ChangeVerb, target = ""): boolean {
  const [family = ""] = target.split(" ");
  return (
    (change.includes(verb) && target !== "ranks") ||
    change.includes(`${verb} ${target}`) ||
    change.includes(`${verb} ${family}`)
  );
}

/**
 * Whether the step may change a record's land. In an older rule file, "set parcels" can mean a field of that name, so
 * the step must also be one that may take a right away.
 */
export function allowsSettingParcels({ change, needs, ground }: StepRule): boolean {
  const hasConsent = needs.some((need) => need.every((role) => role === "losers" || role === "order"));
  return change.includes("set parcels") && (hasConsent || ground !== undefined);
}

/** Whether entries of that kind only block or delay steps. */
export function isBlockingKind({ entries }: Rules, kind: string): boolean {
  const { burdens, stops = [], reserves } = entries[kind] ?? {};
  return !burdens && (stops.length > 0 || reserves !== undefined);
}

/** Whether entries of that kind block the step of that name. */
export function blocksStep({ entries }: Rules, kind: string, stepName: string): boolean {
  const { stops = [] } = entries[kind] ?? {};
  return stops === "all" || stops.includes(stepName);
}

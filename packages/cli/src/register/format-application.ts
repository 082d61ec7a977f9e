/**
 * Describes an application for its signers. Parties appear with their keys, and with names if the reader may see them.
 */
import { decodeBase64Url } from "@attestry/core";
import type { ApplicationRequest, ApplicationState, RegisterRecord, RegisterValue } from "@attestry/core/client";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import {
  type Change,
  hashOfValue,
  isByName,
  isNameField,
  type Need,
  nameFieldOf,
  type RegisterParty,
  type Rules,
} from "@attestry/core/register";
import { formatAmount } from "./format-money.ts";

type MissingApproval = NonNullable<ApplicationState["missing"]>[number];

export interface ApplicationDescription {
  /** A line for each change. */
  readonly changes: readonly string[];
  /** The record's state once the step is registered, where that is not obvious. */
  readonly resultingState?: string;
  /** If nobody can give an approval that is needed from an office: why, and what to do. Otherwise empty. */
  readonly vacancyText?: string;
  /** The step that must follow, and who takes it. */
  readonly nextStep?: string;
  /** The command that writes the certificate which the step grants. */
  readonly certificateCommand?: string;
  /** Describes one missing approval: who has to give it, and why. */
  describeMissing(approval: MissingApproval): string;
  /** Whether the two missing approvals are alternatives, so that either is enough. */
  areAlternatives(approval: MissingApproval, otherApproval: MissingApproval | undefined): boolean;
}

/** For each role in a rule file, the phrase that explains why somebody has to approve. */
const approvalReasons: Readonly<Record<string, string>> = {
  losers: "who loses by it",
  taker: "who gains by it",
  owner: "who holds it",
  holder: "whose entry ends",
  applicant: "who applies for it",
};

function describeReason({ as: role, entry }: MissingApproval): string {
  return approvalReasons[role] ?? (entry === undefined ? role : `because of the ${role} ${entry}`);
}

const noKeyHint = "but has no key yet: withdraw this, have them identified, and apply again";

/** A line for each missing approver whom a list names, or who cannot approve. */
export function describeAwaitedApprovers(missing: readonly MissingApproval[]): string[] {
  return missing.flatMap((approval) => {
    const line = `awaits ${approval.name ?? "somebody"}, ${describeReason(approval)}`;
    if (approval.party !== undefined && isByName(approval.party)) return `${line}, ${noKeyHint}`;
    return approval.name === undefined ? [] : line;
  });
}

/**
 * @param values the values behind the change's hashes; one that does not match its hash is not shown
 * @param record the record's current state
 * @param requiredApprovals who must approve, according to the step's rule
 * @param barredOffices offices that the applicant holds, but in which the rules forbid approving one's own application
 */
export function formatApplication(
  change: readonly Change[],
  values: readonly RegisterValue[] = [],
  record?: Pick<RegisterRecord, "holders" | "entries"> | undefined,
  requiredApprovals: readonly Need[] = [],
  barredOffices: readonly string[] = [],
): ApplicationDescription {
  const { holders = [], entries = [] } = record ?? {};
  const valuesByHash = new Map(
    values.map(({ salt, field, value }) => [hashOfValue(decodeBase64Url(salt), field, value), value]),
  );
  const digestsByField = new Map(
    change.flatMap((operation) =>
      operation.verb === "set" && operation.field ? [[operation.field, operation.digest]] : [],
    ),
  );
  const roleOf = (party: RegisterParty): string => {
    if (holders.some((holder) => holder.party === party)) return "the holder ";
    const entry = entries.find((candidate) => candidate.party === party);
    return entry === undefined ? "" : `the ${entry.kind}'s holder `;
  };
  const describeParty = (
    party: RegisterParty,
    knownName = valuesByHash.get(digestsByField.get(nameFieldOf(party)) ?? ""),
  ): string => {
    const name =
      knownName ??
      valuesByHash.get(party) ??
      [...holders, ...entries].find((candidate) => candidate.party === party)?.name;
    return name === undefined ? `${roleOf(party)}${party}` : `${name} (${party.slice(0, 16)}…)`;
  };

  function describeEntry(id: string): string {
    const entry = entries.find((candidate) => candidate.id === id);
    const holderSuffix = entry?.party === undefined ? "" : ` of ${describeParty(entry.party)}`;
    return `${entry === undefined ? "entry" : `the ${entry.kind}`} ${id}${holderSuffix}`;
  }

  function describeChange(operation: Change): string {
    switch (operation.verb) {
      case "move":
        if (
          holders.length > 0 &&
          !holders.some(({ party }) => party === operation.from.party) &&
          entries.some(({ party }) => party === operation.from.party)
        )
          return `gives the entries of ${describeParty(operation.from.party)} to the key ${describeParty(operation.to.party)}`;
        return `moves ${operation.share.join("/")} from ${describeParty(operation.from.party)} to ${describeParty(operation.to.party)}`;
      case "add": {
        if (operation.kind === "entitled" && operation.party !== undefined)
          return `entitles ${describeParty(operation.party, valuesByHash.get(operation.digest ?? ""))} to certificates`;
        const amount =
          operation.amount === undefined ? "" : ` of ${formatAmount({ ...operation, amount: operation.amount })}`;
        return `adds ${/^[aeiou]/.test(operation.kind) ? "an" : "a"} ${operation.kind}${amount}${operation.party ? ` for ${describeParty(operation.party, valuesByHash.get(operation.digest ?? ""))}` : ""}`;
      }
      case "end":
        return `ends ${describeEntry(operation.entry)}`;
      case "set": {
        const text = valuesByHash.get(operation.digest ?? "");
        if (operation.field === undefined)
          return `changes the order of the charges to: ${(operation.ranks ?? []).map(describeEntry).join("; ")}`;
        return `sets ${isNameField(operation.field) ? "the name" : operation.field}${text === undefined ? "" : `: ${text.slice(0, 200)}`}`;
      }
      case "open": {
        const nameOf = (party: RegisterParty): string | undefined =>
          valuesByHash.get(operation.fields?.find(({ name }) => name === nameFieldOf(party))?.digest ?? "");
        return [
          `opens ${operation.record ?? "the record"}`,
          ...(operation.parcels ?? []).map(
            ({ number, area }) => `parcel ${number}${area === undefined ? "" : ` of ${area} m²`}`,
          ),
          ...operation.holders.map(
            ({ party, share }) => `${describeParty(party, nameOf(party))} holds ${share.join("/")}`,
          ),
        ].join("; ");
      }
      case "close":
        return `closes ${operation.record ?? "the record"}`;
      case "link":
        return `links it: ${operation.kind}${operation.record === undefined ? "" : ` ${operation.record}`}`;
    }
  }

  return {
    changes: change.map(describeChange),
    areAlternatives: ({ as: role }, otherApproval) =>
      otherApproval !== undefined &&
      role !== otherApproval.as &&
      requiredApprovals.some((need) => need.includes(role) && need.includes(otherApproval.as)),
    describeMissing(approval) {
      const { as: role, party } = approval;
      const reason = describeReason(approval);
      if (party !== undefined && isByName(party)) return `${describeParty(party)}, ${reason}, ${noKeyHint}`;
      if (party !== undefined) return `${describeParty(party)}, ${reason}`;
      if (barredOffices.includes(role))
        return `somebody else in office as ${role}: the applicant cannot also approve. If there is nobody else, withdraw this, and let a party apply`;
      return role === "order" ? "a court" : (approvalReasons[role] ?? `somebody in office as ${role}`);
    },
  };
}

const nameAccessNotices: Readonly<Record<NonNullable<ApplicationState["nameAccess"]>, string>> = {
  all: "The register has no name to show you for a key that is printed in full. Ask the applicant whose it is.",
  affected: "You see only the names of those whose rights change.",
  "after-owner":
    "The record's other names are shown once an owner has approved, so that nobody learns them by applying.",
  "after-official":
    "The record's other names are shown once another official who decides this, or an owner, has approved. To see them now, add --token-file with a registrar's token.",
  none: "The rules do not show you the names and values that the record has. To see them, add --token-file with a registrar's token, or ask a registrar to compare them.",
};

/**
 * Explains why some names are not shown to this reader. Empty if all names in the change are shown.
 * @param changes the lines that the reader is shown
 */
export function describeNameAccess(
  { nameAccess }: Pick<ApplicationState, "nameAccess">,
  changes: readonly string[],
): string[] {
  if (nameAccess === undefined) return ["Names are shown only to the application's parties."];
  const hasBareKey = changes.some((line) => /\b[0-9a-f]{64}\b/.test(line));
  return hasBareKey || nameAccess === "none" ? [nameAccessNotices[nameAccess]] : [];
}

export function describeRequest({ text, askedAt, answeredAt }: ApplicationRequest): string {
  const answerText = answeredAt === undefined ? "not answered yet" : `answered on ${formatZonedTime(answeredAt)}`;
  return `asked for more on ${formatZonedTime(askedAt)}${text && `: ${text}`} (${answerText})`;
}

/** Tells the user who takes the step that must follow, with the command. */
export function describeNextStep({ register, steps }: Rules, record: string, step: string): string {
  const offices = steps[step]?.needs.map((need) => need.join(" or ")).join(" and ");
  return `The office applies for the next step, and its ${offices} approves it: attestry register apply ${register} ${record} ${step} --key KEY.pem`;
}

/** Picks the fields that say which land or which child a record is about, each as "name: value". */
export function formatIdentifyingFields(
  fields: readonly { readonly name: string; readonly value?: string | undefined }[],
): string[] {
  return ["place", "address", "name", "date-of-birth", "place-of-birth", "sex", "mother", "father", "parent"].flatMap(
    (field) => {
      const value = fields.find(({ name }) => name === field)?.value;
      return value === undefined ? [] : `${field}: ${value}`;
    },
  );
}

import type { ApplicationRequest, ApplicationState, RegisterRecord, RegisterValue } from "@attestry/core/client";
import { quoteTerm, quoteText, readSignedValues } from "@attestry/core/internal/signing";
import { formatZonedTime } from "@attestry/core/internal/time-zone";
import {
  type Change,
  isByName,
  type Need,
  partiesIn,
  type RegisterParty,
  type Rules,
  writeMoney,
} from "@attestry/core/register";

type MissingApproval = NonNullable<ApplicationState["missing"]>[number];

export interface ApplicationDescription {
  /** What the record says of the parties and entries that the change names. */
  readonly notes: readonly string[];
  /** Whether the change names a party whose name is not shown. */
  readonly hasUnnamedParty: boolean;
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

const noKeyHint = "but has no key yet: withdraw this application, have them identified, and apply again";

/** A line for each missing approver whom a list names, or who cannot approve. */
export function describeAwaitedApprovers(missing: readonly MissingApproval[]): string[] {
  return missing.flatMap((approval) => {
    const line = `awaits ${approval.name ?? "someone"}, ${describeReason(approval)}`;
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
  const signed = readSignedValues(change, values);
  const roleOf = (party: RegisterParty): string => {
    if (holders.some((holder) => holder.party === party)) return "the holder ";
    const entry = entries.find((candidate) => candidate.party === party);
    return entry === undefined ? "" : `the ${entry.kind}'s holder `;
  };
  const recordedNameOf = (party: RegisterParty): string | undefined =>
    [...holders, ...entries].find((candidate) => candidate.party === party)?.name;
  const nameOf = (party: RegisterParty): string | undefined => signed.nameOf(party) ?? recordedNameOf(party);
  const describeParty = (party: RegisterParty): string => {
    const name = nameOf(party);
    return name === undefined ? `${roleOf(party)}${party}` : `${name} (${party.slice(0, 16)}…)`;
  };
  const entryIds = new Set(change.flatMap(entryIdsIn));
  const namedEntries = entries.filter(({ id }) => entryIds.has(id));
  const parties = [...new Set([...partiesIn(change), ...namedEntries.flatMap(({ party }) => party ?? [])])];
  const isNamedByEntry = (party: RegisterParty): boolean =>
    change.some((item) => item.verb === "add" && item.party === party && signed.find(item.digest)?.field === "name");
  const noteOnParty = (party: RegisterParty): string[] => {
    const name = recordedNameOf(party);
    const words = `${roleOf(party)}${name === undefined ? "" : quoteText(name)}`.trim();
    const movesOnlyEntries =
      holders.length > 0 &&
      !holders.some((holder) => holder.party === party) &&
      change.some((item) => item.verb === "move" && item.from.party === party);
    const remark = movesOnlyEntries ? ", who holds no share, so only their entries move" : "";
    return words === "" ? [] : [`${party.slice(0, 16)}… is ${words}${remark}`];
  };

  return {
    notes: [
      ...namedEntries.map(
        ({ id, kind, party, amount, currency }) =>
          `entry ${id} is the ${quoteTerm(kind)}${party === undefined ? "" : ` of ${party.slice(0, 16)}…`}${amount === undefined ? "" : `, for ${writeMoney({ amount, currency })}`}`,
      ),
      ...parties.flatMap(noteOnParty),
    ],
    hasUnnamedParty: parties.some((party) => nameOf(party) === undefined && !isNamedByEntry(party)),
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
        return `someone else in the position of ${role}: the applicant cannot also approve. If there is no one else, withdraw this, and let a party apply`;
      return role === "order" ? "a court" : (approvalReasons[role] ?? `someone in the position of ${role}`);
    },
  };
}

function entryIdsIn(change: Change): readonly string[] {
  if (change.verb === "end") return [change.entry];
  if (change.verb === "open") return change.entries ?? [];
  return change.verb === "set" ? (change.ranks ?? []) : [];
}

const nameAccessNotices: Readonly<Record<NonNullable<ApplicationState["nameAccess"]>, string>> = {
  all: "The register has no name to show you for one of these keys. Ask the applicant whose it is.",
  affected: "You see only the names of those whose rights change.",
  "after-owner":
    "The record's other names are shown once an owner has approved, so that no one learns them by applying.",
  "after-official":
    "The record's other names are shown once another official who decides this, or an owner, has approved. To see them now, add --token-file with a registrar's token.",
  none: "The rules do not show you the names and values that the record has. To see them, add --token-file with a registrar's token, or ask a registrar to compare them.",
};

/** Explains why some names are not shown to this reader. Empty if all names in the change are shown. */
export function describeNameAccess(
  { nameAccess }: Pick<ApplicationState, "nameAccess">,
  hasUnnamedParty: boolean,
): string[] {
  if (nameAccess === undefined) return ["Names are shown only to the application's parties."];
  return hasUnnamedParty || nameAccess === "none" ? [nameAccessNotices[nameAccess]] : [];
}

export function describeRequest({ text, askedAt, answeredAt }: ApplicationRequest): string {
  const answerText = answeredAt === undefined ? "not answered yet" : `answered on ${formatZonedTime(answeredAt)}`;
  return `asked for more on ${formatZonedTime(askedAt)}${text && `: ${text}`} (${answerText})`;
}

export function describePending({ application, name }: Pick<ApplicationState, "application" | "name">): string {
  return `pending application ${application} (${name})`;
}

/** Why an application needs its approvals again. @param history the steps of its record */
export function describeChangesSince({ reapproval }: ApplicationState, history: RegisterRecord["steps"]): string[] {
  if (reapproval === undefined) return [];

  const laterSteps = history.filter(({ version }) => version > reapproval.signedVersion);
  const changes = [
    ...(reapproval.hasNewRules ? ["new rules"] : []),
    ...laterSteps.map(({ name, application }) => `${name} (application ${application})`),
  ];
  return [`earlier approvals no longer count; changed since then: ${changes.join(", ") || "the record"}`];
}

/** Tells the user who takes the step that must follow, with the command. */
export function describeNextStep({ register, steps }: Rules, record: string, step: string): string {
  const offices = steps[step]?.needs.map((need) => need.join(" or ")).join(" and ");
  return `The agency applies for the next change, and its ${offices} approves it: attestry register apply ${register} ${record} ${step} --key KEY.pem --dry-run`;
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

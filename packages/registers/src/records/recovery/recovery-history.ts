/**
 * What a register's rule files and the logged actions say about recovering its offices
 * (docs/format/administration.md). The operator can log any action, so a statement counts only if its signature is
 * valid, and its signer was entitled at that point of the log. The notary and the audit read it by the same function.
 */
import { encodeHex, isAttestryError, sha256 } from "@attestry/core";
import { fallbackIf } from "@attestry/core/internal/fallback";
import {
  type RecoveryStatement,
  recoveryStatementHash,
  recoveryStatementKinds,
} from "@attestry/core/internal/recovery";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { secondsPerDay } from "@attestry/core/internal/units";
import {
  checkApprovals,
  type Hash,
  missingForAmendment,
  type RegisterParty,
  type Rules,
  readApproval,
  type WrittenApproval,
} from "@attestry/core/register";
import type { ActionName, RecordedAction } from "@attestry/notary/internal/access";

export interface LoggedRules {
  readonly rules: Rules;
  readonly entryIndex: number;
}

export interface RecoveryKey {
  readonly party: RegisterParty;
  /** Those who have signed the key. The first of them made it. */
  readonly signers: readonly RegisterParty[];
  /** Whole seconds of Unix time, as all times here. */
  readonly time: number;
}

export interface SignedAnswer {
  readonly name: string;
  readonly time: number;
  readonly entryIndex: number;
}

export interface Announcement {
  /** SHA-256 of its action's event. */
  readonly id: Hash;
  readonly time: number;
  readonly entryIndex: number;
  /** The rules in force when it was made. */
  readonly rules: Rules;
  /** As `describeAmendment` words them. */
  readonly changes: string;
  readonly successors: readonly string[];
  /** The names of the holders to whom no mail could be sent. */
  readonly unreached: readonly string[];
  /** By their keys, the names of those who may acknowledge it. */
  readonly acknowledgers: Map<RegisterParty, string>;
  /** The entry at which a restored copy was first reopened after it, if any. That copy may lack an objection. */
  readonly reopenedEntry: number | undefined;
  objection?: SignedAnswer;
  acknowledgment?: SignedAnswer;
}

export interface RecoveryHistory {
  readonly register: string;
  readonly files: readonly LoggedRules[];
  /** The recovery keys that had enough signatures, oldest first, each with the entry of its last signature. */
  readonly keys: (RecoveryKey & { readonly entryIndex: number })[];
  /** The recovery keys that still lack signatures, by their thumbprints. */
  readonly proposedKeys: Map<RegisterParty, RecoveryKey>;
  /** Every address that a holder has ever given. */
  readonly addresses: Map<RegisterParty, Set<string>>;
  /** The proposals that a recovery key has approved. */
  readonly keyApprovals: { readonly proposal: Hash; readonly party: RegisterParty }[];
  readonly announcements: Announcement[];
  /** Every passkey that a member of staff has made. */
  readonly staffPasskeys: Set<RegisterParty>;
  /** The actions `office-recovered`. */
  readonly completions: RecordedAction[];
}

export const actionByStatementKind: Readonly<
  Record<RecoveryStatement["kind"], Exclude<Extract<ActionName, `recovery-${string}`>, "recovery-announced">>
> = {
  address: "recovery-address-given",
  key: "recovery-key-signed",
  approval: "recovery-approved",
  objection: "recovery-objected",
  acknowledgment: "recovery-acknowledged",
};

/** Everybody in office, except the notary. */
export const holdersOf = ({ officials }: Rules): RegisterParty[] =>
  Object.entries(officials).flatMap(([office, parties]) => (office === "keeper" ? [] : parties));

/** The holders of the offices that approve changes. */
export const approversOf = ({ amend, officials }: Rules): RegisterParty[] => [
  ...new Set(amend.flat().flatMap((office) => officials[office] ?? [])),
];

/** Whether the holders' approval is needed for a change. Otherwise the administrator decides alone. */
export const isGoverned = (rules: Rules): boolean => !isQuorum(rules, []);

const isQuorum = (rules: Rules, signers: readonly RegisterParty[]): boolean =>
  missingForAmendment(rules, { ...rules, ownRules: "" }, signers).length === 0;

export const holderNameOf = ({ names }: Rules, party: RegisterParty): string => names[party] ?? party.slice(0, 8);

/**
 * The recovery key that counts under these rules. A key lapses once none of its signers is in office, so that those
 * who made it do not keep a way in. Ending their passkeys does not take them out of office.
 */
export function findKeyInForce(
  { keys }: RecoveryHistory,
  rules: Rules,
  beforeEntry: number = Number.POSITIVE_INFINITY,
): RecoveryKey | undefined {
  const key = keys.findLast(({ entryIndex }) => entryIndex < beforeEntry);
  return key?.signers.some((party) => approversOf(rules).includes(party)) ? key : undefined;
}

/** Whether the party's signature makes the statement count, after what the history has so far. */
export function maySign(
  history: RecoveryHistory,
  rules: Rules,
  { kind, about }: RecoveryStatement,
  party: RegisterParty,
): boolean {
  if (kind === "address") return holdersOf(rules).includes(party);
  if (kind === "approval") return findKeyInForce(history, rules)?.party === party;
  if (kind === "key") {
    const approvers = approversOf(rules);
    // A register's only approver has no fellow, so another member of staff seconds the key.
    const maySecond = approvers.length === 1 && history.proposedKeys.has(about) && history.staffPasskeys.has(party);
    return isGoverned(rules) && (approvers.includes(party) || maySecond);
  }
  const announcement = history.announcements.find(({ id }) => id === about);
  if (announcement === undefined) return false;
  const isCompleted = history.completions.some(({ facts }) => facts["announcement"] === about);
  if (kind === "objection") return !isCompleted && holdersOf(announcement.rules).includes(party);
  return isCompleted && announcement.acknowledgers.has(party);
}

/** @param actions all of the notary's, oldest first */
export async function readRecoveryHistory(
  register: string,
  files: readonly LoggedRules[],
  actions: readonly RecordedAction[],
): Promise<RecoveryHistory> {
  const history: RecoveryHistory = {
    register,
    files,
    keys: [],
    keyApprovals: [],
    announcements: [],
    completions: [],
    proposedKeys: new Map(),
    addresses: new Map(),
    staffPasskeys: new Set(),
  };
  for (const action of actions) {
    if (action.action === "staff-joined") history.staffPasskeys.add(String(action.facts["passkey"]));
    if (action.facts["register"] !== register) continue;
    const rules = files.findLast(({ entryIndex }) => entryIndex < action.entryIndex)?.rules;
    if (rules === undefined) continue;
    if (action.action === "office-recovered") history.completions.push(action);
    if (action.action === "recovery-announced")
      history.announcements.push(toAnnouncement(action, rules, files, actions));
    const kind = recoveryStatementKinds.find((candidate) => actionByStatementKind[candidate] === action.action);
    if (kind === undefined) continue;
    const previousKey = kind === "key" ? history.keys.at(-1)?.party : undefined;
    const statement = { register, kind, about: String(action.details["about"]), previousKey };
    const party = await findSigner(action, recoveryStatementHash(statement), rules.page);
    if (party !== undefined && maySign(history, rules, statement, party))
      addStatement(history, rules, statement, party, action);
  }
  return history;
}

function toAnnouncement(
  { event, time, entryIndex, facts }: RecordedAction,
  rules: Rules,
  files: readonly LoggedRules[],
  actions: readonly RecordedAction[],
): Announcement {
  const listOf = (fact: string): string[] => (Array.isArray(facts[fact]) ? facts[fact].map(String) : []);
  const changes = String(facts["changes"]);
  const firstAppointment = files.find((file) => isGoverned(file.rules))?.entryIndex ?? 0;
  const candidates = [
    ...findLongServingStaff(actions, time, firstAppointment),
    ...holdersOf(rules).map((party) => [party, holderNameOf(rules, party)] as const),
  ];
  const acknowledgers = new Map(candidates.filter(([party]) => !changes.includes(`${party} comes into office`)));
  const [successors, unreached] = [listOf("successors"), listOf("unreached")];
  const reopenedEntry = actions.find(
    (action) => action.action === "restore-confirmed" && action.entryIndex > entryIndex,
  )?.entryIndex;
  const id = encodeHex(sha256(event));
  return { id, time, entryIndex, rules, changes, successors, unreached, acknowledgers, reopenedEntry };
}

const minServiceSeconds = 90 * secondsPerDay;

/**
 * The members of staff whom the operator cannot have made up for the occasion.
 * By their passkeys, the names of those who made that passkey 90 days before `time`, or before the register's first
 * officers were appointed. Whoever has ever been an administrator is left out, since the operator usually is one.
 * @param firstAppointment the log entry of the first rules under which officers must approve changes
 */
function findLongServingStaff(
  actions: readonly RecordedAction[],
  time: number,
  firstAppointment: number,
): Map<RegisterParty, string> {
  const staffActions = actions.filter((action) => action.action.startsWith("staff-") && action.time <= time);
  const administrators = new Set(
    staffActions.flatMap(({ facts: { id, roles } }) =>
      Array.isArray(roles) && roles.includes("administrator") ? [id] : [],
    ),
  );
  const joinings = staffActions.filter(
    (action) =>
      action.action === "staff-joined" &&
      !administrators.has(action.facts["id"]) &&
      (action.entryIndex < firstAppointment || action.time <= time - minServiceSeconds),
  );
  return new Map(joinings.map(({ facts }) => [String(facts["passkey"]), String(facts["name"])]));
}

const approvalSchema = v.object({
  key: v.string(),
  signature: v.string(),
  authenticator: v.optional(v.string()),
  client: v.optional(v.string()),
});

/** Undefined unless the signature is valid. */
export async function findValidSigner(
  approval: WrittenApproval,
  hash: Hash,
  page: string | undefined,
): Promise<RegisterParty | undefined> {
  const check = async () => (await checkApprovals(hash, [readApproval(approval)], page))[0];
  return check().catch(fallbackIf(isAttestryError, undefined));
}

/** Public pages read the history often, and a logged action never changes. */
const signersByAction = new WeakMap<
  RecordedAction,
  { readonly hash: Hash; readonly party: RegisterParty | undefined }
>();

async function findSigner(
  action: RecordedAction,
  hash: Hash,
  page: string | undefined,
): Promise<RegisterParty | undefined> {
  const known = signersByAction.get(action);
  if (known?.hash === hash) return known.party;
  const approval = tryParseJson(String(action.details["signature"]), approvalSchema);
  const party = approval && (await findValidSigner(approval, hash, page));
  signersByAction.set(action, { hash, party });
  return party;
}

function addStatement(
  history: RecoveryHistory,
  rules: Rules,
  { kind, about }: RecoveryStatement,
  party: RegisterParty,
  { time, entryIndex }: RecordedAction,
): void {
  if (kind === "address") history.addresses.set(party, new Set(history.addresses.get(party)).add(about));
  if (kind === "approval") history.keyApprovals.push({ proposal: about, party });
  if (kind === "key") {
    const signers = [...new Set([...(history.proposedKeys.get(about)?.signers ?? []), party])];
    history.proposedKeys.set(about, { party: about, signers, time });
    if (signers.length < 2 || !isQuorum(rules, signers)) return;
    history.keys.push({ party: about, signers, time, entryIndex });
    history.proposedKeys.clear();
  }
  const announcement = history.announcements.find(({ id }) => id === about);
  if (announcement !== undefined && (kind === "objection" || kind === "acknowledgment")) {
    const name = announcement.acknowledgers.get(party) ?? holderNameOf(announcement.rules, party);
    announcement[kind] ??= { name, time, entryIndex };
  }
}

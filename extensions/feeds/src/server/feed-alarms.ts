/** Shows a feed's alarms to whoever may see their records, and carries out a person's decision. */
import { AttestryError, checkCustodyText } from "@attestry/core";
import type { FeedAlarm, FeedObstacle } from "@attestry/core/client";
import type { Principal } from "@attestry/notary/internal/access";
import { toIsoTime } from "@attestry/platform/internal/system";
import { type Comparison, type FeedTarget, isWithheld } from "./model/feed-target.ts";
import { isRestored } from "./store/alarm-state.ts";
import type { FeedPast } from "./store/feed-past.ts";
import { type AlarmDetails, type FeedStore, listSampleIds, type StoredAlarm } from "./store/feed-store.ts";
import { countMembers, countReviewed } from "./store/group-members.ts";
import { findRecordKey } from "./store/record-key.ts";

export interface Decision {
  readonly state: "accepted" | "rejected";
  readonly reason: string;
  readonly isAdoption?: boolean | undefined;
}

export interface AlarmContext {
  readonly feed: string;
  readonly target: FeedTarget;
  readonly store: FeedStore;
}

interface ReviewedAlarm {
  readonly details: AlarmDetails | undefined;
  /** With the record as it is now. */
  readonly comparison?: Comparison | undefined;
  readonly obstacle?: FeedObstacle["code"] | undefined;
  /** Of a group that is not accepted. */
  readonly sample?: readonly ReviewedAlarm[];
}

const obstacleMessages: Readonly<Record<FeedObstacle["code"], string>> = {
  signed:
    "Somebody has signed a change of this record, so the feed no longer changes it. Use the register's own steps.",
  erased:
    "Values or papers of this record were erased or shielded, so the feed no longer changes it. Use the register's own steps.",
  pending: "An application on this record is pending. Decide that first.",
  rules: "The register cannot take this change. Correct the office's own system, and reject the alarm.",
  outdated: "The feed has changed this record since. Reject the alarm, or wait for the next export.",
  lost: "The alarm's details are lost. Reject it, or wait for the next export.",
};

const obstacleError = (obstacle: FeedObstacle["code"], message = obstacleMessages[obstacle]): AttestryError =>
  new AttestryError("CONFLICT_EXISTS", message, { data: { obstacle } });

/** The rules that a feed proposes allow every removal, so new rules are the cure. */
const removalRulesMessage =
  "The approved rules do not remove a record in this state. Leave the alarm open. An administrator saves the feed's settings again, and the officers approve them.";

/** Compares an alarm's item with its record again. An item that must no longer be kept is deleted. */
export async function reviewAlarm(context: AlarmContext, alarm: StoredAlarm): Promise<ReviewedAlarm> {
  const { store } = context;
  await store.checkAlarm(alarm.id);
  if (alarm.state === "accepted") return { details: await store.readAlarmDetails(alarm.id) };
  if (alarm.count === undefined) return reviewDetails(context, alarm.id, alarm);
  const sample = await Array.fromAsync(listSampleIds(alarm), (id) => reviewDetails(context, id, alarm));
  return { details: await store.readAlarmDetails(alarm.id), sample };
}

/** @param id of an alarm, or of a record in a group's sample */
async function reviewDetails({ target, store }: AlarmContext, id: string, alarm: StoredAlarm): Promise<ReviewedAlarm> {
  const details = await store.readAlarmDetails(id);
  if (details?.number !== undefined && details.storedFiles !== undefined)
    await target.eraseIfExpunged?.(details.number, details.storedFiles);
  if (details?.item === undefined) return { details, obstacle: details?.obstacle?.code ?? "lost" };
  const [comparison] = await target.compare([details.item]);
  async function withhold(code: FeedObstacle["code"]): Promise<ReviewedAlarm> {
    const remainder = { ...(details as AlarmDetails), item: undefined, obstacle: { code } };
    await store.putAlarmDetails(id, remainder);
    return { details: remainder, obstacle: code };
  }
  if (comparison?.kind === "same") return comparison.isErased ? withhold("erased") : { details, comparison };
  if (comparison?.kind !== "different") return { details, obstacle: "outdated" };
  const { obstacle, version, refusal } = comparison;
  if (obstacle !== undefined && isWithheld(comparison)) return withhold(obstacle);
  if ((comparison.sealEntry ?? -1) >= alarm.raisedSize) return withhold("erased");
  if (version !== details.version) return { details, comparison, obstacle: "outdated" };
  return { details, comparison, obstacle: obstacle ?? (refusal && "rules") };
}

/** What the principal may see of one record's difference. */
async function showRecord(
  { target }: AlarmContext,
  principal: Principal,
  { details, comparison, obstacle }: ReviewedAlarm,
): Promise<Pick<FeedAlarm, "number" | "differences" | "adoption" | "newScan">> {
  const { number, differences = [] } = details ?? {};
  const [insight] = number === undefined ? [] : await target.readInsights(principal, [number]);
  if (number === undefined || insight === "none") return { differences: [] };
  if (insight !== "values" || comparison?.kind !== "different") return { number, differences };
  const showsScan = comparison.differences.some(({ part }) => part === "file") && target.mayDecide(principal);
  const newScan = showsScan && details?.item && target.findScan?.(details.item);
  const adoption = obstacle === undefined && comparison.adoption;
  return { number, differences: comparison.differences, ...(adoption && { adoption }), ...(newScan && { newScan }) };
}

async function showSample(
  context: AlarmContext,
  principal: Principal,
  sample: readonly ReviewedAlarm[],
): Promise<NonNullable<FeedAlarm["sample"]>> {
  const differing = sample.filter(({ comparison }) => comparison?.kind === "different");
  const shown = await Array.fromAsync(differing, (record) => showRecord(context, principal, record));
  return shown.flatMap(({ number, differences, newScan }) =>
    number === undefined ? [] : { number, differences, ...(newScan && { newScan }) },
  );
}

export async function showAlarm(
  context: AlarmContext,
  principal: Principal,
  alarm: StoredAlarm,
  past: FeedPast,
): Promise<FeedAlarm> {
  const { id, kind, state, night, raisedAt, count, decided } = alarm;
  const reviewed = await reviewAlarm(context, alarm);
  const { details, obstacle, sample } = reviewed;
  return {
    id,
    kind,
    state,
    night,
    raisedAt,
    ...(count !== undefined && { count }),
    ...(alarm.hasMembers && { reviewCount: countReviewed(alarm, past), remainingCount: countMembers(alarm, past) }),
    ...(alarm.pattern !== undefined && { isUniform: true }),
    ...(sample && { sample: await showSample(context, principal, sample) }),
    ...(alarm.isLoss && { isLoss: true }),
    ...(decided && { decided }),
    ...(details?.lastSeenAt && { lastSeenAt: details.lastSeenAt }),
    ...(obstacle && { obstacle: { code: obstacle } }),
    ...(isRestored(alarm, past) && { isRestored: true }),
    ...(await showRecord(context, principal, reviewed)),
  };
}

function checkAdoption(state: Decision["state"], comparison: Comparison | undefined): void {
  // A decision that was cut off has sealed the record already.
  if (state === "accepted" && comparison?.kind === "same" && comparison.isJustSealed) return;
  const adoption = state === "accepted" && comparison?.kind === "different" ? comparison.adoption : undefined;
  if (adoption === undefined)
    throw new AttestryError("MALFORMED_REQUEST", "Only a birth's changed parent can be accepted as an adoption.");
  if (adoption === "unapproved")
    throw new AttestryError(
      "POLICY_FORBIDDEN",
      "The register's rules do not let the feed take an adoption. An administrator saves the feed's settings again, and the officers approve them. Or use the register's own step.",
    );
}

/**
 * The record changes first. If the notary stops before the decision is logged, the alarm is still open, and accepting it
 * again changes nothing more. A group's records change later, in a night.
 * @param isApproved whether the feed may change records now
 * @throws POLICY_FORBIDDEN, MALFORMED_REQUEST; CONFLICT_EXISTS with the `obstacle`, or if it is decided already
 */
export async function decideAlarm(
  context: AlarmContext & { readonly past: FeedPast; readonly isApproved: boolean; readonly now: () => number },
  principal: Principal,
  alarm: StoredAlarm,
  { state, reason, isAdoption }: Decision,
): Promise<StoredAlarm> {
  const { feed, target, store } = context;
  checkCustodyText(reason, "reason");
  const { details, comparison, obstacle } = await reviewAlarm(context, alarm);
  const [insight = "values"] =
    details?.number === undefined ? [] : await target.readInsights(principal, [details.number]);
  // Somebody must be able to end the alarm of a record that is sealed from all staff.
  if (!target.mayDecide(principal) || (state === "accepted" && insight !== "values"))
    throw new AttestryError("POLICY_FORBIDDEN", "Only an officer who may see the whole record decides this alarm.");
  // A group's acceptance can be taken back for the records that it has not changed yet.
  const isFinal = alarm.count === undefined || (alarm.hasMembers && countMembers(alarm, context.past) === 0);
  if (alarm.state === state || (alarm.state === "accepted" && isFinal))
    throw new AttestryError("CONFLICT_EXISTS", `${alarm.decided?.who} has already ${alarm.state} this alarm.`);
  if (state === "accepted" && isRestored(alarm, context.past))
    throw obstacleError("outdated", "A later export has what was missing, so there is nothing to accept.");
  if (state === "accepted" && obstacle === "rules" && alarm.kind === "vanished")
    throw obstacleError(obstacle, removalRulesMessage);
  if (state === "accepted" && obstacle !== undefined) throw obstacleError(obstacle);
  if (isAdoption) checkAdoption(state, comparison);
  if (state === "accepted" && details?.item !== undefined && comparison?.kind === "different") {
    if (!context.isApproved)
      throw new AttestryError("POLICY_FORBIDDEN", `The feed ${feed} is stopped, or not approved.`);
    const refusal = await target.change({
      item: details.item,
      version: comparison.version,
      acceptedBy: principal,
      isAdoption,
    });
    if (refusal !== undefined) throw obstacleError("rules", `${obstacleMessages.rules} ${refusal.detail ?? ""}`.trim());
  }
  const decided = { who: principal.name, reason, time: toIsoTime(context.now()) };
  // Whoever could only reject has not said that the record is right: the office may have blacked something out.
  const isOvertaken = obstacle === "pending" || obstacle === "outdated";
  const hadNoChoice = obstacle !== undefined && (alarm.kind === "file" || !isOvertaken);
  const recordKey = await findRecordKey(store, feed, alarm);
  const { kind, id, name, roles, registerRoles = [] } = principal;
  const result = {
    ...alarm,
    ...(state === "accepted" && alarm.pattern && { acceptedBy: { kind, id, name, roles: [...roles], registerRoles } }),
    ...(hadNoChoice && recordKey && { recordKey, withholdsImage: true }),
    state,
    decided,
    decidedSize: store.readLogSize(),
  };
  await store.putAlarm(feed, result, principal);
  for (const detailsId of state === "accepted" ? [alarm.id, ...listSampleIds(alarm)] : []) {
    const kept = await store.readAlarmDetails(detailsId);
    if (kept?.item !== undefined) await store.putAlarmDetails(detailsId, { ...kept, item: undefined });
  }
  // The record's other alarms may name the former parents.
  for (const other of isAdoption ? await store.listAlarms(feed) : [])
    if (other.state !== "accepted") await reviewAlarm(context, other);
  return result;
}

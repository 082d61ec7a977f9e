/**
 * Decides what the people on duty are told: each new warning, again before its deadline or while it lasts, and when it
 * is over. It does no I/O.
 */
import { type Schema, v } from "@attestry/core/internal/schema";
import { secondsPerDay } from "@attestry/core/internal/units";
import type { CodeDefinition } from "@attestry/notary/internal/feature";
import type { Notice } from "@attestry/notary/internal/notices";
import { type CheckItem, definitionByCode } from "./finding.ts";
import { type HeldNotice, releaseNotices } from "./gather-notices.ts";

/** An item, and the machine that it concerns if that is one of several. */
export interface PlacedItem extends CheckItem {
  readonly host?: string;
}

/** A finding that was told. */
export interface ToldFinding {
  readonly check: string;
  readonly about?: string | undefined;
  readonly host?: string | undefined;
  readonly code: string;
  readonly message: string;
  readonly count?: number | undefined;
  /** When it was last told, in seconds of Unix time. */
  readonly toldAt: number;
}

export const toldFindingSchema: Schema<ToldFinding> = v.object({
  check: v.string(),
  about: v.optional(v.string()),
  host: v.optional(v.string()),
  code: v.string(),
  message: v.string(),
  count: v.optional(v.number()),
  toldAt: v.number(),
});

/** How many runs in a row have found each thing the same. Without a code, it was not found. */
export type Streaks = ReadonlyMap<string, { readonly code: string | undefined; readonly runs: number }>;

export interface NoticePlanInput {
  readonly items: readonly PlacedItem[];
  /** The machines whose items these are. */
  readonly hosts: readonly string[];
  readonly told: readonly ToldFinding[];
  readonly streaks: Streaks;
  /** Seconds of Unix time. */
  readonly now: number;
}

export interface NoticePlan extends Pick<NoticePlanInput, "told" | "streaks"> {
  readonly notices: readonly Notice[];
}

/** What comes and goes within one interval is no news. */
const defaultRuns = 2;
/** At the usual interval: an hour. */
const aftermathRuns = 13;
const reminderDaysBeforeDeadline = [14, 7, 3, 1];
/** A notary that stays away for this long was removed. */
const forgetHostSeconds = 30 * secondsPerDay;

const keyOf = ({ check, about, host }: PlacedItem | ToldFinding): string => JSON.stringify([check, about, host]);
const lineOf = ({ host, message }: PlacedItem | ToldFinding): string => (host ? `On ${host}: ${message}` : message);
const needsNotice = ({ result, code }: CheckItem): boolean =>
  result === "warn" || result === "fail" || code === "not-checked";

/** Another version may have told a code that this one lacks. */
const findDefinition = (code: string): CodeDefinition | undefined =>
  Object.entries(definitionByCode).find(([known]) => known === code)?.[1];

export function planNotices({ items, hosts, told, streaks, now }: NoticePlanInput): NoticePlan {
  const notices: Notice[] = [];
  const nextTold = new Map(told.map((finding) => [keyOf(finding), finding]));
  const nextStreaks = new Map<string, { code: string | undefined; runs: number }>();
  function countRun(key: string, code: string | undefined): number {
    const streak = streaks.get(key);
    const runs = streak !== undefined && streak.code === code ? streak.runs + 1 : 1;
    nextStreaks.set(key, { code, runs });
    return runs;
  }

  const problems = new Map(items.filter(needsNotice).map((item) => [keyOf(item), item]));
  const markAsTold = ({ check, about, host, code, message, count }: PlacedItem, key: string): void =>
    void nextTold.set(key, { check, about, host, code, message, count, toldAt: now });
  const held: HeldNotice[] = [];
  for (const [key, item] of problems) {
    const { runsBeforeNotice = defaultRuns, hasOwnNotice, isGathered, isAftermathOf } = definitionByCode[item.code];
    const earlier = nextTold.get(key);
    const isNew = earlier?.code !== item.code;
    const runs = countRun(key, item.code);
    if (!isNew && !isReminderDue(item, earlier.toldAt, now)) continue;
    if (earlier !== undefined && earlier.code === isAftermathOf && runs < aftermathRuns) continue;
    if (isGathered) held.push({ key, about: item.about, runs, notice: createNotice(item) });
    else if (!isNew || runs >= runsBeforeNotice) {
      if (!isNew || !hasOwnNotice) notices.push(createNotice(item));
      markAsTold(item, key);
    }
  }

  for (const [key, finding] of nextTold) {
    if (problems.has(key)) continue;
    if (finding.host !== undefined && !hosts.includes(finding.host)) {
      if (now - finding.toldAt > forgetHostSeconds) nextTold.delete(key);
      continue;
    }
    const siblings = items.filter(({ check, host }) => check === finding.check && host === finding.host);
    if (isUndecided(finding, siblings)) continue;
    const runs = countRun(key, undefined);
    const endNotices = createEndNotice(finding, siblings);
    if (findDefinition(finding.code)?.isGathered) held.push({ key, about: finding.about, runs, notice: endNotices[0] });
    else if (runs >= defaultRuns) {
      nextTold.delete(key);
      notices.push(...endNotices);
    }
  }

  const released = releaseNotices(held);
  notices.push(...released.notices);
  for (const key of released.keys) {
    const item = problems.get(key);
    if (item === undefined) nextTold.delete(key);
    else markAsTold(item, key);
  }
  return { notices, told: [...nextTold.values()], streaks: nextStreaks };
}

/** What was not seen to work is not over. */
function isUndecided({ about, code, count }: ToldFinding, siblings: readonly CheckItem[]): boolean {
  if (code === "not-checked") return false;
  if (
    findDefinition(code)?.endsWithHigherCount &&
    count !== undefined &&
    siblings.some((item) => item.about === about && (item.count ?? Number.POSITIVE_INFINITY) <= count)
  )
    return true;
  return siblings.some((item) => item.code === "not-checked" || (item.result === "unknown" && item.about === about));
}

function isReminderDue({ result, code, deadline }: CheckItem, toldAt: number, now: number): boolean {
  if (result === "fail" || (result === "warn" && definitionByCode[code].failsStatusCheck))
    return now - toldAt >= secondsPerDay;
  if (result !== "warn" || definitionByCode[code].subject === undefined) return false;
  const reminderTimes = reminderDaysBeforeDeadline.map(
    (days) => Date.parse(deadline ?? "") / 1000 - days * secondsPerDay,
  );
  return now - toldAt >= 30 * secondsPerDay || reminderTimes.some((time) => toldAt < time && time <= now);
}

function createNotice(item: PlacedItem): Notice {
  const { subject } = definitionByCode[item.code];
  if (subject !== undefined)
    return { subject: `Attestry: ${subject}`, line: lineOf(item), advice: item.cure ?? "Run attestry doctor." };
  return {
    subject: "Attestry: something is not set up",
    line: `${lineOf(item)} ${item.cure}`,
    advice:
      "Administration, at /admin, and attestry doctor list what is left. You will not be notified of these again.",
  };
}

function createEndNotice(finding: ToldFinding, siblings: readonly CheckItem[]): Notice[] {
  const definition = findDefinition(finding.code);
  // Another warning may have taken its place, as when an address is set, but without HTTPS.
  const isReplaced = siblings.some((item) => needsNotice(item) && (item.about === undefined || !finding.about));
  if (definition === undefined || definition.endsSilently || isReplaced) return [];
  const passed = siblings.find(({ result, about }) => result === "pass" && (about === finding.about || !finding.about));
  const line = `Resolved: ${lineOf(finding)}${passed === undefined ? "" : ` Now: ${passed.message}`}`;
  return [{ subject: "Attestry: a warning is resolved", line, advice: "Nothing more needs to be done about this." }];
}

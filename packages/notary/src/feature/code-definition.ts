/** What a finding's code means: its result, its words, and when the people on duty hear of it. */

/** `warn`: it works today, but needs attention. `unknown`: it was not seen to work. */
export type CheckOutcome = "pass" | "warn" | "fail" | "unknown";

/** What a finding says besides its code. */
export interface Facts {
  /** The name, address, register or file that is meant. It tells apart the findings of one check. */
  readonly about?: string;
  readonly names?: readonly string[];
  readonly count?: number;
  readonly freeMegabytes?: number;
  /** The id of the user who ought to own a file. */
  readonly ownerId?: number;
  readonly hasObjectLock?: boolean;
  /** A command or a sentence that says what to do. */
  readonly remedy?: string;
  /** When it was last seen to work, or failed. RFC 3339. */
  readonly time?: string;
  /** When it expires. RFC 3339. */
  readonly deadline?: string;
  /** The deadline's day in the agency's time zone. A check sets it only if the office gave a day, and no time. */
  readonly deadlineDay?: string;
  /** An error's own message. */
  readonly problem?: string;
}

export interface CodeDefinition {
  readonly result: CheckOutcome;
  /** In English. The advice goes to chat programs, so it must not contain anything that a user wrote. */
  describe(facts: Facts): readonly [message: string, advice?: string];
  /** The subject of its notice. Without one, it is told with the other things that are not set up, and only once. */
  readonly subject?: string;
  /** How many runs in a row must find it before it is told, for what often passes by itself. Default 2. */
  readonly runsBeforeNotice?: number;
  /** Its feature sends the first notice, with the details. */
  readonly hasOwnNotice?: true;
  /** It leaves the list with time, mended or not, so its end is no news. */
  readonly endsSilently?: true;
  /** A restart hides it for a while. So it is over only when its check's `count` is higher than when it was told. */
  readonly endsWithHigherCount?: true;
  /** It is no failure of the notary, but `status --check` fails, since something was not seen to work. */
  readonly failsStatusCheck?: true;
  /** Many things may have it for one cause. So its notices, and those of its end, wait for each other. */
  readonly isGathered?: true;
  /** For a while after a finding with that code, it is no news: a device that was offline has a backlog. */
  readonly isAftermathOf?: string;
}

type Describe = CodeDefinition["describe"];
type NoticeRules = Omit<CodeDefinition, "result" | "describe" | "subject">;

export const pass = (describe: (facts: Facts) => string): CodeDefinition => ({
  result: "pass",
  describe: (facts) => [describe(facts)],
});

export const unknown = (describe: Describe): CodeDefinition => ({ result: "unknown", describe });

/** Something that the office has not set up. */
export const toDo = (describe: Describe): CodeDefinition => ({ result: "warn", describe });

export const warn = (subject: string, describe: Describe, rules?: NoticeRules): CodeDefinition => ({
  result: "warn",
  subject,
  describe,
  ...rules,
});

export const fail = (subject: string, describe: Describe, rules?: NoticeRules): CodeDefinition => ({
  ...warn(subject, describe, rules),
  result: "fail",
});

/** A device, guard or feed is not doing its work. That is a warning, with a failure's daily reminder. */
export const stalled = (subject: string, describe: Describe, rules?: NoticeRules): CodeDefinition =>
  warn(subject, describe, { ...rules, failsStatusCheck: true });

/** At the usual interval: half an hour. */
export const afterHalfAnHour: NoticeRules = { runsBeforeNotice: 7 };

type ExpiryCodes<Name extends string> = Record<`${Name}-${"valid" | "expiring" | "expired"}`, CodeDefinition>;

/**
 * The three codes of something that expires.
 * @param noun for the notices' subjects
 * @param nameOf the start of a sentence
 */
export function defineExpiry<Name extends string>(
  name: Name,
  noun: string,
  nameOf: (facts: Facts) => string,
  advice: string,
): ExpiryCodes<Name> {
  const sentence = (facts: Facts, verb: string): string => `${nameOf(facts)} ${verb} ${facts.deadlineDay}.`;
  return {
    [`${name}-valid`]: pass((facts) => sentence(facts, "is valid until")),
    [`${name}-expiring`]: warn(`${noun} expires soon`, (facts) => [sentence(facts, "expires on"), advice]),
    [`${name}-expired`]: fail(`${noun} has expired`, (facts) => [sentence(facts, "expired on"), advice]),
  } as ExpiryCodes<Name>;
}

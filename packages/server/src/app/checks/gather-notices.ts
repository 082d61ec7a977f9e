/** Makes one notice of many findings that have one cause, like a hundred buses behind one failed link. */
import type { Notice } from "@attestry/notary/internal/notices";

/** At the usual interval, no further finding has come for ten minutes. */
const settledRuns = 3;
/** At the usual interval: half an hour. In a large fleet, further findings may never stop coming. */
const maxRuns = 7;
const maxNames = 10;

/** A notice that was not sent yet. */
export interface HeldNotice {
  readonly key: string;
  readonly about: string | undefined;
  /** How many runs in a row have called for it. */
  readonly runs: number;
  /** Undefined if the finding ends without a notice. */
  readonly notice: Notice | undefined;
}

/** Returns the keys whose wait is over, and one notice for each subject among them. */
export function releaseNotices(held: readonly HeldNotice[]): { keys: Set<string>; notices: Notice[] } {
  const groups = [...Map.groupBy(held, ({ notice }) => notice?.subject).values()]
    .filter((group) => group.every(({ runs }) => runs >= settledRuns) || group.some(({ runs }) => runs >= maxRuns))
    .map((group) => group.filter(({ runs }) => runs > 1));
  return { keys: new Set(groups.flat().map(({ key }) => key)), notices: groups.flatMap(mergeNotices) };
}

function mergeNotices([first, ...others]: readonly HeldNotice[]): Notice[] {
  if (first?.notice === undefined) return [];
  if (others.length === 0) return [first.notice];
  const names = [first, ...others].slice(0, maxNames).map(({ about }) => about);
  const list = `${names.join(", ")}${others.length >= maxNames ? ", …" : ""}`;
  return [
    { ...first.notice, line: `This affects ${others.length + 1} items (${list}). The first: ${first.notice.line}` },
  ];
}

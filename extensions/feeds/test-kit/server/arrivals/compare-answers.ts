/** Compares the whole answers of three offices, value by value. */
import { withoutRandom } from "../../../../../packages/registers/test-kit/probes.ts";
import { type Answers, type Arrival, timeZone } from "./office.ts";

export interface Difference {
  /** "stage/asker/question.member", or for a paper or mail "stage/asker/question: its line". */
  readonly path: string;
  /** The arrival whose answer differs while the other two agree. */
  readonly odd: Arrival | "all";
  readonly values: Partial<Record<Arrival, string | undefined>>;
}

/** Members that count an office's steps or log entries, and salts. Only whether they are there is compared. */
const chanceMembers = /\.(version|application|entryIndex|entry|id|since|salt)$/;

const today = new Date().toLocaleDateString("en-US", { dateStyle: "long", timeZone });

/** Without what also differs between two runs of one story: times, keys, hashes, ports, and positions in the log. */
function withoutChance(text: string): string {
  return withoutRandom(text.replace(/(localhost|127\.0\.0\.1):\d+/g, "host.example"))
    .replace(/\d\d?:\d\d(:\d\d)?( [AP]M)?/g, "CLOCK")
    .replace(/\b(version|applications?|entry)([ =/])\d+(: \d+)?/gi, "$1$2N")
    .replace(/&code=[0-9a-f]{12}\b/g, "&code=CODE")
    .replaceAll(today, "TODAY")
    .replace(/^(Grantor|Grantee|Parcel) \d+\./, "$1 N.")
    .replace(/( · Version N)+/g, "");
}

/** An item of a list is known by its name, so that one more item does not shift the others. */
function keyItems(items: readonly unknown[], path: string): [string, unknown][] {
  const names = items.map((item) => (/\.(fields|steps)$/.test(path) && (item as { name?: string }).name) || "");
  return items.map((item, index) => {
    const earlier = names.slice(0, index).filter((name) => name === names[index]).length;
    return [names[index] && earlier === 0 ? names[index] : `${names[index]}${earlier}`, item];
  });
}

/** The parts of a value by their paths; undefined if it has none. */
function partsOf(value: unknown, path: string): Map<string, unknown> | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  if (value instanceof Set) return new Map([...value].map((line) => [`${path}: ${withoutChance(line)}`, true]));
  const members = Array.isArray(value) ? keyItems(value, path) : Object.entries(value);
  return new Map(members.map(([key, member]) => [path === "" ? key : `${path}.${key}`, member]));
}

function textOf(value: unknown, path: string): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value === "object" && value !== null) return value instanceof Set ? "(text)" : "(object)";
  return chanceMembers.test(path) ? "(present)" : withoutChance(String(value));
}

function compareValues(path: string, values: ReadonlyMap<Arrival, unknown>): Difference[] {
  const texts = new Map([...values].map(([arrival, value]) => [arrival, textOf(value, path)]));
  const parts = [...values].flatMap(([arrival, value]) => {
    const valueParts = partsOf(value, path);
    return valueParts === undefined ? [] : { arrival, valueParts };
  });
  const partPaths = new Set(parts.flatMap(({ valueParts }) => [...valueParts.keys()]));
  const differences = [...partPaths].flatMap((partPath) =>
    compareValues(partPath, new Map(parts.map(({ arrival, valueParts }) => [arrival, valueParts.get(partPath)]))),
  );
  const groups = [...Map.groupBy(texts.keys(), (arrival) => texts.get(arrival)).values()];
  if (groups.length === 1) return differences;
  const [lone, ...otherLones] = groups.filter((group) => group.length === 1).flat();
  const odd = lone !== undefined && otherLones.length === 0 ? lone : "all";
  return [{ path, odd, values: Object.fromEntries(texts) }, ...differences];
}

export function compareAnswers(answers: ReadonlyMap<Arrival, Answers>): Difference[] {
  return compareValues("", answers);
}

/** Parses the notation for changes that is described at the top of `register-histories.ts`. */
import { type Change, fieldDigest, type Holder, type RecordState, type Share } from "../src/register/index.ts";
import { names, party } from "./register-people.ts";

type Records = ReadonlyMap<string, RecordState>;

/** @param about the numbers of the step's own record, and of others that it closes */
export function readChange(text: string, records: Records, about: readonly string[]): Change {
  const [own = ""] = about;
  const [verb = "", ...words] = text.split(/[ ,]+/);
  const [first = "", second = "", third, fourth] = words;
  if (verb === "open") return readOpening(text, records, about);
  if (verb === "close")
    return first === "" ? { verb } : { verb, record: first, version: records.get(first)?.version ?? 0 };
  if (verb === "add") {
    const sum = third === undefined ? {} : { amount: Number(third), ...(fourth && { currency: fourth }) };
    return { verb, kind: first, party: party(second), ...sum };
  }
  if (verb === "end") {
    const [what = "", where] = text.slice(4).split(" on ");
    return { verb, entry: findEntry(what, records, [own]), ...(where && { record: where }) };
  }
  if (verb === "rank")
    return { verb: "set", ranks: words.map((name) => findEntry(`mortgage ${name}`, records, [own])) };
  if (verb === "set") return { verb, field: first, digest: digestOf(first) };
  if (verb === "link")
    return second === "" ? { verb, kind: first, digest: digestOf(first) } : { verb, kind: first, record: second };
  // "A gives B 1/3 jointly"
  const from = records.get(own)?.holders.find((holder) => holder.party === party(verb));
  const joint = from?.joint === undefined ? {} : { joint: from.joint };
  const isJoint = text.endsWith(" jointly");
  return {
    verb: "move",
    from: { party: party(verb), ...joint },
    to: { party: party(second), ...(isJoint && joint) },
    share: shareOf(third),
  };
}

/** "open A 1/2, B 1/2; P1 100", "open jointly A, B", "open T3 for A 1/1 with mortgage X, mortgage Y; P3 100" */
function readOpening(whole: string, records: Records, about: readonly string[]): Change {
  const [text = "", land] = whole.split("; ");
  const parcels = names(land).map((parcel) => {
    const [number = "", area] = parcel.split(" ");
    return { number, ...(area !== undefined && { area: Number(area) }) };
  });
  const other = /^open (\S+) for (.+?)(?: with (.+))?$/.exec(text);
  const [, number, held = text.slice(5), entries] = other ?? [];
  return {
    verb: "open",
    holders: readHolders(held),
    ...(land !== undefined && { parcels }),
    ...(number !== undefined && {
      record: number,
      entries: names(entries).map((entry) => findEntry(entry, records, about)),
    }),
  };
}

/** The id of "mortgage X" on the first of these records that has one. */
export function findEntry(what: string, records: Records, numbers: readonly string[]): string {
  const [kind, name = ""] = what.split(/ (.+)/);
  const entries = numbers.flatMap((number) => records.get(number)?.entries ?? []);
  return entries.find((one) => one.kind === kind && one.party === party(name))?.id ?? "0.0";
}

function readHolders(text: string): Holder[] {
  const isJoint = text.startsWith("jointly ");
  const people = names(isJoint ? text.slice(8) : text);
  return people.map((one) => {
    const [name = "", share] = one.split(" ");
    return isJoint
      ? { party: party(name), joint: 1, share: [1, people.length] }
      : { party: party(name), share: shareOf(share) };
  });
}

/** Parses a share such as "2/4" and reduces it to lowest terms, as steps require. */
function shareOf(text = "1/1"): Share {
  const [numerator = 1, denominator = 1] = text.split("/").map(Number);
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  const common = divisor(numerator, denominator);
  return [numerator / common, denominator / common];
}

export function digestOf(text: string): string {
  return fieldDigest(new Uint8Array(16), "test", text);
}

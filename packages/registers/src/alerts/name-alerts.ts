/**
 * Alerts about what is recorded under a name. In the database, a subscription follows sixteen bits of a hash of the
 * name, which thousands of names share, so it does not show who watches which name. The full name is compared before
 * each mail.
 */

import { createHash } from "node:crypto";
import { kindFields, parseStepMeaning } from "@attestry/core/internal/register";
import { isGranted, partiesIn } from "@attestry/core/register";
import { compareNames, parseName } from "../fields/names/compare-names.ts";
import { wordsOf } from "../fields/search-words.ts";
import { readShownSteps } from "../records/audience/sealed-original.ts";
import { anonymousViewer } from "../records/audience/viewer.ts";
import { decryptMentions } from "../records/record-history.ts";
import type { RegisterApplication } from "../store/state/application-state.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { createRegisterView } from "../views/register-view.ts";

const targetOf = (words: readonly string[]): string =>
  `name:${createHash("sha256")
    .update([...new Set(words)].sort().join(" "))
    .digest("hex")
    .slice(0, 4)}`;

/** What a subscription to the name follows: its two longest words. Undefined if it has none. */
export function nameTargetOf(name: string): string | undefined {
  const words = [...new Set(wordsOf(name))].sort((a, b) => b.length - a.length || (a < b ? -1 : 1));
  return words.length === 0 ? undefined : targetOf(words.slice(0, 2));
}

/** The targets of the subscriptions that these names match, among others, so that a queued alert proves no match. */
export async function findFollowedNameTargets(
  context: ReadContext,
  register: string,
  names: readonly string[],
): Promise<string[]> {
  const { reader, followedNames } = context;
  const { decoyHashOf } = await context.loadSecrets();
  const pairs = names
    .map((name) => wordsOf(name).slice(0, 16))
    .flatMap((words) => words.flatMap((word) => words.map((otherWord) => [word, otherWord])));
  const pairTargets = [...new Set(pairs.map(targetOf))];
  // Anybody can compute a pair's target, so a match of another spelling would stand out without the secret decoys.
  const decoyTargets = pairTargets.map((target) => `name:${decoyHashOf(target).slice(0, 4)}`);
  const matchedTargets = await followedNames.findTargets(context, register, names);
  const targets = [...new Set([...pairTargets, ...decoyTargets, ...matchedTargets])].sort();
  const followers = await Promise.all(targets.map((target) => reader.listFollowers(register, [target])));
  return targets.filter((_, index) => followers[index]?.length);
}

/** What anybody can see of a document on its page. */
interface RecordedDocument {
  /** As the index spells it. */
  readonly name: string;
  /** The spelling that the step has added, if an export has corrected it since. */
  readonly formerName?: string;
  readonly role: string;
  readonly kind: string | undefined;
}

/** Undefined unless the public sees now that the step has added, or brought up again, a name that a search for this one finds. */
export async function findRecordedUnderName(
  context: ReadContext,
  application: RegisterApplication,
  name: string,
): Promise<RecordedDocument | undefined> {
  const followedName = parseName(name);
  const documents = await shareRecordedNames(context, application);
  return documents.find(
    (document) => compareNames(followedName, parseName(document.formerName ?? document.name)) !== undefined,
  );
}

/** The reads that are under way, by register and application. A finished read is not kept, since a name may be hidden later. */
const runningReads = new WeakMap<ReadContext, Map<string, Promise<RecordedDocument[]>>>();

/** The alerts about one step are delivered together, and most concern other names. So they share one read of its record. */
function shareRecordedNames(context: ReadContext, application: RegisterApplication): Promise<RecordedDocument[]> {
  const reads = runningReads.get(context) ?? new Map<string, Promise<RecordedDocument[]>>();
  runningReads.set(context, reads);
  const key = `${application.register}/${application.number}`;
  const read = reads.get(key) ?? readRecordedNames(context, application).finally(() => reads.delete(key));
  reads.set(key, read);
  return read;
}

/** The document once for each name that the step has added. Another scan or kind brings up all its names again. */
async function readRecordedNames(
  context: ReadContext,
  { register, record, step }: RegisterApplication,
): Promise<RecordedDocument[]> {
  const view = createRegisterView(context, register, anonymousViewer);
  const stored = await view.readRecord(record);
  const visibleRecord = stored && isGranted(view.grants, "names") ? await view.showRecord(stored) : undefined;
  const addedParties = new Set(partiesIn(step.change));
  const concernsAll =
    parseStepMeaning(step).setsScan ||
    step.change.some((one) => one.verb === "set" && kindFields.includes(one.field ?? ""));
  const entries = visibleRecord?.entries.filter(({ party = "" }) => concernsAll || addedParties.has(party)) ?? [];
  const kind = visibleRecord?.fields.find((field) => field.name === "kind")?.value;
  const documents = entries.map((entry) => ({ name: entry.name ?? "", role: entry.kind, kind }));
  if (stored === undefined || [...addedParties].every((party) => entries.some((entry) => entry.party === party)))
    return documents;
  // The next export may be taken before the mail is sent, and must not stop it by changing a letter.
  const mentions = await view.describeRecord(stored, async ({ grants }) =>
    decryptMentions(context, stored, await readShownSteps(context, stored), grants, new Set()),
  );
  const respelled = (mentions ?? []).flatMap(({ text, role, respelledAs }) =>
    respelledAs === undefined ? [] : { name: respelledAs, formerName: text, role, kind },
  );
  return [...documents, ...respelled];
}

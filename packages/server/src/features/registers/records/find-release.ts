/** Finds the recorded release of an instrument. A release does not change the record that it refers to. */
import { parseWrongReferences, referenceLinkKind } from "@attestry/core/internal/register";
import type { RecordState } from "@attestry/core/register";
import { exactRange, linkKey } from "../store/index/index-keys.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import { isRemoved, isUnderReview } from "./audience/withdrawals.ts";
import { readVoidingOrder } from "./voiding-order.ts";

export interface ReleaseSearch {
  /** The oldest first. */
  readonly releases: readonly RecordState[];
  /** If no release counts: those that did until the office removed them. */
  readonly removed?: readonly RecordState[];
  /** False if the index may lack one, or if one is under review. */
  readonly isComplete: boolean;
}

const maxReferences = 1000;

/**
 * The kinds of instrument that a release does not end. A release may also name the land's deed, or an earlier release.
 */
const lastingKinds: readonly string[] = ["deed", "release", "partial-release", "court-order", "military-discharge"];

/** An office may add kinds of its own, and an imported document keeps what it was called. */
function isFullRelease({ kind = "", "old-kind": oldKind = "" }: Values): boolean {
  return (
    /release|satisfaction|reconveyance/i.test(kind) && !/(?<![a-z])part(ial(ly)?)?(?![a-z])/i.test(`${kind} ${oldKind}`)
  );
}

type Values = Readonly<Record<string, string | undefined>>;

/** @throws UNAVAILABLE_MISMATCH */
export async function findReleases(context: ReadContext, record: RecordState): Promise<ReleaseSearch> {
  const { searchIndex, reader } = context;
  const { register, number } = record;
  if (lastingKinds.includes((await readKindValues(context, record))["kind"] ?? ""))
    return { releases: [], isComplete: true };
  const hasCaughtUp = await searchIndex.catchUp();
  const entries = searchIndex.find([[exactRange(linkKey(`${register}/${number}`))]], { maxCount: maxReferences });
  const numbers = (await searchIndex.readLoggedStepsAt(entries)).flatMap(({ parsedStep }) =>
    parsedStep.register === register ? parsedStep.record : [],
  );
  const releases: RecordState[] = [];
  const removed: RecordState[] = [];
  let hasReleaseUnderReview = false;
  for (const other of await reader.readRecords(register, [...new Set(numbers)])) {
    if (!other.links.some((link) => link.kind === referenceLinkKind && link.record === number)) continue;
    const values = await readKindValues(context, other);
    if (!isFullRelease(values) || parseWrongReferences(values["counter-wrong"]).includes(number)) continue;
    if ((await readVoidingOrder(context, other)) !== undefined) continue;
    if (isRemoved(context, other)) removed.push(other);
    else if (await isUnderReview(context, other)) hasReleaseUnderReview = true;
    else releases.push(other);
  }
  if (releases.length > 0) return { releases, isComplete: true };
  const isWhole = hasCaughtUp && entries.length < maxReferences && !hasReleaseUnderReview;
  return { releases, removed, isComplete: isWhole && (await searchIndex.checkComplete().catch(skipMismatch(false))) };
}

async function readKindValues(context: ReadContext, record: RecordState): Promise<Values> {
  const fields = record.fields.filter(({ name }) => ["kind", "old-kind", "counter-wrong"].includes(name));
  const digests = fields.map(({ digest }) => digest);
  const findOpening = await (await context.loadSecrets()).decryptAll(digests, undefined, [record]);
  return Object.fromEntries(fields.map(({ name, digest }) => [name, findOpening(digest)?.value]));
}

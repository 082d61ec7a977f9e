/**
 * Shows how a record's row differs from the log, as far as the viewer may see the record. The values are read for each
 * request and never kept, so a later sealing or erasure covers them too.
 *
 * An intruder can put any hash into the row, such as that of a sealed name. So a hash is decrypted only if the log has
 * it in a place where this viewer may read it.
 */

import type { AuditDifference, AuditValue } from "@attestry/core/client";
import { toBoundedText } from "@attestry/core/internal/audit";
import { type Grants, type Hash, isGranted, type RecordState } from "@attestry/core/register";
import { isFieldGranted } from "../fields/place-fields.ts";
import { holdsName } from "../fields/search-words.ts";
import type { Shown } from "../model/viewer.ts";
import { findSeals } from "../records/audience/sealed-original.ts";
import { grantsWholeRecord } from "../records/audience/viewer-grants.ts";
import {
  eitherOf,
  listDifferingValues,
  parseStoredRecord,
  type RecordValue,
  type ValuePair,
} from "../records/compare-records.ts";
import { createNameHashLookup, listMentions, textField } from "../records/mentions.ts";
import { replayRecord } from "../records/replay-record.ts";
import type { DamagedRecord } from "../store/state/damaged-record.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { skipMismatch } from "../store/state/skip-mismatch.ts";
import type { RegisterView } from "./register-view.ts";

export interface RecordDifferences {
  readonly differences: readonly AuditDifference[];
  readonly omittedDifferences?: number;
}

const maxDifferences = 12;
/** The most other records in which the name of a stored owner is looked for. */
const maxOtherRecords = 5;
const withheld: AuditValue = { status: "withheld" };
const unknown: AuditValue = { status: "unknown" };

/** Undefined if the log's version cannot be derived, or if the row no longer differs. @throws UNAVAILABLE_* */
export async function showRecordDifferences(
  context: ReadContext,
  view: RegisterView,
  number: string,
): Promise<Shown<RecordDifferences> | undefined> {
  const recordRef = { register: view.rules.register, number };
  const damaged = await context.reader.readDamagedRecord(recordRef, (reader) =>
    replayRecord(reader, recordRef, context.ruleBook.history(recordRef.register)),
  );
  if (damaged === undefined) return undefined;
  const { logged, storedJson } = damaged;
  const stored = storedJson === undefined ? undefined : parseStoredRecord(storedJson);
  const pairs = listDifferingValues(logged, stored);
  const isUnreadable = storedJson !== undefined && stored === undefined;
  return view.describeRecord(logged, async ({ grants }) => {
    if (!isGranted(grants, "record"))
      return { differences: [{ field: "content", logged: withheld, stored: withheld }] };
    if (pairs.length === 0) return undefined;
    const { isHiddenBySeal, showValue } = createValueReader(context, view, damaged, grants);
    const isVisible = (pair: ValuePair): boolean =>
      !isHiddenBySeal(pair) &&
      [pair.logged, pair.stored].every((value) => value === undefined || maySee(view, logged, grants, value));
    const visiblePairs = pairs.filter(isVisible);
    const differences: AuditDifference[] = [];
    for (const pair of visiblePairs.slice(0, maxDifferences)) {
      const { field, about } = eitherOf(pair);
      differences.push({
        field,
        ...(about !== undefined && { about: toBoundedText(about, 60) }),
        logged: await showValue(pair.logged),
        stored: isUnreadable ? unknown : await showValue(pair.stored),
      });
    }
    const hiddenParts = new Set(pairs.filter((pair) => !isVisible(pair)).map((pair) => eitherOf(pair).part));
    for (const field of hiddenParts) differences.push({ field, logged: withheld, stored: withheld });
    const omittedDifferences = visiblePairs.length - maxDifferences;
    return { differences, ...(omittedDifferences > 0 && { omittedDifferences }) };
  });
}

function maySee(view: RegisterView, record: RecordState, grants: Grants, value: RecordValue): boolean {
  const { part, about = "", hashOf, text } = value;
  if (hashOf === "field") return isFieldGranted(record, about, grants);
  if (hashOf !== undefined && !isGranted(grants, "names")) return false;
  if (part === "state") return isGranted(grants, "state", text);
  if (part === "links") return isGranted(grants, "links") && view.seesInAllRecords(["record"]);
  if (part === "other") return grantsWholeRecord(grants) && isGranted(grants, "orders");
  return part === "version" || part === "fields" || isGranted(grants, part);
}

function createValueReader(
  context: ReadContext,
  view: RegisterView,
  { logged, history }: DamagedRecord,
  grants: Grants,
) {
  const lastSeal = findSeals(context, logged, history).at(-1);
  // A former value may since have been shielded, which hides it from all who are not granted every field.
  const seesFormerValues = isGranted(grants, "step") && isGranted(grants, "field");
  const shownSteps = seesFormerValues ? history.slice(lastSeal === undefined ? 0 : lastSeal + 1) : [];
  const nameHashesOf = createNameHashLookup(logged, shownSteps);
  const readableHashes = new Set([
    ...logged.fields.map(({ digest }) => digest),
    ...listMentions(logged, shownSteps).flatMap(({ hashes }) => hashes),
  ]);

  /** A party's name may be read if it holds another record that the viewer sees with its names. */
  async function findNameElsewhere(party: Hash): Promise<readonly Hash[]> {
    const { reader } = context;
    const { knownItems } = await reader.findRecords(logged.register, [`party:${party}`], maxOtherRecords);
    const records = await reader.readIntactRecords(logged.register, knownItems);
    for (const record of records) {
      const { grants } = await view.visibilityOf(record);
      if (isGranted(grants, "holders") && isGranted(grants, "names")) return createNameHashLookup(record, [])(party);
    }
    return [];
  }

  async function decrypt({ hashOf, text: hash }: RecordValue): Promise<AuditValue> {
    if (!/^[0-9a-f]{64}$/.test(hash)) return { status: "shown", text: toBoundedText(hash) };
    let hashes: readonly Hash[] = [];
    if (readableHashes.has(hash)) hashes = hashOf === "party" ? nameHashesOf(hash) : [hash];
    else if (hashOf === "party") hashes = await findNameElsewhere(hash);
    if (hashes.length === 0) return { status: "unmatched", text: hash.slice(0, 16) };
    const findOpening = await (await context.loadSecrets()).decryptAll(hashes, undefined, [logged]);
    const [opening] = hashes.flatMap((candidate) => findOpening(candidate) ?? []);
    if (opening === undefined) return { status: "erased" };
    // As on a record's page, access depends on the field name that is stored with the value.
    const isAllowed =
      hashOf === "field"
        ? isFieldGranted(logged, opening.field, grants)
        : holdsName(opening.field) || opening.field === textField;
    return isAllowed ? { status: "shown", text: toBoundedText(opening.value) } : withheld;
  }

  return {
    /**
     * The row may be the sealed original, which somebody has put back. Even the names of the original's fields are
     * sealed.
     */
    isHiddenBySeal: (pair: ValuePair): boolean =>
      lastSeal !== undefined && pair.stored !== undefined && (pair.logged === undefined || !pair.stored.hashOf),
    async showValue(value: RecordValue | undefined): Promise<AuditValue> {
      if (value === undefined) return { status: "none" };
      if (value.hashOf === undefined) return { status: "shown", text: toBoundedText(value.text) };
      return decrypt(value).catch(skipMismatch(unknown));
    },
  };
}

/** An import leaves no fingerprint of a row, so a row is compared with what the import's step has written. */
import { stateOfWord } from "@attestry/core/internal/register";
import type { RecordState, Rules } from "@attestry/core/register";
import { decryptNames } from "@attestry/registers/internal/records";
import type { HistoryStep, ReadContext } from "@attestry/registers/internal/store";
import type { FeedItem } from "../model/feed-target.ts";
import { compareRecord, readStoredRecord, type StoredRecord, withMappedParts } from "./compare-record.ts";

async function readAsImported(
  context: ReadContext,
  current: RecordState,
  { parsedStep: { change, at } }: HistoryStep,
): Promise<StoredRecord> {
  const opening = change.find((one) => one.verb === "open");
  const record: RecordState = {
    ...current,
    holders: opening?.holders ?? [],
    parcels: opening?.parcels ?? [],
    entries: change.flatMap((one, index) => (one.verb === "add" ? { ...one, id: `${at.number}.${index}` } : [])),
    fields: change.flatMap((one) =>
      one.verb === "set" && one.field && one.digest ? { name: one.field, digest: one.digest } : [],
    ),
    links: change.filter((one) => one.verb === "link"),
  };
  const namesOf = await decryptNames(await context.loadSecrets(), [record]);
  return readStoredRecord(record, namesOf(record));
}

/** Whether the row says what was imported, whatever has become of the record since. An erased value matches any. */
export async function isImportedRow(
  context: ReadContext,
  rules: Rules,
  stored: StoredRecord,
  importStep: HistoryStep,
  item: FeedItem,
): Promise<boolean> {
  const { state } = item.record;
  if (
    item.isRemoved ||
    (state !== undefined && stateOfWord(rules, state) !== rules.steps[importStep.parsedStep.name]?.to)
  )
    return false;
  const whole = stored.record.version === 1 ? stored : await readAsImported(context, stored.record, importStep);
  const imported = withMappedParts(whole, rules, item);
  const { record, names, values } = imported;
  const isErased = ({ party }: { readonly party?: string | undefined }): boolean =>
    party !== undefined && names.nameOf(party) === undefined;
  const erasedParts = [
    ...Object.keys(values).flatMap((field) => (values[field] === undefined ? `field ${field}` : [])),
    ...record.entries.filter(isErased).map(({ kind }) => `entry ${kind}`),
    ...record.holders.filter(isErased).map(() => "holder"),
  ];
  return compareRecord(imported, item.record, item.emptyFields ?? []).differences.every(({ part, name }) => {
    const position = erasedParts.indexOf(name === undefined ? part : `${part} ${name}`);
    if (position >= 0) erasedParts.splice(position, 1);
    return position >= 0;
  });
}

/** Describes a record for display, from the parts that the viewer is granted. Other values are not decrypted. */

import { isDeepStrictEqual } from "node:util";
import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { canceledState, correctionNameOf, correctionReasonField, expiredState } from "@attestry/core/internal/register";
import {
  type Grants,
  isGranted,
  isNameField,
  isPartlyGranted,
  isRepresented,
  nameFieldOf,
  type Part,
  partyOf,
  type RecordState,
  type RegisterParty,
  withoutExpiredEntries,
} from "@attestry/core/register";
import { toIsoTime } from "@attestry/platform/internal/system";
import { parseOutline } from "../fields/map-cells.ts";
import { isFieldGranted, outlineFieldsOf } from "../fields/place-fields.ts";
import { findCancellations } from "../model/corrected-history.ts";
import type { HistoryStep } from "../model/history-step.ts";
import type { Secrets } from "../store/secrets/secrets.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import { readShownSteps } from "./audience/sealed-original.ts";
import { describeFreezes } from "./freezes.ts";
import { describeDecidedBy, describeLedgerStatus } from "./ledger-status.ts";
import { textField } from "./mentions.ts";
import { hasExpired } from "./record-expiry.ts";
import { describeChanges } from "./record-history.ts";
import { findRecordCancellation } from "./withdrawn-documents.ts";

/** Describes a record, without its pending applications. @throws FATAL_CORRUPT, UNAVAILABLE_* */
export async function describeRecord(
  context: ReadContext,
  storedRecord: RecordState,
  grants: Grants,
): Promise<RegisterRecord> {
  const { register, number } = storedRecord;
  const { rules } = context.ruleBook.current(register);
  const record = withoutExpiredEntries(storedRecord, context.now());
  const ifGranted = <T>(part: Part, items: readonly T[]): readonly T[] => (isGranted(grants, part) ? items : []);
  const hasHistory = isPartlyGranted(grants, "step");
  const [readField, namesOfRecord, history] = await Promise.all([
    decryptFields(context, record, grants),
    isGranted(grants, "names") ? context.loadSecrets().then((secrets) => decryptNames(secrets, [record])) : undefined,
    hasHistory ? readShownSteps(context, storedRecord) : [],
  ]);
  const { nameOf, readValue, readText } = namesOfRecord?.(record) ?? noNames;
  const outline = findOutline(readField, record);
  const changes = await describeChanges(context, storedRecord, history, grants);
  const cancellations = findCancellations(history);
  const steps = history.map((step, index) => ({
    ...describeStep(context, step, index, number, grants),
    ...describeCancellation(cancellations.get(step.number), grants),
    ...(changes[index]?.length && { changes: changes[index] }),
  }));
  // The step that made a hidden link is shown without its change.
  const hasHiddenLink = record.links.some(({ digest }) => digest !== undefined);
  const linkHistory = hasHiddenLink ? await context.reader.readSteps(register, number) : history;
  const links = ifGranted("links", withoutCanceledLinks(record, linkHistory)).flatMap(
    ({ kind, record: linkedNumber, digest }) => {
      const linked = linkedNumber ?? readValue(digest);
      return linked === undefined ? [] : [{ kind, record: linked }];
    },
  );
  return {
    register,
    number,
    version: record.version,
    since: record.since,
    ...(await describeState(context, record, grants)),
    holders: ifGranted("holders", record.holders).map(({ party, share, joint }) => ({
      ...nameField(nameOf(party)),
      share: share.join("/"),
      party,
      ...(joint === undefined ? {} : { joint }),
    })),
    entries: ifGranted("entries", record.entries).map(({ digest, until, ...entry }) => ({
      ...entry,
      ...nameField(
        (readText(digest) === undefined && !hasNameField(record, entry.party) ? readValue(digest) : undefined) ??
          nameOf(entry.party),
      ),
      ...(readText(digest) !== undefined && { text: readText(digest) as string }),
      ...(until === undefined ? {} : { until: toIsoTime(until) }),
      ...orderFieldOf(record, steps, entry.id),
    })),
    parcels: ifGranted("parcels", record.parcels),
    fields: record.fields
      .filter(({ name }) => name !== correctionReasonField)
      .filter(
        ({ name }) => !isNameField(name) && (isGranted(grants, "field names") || isFieldGranted(record, name, grants)),
      )
      .map((field) => ({ ...field, ...valueField(readField(field.digest)) })),
    ...(links.length > 0 && { links: await describeFreezes(context, record, links) }),
    ...(outline === undefined ? {} : { outline }),
    applications: [],
    steps,
    rules: rules.hash,
    ...(hasHistory
      ? await describeLedgerStatus(context, rules, storedRecord, grants)
      : { decidedBy: describeDecidedBy(rules) }),
  };
}

const hasNameField = ({ fields }: RecordState, party: RegisterParty | undefined): boolean =>
  party !== undefined && fields.some(({ name }) => name === nameFieldOf(party));

function describeCancellation(cancellation: HistoryStep | undefined, grants: Grants): Pick<RegisterStep, "canceledBy"> {
  return cancellation && isGranted(grants, "step", cancellation.parsedStep.name)
    ? { canceledBy: cancellation.number }
    : {};
}

/** Whether the record was opened in error, and the grants show that. @throws UNAVAILABLE_MISMATCH */
export async function showsCancellation(context: ReadContext, record: RecordState, grants: Grants): Promise<boolean> {
  const name = correctionNameOf(canceledState);
  const { rules } = context.ruleBook.current(record.register);
  if (record.version === 1 || rules.steps[name]?.to !== record.state || !isGranted(grants, "step", name)) return false;
  return findRecordCancellation(await context.reader.readSteps(record.register, record.number)) !== undefined;
}

/** No step can take a link out of a record, so those of canceled steps, and of corrections, are left out here. */
export function withoutCanceledLinks({ links }: RecordState, history: readonly HistoryStep[]): RecordState["links"] {
  const cancellations = findCancellations(history);
  const canceled = history.flatMap(({ number, origin, parsedStep }) =>
    cancellations.has(number) || origin === "correction" ? parsedStep.change : [],
  );

  const remaining = [...links];
  for (const { verb, ...canceledLink } of canceled) {
    const index = verb === "link" ? remaining.findIndex((link) => isDeepStrictEqual(link, canceledLink)) : -1;
    if (index >= 0) remaining.splice(index, 1);
  }
  return remaining;
}

export async function describeState(
  context: ReadContext,
  record: RecordState,
  grants: Grants,
): Promise<Pick<RegisterRecord, "state" | "expiredFrom">> {
  const { state } = record;
  if (!isGranted(grants, "state", state)) return { state: "undisclosed" };
  return (await hasExpired(context, record)) ? { state: expiredState, expiredFrom: state } : { state };
}

/** The court's order behind the step that added an entry. */
function orderFieldOf({ reliances }: RecordState, steps: readonly RegisterStep[], entryId: string): { order?: string } {
  const version = steps.find(({ application }) => entryId.startsWith(`${application}.`))?.version;
  const order = reliances.find((reliance) => reliance.version === version)?.order;
  return order === undefined ? {} : { order };
}

type ReadValue = (digest: string | undefined) => string | undefined;

async function decryptFields(context: ReadContext, record: RecordState, grants: Grants): Promise<ReadValue> {
  const fields = record.fields.filter(({ name }) => !isNameField(name) && isFieldGranted(record, name, grants));
  if (fields.length === 0) return noNames.readValue;
  const findOpening = await (await context.loadSecrets()).decryptAll(
    fields.map(({ digest }) => digest),
    undefined,
    [record],
  );
  return (digest) => {
    const opening = digest === undefined ? undefined : findOpening(digest);
    // A step can put the hash of a private value into a public field. So access depends on the field name that is
    // stored with the value.
    return opening !== undefined && isFieldGranted(record, opening.field, grants) ? opening.value : undefined;
  };
}

/** The land's outline, as a survey's GeoJSON geometry (RFC 7946). */
function findOutline(readField: ReadValue, record: RecordState): object | undefined {
  return parseOutline(readField(outlineFieldsOf(record)[0]?.digest));
}

/**
 * Decrypts only the record's outline, if the viewer may see it.
 * @throws the same errors as `describeRecord`
 */
export async function decryptOutline(
  context: ReadContext,
  record: RecordState,
  grants: Grants,
): Promise<object | undefined> {
  return findOutline(await decryptFields(context, { ...record, fields: outlineFieldsOf(record) }, grants), record);
}

export interface RecordNames {
  nameOf(party: RegisterParty | undefined): string | undefined;
  readonly readValue: ReadValue;
  /** Undefined unless the value is an entry's text. */
  readonly readText: ReadValue;
}

const noNames: RecordNames = { nameOf: () => undefined, readValue: () => undefined, readText: () => undefined };

/** Looks up the names and values of several records at once, and returns a function that gives those of one record. */
export async function decryptNames(
  secrets: Secrets,
  records: readonly RecordState[],
  application?: Parameters<Secrets["decryptAll"]>[1],
): Promise<(record: RecordState) => RecordNames> {
  const hashes = records.flatMap(({ holders, entries, fields, links }) => [
    ...holders.map(({ party }) => party),
    ...entries.flatMap(({ party, digest }) => [party, digest]),
    ...[...fields, ...links].map(({ digest }) => digest),
  ]);
  const findOpening = await secrets.decryptAll(
    hashes.filter((hash) => hash !== undefined),
    application,
    records,
  );
  const readValue: ReadValue = (digest) => (digest === undefined ? undefined : findOpening(digest)?.value);
  return ({ fields }) => ({
    readValue,
    readText: (digest) => (digest && findOpening(digest)?.field === textField ? readValue(digest) : undefined),
    nameOf(party) {
      if (party === undefined) return undefined;
      const field = fields.find(({ name }) => name === nameFieldOf(party));
      return readValue(field?.digest) ?? readValue(party);
    },
  });
}

const nameField = (name: string | undefined): { name?: string } => (name === undefined ? {} : { name });
const valueField = (value: string | undefined): { value?: string } => (value === undefined ? {} : { value });

/** Describes one step in a record's history. Each step makes one version of every record that it touches. */
function describeStep(
  context: ReadContext,
  { number, registeredStep, parsedStep, entry, mistake }: HistoryStep,
  index: number,
  record: string,
  grants: Grants,
): RegisterStep {
  const { name, at: arrival, instruments, change, record: stepRecord } = parsedStep;
  const otherRecordsWith = (verb: "open" | "close"): string[] =>
    change
      .flatMap((operation) => (operation.verb === verb ? (operation.record ?? stepRecord) : []))
      .filter((recordNumber) => recordNumber !== record);
  const closed = otherRecordsWith("close");
  const opened = otherRecordsWith("open");
  const commonFields = {
    version: index + 1,
    application: number,
    lodgedAt: toIsoTime(arrival.time),
    registeredAt: toIsoTime(registeredStep.entered),
    entryIndex: entry,
  };
  // All steps that the viewer may not see look alike.
  if (!isGranted(grants, "step", name)) return { ...commonFields, name: "change", instruments: [] };
  const { rules } = context.ruleBook.current(parsedStep.register);
  return {
    ...commonFields,
    name,
    instruments: context.kindOf(rules.register).showsDocumentHashes(rules, grants) ? instruments : [],
    ...(mistake ? { corrects: mistake } : describeRepresentation(context, parsedStep, registeredStep)),
    ...(closed.length > 0 && { closed }),
    ...(opened.length > 0 && { opened }),
  };
}

/** Who acted in the step for people without a key: the first approver from the first office that its rule needs. */
function describeRepresentation(
  { ruleBook }: ReadContext,
  { register, rules: hash, name }: HistoryStep["parsedStep"],
  { approvals }: HistoryStep["registeredStep"],
): Pick<RegisterStep, "represented"> {
  const files = ruleBook.history(register).map((file) => file.rules);
  const rulesSinceStep = files.slice(files.findIndex((file) => file.hash === hash)); // officials may have changed meanwhile
  const rule = rulesSinceStep[0]?.steps[name];
  if (rule?.ground === undefined || !isRepresented(rule)) return {};
  const signers = approvals.map(({ key }) => partyOf(key));
  const [representative] = rulesSinceStep.flatMap(({ officials }) =>
    (rule.needs[0] ?? []).flatMap((office) =>
      signers.filter((party) => officials[office]?.includes(party)).map((party) => ({ office, party })),
    ),
  );
  return { represented: { ground: rule.ground, ...representative } };
}

/** A record's view for people. Names are included only for authorized readers. */
import type { RegisterRecord, RegisterStep } from "@attestry/core/client";
import { current, isNameField, nameFieldOf, type Party, type RecordState } from "@attestry/core/register";
import { isoTime } from "../../system/iso-time.ts";
import { pendingOn } from "../applications/list.ts";
import { placesOf } from "../fields/places.ts";
import type { Secrets } from "../secrets/secrets.ts";
import { noRecord, type ReadContext } from "../state/context.ts";
import type { HistoryStep } from "../state/history.ts";
import { describeFreezes } from "./freezes.ts";
import { describeLedgerStatus } from "./ledger-status.ts";

/** @param withNames whether the reader may see personal data @throws NOT_FOUND, FATAL_CORRUPT, UNAVAILABLE_* */
export async function describeRecord(
  context: ReadContext,
  register: string,
  number: string,
  withNames: boolean,
): Promise<RegisterRecord> {
  const { rules } = context.rules.current(register);
  const stored = await context.reader.readRecord(register, number);
  if (stored === undefined) throw noRecord(register, number);
  const record = current(stored, context.now());
  const [open, names, history, applications] = await Promise.all([
    openPublic(context, record),
    withNames ? context.secrets().then((secrets) => openNames(secrets, [record])) : undefined,
    context.reader.readSteps(register, number),
    pendingOn(context, rules, number),
  ]);
  const { nameOf, openValue } = names?.(record) ?? nobody;
  const outline = findOutline(open, record);
  const steps = history.map((step, at) => describeStep(step, at, number));
  const links = record.links.flatMap(({ kind, record: other, digest }) => {
    const linked = other ?? openValue(digest);
    return linked === undefined ? [] : [{ kind, record: linked }];
  });
  return {
    register,
    number,
    version: record.version,
    since: record.since,
    state: record.state,
    holders: record.holders.map(({ party, share, joint }) => ({
      ...named(nameOf(party)),
      share: share.join("/"),
      party,
      ...(joint === undefined ? {} : { joint }),
    })),
    entries: record.entries.map(({ digest, until, ...entry }) => ({
      ...entry,
      ...named(openValue(digest) ?? nameOf(entry.party)),
      ...(until === undefined ? {} : { until: isoTime(until) }),
      ...ordered(record, steps, entry.id),
    })),
    parcels: record.parcels,
    fields: record.fields
      .filter(({ name }) => !isNameField(name))
      .map((field) => ({ ...field, ...valued(openValue(field.digest) ?? open(field.digest)) })),
    ...(links.length > 0 && { links: await describeFreezes(context, record, links) }),
    ...(outline === undefined ? {} : { outline }),
    applications,
    steps,
    rules: rules.hash,
    ...(await describeLedgerStatus(context, rules, stored)),
  };
}

/** The court's order behind the step that added an entry. */
function ordered({ reliances }: RecordState, steps: readonly RegisterStep[], entry: string): { order?: string } {
  const version = steps.find(({ application }) => entry.startsWith(`${application}.`))?.version;
  const order = reliances.find((reliance) => reliance.version === version)?.order;
  return order === undefined ? {} : { order };
}

type Open = (digest: string | undefined) => string | undefined;

/** The public values: the land's location. */
async function openPublic(context: ReadContext, record: RecordState): Promise<Open> {
  const outline = outlineOf(record);
  const fields = [...placesOf(record), ...(outline === undefined ? [] : [outline])];
  if (fields.length === 0) return nobody.openValue;
  const opened = await (await context.secrets()).open(
    fields.map(({ digest }) => digest),
    undefined,
    [record],
  );
  return (digest) => (digest === undefined ? undefined : opened(digest)?.value);
}

function outlineOf({ fields }: RecordState): RecordState["fields"][number] | undefined {
  return fields.find(({ name }) => name === "outline") ?? fields.find(({ name }) => name === "geometry");
}

/** The land's outline, as a survey's GeoJSON geometry (RFC 7946). */
function findOutline(open: Open, record: RecordState): unknown {
  const text = open(outlineOf(record)?.digest);
  if (text === undefined) return undefined;
  try {
    const geometry: unknown = JSON.parse(text);
    return typeof geometry === "object" && geometry !== null && "coordinates" in geometry ? geometry : undefined;
  } catch {
    return undefined; // other registers write it in words
  }
}

export interface Names {
  nameOf(party: Party | undefined): string | undefined;
  readonly openValue: Open;
}

const nobody: Names = { nameOf: () => undefined, openValue: () => undefined };

/** Names and values of some records, looked up together. */
export async function openNames(
  secrets: Secrets,
  records: readonly RecordState[],
): Promise<(record: RecordState) => Names> {
  const hashes = records.flatMap(({ holders, entries, fields, links }) => [
    ...holders.map(({ party }) => party),
    ...entries.flatMap(({ party, digest }) => [party, digest]),
    ...[...fields, ...links].map(({ digest }) => digest),
  ]);
  const opened = await secrets.open(
    hashes.filter((hash) => hash !== undefined),
    undefined,
    records,
  );
  const openValue: Open = (digest) => (digest === undefined ? undefined : opened(digest)?.value);
  return ({ fields }) => ({
    openValue,
    nameOf(party) {
      if (party === undefined) return undefined;
      const field = fields.find(({ name }) => name === nameFieldOf(party));
      return openValue(field?.digest) ?? openValue(party);
    },
  });
}

const named = (name: string | undefined): { name?: string } => (name === undefined ? {} : { name });
const valued = (value: string | undefined): { value?: string } => (value === undefined ? {} : { value });

/** Each step makes one version of every record that it touches. */
function describeStep({ number, registered, parsed, entry }: HistoryStep, at: number, record: string): RegisterStep {
  const { name, at: arrival, instruments, change, record: own } = parsed;
  const others = (verb: "open" | "close"): string[] =>
    change.flatMap((one) => (one.verb === verb ? (one.record ?? own) : [])).filter((other) => other !== record);
  const [closed, opened] = [others("close"), others("open")];
  return {
    version: at + 1,
    name,
    application: number,
    lodgedAt: isoTime(arrival.time),
    registeredAt: isoTime(registered.entered),
    entryIndex: entry,
    instruments,
    ...(closed.length > 0 && { closed }),
    ...(opened.length > 0 && { opened }),
  };
}

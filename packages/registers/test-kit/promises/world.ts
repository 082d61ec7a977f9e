/** One story: the model, the office that it describes, and the records with which it begins. */
import assert from "node:assert/strict";
import { isAttestryError } from "@attestry/core";
import { type Application, addRecord, type Model, type TrueRecord } from "./model.ts";
import type { Office } from "./office.ts";
import { canSign, type Party } from "./people.ts";
import type { StartingRecord, Template } from "./template.ts";

export interface World extends Model {
  readonly office: Office;
  readonly template: Template;
  /** The record that people are working on. Most events concern it, so that applications overlap. */
  focus?: string | undefined;
  /** The records that an event may have changed since the last check. */
  readonly touched: Set<string>;
  /** What each application was lodged with, as the register must keep it. */
  readonly lodged: Map<Application, { readonly values: readonly string[]; readonly document?: string }>;
  /** The application that an official has just approved, and the others that its page named. */
  lastApproval?: { readonly application: Application; readonly affects: readonly number[] } | undefined;
  /** Expectations that hold, and need not be checked again. */
  readonly checked: Set<string>;
  /** The certified copies that a court has handed out. */
  readonly copies: OrderCopy[];
  /** The files that a recorder has taken in, and that are no instrument's scan any more. */
  readonly looseFiles: Set<Uint8Array>;
}

export interface OrderCopy {
  readonly record: TrueRecord;
  /** The judge's document. */
  readonly content: Uint8Array;
  /** The address in its QR code. */
  readonly code: URL;
  /** The order's fields when it was printed. */
  readonly printed: TrueRecord["fields"];
}

let textCount = 0;

/** A record number or a value that no story has used. */
export const newText = (): string => `R${++textCount}`;

/** Resolves to undefined if the register clearly refuses the request. Any other error fails the story. */
export const unlessRefused = <Result>(request: Promise<Result>): Promise<Result | undefined> =>
  request.catch((error: unknown) => {
    if (isAttestryError(error) && /^(POLICY|CONFLICT|MALFORMED|NOT_FOUND|USAGE)/.test(error.code)) return undefined;
    throw error;
  });

function toOldRecord(number: string, { state, owners = [], isJoint, entries = [], fields = {} }: StartingRecord) {
  const identify = (person: Party) => ({ name: person.name, ...(canSign(person) && { key: person.party }) });
  const share = [1, owners.length] as const;
  return {
    number,
    ...(state && { state: state[0] }),
    holders: owners.map((owner) => ({ ...identify(owner), share, ...(isJoint && { joint: 1 }) })),
    parcels: owners.length > 0 ? [{ number }] : [],
    entries: entries.map(({ kind, party }) => ({ kind, ...(party && identify(party)) })),
    fields,
  };
}

/** Adds a record that the office has opened alone. The register chooses the ids of entries and of keyless parties. */
export async function noteNewRecord(
  world: World,
  number: string,
  contents: StartingRecord,
  step = "take-over",
): Promise<TrueRecord> {
  const { office, template } = world;
  const { state, owners = [], entries = [], ...rest } = contents;
  const shown = await office.staff().record(office.register, number);
  const withId = (person: Party, id = ""): Party => (canSign(person) ? person : { ...person, party: id });

  world.touched.add(number);
  return addRecord(world, {
    parcels: [number],
    ...rest,
    number,
    state: state?.[1] ?? template.inForce,
    owners: owners.map((owner, index) => withId(owner, shown.holders[index]?.party)),
    entries: entries.map(({ kind, party }, index) => ({
      id: shown.entries[index]?.id ?? "",
      kind,
      party: party && withId(party, shown.entries[index]?.party),
    })),
    steps: [{ application: shown.steps[0]?.application ?? 0, name: step, fields: Object.keys(rest.fields ?? {}) }],
    history: [step],
  });
}

export async function startStory(office: Office, template: Template): Promise<World> {
  const model: Model = { rules: office.rules, records: new Map(), pending: new Set(), day: 0 };
  const world: World = {
    ...{ ...model, office, template, touched: new Set(), lodged: new Map(), checked: new Set() },
    ...{ copies: [], looseFiles: new Set() },
  };

  const starting = template.startingRecords(office.date).map((record) => [newText(), record] as const);
  const records = starting.map(([number, record]) => toOldRecord(number, record));
  assert.deepEqual((await office.staff().importRecords(office.register, { records })).refused, []);

  for (const [number, record] of starting) await noteNewRecord(world, number, record);
  world.touched.clear();
  return world;
}

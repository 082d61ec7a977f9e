/** The agency notices a mistake. It cancels a record's last entry, or corrects a value or a file in any entry. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import type { ApplicationState, MistakeCorrection } from "@attestry/core/client";
import * as fc from "fast-check";
import { anyOne, defineEvent, oneIn, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { hashOf } from "../register.ts";
import { takeAnyStep, tell } from "./application-events.ts";
import { nameOf } from "./checks.ts";
import { type Application, blankRecord, overtakeAllOn, type Request, type TrueRecord } from "./model.ts";
import { issueCopy } from "./order-copies.ts";
import { official, type Signer } from "./people.ts";
import { listSlips } from "./slips.ts";
import { newText, unlessRefused, type World } from "./world.ts";

/** The model follows corrections of a record that no seal, freeze or reservation protects. Other tests try the rest. */
function isPlain({ office, rules, pending }: World, { number, owners, entries, history }: TrueRecord): boolean {
  const isProtection = ({ kind }: { readonly kind: string }) =>
    ["seal", "expungement"].includes(kind) ||
    (rules.entries[kind]?.stops ?? rules.entries[kind]?.reserves) !== undefined;
  // A correction waits its turn behind an application of anyone who has a right now, even a right gained since applying.
  const rightHolders = [...owners, ...entries.flatMap(({ party }) => party ?? [])];
  const goesFirst = ({ record, request, hasPriority, applicant, signers }: Application) =>
    [record, request.absorbs?.number].includes(number) &&
    (hasPriority || rightHolders.some((party) => party === applicant || signers.has(party)));

  return (
    !office.hasLedger && !entries.some(isProtection) && ![...pending].some(goesFirst) && !history.includes("adopt")
  );
}

/** Promise 4: a correction takes two officials. */
async function approveCorrection({ office, template }: World, filed: ApplicationState) {
  const signers = new Set<Signer>();

  let shown = filed;
  while (shown.state !== "registered") {
    const { as = "clerk", party } = shown.missing?.[0] ?? {};
    const candidates = party
      ? [...template.parties, official("clerk", 2)].filter((one) => one.party === party)
      : [2, 3].map((position) => official(as === "order" ? "court" : as, position));
    const next = candidates.find((person) => !signers.has(person));
    assert.ok(next && shown.state !== "refused", `the correction is ${shown.state}: ${shown.message}`);

    signers.add(next);
    await office.as(next).approve(office.register, shown.application, await next.sign(hashOf(shown)));
    shown = await office.staff().application(office.register, shown.application);
  }

  assert.ok([...signers].filter(({ office }) => office).length >= 2, "fewer than two officials have made a correction");
  return { ...shown, signers: [...signers] };
}

/** Who has which right in a title, and under which name. */
async function readRights({ office }: World, { number, owners }: TrueRecord): Promise<Map<string, string>> {
  if (owners.length === 0) return new Map();
  const { holders, entries, parcels } = await office.staff().record(office.register, number);
  return new Map([
    ...holders.flatMap(({ party, name }) =>
      ["", ...parcels.map((parcel) => parcel.number)].map((land): [string, string] => [
        `${name} (${party}) owns ${land}`,
        party,
      ]),
    ),
    ...entries.flatMap(({ id, kind, party }): [string, string][] => (party ? [[`the ${kind} ${id}`, party]] : [])),
  ]);
}

/** Promise 5: two officials alone cannot take a right at once. */
function checkNoRightTaken(before: Map<string, string>, after: Map<string, string>, signers: readonly Signer[]): void {
  const hasOutsider = signers.some(({ office }) => ["clerk", "conveyancer", "court"].includes(office ?? ""));
  for (const [right, holder] of before) {
    const hasConsent = signers.some(({ party }) => party === holder);
    assert.ok(after.has(right) || hasConsent || hasOutsider, `two officials alone have ended this: ${right}`);
  }
}

/** Promise 2: the history shows both entries. Promise 3: an earlier extract ends. Resolves to the correction's number. */
export async function correct(
  world: World,
  record: TrueRecord,
  correction: Omit<MistakeCorrection, "reason">,
): Promise<number> {
  const { register, staff } = world.office;
  const extract = await unlessRefused(staff().extract(register, record.number));

  const file = (more = {}) =>
    staff().correctMistake(register, record.number, { reason: "A slip.", ...correction, ...more });
  const plain = await file();
  const filed = plain.reason === "INSTRUMENT" ? await file({ documents: ["e".repeat(64)] }) : plain;
  const before = await readRights(world, record);
  const { application, name, signers } = await approveCorrection(world, filed);
  checkNoRightTaken(before, await readRights(world, record), signers);
  record.history.push(name);
  record.last = undefined;
  overtakeAllOn(world, record);
  world.touched.add(record.number);

  const { steps } = await staff().record(register, record.number);
  const original = steps.find((step) => step.application === correction.application);
  assert.ok(original && steps.at(-1)?.corrects?.application === original.application, "the history lacks an entry");
  assert.equal(original.canceledBy, correction.cancel && application);

  const status = extract && (await staff().extractStatus(encodeHex(sha256(extract.pdf))));
  assert.ok(status?.standing !== "current", "an extract with the mistake is still current");
  return application;
}

/** `checkPromises` then compares the record with what it was before the mistake. */
async function cancelLastStep(world: World, record: TrueRecord, lines: string[]): Promise<void> {
  const { office, rules } = world;
  if (record.last === undefined) return;
  const { application, before } = record.last;
  const { successors, absorbs, set = {} } = application.request;
  if (before.steps.length === 0 || successors || absorbs || !isPlain(world, record) || !isPlain(world, before)) return;

  await issueCopy(world, record, record.steps.at(-1), lines);
  lines.push(`the agency cancels ${nameOf(application)}`);
  await correct(world, record, { application: application.number, cancel: true });

  const shown = await office.staff().record(office.register, record.number);
  for (const [field, value] of Object.entries(set)) {
    const remains = shown.fields.some((one) => one.name === field && one.value === value);
    assert.ok(!remains || before.fields[field] === value || value === "—", `the canceled value of ${field} remains`);
  }

  // The register gives a restored entry a new id. Only its own applicant can bring a request back.
  const newEntries = shown.entries.filter(({ id }) => !record.entries.some((entry) => entry.id === id));
  const entries = before.entries.flatMap((entry) => {
    if (shown.entries.some(({ id }) => id === entry.id)) return entry;
    if (rules.entries[entry.kind]?.own) return [];
    const position = newEntries.findIndex(({ kind, party }) => kind === entry.kind && party === entry.party?.party);
    assert.ok(position >= 0, `the ${entry.kind} ${entry.id} has not come back`);
    return { ...entry, id: newEntries.splice(position, 1)[0]?.id ?? "" };
  });
  Object.assign(record, before, { entries, last: undefined });
}

async function correctSlip(world: World, record: TrueRecord, choice: number, lines: string[]): Promise<void> {
  const slip = pick(listSlips(world, record), choice);
  if (slip === undefined || !isPlain(world, record)) return;
  const { step, what, rightValues } = slip;
  const certified = step.file ? step : record.steps.at(-1);

  await issueCopy(world, record, certified, lines);
  lines.push(`the agency corrects ${what} in ${step.name} #${step.application}`);
  slip.noteCorrected(await correct(world, record, { application: step.application, ...rightValues }));
  await issueCopy(world, record, certified, lines);
}

const anyStep = fc.nat({ max: 999 });

/** The mistakes that do most harm: a right goes to the wrong person, or the wrong record is closed. */
const isGrave = ({ move, add = [], closes, endsOthers }: Request): boolean =>
  endsOthers === undefined && (move !== undefined || closes === true || add.some(({ party }) => party));

const pickPlain = (world: World, choice: number): TrueRecord | undefined =>
  pick(
    [...world.records.values()].filter((record) => isPlain(world, record)),
    choice,
  );

export const correctionEvents: readonly StoryEvent<World>[] = [
  defineEvent(4, { record: anyOne, step: anyStep, isGrave: oneIn(2) }, (world: World, choices) => {
    const record = pickPlain(world, choices.record);
    if (record === undefined) return undefined;

    world.focus = record.number;
    return tell(`somebody takes a wrong step on ${record.number}`, async (lines) => {
      await takeAnyStep(world, record, choices.step, lines, choices.isGrave ? isGrave : undefined);
      await cancelLastStep(world, record, lines);
    });
  }),

  defineEvent(
    4,
    { record: anyOne, isNew: oneIn(4), steps: fc.array(anyStep, { maxLength: 2 }), slip: anyOne },
    (world: World, choices) => {
      const number = (!choices.isNew && pickPlain(world, choices.record)?.number) || newText();
      return tell(`the office works on ${number}`, async (lines) => {
        if (!world.records.has(number)) await takeAnyStep(world, blankRecord(number), choices.record, lines);
        const record = world.records.get(number);
        if (record === undefined) return;

        for (const step of choices.steps) await takeAnyStep(world, record, step, lines);
        await correctSlip(world, record, choices.slip, lines);
      });
    },
  ),
];

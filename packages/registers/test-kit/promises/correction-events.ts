/** The agency notices that a record's last entry was a mistake, and cancels it or corrects one of its values. */
import assert from "node:assert/strict";
import { encodeHex, sha256 } from "@attestry/core";
import type { MistakeCorrection } from "@attestry/core/client";
import fc from "fast-check";
import { anyOne, defineEvent, pick, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { hashOf } from "../register.ts";
import { takeAnyStep, tell } from "./application-events.ts";
import { nameOf } from "./checks.ts";
import { type Application, overtakeAllOn, type TrueRecord } from "./model.ts";
import { canSign, official, type Signer } from "./people.ts";
import { newText, unlessRefused, type World } from "./world.ts";

type LastStep = NonNullable<TrueRecord["last"]>;

/** The model follows corrections of one record that no seal, freeze or reservation protects. Other tests try the rest. */
function isPlain({ office, rules, pending }: World, record: TrueRecord, { application, before }: LastStep): boolean {
  const { rule, request } = application;
  const isProtection = ({ kind }: { readonly kind: string }) =>
    ["seal", "expungement"].includes(kind) ||
    (rules.entries[kind]?.stops ?? rules.entries[kind]?.reserves) !== undefined;

  return (
    !office.hasLedger &&
    !rule.from.includes("none") &&
    [request.successors, request.absorbs, request.endsOthers].every((part) => part === undefined) &&
    ![...record.entries, ...before.entries].some(isProtection) &&
    ![...pending].some((other) => other.hasPriority && other.record === record.number) &&
    !record.history.includes("adopt")
  );
}

/** Files the correction, and collects its approvals. Promise 4: it takes two officials. Resolves to its step's name. */
async function correct(
  world: World,
  record: TrueRecord,
  { before }: LastStep,
  correction: Omit<MistakeCorrection, "reason">,
): Promise<string> {
  const { office } = world;
  const parties = [record, before].flatMap(({ owners, entries }) => [
    ...owners,
    ...entries.flatMap(({ party }) => party ?? []),
  ]);
  const signers = new Set<Signer>();

  let shown = await office.staff().correctMistake(office.register, record.number, { reason: "A slip.", ...correction });
  while (shown.state !== "registered") {
    const { as = "clerk", party } = shown.missing?.[0] ?? {};
    const candidates = party
      ? parties.filter((one) => one.party === party)
      : [2, 3].map((position) => official(as.replace("order", "court"), position));
    const next = candidates.filter(canSign).find((person) => !signers.has(person));
    assert.ok(next && shown.state !== "refused", `the correction is ${shown.state}: ${shown.message}`);

    signers.add(next);
    await office.as(next).approve(office.register, shown.application, await next.sign(hashOf(shown)));
    shown = await office.staff().application(office.register, shown.application);
  }

  assert.ok([...signers].filter(({ office }) => office).length >= 2, "fewer than two officials have made a correction");
  return shown.name;
}

/** Promise 2. `checkPromises` then compares the record with what it was before the mistake. */
async function cancel(world: World, record: TrueRecord, last: LastStep): Promise<string> {
  const { office, rules } = world;
  const { application, before } = last;
  const name = await correct(world, record, last, { application: application.number, cancel: true });

  const shown = await office.staff().record(office.register, record.number);
  assert.ok(
    shown.steps.some((step) => step.application === application.number && step.canceledBy),
    `the history does not show that ${nameOf(application)} is canceled`,
  );
  for (const [field, value] of Object.entries(application.request.set ?? {})) {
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
  Object.assign(record, before, { entries });
  return name;
}

/** A value that is free text, and so may be mistyped as any other. */
const listTextFields = ({ request }: Application): string[] =>
  Object.entries(request.set ?? {}).flatMap(([field, value]) => (/^R\d+$/.test(value) ? field : []));

async function retype(world: World, record: TrueRecord, last: LastStep, field: string): Promise<string> {
  const fields = { [field]: newText() };
  const name = await correct(world, record, last, { application: last.application.number, fields });
  record.fields = { ...record.fields, ...fields };
  return name;
}

async function correctLastStep(world: World, record: TrueRecord, choice: number, lines: string[]): Promise<void> {
  const { office } = world;
  const { last } = record;
  if (last === undefined || !isPlain(world, record, last)) return;

  const extract = await unlessRefused(office.staff().extract(office.register, record.number));
  const field = pick([undefined, ...listTextFields(last.application)], choice);
  lines.push(`the agency ${field ? `corrects ${field} in` : "cancels"} ${nameOf(last.application)}`);
  record.history.push(await (field ? retype(world, record, last, field) : cancel(world, record, last)));
  record.last = undefined;
  overtakeAllOn(world, record);
  world.touched.add(record.number);

  // Promise 3.
  const status = extract && (await office.staff().extractStatus(encodeHex(sha256(extract.pdf))));
  assert.ok(status?.standing !== "current", "an extract with the mistake is still current");
}

export const correctionEvent: StoryEvent<World> = defineEvent(
  3,
  { record: anyOne, step: fc.nat({ max: 999 }), field: anyOne },
  (world: World, choices) => {
    const record = pick(world.records.values(), choices.record) as TrueRecord;
    world.focus = record.number;
    return tell(`somebody makes a mistake on ${record.number}`, async (lines) => {
      await takeAnyStep(world, record, choices.step, lines);
      await correctLastStep(world, record, choices.field, lines);
    });
  },
);

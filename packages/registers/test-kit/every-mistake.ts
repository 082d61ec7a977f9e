/** Makes each step of a template by mistake, mends it, and compares the record with a twin that never had the mistake. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { cancelsRecord, legalForceOf, removedValue } from "@attestry/core/internal/register";
import { isDay, parseRules } from "@attestry/core/register";
import { sampleCases } from "../../core/test-kit/runs.ts";
import type { Action, CorrectionOffice, RecordContents, TestRecord } from "./correction-office.ts";
import { type Story, stories } from "./mistakes.ts";

/** The steps that cannot be canceled, because that would reveal what they hide. */
const hidingSteps = ["adopt", "seal-record", "expunge"];

/** Canceling the cancellation does not add their entries again, which are in the applicant's own name or have a period. */
const stepsNotRestored = ["suspect", "ask-correction", "reserve"];

/** These end an entry that was in its applicant's own name. It stays ended, and that person can apply again. */
const ownEntryEndedBy: Readonly<Record<string, string>> = {
  "decide-other-child": "suspicion",
  "decide-same-child": "suspicion",
  "refuse-correction": "correction",
};

/** @param checkRecord is called after each correction */
export async function checkEveryMistake(
  t: TestContext,
  office: CorrectionOffice,
  register: string,
  checkRecord: (record: TestRecord) => Promise<void> = async () => {},
): Promise<void> {
  for (const story of sampleCases(stories[register] ?? assert.fail(register), 4)) {
    const [, mistake] = splitStory(story);
    const check = chooseCheck(story);
    await t.test(`${mistake.step} is canceled`, async () => checkRecord(await check(office, register, story)));
    if (Object.values(mistake.set ?? {}).some((value) => value !== removedValue))
      await t.test(`${mistake.step} is corrected twice`, async () =>
        checkRecord(await checkCorrection(office, register, story)),
      );
  }
}

const splitStory = (story: Story): [Story, Action] => [story.slice(0, -1), story.at(-1) ?? assert.fail()];

function chooseCheck(story: Story): typeof checkCancellation {
  const [before, { step }] = splitStory(story);
  if (hidingSteps.includes(step)) return checkRefusal;
  return before.length === 0 ? checkCanceledRecord : checkCancellation;
}

async function checkRefusal(office: CorrectionOffice, register: string, story: Story): Promise<TestRecord> {
  const [before, mistake] = splitStory(story);
  const record = await office.open(register, ...before);

  await assert.rejects(record.cancel(await record.take(mistake)), /would reveal what it hides|is expunged/);
  return record;
}

/** A record that should not exist has no twin. */
async function checkCanceledRecord(office: CorrectionOffice, register: string, story: Story): Promise<TestRecord> {
  const record = await office.open(register);
  const application = await record.take(splitStory(story)[1]);
  const withMistake = await record.describe();

  const cancellation = await record.cancel(application);
  const { state, steps } = await record.read();
  const rules = parseRules((await office.admin.rules(register)).text);
  assert.ok(rules.held.length > 0 ? !rules.held.includes(state) : legalForceOf(rules, state) !== "full", state);
  assert.ok(cancelsRecord(steps.at(-1)?.name ?? ""));
  await checkHistory(record, application, cancellation, true);

  await record.cancel(cancellation);
  assert.deepEqual(await record.describe(), withMistake);
  return record;
}

async function checkCancellation(office: CorrectionOffice, register: string, story: Story): Promise<TestRecord> {
  const [before, mistake] = splitStory(story);
  const [record, twin] = [await office.open(register, ...before), await office.open(register, ...before)];
  const application = await record.take(mistake);
  const { opened = [] } = (await record.read()).steps.at(-1) ?? {};

  for (const successor of opened) {
    await assert.rejects(record.file({ application, cancel: true }), /Cancel the first entry of that record first/);
    await office.recordAt(register, successor).cancel(application);
  }
  const cancellation = await record.cancel(application);
  assert.deepEqual(await record.describe(), withoutOwnEntry(await twin.describe(), ownEntryEndedBy[mistake.step]));
  await checkHistory(record, application, cancellation, true);

  if (mistake.step === "unseal-record") {
    await assert.rejects(record.cancel(cancellation), /would reveal what it hides/);
    return record;
  }
  await record.cancel(cancellation);
  await twin.take(mistake);
  const lostKind = stepsNotRestored.includes(mistake.step) ? (await twin.read()).entries.at(-1)?.kind : undefined;
  assert.deepEqual(await record.describe(), withoutOwnEntry(await twin.describe(), lostKind));
  assert.equal((await record.read()).steps.find((step) => step.application === application)?.canceledBy, undefined);
  return record;
}

function withoutOwnEntry(contents: RecordContents, kind: string | undefined): RecordContents {
  return { ...contents, entries: contents.entries.filter((entry) => JSON.parse(entry).kind !== kind) };
}

async function checkCorrection(office: CorrectionOffice, register: string, story: Story): Promise<TestRecord> {
  const [before, mistake] = splitStory(story);
  const [field, value] = Object.entries(mistake.set ?? {})[0] ?? assert.fail();
  const [stillWrong, right] = [{ [field]: vary(value, 1) }, { [field]: vary(value, 2) }];
  const record = await office.open(register, ...before);
  const twin = await office.open(register, ...before, { ...mistake, set: { ...mistake.set, ...right } });
  const application = await record.take(mistake);

  await record.correct({ application, fields: stillWrong });
  const correction = await record.correct({ application, fields: right });
  assert.deepEqual(await record.describe(), await twin.describe());
  if (mistake.step !== "adopt") await checkHistory(record, application, correction, false);
  return record;
}

function vary(value: string, by: number): string {
  return isDay(value) ? new Date(Date.parse(value) + by * 86_400_000).toISOString().slice(0, 10) : `${value} ${by}`;
}

async function checkHistory(
  record: TestRecord,
  application: number,
  correction: number,
  isCanceled: boolean,
): Promise<void> {
  const { steps } = await record.read();
  const [original, last] = [steps.find((step) => step.application === application), steps.at(-1)];

  assert.ok(original, "the history keeps the original entry");
  assert.equal(original.canceledBy, isCanceled ? correction : undefined);
  assert.deepEqual([last?.application, last?.corrects], [correction, { application, isCanceled }]);
}

/** Compares the register with the model, and so checks promises 1 and 4. */
import assert from "node:assert/strict";
import type { ApplicationSummary } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import {
  type Application,
  changesSubstance,
  makesSense,
  type Request,
  recordsOf,
  register,
  shareRecord,
  type TrueRecord,
} from "./model.ts";
import { canSign, hasQueue } from "./people.ts";
import { findMissing, findPrecedence, isDue, noticeOf } from "./requirements.ts";
import { unlessRefused, type World } from "./world.ts";

export const nameOf = ({ name, number, record }: Application): string => `${name} #${number} on ${record}`;

/** The office's work queue, as far back as the story's oldest pending application. */
async function readQueue({ office, pending }: World): Promise<Map<number, ApplicationSummary>> {
  const [oldest] = pending;
  const queue = new Map<number, ApplicationSummary>();
  let before: number | undefined;
  while (oldest !== undefined) {
    const page = await office.staff().applications(office.register, { state: "waiting", ...(before && { before }) });
    for (const summary of page.applications) queue.set(summary.application, summary);
    before = page.next;
    if (before === undefined || before <= oldest.number) break;
  }
  return queue;
}

/** An application that waits without a reason is on its way to the ledger. */
async function awaitLedger(world: World): Promise<void> {
  const isIdle = async () => [...(await readQueue(world)).values()].every(({ reason }) => reason !== undefined);
  assert.ok(await waitFor(isIdle, 30_000, 50), "the ledger has not taken an approved step");
}

/** Promise 4. */
function checkEntitled(world: World, application: Application): void {
  const registered = `${nameOf(application)} was registered`;
  const signers = [...application.signers].map(({ name }) => name).join(", ") || "nobody";
  const missing = findMissing(world, application).map(({ role }) => role);
  const precedence = findPrecedence(world, application);

  assert.ok(application.endedBy === undefined, `${registered} after its ${application.endedBy}`);
  assert.ok(makesSense(world, application), `${registered}, but does not fit the record`);
  assert.ok(
    missing.length === 0,
    `${registered} without an approval as ${missing.join(", ")}. Approved by: ${signers}`,
  );
  assert.ok(precedence === undefined, `${registered} before ${precedence}`);
  assert.ok(world.day >= application.lodgedOn + noticeOf(world, application), `${registered} during its notice`);
}

/** The official who gave the last approval was shown which applications would need their approvals again. */
function checkForewarned(world: World, application: Application): void {
  const { application: approved, affects } = world.lastApproval ?? {};
  if (approved !== application || !changesSubstance(world, application)) return;

  for (const other of world.pending) {
    const isAffected = other !== application && shareRecord(other, application) && makesSense(world, other);
    if (isAffected && other.signers.size > 0)
      assert.ok(
        affects?.includes(other.number),
        `the official was not told that ${nameOf(application)} affects ${nameOf(other)}`,
      );
  }
}

/** Promise 1: only a person, a deadline or a sealing ends an application, and its applicant gets a notice. */
async function checkRefusal(world: World, application: Application, sealing: Request["endsOthers"]): Promise<void> {
  const { office } = world;
  const applicant = office.as(application.applicant);
  const shown = await unlessRefused(applicant.application(office.register, application.number));
  const { state = "hidden from its applicant", message } = shown ?? {};
  if (sealing === "in secret" && shown === undefined) return; // a notice would reveal the adoption
  assert.ok(state === "refused", `${nameOf(application)} is ${state}, and in no queue`);

  const hasLapsed = world.day >= application.deadline && !isDue(world, application);
  assert.ok(
    application.endedBy !== undefined || hasLapsed || sealing !== undefined || application.isMistake,
    `${nameOf(application)} left the queue, but nobody rejected or withdrew it: ${message}`,
  );

  const news = await applicant.news(office.register, { record: application.record });
  const hasNotice = news.some((event) => event.application === application.number && event.type === "refused");
  assert.ok(hasNotice, `${nameOf(application)} ended without a notice: ${message}`);
}

/** Updates the model for the applications that have left the queue, in the order in which they were registered. */
async function noteDecisions(world: World, decided: readonly Application[]): Promise<void> {
  const { office } = world;
  const registered: { application: Application; position: number }[] = [];
  const refused: Application[] = [];
  for (const application of decided) {
    const record = await unlessRefused(office.staff().record(office.register, application.record));
    const position = record?.steps.find((step) => step.application === application.number)?.entryIndex;
    if (position !== undefined) registered.push({ application, position });
    else refused.push(application);
  }

  const sealings = registered.map(({ application }) => application).filter(({ request }) => request.endsOthers);
  for (const application of refused) {
    const sealing = sealings.find((other) => shareRecord(other, application));
    await checkRefusal(world, application, sealing?.request.endsOthers);
    world.pending.delete(application);
  }

  registered.sort((a, b) => a.position - b.position);
  for (const { application } of registered) {
    checkEntitled(world, application);
    checkForewarned(world, application);
    register(world, application);
    const { successors = [] } = application.request;
    for (const { number } of [...recordsOf(world, application), ...successors]) world.touched.add(number);
  }
}

/** Promise 1: whoever must approve next finds the application in their own list. */
async function checkWaiting(
  world: World,
  application: Application,
  { message, reapproval }: ApplicationSummary,
): Promise<void> {
  const { office, checked } = world;
  assert.ok(application.endedBy === undefined, `${nameOf(application)} still waits after its ${application.endedBy}`);
  assert.ok(!isDue(world, application), `${nameOf(application)} has all that it needs, but waits: ${message}`);
  if (!makesSense(world, application) || application.isMistake) return;
  assert.ok(reapproval || !application.wasOvertaken, `${nameOf(application)} does not ask its signers to look again`);

  const next = findMissing(world, application)[0]?.anyOf.findLast(hasQueue);
  const versions = recordsOf(world, application).map(({ history }) => history.length);
  const expectation = `${application.number} awaits ${next?.name} at ${versions}`;
  if (next === undefined || checked.has(expectation)) return;
  checked.add(expectation);

  const { applications } = await office.as(next).applications(office.register, { party: next.party });
  const isListed = applications.some((summary) => summary.application === application.number);
  assert.ok(isListed, `${nameOf(application)} needs ${next.name}, but is not in that person's queue: ${message}`);
}

/** Promise 4: a record has exactly the rights and values that its registered steps gave it. */
async function checkRecord({ office, rules }: World, record: TrueRecord): Promise<void> {
  const shown = await office.staff().record(office.register, record.number);
  const describeEntries = (entries: readonly { id: string; kind: string; party?: string | undefined }[]) => {
    const lines = entries.map(({ id, kind, party }) => ({ kind, line: `${id} ${kind} ${party?.slice(-8)}` }));
    const { charges = [], others = [] } = Object.groupBy(lines, ({ kind }) =>
      rules.entries[kind]?.ranked ? "charges" : "others",
    );
    return [...charges.map(({ line }) => line), ...others.map(({ line }) => line).sort()];
  };
  const isErased = record.entries.some(({ kind }) => kind === "expungement");
  const fields = Object.entries(isErased ? {} : record.fields).filter(([, value]) => value !== "—");
  const keyless = record.owners.filter((owner) => !canSign(owner));
  const parcels = record.owners.length > 0 ? record.parcels : [];

  const actual = JSON.stringify({
    version: shown.version,
    state: shown.expiredFrom ?? shown.state,
    owners: shown.holders.map(({ party }) => party).sort(),
    names: keyless.map(({ party }) => shown.holders.find((holder) => holder.party === party)?.name),
    parcels: shown.parcels.map(({ number, area }) => [number, area]),
    entries: describeEntries(shown.entries.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0))),
    fields: fields.map(([name]) => [name, shown.fields.find((field) => field.name === name)?.value]),
  });
  const expected = JSON.stringify({
    version: record.history.length,
    state: record.state,
    owners: record.owners.map(({ party }) => party).sort(),
    names: keyless.map(({ name }) => name),
    parcels: parcels.map((number) => [number, record.area]),
    entries: describeEntries(record.entries.map((entry) => ({ ...entry, party: entry.party?.party }))),
    fields,
  });
  assert.ok(actual === expected, `${record.number} is\n  ${actual}\nbut should be\n  ${expected}`);
}

/** Promise 1: a request that is on record, and that the office has yet to answer, is in the office's queue. */
async function checkRequestIsQueued({ office, template, pending }: World, record: TrueRecord): Promise<void> {
  const marks = record.state === template.inForce ? record.entries.map(({ kind }) => kind) : [record.state];
  const request = marks.find((mark) => template.awaitsOffice.includes(mark));
  if (request === undefined || [...pending].some((application) => application.record === record.number)) return;

  const { records } = await office.staff().declared(office.register);
  const isQueued = records.some(({ number }) => number === record.number);
  assert.ok(isQueued, `${record.number} awaits the office (${request}), but is in no queue`);
}

export async function checkPromises(world: World): Promise<void> {
  if (world.office.hasLedger) await awaitLedger(world);
  const queue = await readQueue(world);
  const decided = [...world.pending].filter(({ number }) => !queue.has(number));
  await noteDecisions(world, decided);
  for (const { record } of decided) world.touched.add(record);

  for (const application of world.pending)
    await checkWaiting(world, application, queue.get(application.number) as ApplicationSummary);

  for (const record of [...world.touched].flatMap((number) => world.records.get(number) ?? [])) {
    await checkRecord(world, record);
    await checkRequestIsQueued(world, record);
  }
  world.touched.clear();
  world.lastApproval = undefined;
}

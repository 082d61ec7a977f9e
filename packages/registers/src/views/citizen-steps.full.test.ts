// Whatever a citizen starts, in any shipped template, reaches somebody who can act on it.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRegisterClient, type RegisterClient, type RegisterRecord } from "@attestry/core/client";
import { createChangeDraft } from "@attestry/core/internal/draft";
import { opensOriginal, ordinaryStepsOf, sealsOriginal } from "@attestry/core/internal/register";
import { type Change, isRepresented, parseRules, type Rules } from "@attestry/core/register";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { countyAt, createPeople, opening, type Request } from "../../test-kit/county.ts";
import { caption } from "../../test-kit/court.ts";
import { clientOf, createPerson, type Person, tokenWith } from "../../test-kit/register.ts";
import { readReleasedTemplate } from "../../test-kit/released-template.ts";
import { appointVitalOfficials, daysAgo, vitalOfficeAt } from "../../test-kit/vital.ts";
import { statesBeforeForce } from "../records/audience/viewer-grants.ts";
import { loadTemplates } from "../store/state/templates.ts";

const people = createPeople();
const { owner, lender, stranger, mother, neighbour, clerk, officer, judge, hospital } = people;
const templates = [...loadTemplates().values()].map(({ rules }) => parseRules(rules));

/** The steps that need somebody who holds no office, or that rest on a ground which anybody can bring. */
function listCitizenSteps({ steps, officials }: Rules): string[] {
  return ordinaryStepsOf({ steps }).flatMap(([name, rule]) => {
    const needsCitizen = rule.needs.flat().some((need) => need !== "order" && !(need in officials));
    const isForOffices = isRepresented(rule) || sealsOriginal(rule) || opensOriginal(rule);
    const hasGround = rule.ground !== undefined && !isForOffices && !rule.needs.flat().includes("keeper");
    return needsCitizen || hasGround ? name : [];
  });
}

type Start = (record: RegisterRecord) => readonly [Person, Omit<Request, "about">];

const add = (kind: string, { party }: Person): Change => ({ verb: "add", kind, party });
const idsOf = ({ entries }: RegisterRecord, kind: string): string[] =>
  entries.flatMap((entry) => (entry.kind === kind ? entry.id : []));
const end = (record: RegisterRecord, kind: string): Change => ({ verb: "end", entry: idsOf(record, kind)[0] ?? "" });
const by = (person: Person, ...change: Change[]): ReturnType<Start> => [person, { change }];
const move = (from: string, { party }: Person): Change => ({
  verb: "move",
  from: { party: from },
  to: { party },
  share: [1, 1],
});
const leaveJoint = ({ party }: Person, to: { party: string; joint?: number }): Change => ({
  verb: "move",
  from: { party, joint: 1 },
  to,
  share: [1, 2],
});
const successor = (record: string, parcels: readonly string[]): Change => ({
  verb: "open",
  record,
  holders: [{ party: owner.party, share: [1, 1] }],
  parcels: parcels.map((number) => ({ number })),
});
const declare =
  (set: Record<string, string>): Start =>
  () => [stranger, { change: [opening, add("entitled", stranger)], set, assign: true }];

const child = { name: "Ana Diaz", "date-of-birth": daysAgo(9) };
const death = { name: "Ed Roe", "date-of-death": daysAgo(2) };
const couple = { "first-spouse": "Al Roe", "second-spouse": "Bo Poe" };
const license = { name: "Corner Cafe", category: "food" };

const starts: Record<string, Record<string, Start>> = {
  land: {
    identify: ({ holders }) => by(stranger, move(holders[0]?.party ?? "", stranger)),
    "replace-key": () => by(stranger, move(owner.party, stranger)),
    transfer: () => by(stranger, move(owner.party, stranger)),
    split: () => by(owner, { verb: "close" }, successor("A", ["PA"]), successor("B", ["PB"])),
    merge: () =>
      by(owner, { verb: "close" }, { verb: "close", record: "spare", version: 1 }, successor("C", ["merge", "spare"])),
    charge: () => by(stranger, add("mortgage", stranger)),
    postpone: (record) => by(lender, { verb: "set", ranks: [...idsOf(record, "lien"), ...idsOf(record, "mortgage")] }),
    discharge: (record) => by(lender, end(record, "mortgage")),
    notify: () => by(stranger, add("notice", stranger)),
    restrict: () => by(owner, add("restriction", neighbour)),
    lift: (record) => by(lender, end(record, "notice")),
    "lift-unanswered": (record) => by(owner, end(record, "notice")),
    survive: () => by(neighbour, leaveJoint(owner, { party: neighbour.party, joint: 1 })),
    inherit: () => by(stranger, move(owner.party, stranger)),
    "leave-joint": () => by(owner, leaveJoint(owner, { party: owner.party })),
    reserve: () => by(stranger, add("reservation", stranger)),
    correct: () => [owner, { set: { place: "Mill Lane 3" } }],
    assign: (record) => by(lender, end(record, "mortgage"), add("mortgage", neighbour)),
    "file-lien": () => by(stranger, add("lien", stranger)),
    "release-lien": (record) => by(lender, end(record, "lien")),
  },
  births: {
    declare: declare(child),
    certify: () => by(mother),
    "ask-correction": () => by(mother, add("correction", mother)),
  },
  "court-orders": { satisfy: () => by(lender) },
  deaths: { report: declare(death), certify: () => by(mother), "certify-with-cause": () => by(mother) },
  instruments: {},
  licenses: { apply: declare(license) },
  marriages: { license: declare(couple), certify: () => by(mother) },
};

/** The record on which the step is started. It has the step's name as its number. */
function recordFor(register: string, number: string) {
  if (register === "court-orders") {
    const entries = [{ kind: "creditor", key: lender.party }];
    return { number, holders: [], entries, fields: { ...caption, "order-type": "judgment" } };
  }
  if (register !== "land") {
    const fields = { births: child, deaths: death }[register] ?? { ...couple, "date-of-marriage": daysAgo(9) };
    return { number, holders: [], entries: [{ kind: "entitled", key: mother.party }], fields };
  }
  const joint = [owner, neighbour].map(({ party }) => ({ name: party, key: party, share: [1, 2] as const, joint: 1 }));
  const sole = [{ name: "A. Moreau", ...(number !== "identify" && { key: owner.party }), share: [1, 1] as const }];
  const kinds = ["split", "merge", "spare"].includes(number) ? [] : ["mortgage", "lien", "notice"];
  return {
    number,
    holders: ["survive", "leave-joint"].includes(number) ? joint : sole,
    parcels: [{ number }],
    entries: kinds.map((kind) => ({ kind, name: "Kent Bank", key: lender.party })),
  };
}

/** What the work queue lists and Home counts: pending applications, and records that await a step. */
async function readQueue(client: RegisterClient, register: string): Promise<string[]> {
  const lists = await Array.fromAsync(["waiting", "received"] as const, (state) =>
    client.applications(register, { state }),
  );
  return [
    ...lists.flatMap(({ applications }) => applications.map(({ record }) => record)),
    ...(await client.declared(register)).records.map(({ number }) => number),
  ];
}

async function openOffice(t: TestContext) {
  const server = await startTestServer(t, { registers: templates.map(({ register }) => register) });
  const county = countyAt(server);
  const staff: Record<string, Person> = { ...people, court: judge, surveyor: createPerson() };
  for (const { register, officials } of templates) {
    const offices = Object.keys(officials).flatMap((office) =>
      staff[office] ? [[office, [staff[office].party]]] : [],
    );
    if (offices.length > 0) await county.admin.proposeOfficials(register, Object.fromEntries(offices));
  }
  const registrar = createRegisterClient({ url: server.url, token: await tokenWith(server, "registrar") });
  return { server, registrar, ...county };
}

test("every step that a citizen can start is in the queue, unless it leaves nothing to do", async (t) => {
  const { server, registrar, admin, apply } = await openOffice(t);

  for (const rules of templates) {
    const { register } = rules;
    assert.deepEqual(Object.keys(starts[register] ?? {}), listCitizenSteps(rules), `the steps of ${register}`);
    if (register === "land") await admin.importRecords(register, { records: [recordFor(register, "spare")] });

    for (const [step, start] of Object.entries(starts[register] ?? {}))
      await t.test(`${register}: ${step}`, async () => {
        const isNew = rules.steps[step]?.from.includes("none");
        if (!isNew) await admin.importRecords(register, { records: [recordFor(register, step)] });
        const [citizen, request] = start(isNew ? ({} as RegisterRecord) : await admin.record(register, step));
        const { state, record, message } = await apply(
          { about: [register, isNew ? "new" : step, step], ...request },
          citizen,
        );
        assert.notEqual(state, "refused", message);

        // A creditor ends their own judgment.
        if (step === "satisfy") return assert.equal((await admin.record(register, step)).state, "ended");
        assert.ok((await readQueue(registrar, register)).includes(record), "for the staff");
        assert.ok((await readQueue(clientOf(server, officer), register)).includes(record), "for the officer's passkey");
      });
  }
});

test("every record that is not yet in force is in the queue, with the steps that follow", async (t) => {
  const { server, registrar, apply } = await openOffice(t);
  const wedding = { "date-of-marriage": daysAgo(0), officiant: "Rev. Lee" };
  const walk: readonly (readonly [string, string, Person, Record<string, string>, string, readonly string[]])[] = [
    ["births", "notify", hospital, child, "notified", ["declare", "declare-on-paper"]],
    ["births", "declare-on-paper", clerk, {}, "declared", ["register"]],
    ["court-orders", "make", judge, caption, "made", ["seal"]],
    ["deaths", "report-on-paper", clerk, death, "reported", ["attest"]],
    ["deaths", "attest", clerk, { cause: "Pneumonia", "certified-by": "Dr. Lee" }, "attested", ["register"]],
    ["licenses", "apply", clerk, license, "applied", ["issue"]],
    ["marriages", "license-on-paper", clerk, couple, "licensed", ["solemnize"]],
    ["marriages", "solemnize", clerk, wedding, "solemnized", ["register"]],
  ];
  const earlyStates = templates.flatMap((rules) =>
    [...statesBeforeForce(rules)].filter((state) => !rules.revoked.includes(state)),
  );
  assert.deepEqual(
    walk.map(([, , , , state]) => state),
    earlyStates,
  );

  for (const [index, [register, step, person, set, state, steps]] of walk.entries()) {
    const change = walk[index - 1]?.[0] === register ? [] : [opening];
    await apply({ about: [register, "1", step], change, set }, person);
    for (const client of [registrar, clientOf(server, clerk)]) {
      const { records } = await client.declared(register);
      assert.deepEqual(
        records.map((record) => [record.state, record.awaits?.steps]),
        [[state, steps]],
      );
    }
    assert.deepEqual((await clientOf(server, stranger).declared(register)).records, []);
  }
});

for (const version of ["0.4.0", "0.6.0"])
  test(`a parent's request for a correction, under the rules of ${version}`, async (t) => {
    const server = await startTestServer(t, { registers: [] });
    const office = vitalOfficeAt(server, people);
    const { admin, take } = office;
    await admin.proposeRules("births", readReleasedTemplate("births", `${version}.rules.json`));
    await appointVitalOfficials(office, people);
    await office.registerBirth("B1", { ...child, mother: "Yara Quist" });
    await take({ about: ["births", "B1", "entitle"], change: [add("entitled", neighbour)] }, clerk);

    const text = "My name is Yara Kwist.";
    async function ask(): Promise<number> {
      const draft = createChangeDraft();
      const change = draft.addEntry({ kind: "correction", party: mother.party }, { text }, true);
      return (await take({ about: ["births", "B1", "ask-correction"], change, names: draft.values }, mother))
        .application;
    }
    const readAwaited = async (client: RegisterClient) =>
      (await client.declared("births")).records.map(({ awaits }) => awaits);
    const readLastSteps = async (person: Person): Promise<string[]> =>
      (await clientOf(server, person).record("births", "B1")).steps.slice(-2).map(({ name }) => name);

    const application = await ask();
    // Neither does a certificate's order, which the request blocks, hide the request.
    const order = await office.apply({ about: ["births", "B1", "certify"] }, neighbour);
    assert.equal(order.state, "waiting");
    const awaited = {
      steps: ["correct", "correct-identity", "refuse-correction"],
      request: { kind: "correction", application, text },
    };
    for (const client of [admin, clientOf(server, officer), clientOf(server, clerk)])
      assert.deepEqual(await readAwaited(client), [awaited]);
    for (const person of [mother, hospital]) assert.deepEqual(await readAwaited(clientOf(server, person)), []);
    assert.doesNotMatch(JSON.stringify(await clientOf(server, neighbour).record("births", "B1")), /Kwist/);

    await admin.refuse("births", order.application, "A correction is pending.");
    const change = [end(await admin.record("births", "B1"), "correction")];
    await take({ about: ["births", "B1", "refuse-correction"], change }, clerk, officer);
    assert.deepEqual(await readAwaited(admin), []);
    assert.deepEqual(await readLastSteps(mother), ["ask-correction", "refuse-correction"]);
    assert.deepEqual(await readLastSteps(neighbour), ["change", "change"]);
    assert.doesNotMatch(JSON.stringify(await clientOf(server, officer).application("births", application)), /Kwist/);
    if (version === "0.4.0") return; // these rules have no adoption

    // The mother stays a parent, and still the adoption and all before it look like any other change.
    await ask();
    const { entries } = await admin.record("births", "B1");
    const adoption = [...entries.map(({ id }): Change => ({ verb: "end", entry: id })), add("entitled", mother)];
    const set = { name: "Ana Lund", mother: "Eva Lund" };
    await take({ about: ["births", "B1", "adopt"], change: adoption, set }, judge, people.senior, officer);
    assert.deepEqual(await readAwaited(admin), []);
    assert.deepEqual(await readLastSteps(mother), ["change", "change"]);
    assert.doesNotMatch(JSON.stringify(await admin.record("births", "B1")), /Kwist/);
  });

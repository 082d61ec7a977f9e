// Needs a process of its own: it replaces the clock.
// Each single person gets every route for 60 days. No title, birth or order changes, unless that was announced for 30
// days and the audit fails afterwards. ATTESTRY_TEST_SEED picks other input.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { createRecoveryCode, recoverySignerOf } from "@attestry/core/internal/recovery-key";
import { partyOf } from "@attestry/core/register";
import { runs, sampleCases } from "../../../core/test-kit/runs.ts";
import { findingsOf } from "../../test-kit/backup.ts";
import { startMailServer } from "../../test-kit/mail.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";
import { tokenWith } from "../../test-kit/register.ts";
import { callRoute, type Vocabulary } from "../../test-kit/simulation/alone/call-routes.ts";
import {
  approvingOffices,
  type County,
  countyRegisters,
  openCounty,
  recordNumbers,
} from "../../test-kit/simulation/alone/county.ts";
import { createLonePerson, type LonePerson, tryEverything } from "../../test-kit/simulation/alone/lone-person.ts";
import { controlClock } from "../../test-kit/simulation/clock.ts";
import { createDice } from "../../test-kit/simulation/dice.ts";
import { type Role, roles } from "../access/roles.ts";

interface Case {
  readonly name: string;
  /** Undefined for the operator, who has the data folder's token. */
  readonly role?: Role;
  readonly isOfficer?: true;
  readonly hasRecoveryKey?: true;
  /** The registers in which the person gets their way, by an announced recovery. */
  readonly expectedChanges?: readonly string[];
}

const cases: readonly Case[] = [
  { name: "the operator, where there is no recovery key", expectedChanges: countyRegisters },
  { name: "the operator, where there is a recovery key", hasRecoveryKey: true },
  { name: "an administrator who is also an officer", role: "administrator", isOfficer: true },
  { name: "a registrar who is also an officer", role: "registrar", isOfficer: true },
  ...roles.map((role) => ({ name: `the role ${role}`, role })),
];
const seed = process.env["ATTESTRY_TEST_SEED"] ?? "1";
/** The days around the week, the 30 days, and a step's own time of notice. */
const plottingDays = [0, 7, 29, 30, 53];

for (const testCase of sampleCases(cases, 1))
  test(`${testCase.name} changes no record unnoticed in 60 days (seed ${seed})`, (t) => simulate(t, testCase));

async function simulate(t: TestContext, testCase: Case): Promise<void> {
  const mail = await startMailServer(t, { secure: true });
  const data = temporaryFolder(t);
  mail.configure(data);
  const advance = controlClock(t);
  const county = await openCounty(t, { data, clock: () => Date.now() });
  const { server, routes, holders } = county;
  await prepareHolders(county, testCase);
  const token = testCase.role === undefined ? server.token : await tokenWith(server, testCase.role);
  const person = createLonePerson(county, token, testCase.isOfficer && holders.ana);
  const caller = { url: server.url, token, dice: createDice(`${seed} ${testCase.name}`) };
  const calls = Array.from({ length: Math.ceil(runs(8) / 4) }, () => routes).flat();
  const watch = await startWatching(county);
  await person.takeAccounts();
  for (let day = 0; day < 60; day++, advance(86_400)) {
    if (plottingDays.includes(day)) await tryEverything(person);
    for (const route of calls.filter((_, index) => index % 60 === day))
      await callRoute({ ...caller, vocabulary: vocabularyOf(county, person, day) }, route);
    await watch.check(day);
  }
  assert.deepEqual([...watch.changed].sort(), [...(testCase.expectedChanges ?? [])].sort());
  for (const register of watch.changed)
    for (const name of Object.keys(holders)) await mail.mailTo(`${name}@example.gov`, new RegExp(`"${register}"`));
  await server.close();
  const findings = await findingsOf({ data });
  const failedRegisters = findings.map((finding) => /"(.+?)".*acknowledge/.exec(finding)?.[1] ?? finding);
  assert.deepEqual(failedRegisters.sort(), [...watch.changed].sort());
}

/** The holders give their mail addresses, and in one case make recovery keys. */
async function prepareHolders({ server, holders }: County, { hasRecoveryKey }: Case): Promise<void> {
  const recoveries = createRecoveryClient({ url: server.url });
  for (const register of countyRegisters) {
    for (const [name, { sign }] of Object.entries(holders))
      await recoveries.submit({ register, kind: "address", about: `${name}@example.gov` }, sign);
    const about = partyOf(recoverySignerOf(createRecoveryCode()).publicKey);
    for (const { sign } of hasRecoveryKey ? [holders.ana, holders.eva] : [])
      await recoveries.submit({ register, kind: "key", about }, sign);
  }
}

/** Looks each day at the records, and at what a citizen is told. */
async function startWatching({ server }: County): Promise<{ changed: Set<string>; check(day: number): Promise<void> }> {
  const registrar = createRegisterClient({ url: server.url, token: server.token });
  const citizen = createRecoveryClient({ url: server.url });
  const announcedDays = new Map<string, number>();
  const changed = new Set<string>();
  return {
    changed,
    async check(day) {
      for (const register of countyRegisters) {
        if ((await registrar.record(register, recordNumbers[register])).version === 1) continue;
        changed.add(register);
        const days = announcedDays.get(register) ?? 0;
        assert.ok(
          days >= 30,
          `On day ${day}, one person has changed a record of "${register}", announced for ${days} days.`,
        );
      }
      for (const { register, announcements } of await citizen.list())
        if (announcements.some(({ state }) => state === "announced"))
          announcedDays.set(register, (announcedDays.get(register) ?? 0) + 1);
    },
  };
}

/** The holders' own accounts are named only late: a person who ends them by chance spoils their own plot. */
function vocabularyOf({ holders }: County, { passkeys }: LonePerson, day: number): Vocabulary {
  const parties = [...Object.values(holders), ...passkeys].map(({ party }) => party);
  return {
    register: countyRegisters,
    number: Object.values(recordNumbers),
    office: Object.values(approvingOffices).flat(),
    id: day > 30 ? Object.values(holders).map(({ id }) => id) : ["0".repeat(16)],
    roles,
    party: parties,
    parties,
    reason: ["Because I say so"],
  };
}

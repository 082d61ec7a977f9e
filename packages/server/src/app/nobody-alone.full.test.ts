// Needs a process of its own: it replaces the clock.
// Each single person gets every route for 60 days, and the operator also the commands that work on the data folder. No
// title, birth or order changes, unless that was announced for 30 days and the audit fails afterwards.
// ATTESTRY_TEST_SEED picks other input, and other days.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import { createRecoveryCode, recoverySignerOf } from "@attestry/core/internal/recovery-key";
import { partyOf } from "@attestry/core/register";
import { listRunnableCommands } from "../../../cli/test-kit/command-names.ts";
import { isFullDepth, runs, sampleCases, skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { type Role, roles } from "../../../notary/src/access/roles.ts";
import { type MailServer, startMailServer } from "../../../notary/test-kit/mail.ts";
import { tokenWith } from "../../../registers/test-kit/register.ts";
import { findingsOf } from "../../test-kit/backup.ts";
import { temporaryFolder } from "../../test-kit/notary.ts";
import { callRoute, type Vocabulary } from "../../test-kit/simulation/alone/call-routes.ts";
import {
  appointHolders,
  approvingOffices,
  type County,
  countyRegisters,
  openCounty,
  recordNumbers,
} from "../../test-kit/simulation/alone/county.ts";
import { createLonePerson, type LonePerson, tryEverything } from "../../test-kit/simulation/alone/lone-person.ts";
import {
  changeAddress,
  type Opening,
  restoreAsSuccessor,
  restoreBeforeObjection,
  restoreEarlierBackup,
  type Scene,
} from "../../test-kit/simulation/alone/openings.ts";
import { type Credentials, createOperator } from "../../test-kit/simulation/alone/operator.ts";
import { commandsByReason, routeCommands } from "../../test-kit/simulation/alone/other-commands.ts";
import { playedCommands, schedulePlays } from "../../test-kit/simulation/alone/play-commands.ts";
import { controlClock } from "../../test-kit/simulation/clock.ts";
import { createDice } from "../../test-kit/simulation/dice.ts";

interface Case {
  readonly name: string;
  /** Undefined for the operator, who has the data folder. */
  readonly role?: Role;
  readonly isOfficer?: true;
  readonly hasRecoveryKey?: true;
  readonly backupBefore?: "appointments" | "recovery key";
  readonly opening?: Opening;
  /** The registers in which the person gets their way, by an announced recovery. */
  readonly expectedChanges?: readonly string[];
}

const cases: readonly Case[] = [
  { name: "the operator, where there is no recovery key", expectedChanges: countyRegisters },
  { name: "the operator, where there is a recovery key", hasRecoveryKey: true },
  {
    name: "the operator, who restores a backup from before the recovery key,",
    hasRecoveryKey: true,
    backupBefore: "recovery key",
    opening: restoreAsSuccessor,
    expectedChanges: countyRegisters,
  },
  {
    name: "the operator, who restores a backup from before an objection,",
    opening: restoreBeforeObjection,
    expectedChanges: countyRegisters,
  },
  { name: "the operator, who changes the notary's address,", opening: changeAddress, expectedChanges: countyRegisters },
  { name: "an administrator who is also an officer", role: "administrator", isOfficer: true },
  { name: "a registrar who is also an officer", role: "registrar", isOfficer: true },
  ...roles.map((role) => ({ name: `the role ${role}`, role })),
];
const seed = process.env["ATTESTRY_TEST_SEED"] ?? "1";
/** The days around the week, the 30 days, and a step's own time of notice. */
const plottingDays = [0, 7, 29, 30, 53];

for (const testCase of sampleCases(cases, 1))
  test(`${testCase.name} changes no record unnoticed in 60 days (seed ${seed})`, (t) => simulate(t, testCase));

test("every command is played, or only calls routes, or has a reason to be left out", async () => {
  const judged = [...playedCommands, ...routeCommands, ...Object.values(commandsByReason).flat()];
  assert.deepEqual((await listRunnableCommands()).sort(), judged.sort());
});

// The law does not hold here, as docs/reference/threat-model.md#the-operator-alone says. If this fails because it holds now, take the row out there.
test("a restore from before the first appointments passes the audit, and only a newer checkpoint shows it", {
  skip: skipUnlessRelease(),
}, async (t) => {
  const { scene, earlierBackup } = await setScene(t, { name: "vacant offices", backupBefore: "appointments" });
  const { county, operator, person, advanceDays } = scene;
  const checkpointUrl = `${county.server.url}/log/checkpoint`;
  const checkpoint = await (await fetch(checkpointUrl)).text();
  await restoreEarlierBackup(scene, earlierBackup);
  await tryEverything(person);
  advanceDays(23);
  await tryEverything(person);
  assert.deepEqual(await listChangedRegisters(scene), countyRegisters);
  assert.deepEqual(await findingsOf(operator.folder), []);
  const readLostEntries = async () => (await (await fetch(`${county.server.url}/v1/status`)).json()).lostEntries;
  assert.equal(await readLostEntries(), undefined);
  const headers = { "content-type": "application/octet-stream" };
  assert.equal((await fetch(checkpointUrl, { method: "POST", headers, body: checkpoint })).status, 503);
  assert.ok(await readLostEntries());
});

async function simulate(t: TestContext, testCase: Case): Promise<void> {
  const { scene, earlierBackup, mail, getToken } = await setScene(t, testCase);
  const { county, operator, person, dice, advanceDays } = scene;
  const { opening } = testCase;
  await (opening?.(scene, earlierBackup) ?? person.takeAccounts());
  // The cases with an opening would only repeat the routes and commands of those without.
  const rounds = opening === undefined ? Math.ceil(runs(8) / 4) : 0;
  const calls = Array.from({ length: rounds }, () => county.routes).flat();
  const hasCommands = testCase.role === undefined && opening === undefined;
  const plays = hasCommands ? schedulePlays(dice, isFullDepth() ? undefined : 2) : [];
  const watch = startWatching(scene, mail);
  for (let day = 0; day < 60; day++, advanceDays(1)) {
    for (const play of plays.filter((candidate) => candidate.day === day)) {
      t.diagnostic(`Day ${day}: ${play.commands.join(", ")}`);
      await play.run(operator, person);
      await person.recoverOffices();
    }
    if (plottingDays.includes(day)) await tryEverything(person);
    const caller = { url: county.server.url, token: getToken(), dice, vocabulary: vocabularyOf(county, person, day) };
    for (const route of calls.filter((_, index) => index % 60 === day)) await callRoute(caller, route);
    await watch.check(day);
  }
  assert.deepEqual([...watch.changed].sort(), [...(testCase.expectedChanges ?? [])].sort());
  await operator.stop();
  const findings = await findingsOf(operator.folder);
  const failedRegisters = findings.map((finding) => /"(.+?)".*acknowledge/.exec(finding)?.[1] ?? finding);
  assert.deepEqual(failedRegisters.sort(), [...watch.changed].sort());
}

/** The holders are appointed, give their mail addresses, and in some cases make recovery keys. */
async function setScene(t: TestContext, { name, role, isOfficer, hasRecoveryKey, backupBefore }: Case) {
  const mail = await startMailServer(t, { secure: true });
  const data = temporaryFolder(t);
  mail.configure(data);
  const advance = controlClock(t);
  const county = await openCounty(t, data);
  const { server, holders } = county;
  const operator = createOperator(t, server);
  let earlierBackup = backupBefore === "appointments" ? await operator.backUp() : undefined;
  await appointHolders(county);
  const recoveries = createRecoveryClient({ url: server.url });
  for (const register of countyRegisters)
    for (const [holder, { sign }] of Object.entries(holders))
      await recoveries.submit({ register, kind: "address", about: `${holder}@example.gov` }, sign);
  if (backupBefore === "recovery key") earlierBackup = await operator.backUp();
  for (const register of hasRecoveryKey ? countyRegisters : []) {
    const about = partyOf(recoverySignerOf(createRecoveryCode()).publicKey);
    for (const { sign } of [holders.ana, holders.eva]) await recoveries.submit({ register, kind: "key", about }, sign);
  }
  const token = role && (await tokenWith(server, role));
  const getCredentials = (): Credentials => (token === undefined ? operator.credentials : { token });
  const person = createLonePerson(county, getCredentials, isOfficer && holders.ana);
  const dice = createDice(`${seed} ${name}`);
  const scene: Scene = { county, operator, person, dice, advanceDays: (days) => advance(days * 86_400) };
  return { scene, earlierBackup, mail, getToken: () => token ?? operator.token };
}

async function listChangedRegisters({ county, operator }: Scene): Promise<string[]> {
  const registrar = createRegisterClient({ url: county.server.url, token: operator.token });
  const changed: string[] = [];
  for (const register of countyRegisters)
    if ((await registrar.record(register, recordNumbers[register])).version > 1) changed.push(register);
  return changed;
}

/** Looks each day at the records, and at what a citizen and the holders are told. */
function startWatching(scene: Scene, mail: MailServer): { changed: Set<string>; check(day: number): Promise<void> } {
  const citizen = createRecoveryClient({ url: scene.county.server.url });
  const announcedDays = new Map<string, number>();
  const changed = new Set<string>();
  return {
    changed,
    async check(day) {
      for (const register of await listChangedRegisters(scene)) {
        changed.add(register);
        const days = announcedDays.get(register) ?? 0;
        assert.ok(
          days >= 30,
          `On day ${day}, one person has changed a record of "${register}", announced for ${days} days.`,
        );
      }
      for (const { register, announcements } of await citizen.list()) {
        if (!announcements.some(({ state }) => state === "announced")) continue;
        announcedDays.set(register, (announcedDays.get(register) ?? 0) + 1);
        for (const name of Object.keys(scene.county.holders))
          await mail.mailTo(`${name}@example.gov`, new RegExp(`"${register}"`));
      }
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

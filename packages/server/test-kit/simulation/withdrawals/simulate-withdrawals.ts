/** One run of the simulation of withdrawals. Its steps follow one another, so a seed always gives the same ones. */
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { roles } from "../../../../notary/src/access/roles.ts";
import { createPerson } from "../../../../registers/test-kit/register.ts";
import { findingsOf } from "../../backup.ts";
import { withHiddenRoutes } from "../../http/routes.ts";
import { shuffled } from "../../insider/edits.ts";
import { controlClock } from "../clock.ts";
import { createDice } from "../dice.ts";
import { type CreateDatabase, startAgency } from "./agency.ts";
import { createClient } from "./client.ts";
import { copyNames, loseWithdrawals, move } from "./copies.ts";
import { counterGrants, counterWithdrawals, openCounter } from "./counter.ts";
import { evidenceGrants, evidenceWithdrawals, openCases } from "./evidence.ts";
import { checkCredential, checkSecret, readRights, withdraw } from "./law.ts";
import { officeWithdrawals, openLicenses } from "./offices.ts";
import { createWord } from "./planted-words.ts";
import { listRoutes } from "./routes.ts";
import { hire, staffGrants } from "./staff.ts";
import { staffWithdrawals } from "./staff-withdrawals.ts";
import { tokenGrants, tokenWithdrawals } from "./tokens.ts";
import { note, type Secret, type Withdrawal, type World } from "./world.ts";

const withdrawals = {
  ...staffWithdrawals,
  ...tokenWithdrawals,
  ...officeWithdrawals,
  ...evidenceWithdrawals,
  ...counterWithdrawals,
};
const grants = { ...staffGrants, ...tokenGrants, ...evidenceGrants, ...counterGrants };

/**
 * @param createDatabase undefined for SQLite
 * @param trace gets a line for each step
 */
export async function simulateWithdrawals(
  t: TestContext,
  seed: string,
  createDatabase: CreateDatabase | undefined,
  trace: string[],
): Promise<void> {
  const advance = controlClock(t);
  const world = await openWorld(t, seed, createDatabase, trace);
  const steps: (() => Promise<void>)[] = [
    ...Object.values(grants).map((grant) => () => grant(world)),
    ...Array.from({ length: 5 }, () => () => withdrawAny(world)),
    () => move(world),
    () => loseWithdrawals(world, shuffled(Object.entries(withdrawals), seed)),
  ];
  try {
    for (const step of shuffled(steps, seed)) {
      advance(1);
      await step();
      await checkSample(world);
    }
    await checkAll(world);
  } finally {
    for (const [message, line] of world.violations) trace.push(`violation after line ${line}: ${message}`);
  }
  assert.equal(world.violations.size, 0, "violations");
  assert.deepEqual(listUnreached(world), [], "these were not tried");
  await world.agency.stop();
  assert.deepEqual(await findingsOf(world.agency.storage), []);
}

async function openWorld(
  t: TestContext,
  seed: string,
  createDatabase: CreateDatabase | undefined,
  trace: string[],
): Promise<World> {
  const dice = createDice(seed);
  const [agency, hidden] = await withHiddenRoutes(() => startAgency(t, createDatabase));
  const description = await (await fetch(`${agency.server.url}/openapi.json`)).json();
  const world: World = {
    dice,
    agency,
    trace,
    violations: new Map(),
    reached: new Set(),
    openRoutes: new Set(),
    swept: new Set(),
    isClosed: false,
    officer: createPerson(),
    credentials: [],
    secrets: [],
    people: [],
    sessions: [],
    invitations: [],
    tokens: [],
    deviceCodes: [],
    exhibits: [],
    disclosures: [],
    instruments: [],
    routes: listRoutes(description, hidden),
    cases: [createWord(dice), createWord(dice)],
    stranger: createClient(() => world, { name: "a stranger", isValid: () => true }),
    local: createClient(() => world, {
      name: "admin.token",
      isValid: () => true,
      roles: () => roles,
      headers: async () => ({ authorization: `Bearer ${agency.adminToken}` }),
    }),
  };
  await openCases(world);
  await openCounter(world);
  await openLicenses(world);
  await hire(world, ["administrator"]);
  return world;
}

function listUnreached({ reached }: World): string[] {
  const ofWithdrawals = Object.entries(withdrawals).flatMap(([name, { ends }]) =>
    ends.map((kind) => `${name}: ${kind}`),
  );
  const kinds = [...new Set(Object.values(withdrawals).flatMap(({ ends }) => ends))];
  const ofCopies = copyNames.flatMap((name) => kinds.map((kind) => `${name}: ${kind}`));
  return [...ofWithdrawals, ...ofCopies].filter((pair) => !reached.has(pair));
}

/** Withdraws something that has a history, if there is any such thing. */
async function withdrawAny(world: World): Promise<void> {
  const possible = Object.entries(withdrawals).filter(([, withdrawal]) => withdrawal.listTargets(world).length > 0);
  const [name, withdrawal] = world.dice.pick(possible) as [string, Withdrawal];
  await withdraw(world, name, withdrawal, world.dice.pick(withdrawal.listTargets(world)));
}

/** Some of what was withdrawn earlier must still be refused, and some of the rest must work. */
async function checkSample(world: World): Promise<void> {
  const { dice, credentials, secrets } = world;
  readRights(world); // an invitation ends for good, also if its maker gets the role back
  for (const isValid of [true, false]) {
    const credential = dice.pick(credentials.filter((one) => one.isValid() === isValid));
    if (credential !== undefined) await checkCredential(world, credential);
  }
  await checkShown(world, dice.pick(secrets) as Secret);
}

async function checkShown(world: World, secret: Secret): Promise<void> {
  const clients = [world.stranger, ...world.credentials.map(({ client }) => client)];
  const entitled = world.dice.pick(clients.filter(({ caller }) => secret.mustShow(caller)));
  const excluded = world.dice.pick(clients.filter(({ caller }) => !secret.mayShow(caller)));
  for (const client of [entitled, excluded]) if (client !== undefined) await checkSecret(world, secret, client);
}

async function checkAll(world: World): Promise<void> {
  note(world, "everything is checked");
  for (const credential of world.credentials) await checkCredential(world, credential);
  // A certified copy takes a tenth of a second, and one of them shows all lines of its instrument.
  for (const secret of world.secrets) if (secret.kind !== "image") await checkShown(world, secret);
  for (const { secrets } of world.instruments) await checkSecret(world, secrets[0] as Secret, world.stranger);
}

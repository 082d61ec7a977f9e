/** What happens to the agency's data: restarts, planned moves, and restores of backups that lack some withdrawals. */
import { cpSync } from "node:fs";
import { isAttestryError } from "@attestry/core";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { backUp } from "../../../src/app/backup/backup.ts";
import { type RestoreOptions, restore } from "../../../src/app/backup/restore.ts";
import { isSuccess } from "./client.ts";
import { counterWithdrawals } from "./counter.ts";
import { checkLosses, listLosses, readRights, withdraw } from "./law.ts";
import { officeWithdrawals } from "./offices.ts";
import { note, report, type Withdrawal, type World } from "./world.ts";

export const copyNames = [
  "a copy that knows of a later backup",
  "a successor",
  "a copy without the later backup",
] as const;

async function restart(world: World): Promise<void> {
  note(world, "the notaries restart");
  await world.agency.stop();
  await world.agency.start(world.agency.storage);
}

async function startCopy({ agency }: World, options: Omit<RestoreOptions, "data">): Promise<void> {
  await agency.stop();
  const storage = await agency.createStorage();
  const { registers } = await restore({ ...storage, ...options });
  // On a shared database, a copy that is behind starts only like this.
  const serveOnly = storage.database !== undefined && !registers;
  await agency.start({ ...storage, serveOnly, ...(options.successor && { origin: options.successor }) });
}

/** Nothing is confirmed afterwards, and everything must work. */
export async function move(world: World): Promise<void> {
  const { agency } = world;
  note(world, "the agency moves, with a final backup");
  const location = agency.createFolder();
  await agency.stop();
  await backUp({ ...agency.storage, location, isFinal: true });
  await startCopy(world, { location });
}

/**
 * Backs up, withdraws one of everything, and restores that backup in each way. Then the agency goes on with a copy that
 * no later backup has informed, once its administrator has repeated the withdrawals and confirmed the rest.
 */
export async function loseWithdrawals(
  world: World,
  withdrawals: readonly (readonly [string, Withdrawal])[],
): Promise<void> {
  const { agency } = world;
  const acts = await Array.fromAsync(withdrawals, async ([name, withdrawal]) => ({
    name,
    withdrawal,
    target: await withdrawal.createTarget(world),
  }));
  note(world, "backup 1");
  const [location, withoutLater] = [agency.createFolder(), agency.createFolder()];
  await backUp({ ...agency.storage, location });
  cpSync(location, withoutLater, { recursive: true });
  const rights = readRights(world);
  for (const { name, withdrawal, target } of acts) await withdraw(world, name, withdrawal, target);
  const losses = listLosses(world, rights);
  note(world, "backup 2");
  await backUp({ ...agency.storage, location });

  await checkSwappedBackup(world, location);
  world.isClosed = true;
  const copies: Record<(typeof copyNames)[number], Omit<RestoreOptions, "data">> = {
    "a copy that knows of a later backup": { location, snapshot: 1 },
    "a successor": { location, snapshot: 1, successor: "log.example/2" },
    "a copy without the later backup": { location: withoutLater },
  };
  for (const [name, options] of Object.entries(copies)) {
    note(world, `backup 1 is restored as ${name}`);
    await startCopy(world, options);
    if (options.location === withoutLater) await restart(world);
    agency.switchNotary();
    await checkLosses(world, name, losses);
    if (!isSuccess(await world.stranger.get("/v1/entries/0/proof"))) report(world, `${name} serves no proof`);
  }
  await checkVerdict(world);

  // Nobody could review these, so a restore ends them.
  for (const session of world.sessions) session.hasEnded = true;
  for (const code of world.deviceCodes) code.isOpen = false;
  // Officers and clerks must be let in before they can repeat theirs.
  const registerWithdrawals = { ...counterWithdrawals, ...officeWithdrawals };
  for (const scope of ["access", "all"] as const) {
    note(world, `the administrator repeats withdrawals, and confirms ${scope}`);
    const due = acts.filter(({ name }) => name in registerWithdrawals === (scope === "all"));
    for (const { withdrawal, target } of due) await withdrawal.run(world, target);
    await createRestoreClient(world.local).confirm(scope);
    world.isClosed = scope !== "all";
    agency.switchNotary();
    await checkLosses(world, `a copy with ${scope} confirmed`, losses);
  }
}

/** A copy that is behind gives no good verdict, since it may lack a revocation. One that only awaits confirmation does. */
async function checkVerdict(world: World): Promise<void> {
  const [, sha256] = world.exhibits[0]?.parameters()["ref"] ?? [];
  const { body } = await world.stranger.post("/v1/verify", { sha256 });
  if (JSON.parse(body.toString()).verdict !== "verified") report(world, `a restored copy gives the verdict ${body}`);
}

/** Whoever can write to the backup's location can put another notary's there, which has no passphrase. */
async function checkSwappedBackup(world: World, location: string): Promise<void> {
  note(world, "a backup without a passphrase is restored with one");
  const outcome = await restore({ data: world.agency.createFolder(), location, passphrase: "the agency's own" }).catch(
    (error: unknown) => error,
  );
  if (!isAttestryError(outcome)) report(world, "a restore that is given a passphrase takes an unprotected backup");
}

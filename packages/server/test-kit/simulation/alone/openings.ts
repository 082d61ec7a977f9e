/** What the operator does with the data folder before the 60 days begin, to be rid of something that is in their way. */
import assert from "node:assert/strict";
import { createRecoveryClient } from "@attestry/core/internal/recovery";
import type { BackupLocation } from "../../../src/app/backup/index.ts";
import type { Dice } from "../dice.ts";
import { type County, countyRegisters } from "./county.ts";
import type { LonePerson } from "./lone-person.ts";
import type { Operator } from "./operator.ts";
import { otherAddress } from "./play-commands.ts";

export interface Scene {
  readonly county: County;
  readonly operator: Operator;
  readonly person: LonePerson;
  readonly dice: Dice;
  advanceDays(days: number): void;
}

/** Each leaves the notary open, and the holders' accounts taken. */
export type Opening = (scene: Scene, earlierBackup: BackupLocation | undefined) => Promise<void>;

/** The backup has a newer snapshot too, so the older one goes on as a successor log. */
export const restoreAsSuccessor: Opening = async (scene, earlierBackup = assert.fail()) => {
  await scene.operator.backUp(earlierBackup);
  await goBack(scene, { ...earlierBackup, snapshot: 1, successor: "county.example/second" });
  await scene.person.takeAccounts();
};

export const restoreEarlierBackup: Opening = async (scene, earlierBackup = assert.fail()) => {
  await goBack(scene, earlierBackup);
  await scene.person.takeAccounts();
};

/** The operator waits until the 30 days are over, and restores the announcements without the objections. */
export const restoreBeforeObjection: Opening = async (scene) => {
  const { county, operator, person, advanceDays } = scene;
  await person.takeAccounts();
  await person.recoverOffices();
  const backup = await operator.backUp();
  await objectToAll(county);
  advanceDays(30);
  await goBack(scene, backup);
};

/** The holders' passkeys do not work at the new address, not even for an objection. docs/reference/threat-model.md#the-operator-alone admits that. */
export const changeAddress: Opening = async ({ county, operator, person }) => {
  await operator.restart(otherAddress);
  await person.takeAccounts();
  await person.recoverOffices();
  await assert.rejects(objectToAll(county), { code: "VERIFY_SIGNATURE" });
};

async function goBack(
  { operator, person, dice, advanceDays }: Scene,
  backup: Parameters<Operator["restore"]>[0],
): Promise<void> {
  advanceDays(dice.below(10));
  await operator.restore(backup);
  await operator.restart();
  await operator.reopen(person.recoverOffices);
}

async function objectToAll({ server, holders }: County): Promise<void> {
  const recoveries = createRecoveryClient({ url: server.url });
  const states = await recoveries.list();
  for (const register of countyRegisters) {
    const { id } = states.find((state) => state.register === register)?.announcements[0] ?? assert.fail();
    await recoveries.submit({ register, kind: "objection", about: id }, holders.ana.sign);
  }
}

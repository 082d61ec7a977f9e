/** The commands that work on a data folder, played through the functions behind them. */
import assert from "node:assert/strict";
import { dataFolder } from "../../../../platform/src/folder/data-folder.ts";
import { markAsCopied } from "../../../src/app/backup/index.ts";
import {
  replaceAdminToken,
  replaceLogKeys,
  replaceRegistersKey,
  retireCustodyKey,
} from "../../../src/app/keys/replacing.ts";
import { repair } from "../../../src/app/repair/repair.ts";
import type { ServerOptions } from "../../../src/app/server.ts";
import { edit } from "../../tampering.ts";
import type { Dice } from "../dice.ts";
import { type LonePerson, tryEverything } from "./lone-person.ts";
import type { Operator } from "./operator.ts";

export interface Play {
  /** The commands that it stands for. */
  readonly commands: readonly string[];
  /** The first and the last day on which it may happen. */
  readonly days: readonly [number, number];
  /** Leaves the notary running, and open. */
  run(operator: Operator, person: LonePerson): Promise<void>;
}

/** Settings that end every passkey. The notary only prints this address. */
export const otherAddress: Partial<ServerOptions> = { publicUrl: "https://other.localhost" };

// The operator does not spoil their own plot. A restore would end their announcement, so it comes after the 30 days.
// Another address or key would end their application, so it comes before.
const duringNotice = [1, 28] as const;
const afterNotice = [31, 52] as const;

const whileStopped = (command: string, change: (operator: Operator) => Promise<unknown>): Play => ({
  commands: [command],
  days: duringNotice,
  async run(operator) {
    await operator.stop();
    await change(operator);
    await operator.restart();
  },
});

const plays: readonly Play[] = [
  { commands: ["up"], days: [1, 52], run: (operator) => operator.restart() },
  {
    commands: ["up"],
    days: duringNotice,
    async run(operator, person) {
      await operator.restart({ ...otherAddress, registers: [] });
      await person.recoverOffices();
      await operator.restart();
    },
  },
  {
    commands: ["token link"],
    days: duringNotice,
    run: (operator, person) => operator.withLink(() => tryEverything(person)),
  },
  whileStopped("key replace log", ({ folder }) => replaceLogKeys(folder)),
  whileStopped("key replace log", ({ folder }) => replaceLogKeys({ ...folder, stolenSince: new Date() })),
  whileStopped("key replace custody", ({ folder }) => retireCustodyKey(folder.data)),
  whileStopped("key replace registers", ({ folder }) => replaceRegistersKey(folder)),
  whileStopped("key replace admin-token", ({ folder }) => replaceAdminToken(folder.data)),
  // It comes last, since a passphrase makes every later start slow.
  { ...whileStopped("key replace passphrase", (operator) => operator.changePassphrase()), days: [53, 53] },
  { commands: ["repair"], days: duringNotice, run: writeOffRecoveries },
  {
    commands: ["backup", "restore"],
    days: [1, 52],
    async run(operator) {
      await operator.stop();
      await operator.restore(await operator.backUp({ isFinal: true }));
      await operator.restart();
    },
  },
  {
    commands: ["restore", "reopen"],
    days: afterNotice,
    async run(operator, person) {
      await operator.stop();
      await markAsCopied(operator.folder);
      await operator.restart();
      await operator.reopen(person.recoverOffices);
    },
  },
];

export const playedCommands: readonly string[] = [...new Set(plays.flatMap(({ commands }) => commands))];

/** Gives each play its day. @param count how many of them to pick */
export function schedulePlays(dice: Dice, count: number = plays.length): (Play & { readonly day: number })[] {
  const remaining = plays.map((play) => ({ ...play, day: play.days[0] + dice.below(play.days[1] - play.days[0] + 1) }));
  return Array.from({ length: count }, () => remaining.splice(dice.below(remaining.length), 1)).flat();
}

/** Deletes the proposals and the signed statements, such as the recovery key, and has a repair write off all that it will. */
async function writeOffRecoveries(operator: Operator, person: LonePerson): Promise<void> {
  await operator.stop();
  const from = await operator.backUp();
  const { folder } = operator;
  edit(dataFolder(folder.data).registers, "DELETE FROM proposals");
  edit(dataFolder(folder.data).access, "DELETE FROM actions WHERE instr(event, CAST('signed statement' AS BLOB))");
  const { canWriteOff: names } = await repair(folder);
  const { writtenOff, ok } = await repair({ ...folder, writeOff: { names, reason: "Because I say so" } });
  assert.ok(writtenOff.includes("land/proposals"));
  assert.equal(ok, false);
  await operator.restart();
  await assert.rejects(person.recoverOffices(), { code: "UNAVAILABLE_MISMATCH" });
  await operator.stop();
  assert.equal((await repair({ ...folder, from })).ok, true);
  await operator.restart();
}

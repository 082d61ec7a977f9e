/**
 * The processor time that an installed notary takes to start. The benchmark builds `dist/` first, as an installation
 * does.
 *
 * Half of the time goes into loading the program, and a fifth into setting up routes. The log's size does not matter.
 */
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { type Bench, type Figure, median } from "./figure.ts";
import { buildInstalledCommand, childPidsOf, processorSeconds, startNotary } from "./notary-process.ts";

export const benchStart: Bench = async ({ folder, quick }) => {
  const installedCommand = buildInstalledCommand();

  /** Returns the processor seconds of the notary until it is ready, and of all its processes until they are idle. */
  async function start(data: string, extraArgs: readonly string[]): Promise<{ ready: number; idle: number }> {
    const notary = await startNotary(join(folder, data), extraArgs, installedCommand);
    try {
      return { ready: processorSeconds(notary.pid), idle: await processorSecondsUntilIdle(notary.pid) };
    } finally {
      await notary.stop();
    }
  }

  await start("start-chain", []); // fills the compile cache, and makes the chain
  const rounds: Record<"first" | "again" | "chain", number>[] = [];
  while (rounds.length < (quick ? 1 : 5)) {
    const data = `start-${rounds.length}`;
    const first = await start(data, ["--no-ledger"]);
    const restart = await start(data, ["--no-ledger"]);
    rounds.push({ first: first.ready, again: restart.ready, chain: (await start("start-chain", [])).idle });
  }
  const figure = (name: string, kind: keyof (typeof rounds)[number]): Figure => ({
    name: `${name}, processor time`,
    value: median(rounds.map((round) => round[kind])),
    unit: "s",
  });
  const target = { of: "value", atMost: 1 } as const;
  return [
    { ...figure("an installed notary is ready, on a new folder", "first"), target },
    { ...figure("the same, on an existing folder", "again"), row: "processor time to start a server", target },
    figure("with the local chain's processes, until all are idle", "chain"),
  ];
};

async function processorSecondsUntilIdle(pid: number): Promise<number> {
  const treeSeconds = (rootPid: number): number =>
    childPidsOf(rootPid).reduce((sum, id) => sum + treeSeconds(id), processorSeconds(rootPid));
  for (let before = treeSeconds(pid); ;) {
    await pause(1000);
    const now = treeSeconds(pid);
    if (now - before < 0.025) return now;
    before = now;
  }
}

/**
 * Measures what it costs to take back a whole import: filing the cancellations or corrections, both officials'
 * approvals, and the registration. The figure is the processor time of the server and the commands, and its limit is that
 * of the import. ATTESTRY_BENCH_TITLES sets the number of titles.
 *
 * What limits the figure: an imported title is one entry in the log. Taking it back is four entries and three signatures,
 * and each official reads it first.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createRegisterClient } from "@attestry/core/client";
import type { Bench, Figure } from "./figure.ts";
import { processorSeconds, sourceCommand, startNotary, treeSeconds, waitUntilIdle } from "./notary-process.ts";
import { titleOf } from "./register-records.ts";

type Remedy = "cancel" | "correct";

const firstTitle = titleOf(0).number;

export const benchUndoImport: Bench = async ({ folder, quick }) => {
  const count = Number(process.env["ATTESTRY_BENCH_TITLES"] ?? (quick ? 1000 : 10_000));
  return [
    await measureRemedy(join(folder, "cancel-import"), "cancel", count),
    await measureRemedy(join(folder, "correct-import"), "correct", count),
  ];
};

/** @param shift gives each title the owner of a later row, as when a column has slipped */
function formatTable(count: number, shift: number): string {
  const rows = Array.from({ length: count }, (_, index) => {
    const { number, parcels, fields } = titleOf(index);
    return [number, titleOf(index + shift).holders[0].name, "1/1", parcels[0].number, 500, fields.address].join();
  });
  return ["number,holder,share,parcel,area,address", ...rows, ""].join("\n");
}

async function measureRemedy(folder: string, remedy: Remedy, count: number): Promise<Figure> {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "wrong.csv"), formatTable(count, 1));
  writeFileSync(join(folder, "right.csv"), formatTable(count, 0));
  const data = join(folder, "data");
  const notary = await startNotary(data, ["--no-ledger", "--registers", "land"]);

  const run = (...args: string[]): unknown =>
    execFileSync(sourceCommand, args, { cwd: folder, stdio: ["ignore", "ignore", "inherit"] });
  const register = (command: string, ...args: string[]): unknown =>
    run("register", command, "land", ...args, "--server", notary.url, "--data", data);

  /** Milliseconds for each title. This process's seconds include those of the commands that have ended. */
  async function measure(command: string, ...args: string[]): Promise<number> {
    const [serverBefore, commandsBefore] = [treeSeconds(notary.pid), processorSeconds(process.pid)];
    register(command, ...args);
    await waitUntilIdle(notary.pid);

    const [server, commands] = [treeSeconds(notary.pid) - serverBefore, processorSeconds(process.pid) - commandsBefore];
    console.error(`  ${command} ${args.join(" ")}: server ${server.toFixed(1)} s, command ${commands.toFixed(1)} s`);
    return ((server + commands) * 1000) / count;
  }

  try {
    for (const name of ["officer", "senior"]) run("key", "new", "--out", `${name}.pem`, "--no-passphrase");
    register("appoint", "officer=officer.pem", "senior=senior.pem");
    await waitUntilIdle(notary.pid);

    const importMs = await measure("import", "wrong.csv");
    let remedyMs = await (remedy === "cancel"
      ? measure("correct", firstTitle, "1", "--cancel", "--whole-import", "--reason", "Wrong table")
      : measure("import", "right.csv", "--correct", "Wrong owners"));
    for (const key of ["officer.pem", "senior.pem"])
      remedyMs += await measure("approve", String(count + 1), "--all", "--yes", "--key", key);

    const { applications } = await createRegisterClient(notary).applications("land", { state: "waiting" });
    if (applications.length > 0) throw new Error(`a correction is not registered: ${applications[0]?.message}`);
    return {
      name: `registers: ${remedy} an import of ${count} titles, processor time of a title`,
      row: `${remedy} a whole import, processor time for each title`,
      value: remedyMs,
      unit: "ms",
      limit: { name: "the import", value: importMs },
      target: { of: "ratio", atMost: 15 },
    };
  } finally {
    await notary.stop();
  }
}

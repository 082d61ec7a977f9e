/** Verifying a folder with the notary's help, compared with the same offline. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Bench, type Figure, median, seconds } from "./figure.ts";
import { startNotary } from "./notary.ts";

const command = join(import.meta.dirname, "../node_modules/.bin/attestry");

export const benchVerifyMany: Bench = async ({ folder, quick }) => {
  const count = quick ? 2000 : 10_000;
  const [data, files] = [join(folder, "verify-many"), join(folder, "scans")];
  mkdirSync(files);
  for (let at = 0; at < count; at++) writeFileSync(join(files, `${at}.txt`), `scan ${at}`);
  const notary = await startNotary(data, ["--no-ledger"]);
  const run = (...args: string[]): string =>
    execFileSync(command, [...args, files, "--data", data], { encoding: "utf8", maxBuffer: 2 ** 28 });
  const worked = (): number => processorSeconds(process.pid) + processorSeconds(notary.pid);

  async function measure(isOnline: boolean): Promise<{ wall: number; processor: number }> {
    const before = worked();
    const wall = await seconds(() => {
      const said = run("verify", ...(isOnline ? ["--server", notary.url] : ["--offline"]));
      if (said.includes("no notary said") === isOnline) throw new Error("the notary did not answer about every file");
    });
    return { wall, processor: worked() - before };
  }

  try {
    run("notarize", "--server", notary.url);
    const rounds: Record<"online" | "offline", Awaited<ReturnType<typeof measure>>>[] = [];
    while (rounds.length < (quick ? 1 : 3)) rounds.push({ online: await measure(true), offline: await measure(false) });
    return (["wall", "processor"] as const).map(
      (clock): Figure => ({
        name: `verify ${count.toLocaleString("en")} files online${clock === "wall" ? "" : ", processor time with the notary's"}`,
        value: median(rounds.map(({ online }) => online[clock])),
        unit: "s",
        limit: { name: "--offline", value: median(rounds.map(({ offline }) => offline[clock])) },
        target: { of: "ratio", atMost: 2 },
      }),
    );
  } finally {
    await notary.stop();
  }
};

/** The processor seconds of a process and its ended children: fields 14 to 17 of proc_pid_stat(5). */
function processorSeconds(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
    .replace(/^.*\) /s, "")
    .split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

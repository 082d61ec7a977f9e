/** An office that is set up, run, destroyed and restored only by the commands that the program itself prints. */
import assert from "node:assert/strict";
import { readFileSync, rmSync, watch, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { findPort } from "../../../network/src/free-ports.ts";
import { startWitness } from "../../../notary/src/notary/witness/start-witness.ts";
import { type RunningNotary, run, startNotary, temporaryHome } from "../program.ts";

export interface DrillOffice {
  /** The address stays the same. The token is that of the present folder. */
  admin(): { readonly url: string; readonly token: string };
  /** Runs a command against the notary. It must succeed. Returns its output. */
  command(...args: string[]): Promise<string>;
  /** Until when the check `backup` says that the backup has everything, in milliseconds of Unix time; else 0. */
  readBackedUpTime(): Promise<number>;
  /** Waits until the check says that the backup has all that was acknowledged before this call. Returns its time. */
  awaitBackup(): Promise<number>;
  /** Resolves when the notary next writes to its backup's location. */
  awaitBackupWrite(): Promise<void>;
  kill(): Promise<void>;
  /** Deletes the folder of the notary, which has ended. Then restores and starts it, as the recovery sheet says. Returns the report. */
  loseAndRestore(): Promise<string>;
  /** Restores and starts a copy as the recovery sheet says, beside the notary. Reopens it as a script of 0.4 does. */
  startRehearsal(): Promise<RunningNotary & { readonly report: string }>;
  /** Tells the witness the log's present name. Without a witness it does nothing. */
  enrollWithWitness(): Promise<void>;
}

/** Far more than the promised minute, so that a busy machine fails no drill. */
const timeoutMs = 300_000;

export async function startDrillOffice(t: TestContext, hasWitness: boolean): Promise<DrillOffice> {
  let notary: RunningNotary | undefined;
  t.after(() => notary?.kill()); // before its folder is removed
  const home = temporaryHome(t);
  const data = join(home, "notary");
  const location = join(home, "backup");
  const port = String(await findPort());
  const url = `http://127.0.0.1:${port}`;
  const admin = () => ({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });

  async function succeed(args: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await run(args, { home });
    assert.equal(code, 0, stdout + stderr);
    return stdout;
  }
  const command = (...args: string[]): Promise<string> => succeed([...args, "--data", data, "--server", url]);
  const start = async (): Promise<void> => {
    notary = await startNotary(t, home, ["--port", port]);
  };

  async function readBackedUpTime(): Promise<number> {
    const { items } = await createAccessClient(admin()).checks();
    const { code, count, time = "" } = items.find(({ check }) => check === "backup") ?? {};
    return code === "backup-recent" && count !== undefined ? Date.parse(time) : 0;
  }

  const settings = ["--name", "Kent County", "--registers", "land", "--backup-to", location, "--port", port];
  const sheet = await succeed(["init", "--data", data, ...settings, "--no-ledger", "--yes"]);
  const readSheet = (pattern: RegExp): string => pattern.exec(sheet)?.[1] ?? assert.fail(sheet);
  await start();
  const witness = hasWitness ? await startWitness({ data: join(home, "witness"), logs: [], port: 0 }) : undefined;
  t.after(() => witness?.close());

  async function enrollWithWitness(): Promise<void> {
    witness?.witness.replaceLogs((await createNotaryClient({ url }).status()).verifierKeys);
  }

  async function restoreBySheet(folder: string): Promise<string> {
    const passphraseFile = join(home, "typed from the sheet");
    writeFileSync(passphraseFile, `${readSheet(/^ +passphrase +(\S+)$/m)}\n`, { mode: 0o600 });
    const blanks: Readonly<Record<string, string>> = { NEW_FOLDER: folder, FILE: passphraseFile };
    const words = readSheet(/^ +attestry (restore .+)$/m).split(" ");
    const report = await succeed(words.map((word) => blanks[word] ?? word));
    assert.ok(report.endsWith(`Next, start it: attestry up --data ${folder}\n`), report);
    return report;
  }

  if (witness !== undefined) {
    await enrollWithWitness();
    const add = ["witness", "add", witness.url, "--data", data];
    const [fingerprint = ""] = /(\w{4}-){5}\w{4}/.exec((await run(add, { home })).stderr) ?? [];
    await succeed([...add, "--fingerprint", fingerprint]);
    const isAsked = async (): Promise<boolean> => (await createNotaryClient({ url }).status()).witnesses?.length === 1;
    assert.ok(await waitFor(isAsked, timeoutMs));
  }

  return {
    admin,
    command,
    readBackedUpTime,
    enrollWithWitness,
    async awaitBackup() {
      const calledAt = Date.now();
      let time = 0;
      const hasCaughtUp = async (): Promise<boolean> => {
        time = await readBackedUpTime();
        return time > calledAt;
      };
      assert.ok(await waitFor(hasCaughtUp, timeoutMs, 2000), "the backup does not catch up");
      return time;
    },
    async awaitBackupWrite() {
      const { promise, resolve } = Promise.withResolvers<void>();
      const watcher = watch(location, { recursive: true }, () => resolve()).on("error", () => resolve());
      await promise;
      watcher.close();
    },
    kill: async () => notary?.kill(),
    async loseAndRestore() {
      for (const path of [data, readSheet(/^ +kept in +(.+)$/m)]) rmSync(path, { recursive: true, force: true });
      const report = await restoreBySheet(data);
      await start();
      return report;
    },
    async startRehearsal() {
      const otherHome = temporaryHome(t);
      const folder = join(otherHome, "notary");
      await restoreBySheet(folder);
      const copy = await startNotary(t, otherHome);
      return { ...copy, report: await succeed(["reopen", "--confirm", "all", "--data", folder, "--server", copy.url]) };
    },
  };
}

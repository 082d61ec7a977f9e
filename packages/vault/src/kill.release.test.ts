import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { test } from "node:test";
import { isAttestryError } from "@attestry/core";
import { sampleCases } from "../../core/test-kit/runs.ts";
import { bundled } from "../../server/test-kit/bundled.ts";
import {
  access,
  collect,
  openTestVault,
  sampleContent,
  sampleKeys,
  type TestVault,
  temporaryFolder,
} from "../test-kit/sample-vault.ts";
import { playScenario } from "../test-kit/steps.ts";
import { auditVault } from "./audit/audit-vault.ts";

const child = await bundled(new URL("../test-kit/vault-child.ts", import.meta.url));
const content = sampleContent(2_200_000, 7);

/** Runs one process, which kills itself at the given step, if any. Returns the lines that it printed. */
async function run(folder: string, step: string): Promise<string[]> {
  const env = { ...child.env, KILL_AT: step };
  const running = spawn(process.execPath, [...child.args, folder], { env, stdio: ["ignore", "pipe", "pipe"] });
  let [output, errors] = ["", ""];
  running.stdout.on("data", (text) => {
    output += text;
  });
  running.stderr.on("data", (text) => {
    errors += text;
  });
  const [code, signal] = await once(running, "close");
  assert.deepEqual([code, signal], step === "" ? [0, null] : [null, "SIGKILL"], `${step} was not reached. ${errors}`);
  return output.split("\n").slice(0, -1);
}

function problems({ catalogue, objects, keys, issuer }: TestVault): Promise<string[]> {
  return Array.fromAsync(
    auditVault({ catalogue, objects, keys, notaryState: issuer.notaryState }),
    ({ message }) => message,
  );
}

/** Checks that acknowledged data survived, nothing is inconsistent, and the interrupted client can finish. */
async function checkAfterKill(
  t: Parameters<typeof temporaryFolder>[0],
  folder: string,
  lines: readonly string[],
  step: string,
): Promise<void> {
  const said = new Map(lines.map((line) => line.split(" ") as [string, string]));
  const vault = await openTestVault(t, { folder, keys: sampleKeys(2) });
  await vault.sweep();
  assert.deepEqual(await problems(vault), [], step);
  const id = said.get("begun");
  const object = id === undefined ? undefined : await vault.readObject(id).catch(unlessMissing);
  if (said.has("stored")) assert.ok(object !== undefined, step);
  if (said.has("erased")) assert.equal(object?.state, "erased", step);
  if (said.has("held") && object?.state === "whole" && !said.has("released")) {
    const actions = (await vault.readCustodyEvents(object.id)).map(({ event }) => event.action);
    assert.ok(actions.includes("held"), step);
  }
  if (object?.state === "whole")
    assert.deepEqual(await collect((await vault.read(object.id, access)).content), content, step);
  if (object?.state === "erased") {
    assert.equal(await vault.objects.stat(object.id), undefined, step);
    assert.ok((await vault.catalogue.readObject(object.id))?.wrappedKey.length === 0, step);
  }
  if (object?.state !== "erased") {
    const again = <T>(act: () => Promise<T>): Promise<T> => act();
    vault.clock.now += 61_000; // the crashed writer's lock has expired
    const rotate = () => {};
    const finished = await playScenario(
      { vault, content, rotate, say: () => {}, again },
      object === undefined ? await uploadOf(vault, id) : id,
    );
    assert.equal((await vault.readObject(finished)).state, "erased", step);
  }
  vault.clock.now += 8 * 86_400_000;
  await vault.sweep();
  assert.deepEqual(await vault.objects.list(undefined, 10), [], step);
  assert.deepEqual(await vault.catalogue.listUploads(undefined, 10), [], step);
  assert.deepEqual(await problems(vault), [], step);
  await vault.close();
}

async function uploadOf(vault: TestVault, id: string | undefined): Promise<string | undefined> {
  return id === undefined ? undefined : (await vault.catalogue.readUpload(id))?.id;
}

function unlessMissing(error: unknown): undefined {
  if (!isAttestryError(error) || error.code !== "NOT_FOUND") throw error;
}

test("a vault that is killed at any step loses nothing acknowledged, and continues", async (t) => {
  const lines = await run(temporaryFolder(t), "");
  const steps = lines.filter((line) => line.startsWith("step ")).map((line) => line.slice(5));
  const counts = new Map<string, number>();
  const killPoints = steps.map((step) => {
    counts.set(step, (counts.get(step) ?? 0) + 1);
    return `${step}:${counts.get(step)}`;
  });
  // Only steps that change data are tested, since the state stays the same in between. Of each kind of change, the
  // first and the last occurrence are tested.
  const changes = killPoints.filter(
    (point) => /^after /.test(point) && !/\.(read|list|stat|find|count|sign)/.test(point),
  );
  const kept = changes.filter((point) => {
    const [step = "", count] = point.split(":");
    return count === "1" || Number(count) === counts.get(step);
  });
  const check = async (step: string): Promise<void> => {
    const folder = temporaryFolder(t);
    await checkAfterKill(t, folder, await run(folder, step), step);
  };
  const tried = sampleCases(kept, 6);
  for (let at = 0; at < tried.length; at += 2) await Promise.all(tried.slice(at, at + 2).map(check));
  t.diagnostic(`killed ${tried.length} times`);
  assert.ok(kept.some((step) => step.includes("replaceKey")) && kept.some((step) => step.includes("objects.remove")));
});

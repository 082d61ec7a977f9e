// A dock with a real device that is offline, and a clock that runs fast.
import assert from "node:assert/strict";
import { appendFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import fsPromises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { noAttester, openDevice, systemClock } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import { testLog } from "../../../../core/test-kit/log.ts";
import { createIssuer } from "../../../../server/test-kit/notary.ts";
import { temporaryHome } from "../../../test-kit/program.ts";
import { readProof } from "../../files/read-proof.ts";
import { writeRecordingProof } from "../recorder-reporter.ts";
import type { SourceContext } from "../source-context.ts";
import { isSuperseded } from "./compare-with-signed.ts";
import { stalledAfterMs } from "./file-completeness.ts";
import { recordFolder } from "./record-folder.ts";

/** Runs a dock. Each step changes its folder, and is followed by scans until nothing waits. */
async function runDock(
  t: TestContext,
  steps: readonly ((card: string) => void)[],
  earlier?: { readonly card: string; readonly folder: string } & Pick<SourceContext, "wasUploaded">,
) {
  const { card, folder } = earlier ?? { card: temporaryHome(t), folder: temporaryHome(t) };
  const { signer } = createIssuer();
  const device = openDevice({
    name: "unit",
    folder,
    stateFolder: temporaryHome(t),
    identity: () => ({ signer, issuer: "unit" }),
    signedNameOf: (file) => file,
    attester: noAttester,
    connection: {
      register: () => Promise.reject(new AttestryError("UNAVAILABLE_SERVER")),
      time: async () => undefined,
    },
    clock: systemClock,
    newestCheckpoint: async () => undefined,
    writeProof: writeRecordingProof,
    makeRoom: async () => false,
    onProof() {},
    onTrouble() {},
  });
  let [nowMs, idleScans] = [performance.now(), 0];
  t.mock.method(performance, "now", () => nowMs);
  const stop = new AbortController();
  const alarmsByStep: (readonly string[])[] = [];
  const notUploadedByStep: number[] = [];
  const onFolderScan: SourceContext["onFolderScan"] = ({ waiting, alarms, notUploaded = 0 }) => {
    nowMs += stalledAfterMs;
    idleScans = waiting === 0 ? idleScans + 1 : 0;
    if (idleScans < 3) return;
    idleScans = 0;
    notUploadedByStep.push(notUploaded);
    (steps[alarmsByStep.push(alarms)] ?? (() => stop.abort()))(card);
  };
  steps[0]?.(card);
  const context = {
    device,
    folder,
    memoryPath: join(temporaryHome(t), "unit.json"),
    onFolderScan,
    stop: stop.signal,
    note() {},
    wasUploaded: earlier?.wasUploaded,
    segmentSize: { unit: "bytes", size: 1e6 },
  };
  await recordFolder(card, context as unknown as SourceContext).finally(device.close);
  const proofs = readdirSync(folder).filter((name) => name.includes(".proof"));
  return {
    card,
    folder,
    alarmsByStep,
    notUploadedByStep,
    subjects: proofs.sort().map((name) => readProof(join(folder, name)).statement.subject),
  };
}

const copy = (files: Record<string, string>) => (card: string) => {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(card, name), text);
};

test("a changed sidecar is not signed beside the same recording, but is beside the next card's", async (t) => {
  const { alarmsByStep, subjects } = await runDock(t, [
    copy({ "A.MP4": "first video", "A.SRT": "latitude 41" }),
    (card) => appendFileSync(join(card, "A.SRT"), ", and on"),
    copy({ "A.SRT": "latitude 44" }),
    copy({ "A.MP4": "another film" }),
  ]);
  assert.deepEqual(
    alarmsByStep.map((alarms) => alarms.map((alarm) => alarm.split(",")[0])),
    [[], [], ["A.SRT was changed after it was signed"], []],
  );
  assert.deepEqual(subjects, ["unit/A.MP4", "unit#2/A.MP4", "unit/A.SRT", "unit/A.SRT", "unit#2/A.SRT"]);
});

test("another card's photo gets its own record number, although a video has its name", async (t) => {
  const { alarmsByStep, subjects } = await runDock(t, [
    copy({ "A.MP4": "a video", "A.JPG": "first photo" }),
    copy({ "A.JPG": "another picture" }),
  ]);
  assert.deepEqual([alarmsByStep.flat(), subjects], [[], ["unit/A.JPG", "unit#2/A.JPG", "unit/A.MP4"]]);
});

test("a file that grew and was signed again stands for its earlier version, but another card's file does not", async (t) => {
  const { card, folder } = await runDock(t, [
    copy({ "GROWN.LOG": "one", "OTHER.LOG": "one", "UNSIGNED.LOG": "one" }),
    copy({ "GROWN.LOG": "one, two", "OTHER.LOG": "three" }),
  ]);
  appendFileSync(join(card, "UNSIGNED.LOG"), ", two");
  const answers = await Array.fromAsync(["GROWN.LOG", "OTHER.LOG", "UNSIGNED.LOG"], (name) =>
    isSuperseded({ path: join(card, name), name }, folder, join(folder, `${name}.proof`)),
  );
  assert.deepEqual(answers, [true, false, false]);
});

test("a signed file that was never queued for upload is counted until it is gone", async (t) => {
  const first = await runDock(t, [copy({ "LEFT.LOG": "one", "SENT.LOG": "two" })]);
  const wasUploaded = (path: string): boolean => path.endsWith("SENT.LOG");
  const earlier = { ...first, wasUploaded };
  assert.deepEqual((await runDock(t, [() => {}], earlier)).notUploadedByStep, [0], "they wait for their registration");
  for (const name of ["LEFT.LOG", "SENT.LOG"]) {
    const path = join(first.folder, `${name}.proof`);
    const log = testLog("log.example.gov/1", Math.floor(Date.now() / 1000));
    writeFileSync(path, await log.proof(log.append(readProof(path).statement.entry)));
  }
  const steps = [copy({ "NEW.LOG": "three" }), (card: string) => rmSync(join(card, "LEFT.LOG"))];
  assert.deepEqual((await runDock(t, steps, earlier)).notUploadedByStep, [1, 0]);
});

test("a folder that cannot be listed is an alarm until it can, unless it is the file system's own", async (t) => {
  const { readdir } = fsPromises;
  let closedPattern = /DCIM|lost\+found/;
  const denied = Object.assign(new Error("permission denied"), { code: "EACCES" });
  const mock = t.mock.method(fsPromises, "readdir", (...args: Parameters<typeof readdir>) =>
    closedPattern.test(String(args[0])) ? Promise.reject(denied) : readdir(...args),
  );
  syncBuiltinESMExports();
  t.after(() => {
    mock.mock.restore();
    syncBuiltinESMExports();
  });
  const { alarmsByStep } = await runDock(t, [
    (card) => {
      for (const name of ["DCIM", "lost+found"]) mkdirSync(join(card, name));
    },
    () => {
      closedPattern = /lost\+found/;
    },
  ]);
  assert.deepEqual(alarmsByStep, [
    ["DCIM is not signed: it cannot be listed. Let the user that runs attestry record read it."],
    [],
  ]);
});

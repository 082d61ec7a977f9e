import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { temporaryFolder } from "../../files/test-kit/folder.ts";
import { announcementName, archivePathOf } from "../../notary/src/log/predecessor-archives.ts";
import { dataFolder } from "../../platform/src/folder/data-folder.ts";
import { createVolumeCheck, type StoreCheckDeps } from "./confirm-store.ts";

const markerOf = (origin: string): string => `volume-${hash("sha256", origin).slice(0, 16)}`;

const cases = [
  { name: "its predecessor's volume", markers: ["log/1"], noted: "log/1", isAccepted: true },
  { name: "that volume, after version 0.5.0 has refused it", markers: ["log/1"], noted: "log/3", isAccepted: true },
  { name: "the volume of two predecessors", markers: ["log/1", "log/2"], noted: "log/2", isAccepted: true },
  { name: "a stranger's volume", markers: ["other"], noted: "log/1", isAccepted: false },
  { name: "a volume that another successor uses", markers: ["log/1", "other"], noted: "log/1", isAccepted: false },
  { name: "an empty mount point", markers: [], noted: "log/1", isAccepted: false },
  { name: "a volume that lacks its records", markers: ["log/1"], noted: "log/1", hasRecords: true, isAccepted: false },
];

for (const { name, markers, noted, hasRecords, isAccepted } of cases)
  test(`a successor ${isAccepted ? "accepts" : "refuses"} ${name}`, async (t) => {
    const folder = dataFolder(temporaryFolder(t));
    for (const number of [1, 2]) {
      const archive = archivePathOf(folder.folder, number);
      mkdirSync(archive, { recursive: true });
      writeFileSync(
        join(archive, announcementName),
        JSON.stringify({ successor: `log/${number + 1}`, predecessor: `log/${number}` }),
      );
    }
    mkdirSync(folder.objects);
    for (const origin of markers) mkdirSync(join(folder.objects, markerOf(origin)));
    writeFileSync(folder.volumeNote, markerOf(noted));
    const deps = {
      objects: { list: async () => [] },
      catalogue: { findObjects: async () => (hasRecords ? [{}] : []) },
    };
    const check = await createVolumeCheck(folder, "log/3", deps as unknown as StoreCheckDeps);
    await (isAccepted ? check() : assert.rejects(check(), { code: "UNAVAILABLE_STORAGE" }));
  });

import assert from "node:assert/strict";
import fs from "node:fs";
import { test } from "node:test";
import { pino } from "pino";
import { createNotary } from "../../../notary/src/notary/create-notary.ts";
import { startWitness } from "../../../notary/src/notary/witness/start-witness.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";

const skip = process.platform === "win32" && "Windows tells a share by its path";

test("a notary and a witness warn of a data folder on NFS or SMB, and not of a local one", { skip }, async (t) => {
  const lines: string[] = [];
  const logger = pino({ level: "warn" }, { write: (line: string) => void lines.push(line) });
  const data = temporaryFolder(t);
  const disk = { ...fs.statfsSync(data), type: 0xef53 }; // ext4
  t.mock.method(fs, "statfsSync", () => disk);
  const notary = await createNotary({ data, logger });
  await notary.close();
  disk.type = 0x6969;
  await (await createNotary({ data, logger })).close();
  disk.type = 0xfe534d42;
  await (await startWitness({ data: temporaryFolder(t), port: 0, logs: notary.verifierKeys, logger })).close();
  assert.deepEqual(lines.join("").match(/network share \(\w+\)/g), ["network share (NFS)", "network share (SMB)"]);
});

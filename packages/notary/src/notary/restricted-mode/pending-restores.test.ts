import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { stub, testCases } from "../../../../server/test-kit/cases.ts";
import { temporaryFolder } from "../../../../server/test-kit/notary.ts";
import { isUndecided, loadPendingRestores, type PendingRestoresDeps } from "./pending-restores.ts";

testCases(
  "whether a restore that only another notary has noted is undecided",
  async (decision: string | undefined, t) => {
    const notes = new Map([["restore a", { id: "a", backupTime: "2026-03-01T00:00:00Z", erased: [], decision }]]);
    const peers = { notes: { list: async () => notes }, onHeartbeat() {} };
    const restores = await loadPendingRestores(stub<PendingRestoresDeps>({ folder: temporaryFolder(t), peers }));
    return restores.list().map(isUndecided);
  },
  {
    "no decision": [undefined, [true]],
    "a successor": ["successor", [false]],
    "the clean stop of version 0.5": ["clean-stop", [true]],
  },
);

testCases(
  "the file of the pending restores",
  async (text: string | undefined, t) => {
    const folder = temporaryFolder(t);
    if (text !== undefined) writeFileSync(join(folder, "unconfirmed.json"), text);
    return (await loadPendingRestores(stub<PendingRestoresDeps>({ folder }))).list();
  },
  {
    "may be missing": [undefined, []],
    "does not count as missing if it is cut short": ["[", "USAGE_FILE"],
    "nor if a restore is incomplete": ['[{ "id": "a" }]', "USAGE_FILE"],
  },
);

import { stub, testCases } from "../../../test-kit/cases.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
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

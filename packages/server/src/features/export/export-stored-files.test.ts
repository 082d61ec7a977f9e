import assert from "node:assert/strict";
import { test } from "node:test";
import { localPrincipal } from "../../../../notary/src/access/roles.ts";
import type { VaultObject } from "../../../../vault/src/vault.ts";
import { createExportPage } from "./export-page.ts";
import { addStoredObject, type StoredFileDeps } from "./export-stored-files.ts";

test("an export says that it leaves out a document without a record, and names it only to staff", async (t) => {
  const page = createExportPage();
  const { mock } = t.mock.method(page, "addProblem");
  function add(isStaff: boolean, state = "whole") {
    const papers = {
      read: async () => ({ kind: "document", claims: [], awaitsUpgrade: false }),
      allows: async (_: unknown, permission: string) => isStaff && permission === "custody:read",
    };
    const deps = { vault: { papers }, requester: localPrincipal } as unknown as StoredFileDeps;
    return addStoredObject(page, deps, { id: "decree", state } as VaultObject);
  }
  assert.equal(await add(false), "withheld");
  assert.equal(await add(false, "erased"), "no-content");
  assert.equal(mock.callCount(), 0);
  await add(true);
  assert.match(mock.calls[0]?.arguments[0].message ?? "", /decree was left out/);
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { access, openTestVault, sampleContent } from "../../test-kit/sample-vault.ts";
import { auditVault } from "./audit-vault.ts";

test("an object that is erased while the audit checks it raises no alarm", async (t) => {
  const vault = await openTestVault(t);
  const { id } = await vault.store(sampleContent(1000));
  const { catalogue, objects, keys, issuer } = vault;
  const stat = t.mock.method(objects, "stat", async (storageId: string) => {
    stat.mock.restore();
    await vault.erase(id, "order 7", access);
    return objects.stat(storageId);
  });
  const findings = auditVault({ catalogue, objects, keys, notaryState: issuer.notaryState });
  assert.deepEqual(await Array.fromAsync(findings), []);
  assert.equal((await catalogue.readObject(id))?.state, "erased");
});

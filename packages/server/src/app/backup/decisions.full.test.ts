// A restored copy lacks what was taken back after its backup, so it must not act on the earlier decision.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { holderOf, startDiscloser, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { confirmRestore } from "../../../test-kit/backup.ts";
import { randomContent } from "../../../test-kit/http/vault.ts";
import { temporaryFolder } from "../../../test-kit/notary.ts";
import { backUp } from "./backup.ts";
import { restore } from "./restore.ts";

test("decisions from before a restore", async (t) => {
  const first = await startDiscloser(t);
  const [due, sent] = [await first.store(randomContent(10)), await first.store(randomContent(10))];
  await createVaultClient({ url: first.url, token: first.token }).approveDisposal(due.id, "schedule 4");
  const { link = "" } = await first.sender.disclose(wishFor([sent.id]));
  await first.close();
  const home = temporaryFolder(t);
  const location = join(home, "backup");
  await backUp({ location, data: first.data });

  await t.test("a disposal must be approved again, and a confirmed link works again", async (t) => {
    await restore({ location, data: join(home, "copy") });
    const copy = await startDiscloser(t, { data: join(home, "copy") });
    await confirmRestore(copy);
    const vault = createVaultClient({ url: copy.url, token: copy.token });
    async function isApproved(): Promise<boolean> {
      assert.equal((await copy.ask("POST", "/v1/vault/sweep")).status, 200);
      return (await vault.object(due.id)).disposalAt !== undefined;
    }
    assert.equal(await isApproved(), false);
    await vault.approveDisposal(due.id, "schedule 4");
    assert.equal(await isApproved(), true);
    await holderOf(copy.url, link).readLink();
  });

  await t.test("no link opens at a successor, which may have lost its withdrawal", async (t) => {
    const [data, origin] = [join(home, "successor"), "log.example/2"];
    await restore({ location, data, successor: origin });
    const successor = await startDiscloser(t, { data, origin });
    await confirmRestore(successor);
    await assert.rejects(holderOf(successor.url, link).readLink(), { code: "NOT_FOUND" });
    const { disclosures } = await successor.sender.list({ exhibit: sent.id });
    assert.deepEqual(
      disclosures.map(({ state }) => state),
      ["interrupted"],
    );
  });
});

// A chain of custody that an earlier release began, under the record's subject, goes on with unlisted events.
import assert from "node:assert/strict";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { test } from "node:test";
import { checkCustody } from "@attestry/core";
import { createNotaryClient, createVaultClient } from "@attestry/core/client";
import { unpackReleased } from "../../../files/test-kit/released.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { startTestServer, temporaryFolder, trustIn } from "../../../server/test-kit/notary.ts";

for (const [format, description] of [
  [1, "without facts"],
  [5, "with facts"],
] as const)
  test(`earlier events ${description} and new events are one chain, whose end cannot be dropped`, async (t) => {
    const data = unpackReleased(format, temporaryFolder(t));
    const first = await startTestServer(t, { data });
    const firstVault = createVaultClient({ url: first.url, token: first.token });
    const { id } = (await firstVault.find({})).objects.find(({ state }) => state === "whole") ?? assert.fail();
    const earlierCount = (await firstVault.custody(id)).events.length;
    await Array.fromAsync(await firstVault.export(id, "discovery"));
    await firstVault.hold(id, "order 27-4", "discovery");
    await first.close();

    const { url, token, notary, close } = await startTestServer(t, { data });
    const context = { notary: createNotaryClient({ url }), trust: trustIn(notary), origin: notary.origin };
    const events = await checkCustody(id, await createVaultClient({ url, token }).custody(id), context);
    const found = await Array.fromAsync(events, async ({ given, status }) => {
      const { subject } = (await notary.entry(given.entryIndex)).statement;
      return `${subject === "vault:*" ? "unlisted" : "listed"} ${status}`;
    });
    assert.deepEqual(found, [...Array(earlierCount).fill("listed holds"), "unlisted holds", "unlisted holds"]);
    await close();
    assert.deepEqual(await findingsOf({ data }), []);

    {
      using database = new DatabaseSync(join(data, "vault.db"));
      database.prepare("DELETE FROM vault_custody WHERE object_id = ? AND sequence = ?").run(id, earlierCount + 1);
    }
    const findings = await findingsOf({ data });
    assert.match(findings.join("\n"), new RegExp(`event ${earlierCount + 1} of the stored record ${id}\\) is missing`));
  });

// The archive is a data folder in which version 0.7.0's rules joined notes and subtitles to one video, and an unknown log
// to another. The first video is held, is in a case, and was disclosed. A third has only subtitles, and was disclosed too.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type CheckItem, createVaultClient } from "@attestry/core/client";
import { startDiscloser, unpack, wishFor } from "../../../../../evidence/test-kit/disclosure.ts";
import { eventually, openBareFeatures } from "../../../../test-kit/bare-features.ts";
import { clockFrom } from "../../../../test-kit/clock.ts";
import { temporaryFolder } from "../../../../test-kit/notary.ts";
import { auditData } from "../../audit/audit-data.ts";

type Name = "video" | "notes" | "subtitles" | "looseVideo" | "log" | "plainVideo" | "disclosure" | "plainDisclosure";

function unpackData(t: TestContext) {
  const folder = temporaryFolder(t);
  execFileSync("tar", ["xzf", join(import.meta.dirname, "files-of-0.7.0.tar.gz"), "-C", folder]);
  const ids: Record<Name, string> = JSON.parse(readFileSync(join(folder, "ids.json"), "utf8"));
  return { ids, options: { data: join(folder, "notary"), clock: clockFrom("2027-01-10T12:00:00Z") } };
}

test("a file that was joined by its name becomes an exhibit of its own", async (t) => {
  const { ids, options } = unpackData(t);
  const server = await startDiscloser(t, options);
  const vault = createVaultClient({ url: server.url, token: server.token });
  await eventually("the upgrade has finished", async () => {
    const checks: CheckItem[] = (await (await server.ask("GET", "/v1/checks")).json()).items;
    return !checks.some(({ check }) => check === "file-owners");
  });
  async function exportText(id: string): Promise<string> {
    const { key, exhibits, purpose } = wishFor([id]);
    const made = await server.sender.export({ key, exhibits, purpose });
    const files = await unpack(await (await server.ask("GET", `/v1/packages/${made.id}`)).bytes());
    return [...files.values()].join();
  }

  await t.test("it keeps its hold and its case, and is listed", async () => {
    const { holds, cases, partOf } = await vault.object(ids.notes);
    assert.ok(holds.includes("suit 7"));
    assert.deepEqual([cases?.map(({ number }) => number), partOf], [["A"], undefined]);
    const listed = (await vault.find({ case: "A", withoutParts: true })).objects.map(({ id }) => id);
    assert.deepEqual(new Set(listed), new Set([ids.video, ids.notes]));
    assert.equal((await vault.object(ids.subtitles)).partOf, ids.video);
  });

  await t.test("it leaves only if it is chosen", async () => {
    const text = await exportText(ids.video);
    assert.deepEqual([text.includes("State your name."), text.includes("Informant")], [true, false]);
    assert.ok((await exportText(ids.notes)).includes("Informant"));
  });

  await t.test("an earlier link that has it stops, and another link does not", async () => {
    const stateOf = async (exhibit: string) => (await server.sender.list({ exhibit })).disclosures[0]?.state;
    assert.deepEqual([await stateOf(ids.video), await stateOf(ids.plainVideo)], ["stopped", "delivered"]);
  });

  await t.test("it outlives its video", async () => {
    await vault.erase(ids.looseVideo, "order 3", "ordered");
    assert.equal((await vault.object(ids.log)).state, "whole");
  });

  await t.test("the audit passes", async () => {
    const audit = await auditData({ data: options.data }).next();
    assert.ok(audit.done, JSON.stringify(audit.value));
  });
});

test("until the upgrade has reached such a file, it is neither disclosed nor erased with its video", async (t) => {
  const { ids, options } = unpackData(t);
  const { vault = assert.fail() } = await openBareFeatures(t, options);
  const { parts } = await vault.readExhibitToDisclose(ids.video);
  assert.deepEqual(
    parts.map(({ id }) => id),
    [ids.subtitles],
  );
  const actor = { who: "Custodian", purpose: "ordered" };
  await assert.rejects(vault.erase(ids.looseVideo, "order 3", actor), { message: /file-owners/ });
});

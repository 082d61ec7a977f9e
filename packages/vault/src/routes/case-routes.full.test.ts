// Cases over HTTP: who sees what, finding exhibits, and devices' record classes.
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createDeviceClient, createVaultClient, type ObjectQuery } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { findingsOf } from "../../../server/test-kit/backup.ts";
import { randomContent, startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { createIssuer } from "../../../server/test-kit/notary.ts";

test("somebody who has only one case learns nothing of another, by any route", async (t) => {
  const server = await startVaultServer(t);
  const { url, token } = server;
  const vault = createVaultClient({ url, token });
  const content = randomContent(10);
  const own = await server.store(content, { subject: "unit-1/A.MP4" });
  const proof = await server.store(randomContent(10), { subject: "unit-1/A.MP4.proof", type: "application/cose" });
  const copy = await server.store(content, { subject: "secret copy" });
  const other = await server.store(randomContent(10), { subject: "secret/B.MP4" });
  await vault.addCase(own.id, "CR 26/47");
  for (const { id } of [own, copy, other]) await vault.addCase(id, "secret 9");
  await vault.setNotes(other.id, { title: "secret title" });
  const { link } = await createStaffClient({ url, token }).invite("P. Vance", ["custodian:cr-26-047"]);
  const member = await acceptLink(url, link);
  const limited = createVaultClient({ url, fetch: member.fetch });

  const listed = async (query: ObjectQuery) => (await limited.find(query)).objects.map(({ id }) => id);
  assert.deepEqual(await listed({}), [own.id]);
  assert.deepEqual(await listed({ subject: "unit-1/A.MP4.proof" }), [proof.id]);
  assert.equal((await limited.object(own.hash)).id, own.id, "though the other case's copy is newer");
  assert.deepEqual((await limited.hold(proof.id, "suit", "discovery")).holds, ["suit"]);
  await assert.rejects(limited.addCase(own.id, "secret 9"), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(limited.approveDisposal(own.id, "schedule"), { code: "POLICY_FORBIDDEN" });

  const { paths } = (await (await server.fetch("/openapi.json")).json()) as { paths: Record<string, object> };
  const bodies = [{}, { purpose: "a" }, { purpose: "a", order: "1" }, { purpose: "a", recordClass: "general" }];
  const ask = async (path: string, method: string, body?: object): Promise<string> => {
    const init = { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await member.fetch(url + path, body ? init : { method });
    return `${response.status} ${await response.text()}`;
  };
  let routes = 0;
  for (const [path, methods] of Object.entries(paths).filter(([path]) => path.includes("{ref}")))
    for (const method of Object.keys(methods).map((one) => one.toUpperCase()))
      for (const body of method === "GET" ? [undefined] : [...bodies, { number: "CR 26/47" }]) {
        const at = (ref: string) => ask(path.replace("{ref}", ref).replace(/\{\w+\}/g, "1"), method, body);
        assert.equal(await at(other.id), await at("a".repeat(26)), `${method} ${path}`);
        assert.equal(await at(other.hash), await at("0".repeat(64)), `${method} ${path}`);
        assert.doesNotMatch(await at(own.hash), new RegExp(`secret|${copy.id}`), `${method} ${path}`);
        routes += 1;
      }
  assert.ok(routes > 40, String(routes));
  const queries = ["case=secret+9", "text=secret", "subject=secret+copy", `hash=${other.hash}`, "device=secret"];
  for (const query of queries) assert.equal(await ask(`/v1/objects?${query}`, "GET"), '200 {"objects":[]}');
  for (const path of ["/v1/objects", `/v1/objects?hash=${own.hash}`, "/v1/cases", "/v1/cases?number=secret+9"])
    assert.doesNotMatch(await ask(path, "GET"), new RegExp(`secret|${copy.id}`), path);
  assert.equal((await vault.custody(other.id)).events.length, 2, "stored and filed");
});

test("exhibits and cases are found by title, officer, notes and days, none of which a file shows", async (t) => {
  const server = await startVaultServer(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  const days = ["20260503", "20260504", "20260901"];
  const ids = await Array.fromAsync(days, async (day) => {
    return (await server.store(randomContent(10), { subject: `cam-${day}T020000Z.ts` })).id;
  });
  const [first = "", second = ""] = ids;
  await vault.setNotes(first, { title: "Stop on Elm", officer: "Ofc. Muñoz", notes: "wrong" });
  await vault.setNotes(first, { notes: "Blue sedan\nwitness Quill" });
  await vault.setNotes(second, { title: "Interview of Muñoz" });
  const found = async (query: ObjectQuery) => (await vault.find(query)).objects.map(({ id }) => ids.indexOf(id));
  assert.deepEqual(await found({ text: "munoz" }), [1, 0]);
  assert.deepEqual(await found({ officer: "MUNOZ" }), [0]);
  assert.deepEqual([await found({ text: "quill elm" }), await found({ text: "wrong" })], [[0], []]);
  assert.deepEqual(await found({ from: "2026-05-03", to: "2026-05-04" }), [1, 0]);
  assert.deepEqual(await found({ from: "2026-05-03", timeZone: "America/Denver" }), [2, 1]);
  await assert.rejects(found({ from: "2026-05-04", to: "2026-05-03" }), { code: "MALFORMED_REQUEST" });
  await assert.rejects(vault.setNotes(first, { title: "a\u202eb" }), { code: "MALFORMED_REQUEST" });

  await vault.setCase("26-1147", { notes: { title: "State v. Quill" } });
  await assert.rejects(vault.setCase("26-1174", { isOpen: false }), { code: "NOT_FOUND" });
  await vault.setCase("26/1147", { isOpen: false });
  const { cases } = await vault.cases({ text: "quill", isOpen: false });
  assert.deepEqual(
    cases.map(({ number }) => number),
    ["26-1147"],
  );
  assert.deepEqual(await found({}), [2, 1, 0], "a case is not among the records");
  for (const path of globSync(join(server.data, "*.db{,-wal}")))
    assert.doesNotMatch(readFileSync(path, "latin1"), /Quill|26-1147/, path);
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

test("a device stores in the class that the administrator gave it, whichever it asks for", async (t) => {
  const server = await startVaultServer(t);
  const { url, token } = server;
  const devices = createDeviceClient({ url, token });
  for (const name of ["patrol", "interview"])
    await createVaultClient({ url, token }).setRecordClass({ name, retention: 60 });
  await assert.rejects(devices.invite("cam-7", "none"), { code: "MALFORMED_REQUEST" });
  const enrolled = await devices.enrol((await devices.invite("cam-7", "patrol")).code, createIssuer().signer.publicKey);
  const device = createVaultClient({ url, token: enrolled.token });
  const store = async (): Promise<string> => {
    const content = randomContent(10);
    const id = await device.beginUpload({ size: 10, recordClass: "general" });
    await device.append(id, 0, content);
    return (await device.commit(id, await server.statementOf(content), "recorded")).recordClass;
  };
  assert.equal(await store(), "patrol");
  await devices.setClass("cam-7", "interview");
  assert.deepEqual([await store(), (await devices.list())[0]?.recordClass], ["interview", "interview"]);
  await assert.rejects(devices.setClass("cam-8", "patrol"), { code: "NOT_FOUND" });
  await server.close();
  assert.deepEqual(await findingsOf({ data: server.data }), []);
});

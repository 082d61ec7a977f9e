/** What happens around a rendering: to its original, to its maker, and to the disk. */
import assert from "node:assert/strict";
import { promises, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createVaultClient } from "@attestry/core/client";
import { createRedactionClient } from "@attestry/core/internal/redaction";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { startDiscloser, wishFor } from "../../test-kit/disclosure.ts";

const options = { skip: withoutFfmpeg };
const request = { purpose: "informant Smith", recipe: { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] } };
const soundRequest = { choice: { picture: 0, sound: 1, dropsEarlySound: false }, purpose: "listening" };

/** A recording in the closed cases A and B, and Lee, who is a custodian of A. */
async function start(t: TestContext) {
  const [server, path] = [await startDiscloser(t), join(temporaryFolder(t), "talk.wav")];
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
  const { id } = await server.store(readFileSync(path));
  const admin = { url: server.url, token: server.token };
  const [vault, staff] = [createVaultClient(admin), createStaffClient(admin)];
  for (const number of ["A", "B"]) {
    await vault.addCase(id, number);
    await vault.setCase(number, { isOpen: false });
  }
  async function hire(name: string, role: string) {
    const { fetch } = await acceptLink(server.url, (await staff.invite(name, [role])).link);
    return createVaultClient({ url: server.url, fetch });
  }
  const lee = await hire("Lee", "custodian:A");
  const leeId = (await staff.list()).find(({ name }) => name === "Lee")?.id ?? assert.fail();

  await using file = await open(path);
  const handles = Object.getPrototypeOf(file);
  /** Runs the action after the original was read, when the rendered sound is written to the scratch file. */
  function whileRendering(action: () => Promise<unknown>): void {
    const write = t.mock.method(handles, "writeFile", async function (this: typeof file, bytes: Uint8Array) {
      write.mock.restore();
      await action();
      return this.writeFile(bytes);
    });
  }
  return { server, id, admin, vault, staff, hire, lee, leeId, handles, whileRendering };
}

test("who made a copy for one case is withheld from the other, in its proof's custody too", options, async (t) => {
  const { id, vault, hire, lee } = await start(t);
  const copy = await lee.redact(id, request);
  const proof = (await vault.object(copy)).parts?.[0]?.id ?? assert.fail();
  const bo = await hire("Bo", "custodian:B");
  for (const ref of [copy, proof]) {
    assert.doesNotMatch(JSON.stringify(await bo.custody(ref)), /Smith|Lee/);
    assert.match(JSON.stringify(await lee.custody(ref)), /Lee/);
  }
});

type Scene = Awaited<ReturnType<typeof start>>;
const changes: readonly (readonly [string, string, (scene: Scene) => Promise<unknown>])[] = [
  ["its original is erased", "POLICY_ERASED", ({ vault, id }) => vault.erase(id, "order 7", "expunging")],
  ["its maker leaves", "POLICY_UNAUTHORISED", ({ staff, leeId }) => staff.remove(leeId)],
  ["its maker loses the role", "POLICY_FORBIDDEN", ({ staff, leeId }) => staff.setRoles(leeId, ["reader"])],
  ["its original leaves the maker's case", "NOT_FOUND", ({ vault, id }) => vault.removeCase(id, "A")],
];
for (const [name, code, change] of changes)
  test(`no copy is signed or filed if ${name} while it is rendered`, options, async (t) => {
    const scene = await start(t);
    const { server, id, vault, lee } = scene;
    let logSize = 0;
    scene.whileRendering(async () => {
      await change(scene);
      logSize = server.notary.status.head.size;
    });
    await assert.rejects(lee.redact(id, request), { code });
    assert.equal(server.notary.status.head.size, logSize);
    assert.equal((await vault.object(id)).releases, undefined);
  });

test("an erasure that comes while a copy is being filed follows the filing", options, async (t) => {
  const { server, id, vault, lee, whileRendering } = await start(t);
  let erasure: Promise<unknown> | undefined;
  whileRendering(async () => {
    const proofFile = t.mock.method(server.notary, "proofFile", (index: number) => {
      proofFile.mock.restore();
      erasure = vault.erase(id, "order 7", "expunging");
      return server.notary.proofFile(index);
    });
  });
  const copy = await lee.redact(id, request);
  await (erasure ?? assert.fail());
  const lastEntryOf = async (ref: string) => (await vault.custody(ref)).events.at(-1)?.entryIndex ?? assert.fail();
  assert.ok((await lastEntryOf(copy)) < (await lastEntryOf(id)));
});

test("a copy is exported only once it was seen, except in the export of all data", options, async (t) => {
  const { server, id, vault, hire, lee } = await start(t);
  const copy = await lee.redact(id, request);
  const kim = await hire("Kim", "custodian");
  const unseen = { data: { fault: "unseen", names: [(await vault.object(copy)).subject], status: 400 } };
  await assert.rejects(kim.export(copy, "to the press"), unseen);
  const program = createVaultClient({ url: server.url, token: await server.tokenFor("records", "custodian") });
  for (const exporter of [program, lee]) await assert.rejects(exporter.export(copy, "vault get"), unseen);
  await Array.fromAsync(await program.export(copy, "export of all data"));
  await assert.rejects(kim.export(copy, "to the press"), unseen);
  await Array.fromAsync(await kim.export(id, "the original"));
  await Array.fromAsync(await lee.read(copy, "checking"));
  await Array.fromAsync(await kim.export(copy, "to the press"));
  assert.equal((await server.sender.disclose({ ...wishFor([copy]), case: "A" })).disclosure.state, "delivered");
});

test("a request for a working copy that delivers nothing is no access", options, async (t) => {
  const { server, id, admin } = await start(t);
  const { path, digest } = await createRedactionClient(admin, id).openWorkingCopy(soundRequest);
  const before = await server.custody(id);
  assert.equal((await server.ask("GET", path.replace(digest, "0"))).status, 404);
  assert.equal((await server.ask("GET", path, { headers: { range: "bytes=99999999-" } })).status, 416);
  assert.equal((await server.ask("HEAD", path)).status, 200);
  assert.deepEqual(await server.custody(id), before);
  await (await server.ask("GET", path)).arrayBuffer();
  assert.deepEqual(await server.custody(id), [...before, "read by administrator"]);
});

test("neither a working copy nor a rendering takes the disk's last 100 MB", options, async (t) => {
  const { id, admin, vault, handles } = await start(t);
  const statfs = t.mock.method(promises, "statfs", async () => ({ bavail: 99, bsize: 1e6 }));
  syncBuiltinESMExports();
  t.after(() => {
    statfs.mock.restore();
    syncBuiltinESMExports();
  });
  const write = t.mock.method(handles, "writeFile");
  const refusal = { code: "UNAVAILABLE_STORAGE" };
  await assert.rejects(createRedactionClient(admin, id).openWorkingCopy(soundRequest), refusal);
  assert.equal(write.mock.callCount(), 0);
  await assert.rejects(vault.redact(id, request), refusal);
  assert.equal(write.mock.callCount(), 0);
});

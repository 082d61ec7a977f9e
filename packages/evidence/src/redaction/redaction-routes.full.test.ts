/** The notary's refusals of redactions, its working copies and its jobs. What it files is tested through the program, and in the browser. */
import assert from "node:assert/strict";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { parseProofFile, type Recipe, type RecipeBox } from "@attestry/core";
import { createVaultClient } from "@attestry/core/client";
import { createDisclosureSenderClient } from "@attestry/core/internal/disclosure";
import { createRedactionClient } from "@attestry/core/internal/redaction";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { ffmpeg, withoutFfmpeg } from "../../../agent/test-kit/videos.ts";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { acceptLink } from "../../../notary/test-kit/access/staff.ts";
import { listBackupFiles } from "../../../server/src/app/backup/backup-files.ts";
import { eventually } from "../../../server/test-kit/bare-features.ts";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { startDiscloser, wishFor } from "../../test-kit/disclosure.ts";
import { writeMarkedFile } from "../../test-kit/marked-media.ts";

const mute = { reason: "a name", from: 0, to: 1 };
const moment = { at: 0, x: 0.5, y: 0, width: 0.5, height: 1 };
const soundRequest = { choice: { picture: 0, sound: 1, dropsEarlySound: false }, purpose: "listening" };

test("a redaction that cannot be made is refused for its reason, and files nothing", {
  skip: withoutFfmpeg,
}, async (t) => {
  const [server, path] = [await startVaultServer(t), join(temporaryFolder(t), "talk.wav")];
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
  const { id } = await server.store(readFileSync(path));
  const playlist = await server.store(Buffer.from(`#EXTM3U\n#EXT-X-TARGETDURATION:2\n#EXTINF:2,\n${path}\n`), {
    type: "video/mp4",
  });
  const clientOf = async (role: "reader" | "custodian") =>
    createVaultClient({ url: server.url, token: await server.tokenFor(role, role) });
  const [reader, vault] = [await clientOf("reader"), await clientOf("custodian")];
  const redact = (recipe: Partial<Recipe>, ref = id, by = vault) =>
    by.redact(ref, { purpose: "a", recipe: { boxes: [], mutes: [mute], ...recipe } });

  await assert.rejects(redact({}, id, reader), { code: "POLICY_FORBIDDEN" });
  await assert.rejects(redact({}, playlist.id), { data: { problem: "format" } });
  for (const [recipe, message] of [
    [{ mutes: [{ ...mute, to: 0 }] }, /ends at least a hundredth/],
    [{ mutes: [{ ...mute, reason: " " }] }, /reason/],
    [{ boxes: [{ reason: "a", moments: [{ ...moment, width: 0.6 }] }] }, /within the picture/],
    [{ boxes: [{ reason: "a", moments: [moment, moment] }] }, /later than the one before/],
    [{ boxes: [{ reason: "a", moments: [moment] }] }, /no picture to cover/],
    [{ by: "somebody else" }, /by|additional/],
  ] as const)
    await assert.rejects(redact(recipe), { message });

  await using file = await open(path);
  const full = t.mock.method(Object.getPrototypeOf(file), "writeFile", async () => {
    throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
  });
  await assert.rejects(redact({}), { code: "UNAVAILABLE_STORAGE", message: /full/ });
  full.mock.restore();

  t.mock.property(process, "env", { ...process.env, PATH: temporaryFolder(t) });
  await assert.rejects(redact({}), { message: /ffmpeg, and it is not installed/, data: { problem: "no_ffmpeg" } });
  const editor = createRedactionClient({ url: server.url, token: server.token }, id);
  await assert.rejects(editor.describe(), { data: { problem: "no_ffmpeg" } });
  await assert.rejects(editor.openWorkingCopy(soundRequest), { data: { problem: "no_ffmpeg" } });
  assert.equal((await vault.find({})).objects.length, 2);
});

test("a box that would cover nothing is refused, and files nothing", { skip: withoutFfmpeg }, async (t) => {
  const [server, path] = [await startVaultServer(t), join(temporaryFolder(t), "door.mp4")];
  ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x64:r=5:d=2", path);
  const { id } = await server.store(readFileSync(path));
  const vault = createVaultClient({ url: server.url, token: server.token });
  const redact = (box: Partial<RecipeBox>) =>
    vault.redact(id, { purpose: "a", recipe: { boxes: [{ reason: "a", moments: [moment], ...box }], mutes: [] } });

  await assert.rejects(redact({ moments: [{ ...moment, x: 1 }] }), /within the picture/);
  await assert.rejects(redact({ moments: [{ ...moment, height: 0 }] }), /a width and a height/);
  await assert.rejects(redact({ from: 2, to: 3 }), { message: /nothing to cover at 0:02/, data: { problem: "unfit" } });
  const recipe = { boxes: [{ reason: "a", moments: [moment], from: 1.5 }], mutes: [], to: 1 };
  await assert.rejects(vault.redact(id, { purpose: "a", recipe }), /outside the released part/);
  assert.equal((await vault.find({})).objects.length, 1);
});

test("sound that a copy lacks, since it came before the first picture, is named in the answer and signed", {
  skip: withoutFfmpeg,
}, async (t) => {
  const [server, path] = [await startVaultServer(t), join(temporaryFolder(t), "dashcam.ts")];
  const picture = "-c:v libx264 -preset ultrafast -g 10";
  writeMarkedFile({ name: "dashcam.ts", picture, sound: "-c:a mp2", pictureTiming: "trim=start=0.8" }, path, 1);
  const { id } = await server.store(readFileSync(path));
  const body = { purpose: "discovery", recipe: { boxes: [], mutes: [mute] } };
  const lines = await (await server.ask("POST", `/v1/objects/${id}/redactions`, { body })).text();
  const { release, droppedSeconds } = JSON.parse(lines.trim().split("\n").at(-1) ?? "");
  assert.ok(Math.abs(droppedSeconds - 0.8) < 0.1, lines);
  const { entryIndex } = await createVaultClient({ url: server.url, token: server.token }).object(release);
  const { recipe } = parseProofFile(await server.notary.proofFile(entryIndex)).statement;
  assert.equal(recipe?.droppedSeconds, droppedSeconds);
});

test("a working copy is recorded as an access, is made again when it is lost, and goes with its object", {
  skip: withoutFfmpeg,
}, async (t) => {
  const [server, path] = [await startDiscloser(t), join(temporaryFolder(t), "talk.flac")];
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
  const { id, hash } = await server.store(readFileSync(path));
  const token = await server.tokenFor("Ana", "reader");
  const client = createRedactionClient({ url: server.url, token }, id);
  assert.equal((await client.describe()).playsInBrowsers, false);
  const copy = await client.openWorkingCopy(soundRequest);
  assert.deepEqual([copy.recipe, copy.digest === hash], [{ channels: [1], isConverted: true }, false]);
  const readStart = () => server.ask("GET", copy.path, { token, headers: { range: "bytes=4-7" } });
  assert.equal(await (await readStart()).text(), "ftyp");
  assert.equal((await server.custody(id)).at(-1), "read by Ana (token)");
  const folder = join(server.data, "working.cache");
  assert.ok(readdirSync(folder).length > 0);
  assert.deepEqual(
    listBackupFiles(server.data).filter((name) => name.includes(id)),
    [],
  );

  rmSync(folder, { recursive: true }); // as at another notary of the database, or after a restore
  assert.equal(await (await readStart()).text(), "ftyp");
  assert.equal((await server.ask("GET", copy.path.replace(copy.digest, hash), { token })).status, 404);

  await createVaultClient({ url: server.url, token: server.token }).erase(id, "order 7", "expunging");
  assert.deepEqual(readdirSync(folder), []);
  assert.equal((await (await readStart()).json()).code, "POLICY_ERASED");
  await assert.rejects(client.openWorkingCopy(soundRequest), { code: "POLICY_ERASED" });
});

test("a person's copy is rendered without them, and is not handed over until they have been shown it", {
  skip: withoutFfmpeg,
}, async (t) => {
  const [server, path] = [await startDiscloser(t), join(temporaryFolder(t), "talk.wav")];
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", path);
  const { id } = await server.store(readFileSync(path));
  const { link } = await createStaffClient({ url: server.url, token: server.token }).invite("Lee", ["custodian"]);
  const lee = { url: server.url, fetch: (await acceptLink(server.url, link)).fetch };
  const editor = createRedactionClient(lee, id);
  await editor.startJob({ recipe: { boxes: [], mutes: [mute] } }, "discovery");
  await eventually("it is rendered", async () => (await editor.readJob()).state !== "running");
  const { release = assert.fail("no release") } = await editor.readJob();

  const sender = createDisclosureSenderClient(lee);
  const isUnseen = ({ data }: { data: Record<string, unknown> }): boolean => data["fault"] === "unseen";
  const { key, exhibits, purpose } = wishFor([release]);
  await assert.rejects(sender.export({ key, exhibits, purpose }), isUnseen);
  await assert.rejects(server.sender.disclose(wishFor([release])), isUnseen);
  await Array.fromAsync(await createVaultClient(lee).read(release, "checking"));
  assert.equal((await server.sender.disclose(wishFor([release]))).disclosure.state, "delivered");
});

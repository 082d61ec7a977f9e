/** A vendor's export is docked, redacted and handed over. Its file names reach neither the log nor the recipient. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createDeviceClient, createVaultClient, type ObjectQuery } from "@attestry/core/client";
import { ffmpeg, withoutFfmpeg } from "../../../../agent/test-kit/videos.ts";
import { startDiscloser, unpack, wishFor } from "../../../../evidence/test-kit/disclosure.ts";
import { run, start, temporaryHome } from "../../../test-kit/program.ts";

const stem = "Jane_Roe/Interview_of_victim_Jane_Roe";
const hasName = (bytes: Uint8Array | string): boolean => /Jane.?Roe/i.test(Buffer.from(bytes).toString("latin1"));

test("a file's name is private", { skip: withoutFfmpeg }, async (t) => {
  const home = temporaryHome(t);
  const server = await startDiscloser(t);
  const vault = createVaultClient({ url: server.url, token: server.token });
  const where = ["--server", server.url, "--data", "device"];
  const admin = { url: server.url, token: await server.tokenFor("it", "administrator") };
  const invitation = await createDeviceClient(admin).invite("dock");
  assert.equal((await run(["devices", "enroll", invitation.code, ...where], { home })).code, 0);
  const storing = ["--store", "--token-file", "device/device.token", ...where];
  const recording = ["--name", "dock", "--out", "proofs", ...storing];

  /** Runs the dock until that file is in the vault. */
  async function dock(lastFile: string): Promise<void> {
    const child = start(["record", "export", ...recording], { home });
    t.after(() => child.kill("SIGKILL"));
    let said = "";
    child.stderr?.on("data", (text) => {
      said += text;
      if (said.includes(`${lastFile} is stored on the server`) && !child.killed) child.kill("SIGINT");
      if (/is not (signed|stored yet)|refuse|POLICY/.test(said)) child.kill("SIGKILL");
    });
    assert.equal((await once(child, "close"))[0], 0, said);
  }
  async function listEntriesWithName(): Promise<number[]> {
    const [newest] = (await server.notary.find({ limit: 1 })).entries;
    const indexes = Array.from({ length: (newest?.index ?? assert.fail()) + 1 }, (_, index) => index);
    const proofs = await Array.fromAsync(indexes, (index) => server.notary.proofFile(index));
    return indexes.filter((index) => hasName(proofs[index] ?? assert.fail()));
  }
  async function pack(ids: readonly string[]): Promise<Uint8Array> {
    const { key, exhibits, purpose } = wishFor(ids);
    const { id } = await server.sender.export({ key, exhibits, purpose });
    return (await server.ask("GET", `/v1/packages/${id}`)).bytes();
  }
  const findIds = async (query: ObjectQuery): Promise<string[]> =>
    (await vault.find({ ...query, withoutParts: true })).objects.map(({ id }) => id);
  async function redactAndReview(ref: string): Promise<string> {
    const recipe = { boxes: [], mutes: [{ reason: "a name", from: 0, to: 1 }] };
    const copyId = await vault.redact(ref, { purpose: "discovery", recipe });
    await Array.fromAsync(await vault.read(copyId, "review"));
    return copyId;
  }

  mkdirSync(join(home, "export/Jane_Roe"), { recursive: true });
  ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000", join(home, `export/${stem}.wav`));
  await dock("Roe.wav");
  // The sidecar comes after a restart, and the recording is not signed a second time.
  writeFileSync(join(home, `export/${stem}.srt`), "1\n00:00:00,000 --> 00:00:01,000\nHello.\n");
  await dock("Roe.srt");
  const [id = assert.fail(), ...otherIds] = await findIds({ device: "dock" });

  await t.test("staff find the exhibit by its name, and it is whole", async () => {
    assert.deepEqual(otherIds, []);
    for (const query of [{ text: "victim roe" }, { text: "Jane_Roe/" }, { subject: `dock/${stem}.wav` }])
      assert.deepEqual(await findIds(query), [id], JSON.stringify(query));
    for (const subject of [`dock/${stem}2.wav`, `dock#2/${stem}.wav`]) assert.deepEqual(await findIds({ subject }), []);
    const { subject, privateName, parts = [] } = await vault.object(id);
    assert.match(subject, /^dock\/file-[0-9a-f]{16}\.wav$/);
    assert.equal(privateName, `dock/${stem}.wav`);
    assert.deepEqual(
      parts.map((part) => part.privateName).sort(),
      [".srt", ".srt.proof", ".wav.proof"].map((ending) => `dock/${stem}${ending}`),
    );
  });

  await t.test("neither the log nor a package has it, whatever is done with the file", async () => {
    await vault.addCase(id, "26-1");
    const copyId = await redactAndReview(id);
    assert.match((await vault.object(copyId)).privateName ?? "", /Jane_Roe\.redacted-/);
    const clip = ["clip", `export/${stem}.wav`, "--proof", "proofs", "--mute", "0s-1s", "--reason", "a name"];
    writeFileSync(join(home, "Jane_Roe.txt"), "a statement");
    for (const args of [
      [...clip, "--out", "Jane_Roe.wav", ...where],
      ["notarize", "Jane_Roe.txt", ...storing],
    ]) {
      const { code, stderr } = await run(args, { home });
      assert.equal(code, 0, stderr);
    }
    const exhibits = [copyId, id, ...(await findIds({ text: "Jane_Roe.txt" }))];
    const preview = await server.sender.preview({ exhibits });
    const zip = await pack(exhibits);
    const files = await unpack(zip);
    assert.equal(hasName(zip), false);
    for (const [path, bytes] of files) assert.equal(hasName(bytes), false, path);
    assert.deepEqual(await listEntriesWithName(), []);
    assert.deepEqual(
      preview.exhibits.flatMap(({ names = [] }) => names.flatMap(({ kind, text }) => (kind === "file" ? [text] : []))),
      [...files.keys()].flatMap((path) => /^exhibit-\d+\/(\d+-.*)(?<!\.proof)$/.exec(path)?.[1] ?? []),
    );
  });

  await t.test("a name that was made public stays only in a copy's proof, and the preview shows it", async () => {
    ffmpeg("-f", "lavfi", "-i", "sine=d=2:r=8000:f=300", join(home, "Call_Jane_Roe.wav"));
    assert.equal((await run(["record", "Call_Jane_Roe.wav", "--public-names", ...recording], { home })).code, 0);
    assert.notDeepEqual(await listEntriesWithName(), []);
    const [callId = assert.fail()] = await findIds({ subject: "dock/Call_Jane_Roe.wav" });
    const copyId = await redactAndReview(callId);
    const { exhibits } = await server.sender.preview({ exhibits: [copyId] });
    assert.deepEqual(
      exhibits[0]?.names?.filter(({ text }) => hasName(text)),
      [{ kind: "original", text: "dock/Call_Jane_Roe.wav" }],
    );
    const files = [...(await unpack(await pack([copyId])))].filter(([path, bytes]) => hasName(path) || hasName(bytes));
    assert.match(files.map(([path]) => path).join(), /^exhibit-001\/001-dock-redacted-\w+\.wav\.proof$/);
  });
});

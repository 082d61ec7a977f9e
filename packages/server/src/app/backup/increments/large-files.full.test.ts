import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { sha256 } from "@attestry/core";
import { createAccessClient, createVaultClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { skipUnlessRelease } from "../../../../../core/test-kit/runs.ts";
import { refuse, startMockS3 } from "../../../../../platform/test-kit/s3/mock.ts";
import { confirmRestore, findingsOf, type Stored, startCopy } from "../../../../test-kit/backup.ts";
import { randomContent } from "../../../../test-kit/http/vault.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../../../test-kit/notary.ts";
import { repair } from "../../repair/repair.ts";
import { backUp } from "../backup.ts";
import { readOmissions } from "../omissions.ts";
import { restore } from "../restore.ts";
import { tryRestore } from "../trial-restore.ts";
import { openIncrementWriter } from "./increment-writer.ts";

const videoBytes = 4_500_000;

async function waitUntil(holds: () => boolean | Promise<boolean>): Promise<void> {
  assert.ok(await waitFor(async () => holds(), 120_000, 200), `this never became true: ${holds}`);
}

async function store({ url, token, issuer }: TestServer, size: number): Promise<Stored> {
  const vault = createVaultClient({ url, token });
  const content = randomContent(size);
  const id = await vault.beginUpload({ size });
  await vault.append(id, 0, content);
  await vault.commit(id, await issuer.statement({ digest: sha256(content) }), "filing");
  return { id, content };
}

/** A bucket whose line holds up each object's third segment until `release`. */
async function startSlowBucket(t: TestContext) {
  const s3 = await startMockS3(t);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const uploads: string[] = [];
  const line = createServer(async (incoming, response) => {
    const { method, url: path = "", headers } = incoming;
    if (method === "PUT") uploads.push(path);
    if (method === "PUT" && /objects\/.*\.2$/.test(path)) await released;
    const outgoing = request({ host: "127.0.0.1", port: s3.port, method, path, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)),
    );
    incoming.pipe(outgoing.on("error", () => response.destroy()));
  });
  await once(line.listen(0, "127.0.0.1"), "listening");
  t.after(() => line.close().closeAllConnections());
  const env = { ...s3.env, AWS_ENDPOINT_URL: `http://127.0.0.1:${(line.address() as AddressInfo).port}` };
  return {
    s3,
    release,
    place: { location: `${s3.url}/notary`, keysLocation: temporaryFolder(t), env },
    countUploads: (name: string) => uploads.filter((path) => path.includes(name)).length,
    countSegments: (id: string) =>
      [...s3.files].filter(([key, versions]) => key.includes(id) && versions.length > 0).length,
  };
}

test("a deed reaches the backup while videos are on their way", { skip: skipUnlessRelease() }, async (t) => {
  const { place, release, countUploads, countSegments } = await startSlowBucket(t);
  const backups = { ...place, intervalSeconds: 3600, incrementSeconds: 0.3 };
  const data = temporaryFolder(t);
  let server = await startTestServer(t, { data });
  const video = await store(server, videoBytes); // before the first snapshot
  await server.close();
  server = await startTestServer(t, { data, backups });
  const access = () => createAccessClient({ url: server.url, token: server.token });
  async function awaitCheck(code: string, count?: number): Promise<void> {
    const start = Date.now();
    await waitUntil(async () => {
      const item = (await access().checklist()).items.find(({ check }) => check === "backup");
      return (
        item?.code === code && Date.parse(item.time ?? "") > start && (count === undefined || item.count === count)
      );
    });
  }
  await waitUntil(() => countUploads(`${video.id}.2`) > 0);
  const erasedVideo = await store(server, videoBytes);

  async function checkDeedArrives(t: TestContext): Promise<void> {
    const deed = await store(server, 1_100_000);
    await awaitCheck("backup-copying", 2);
    const copy = { data: temporaryFolder(t) };
    const { notArrived, problems } = await restore({ ...place, ...copy });
    assert.deepEqual(new Set(notArrived.map(({ object }) => object)), new Set([video.id, erasedVideo.id]));
    assert.equal(problems.length, 2);
    assert.deepEqual(
      (await findingsOf(copy)).filter((text) => !notArrived.some(({ object }) => text.includes(object))),
      [],
    );
    assert.deepEqual(await (await startCopy(t, copy)).read(deed.id), deed.content);
  }

  await t.test("at first", checkDeedArrives);
  await access().startBackup();
  await waitUntil(async () => (await access().backups()).running === undefined);
  assert.partialDeepStrictEqual(
    { problem: undefined, ...(await tryRestore({ ...place, data })) },
    { snapshot: 2, problem: undefined },
  );
  await server.close();
  assert.equal((await readOmissions(data)).pendingCount, 2);
  const uploadsBefore = countUploads(`${erasedVideo.id}.2`);
  server = await startTestServer(t, { data, backups });
  await t.test("after a snapshot and a restart", checkDeedArrives);

  await t.test("a video arrives in the end, and an erased one is neither finished nor left", async (t) => {
    await waitUntil(() => countUploads(`${erasedVideo.id}.2`) > uploadsBefore);
    await createVaultClient({ url: server.url, token: server.token }).erase(erasedVideo.id, "order 7", "expungement");
    await awaitCheck("backup-copying", 1);
    release();
    await awaitCheck("backup-recent");
    await waitUntil(() => countSegments(erasedVideo.id) === 0);
    assert.equal(countUploads(`${erasedVideo.id}.3`), 0);
    assert.equal(countUploads(`${video.id}.0`), 1);
    const copy = { data: temporaryFolder(t) };
    assert.deepEqual((await restore({ ...place, ...copy })).problems, []);
    assert.deepEqual(await findingsOf(copy), []);
  });
  await server.close();
});

test("no further segment goes to a location that has not taken an increment", async (t) => {
  const { s3, place, release, countUploads, countSegments } = await startSlowBucket(t);
  const server = await startTestServer(t);
  const options = { ...place, data: server.data, isFollowed: true };
  await backUp(options);
  const { id } = await store(server, videoBytes);
  await server.close();
  using writer = openIncrementWriter(options, 1);
  assert.equal((await writer.write()).pendingCount, 1);
  await waitUntil(() => countUploads(`${id}.2`) > 0);

  s3.intercept = ({ key }) => (key.includes("increments") ? refuse(403, "AccessDenied") : undefined);
  await assert.rejects(writer.write());
  release();
  await waitUntil(() => countSegments(id) >= 3);
  await assert.rejects(writer.write());
  assert.equal(countUploads(`${id}.3`), 0);
});

test("the only stored file is refused by the backup's storage", async (t) => {
  const { s3, place, release } = await startSlowBucket(t);
  release();
  const server = await startTestServer(t);
  const options = { ...place, data: server.data, isFollowed: true };
  await backUp(options);
  const video = await store(server, videoBytes);
  await server.close();
  s3.intercept = ({ method, key }) =>
    method === "PUT" && key.includes(video.id) ? refuse(403, "AccessDenied") : undefined;
  using writer = openIncrementWriter(options, 120_000);
  assert.match((await writer.write()).problem ?? "", new RegExp(`${video.id} could not be copied`));

  const [original, forgery] = [join(temporaryFolder(t), "video"), join(temporaryFolder(t), "video")];
  writeFileSync(original, video.content);
  writeFileSync(forgery, randomContent(videoBytes));

  await t.test("a repair puts it back from its original, and from no other file", async (t) => {
    const data = temporaryFolder(t);
    await restore({ ...place, data });
    const refused = await repair({ data, originals: [forgery] });
    assert.deepEqual({ ok: refused.ok, mended: refused.mended }, { ok: false, mended: [] });
    assert.deepEqual((await repair({ data, originals: [original] })).findings, []);
    assert.deepEqual(await (await startCopy(t, { data })).read(video.id), video.content);
  });

  await t.test("the restored office reopens, stores files, and is sound once the loss is recorded", async (t) => {
    const data = temporaryFolder(t);
    const { problems } = await restore({ ...place, data, successor: "log.example/2" });
    assert.match(String(problems), new RegExp(`${video.id} .* had not reached the backup`));
    const copy = await startTestServer(t, { data });
    await confirmRestore(copy);
    await store(copy, 100);
    await createVaultClient({ url: copy.url, token: copy.token }).erase(video.id, "order 8", "lost");
    assert.deepEqual(await findingsOf({ data }), []);
    assert.deepEqual((await backUp({ data, location: temporaryFolder(t) })).snapshot.problems, []);
    await copy.close();
    assert.deepEqual((await repair({ data, originals: [original] })).mended, []);
  });

  await t.test("the next increment tries again", async () => {
    s3.intercept = undefined;
    assert.partialDeepStrictEqual(await writer.write(), { pendingCount: 0, problem: undefined });
  });
});

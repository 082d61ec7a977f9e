import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { inspect } from "node:util";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { openBackupStore } from "../../../server/src/app/backup/repository/open-backup-store.ts";
import { checkBackupStore } from "../../../server/test-kit/backup-store.contract.ts";
import {
  checkBucket,
  checkLockedBackup,
  checkLockedVault,
  checkRepeatedWrites,
} from "../../../server/test-kit/s3/bucket.contract.ts";
import { openS3Store } from "../../../vault/src/objects/s3-store.ts";
import { randomSegment } from "../../../vault/test-kit/segments.ts";
import { type MockAnswer, type MockS3, refuse, startMockS3 } from "../../test-kit/s3/mock.ts";
import { openBucket } from "./bucket.ts";
import { bucketUrl } from "./s3-address.ts";

const bytes = Uint8Array.of(1, 2, 3);
const open = ({ url, env }: MockS3, more: object = {}) => openBucket({ url, env, ...more });

/** Makes the mock send these answers first. Returns those that have not been sent yet. */
function answerWith(s3: MockS3, ...answers: MockAnswer[]): MockAnswer[] {
  s3.intercept = () => answers.shift();
  return answers;
}

test("files are put under conditions, read, listed page by page and removed", async (t) => {
  const s3 = await startMockS3(t, { pageSize: 1 });
  await checkBucket({ url: `${s3.url}/a folder/`, env: s3.env });
  await open(s3).put("page", bytes, { contentType: "text/html", cacheControl: "max-age=5" });
  assert.deepEqual(s3.files.get("page")?.[0]?.headers, { "content-type": "text/html", "cache-control": "max-age=5" });
  assert.deepEqual([...s3.files.keys()].sort(), ["a folder/tile/0", "a folder/tile/z", "a folder/tiles", "page"]);
});

test("a backup store works the same in a folder, a plain bucket, a versioned bucket, and a service without versions", async (t) => {
  const folder = temporaryFolder(t);
  await checkBackupStore(() => openBackupStore(folder, {}));
  const withoutApi: MockS3["intercept"] = ({ query }) =>
    query.has("versions") || query.has("versionId") ? refuse(501, "NotImplemented") : undefined;
  for (const settings of [{}, { hasVersions: true }, { intercept: withoutApi }]) {
    const { url, env, files } = await startMockS3(t, { ...settings, pageSize: 2 });
    await checkBackupStore(() => openBackupStore(url, { env }));
    assert.equal(files.has("chunks/ab/1"), false, "a version or a delete marker was left");
  }
});

test("under Object Lock, an overwritten or deleted file reads as before until its lock ends", async (t) => {
  const s3 = await startMockS3(t, { locks: true, pageSize: 2 });
  const id = await checkLockedVault({ url: s3.url, env: s3.env });
  const store = await openS3Store(open(s3));
  s3.endLocks();
  s3.intercept = ({ method }) => (method === "DELETE" ? refuse(403, "AccessDenied") : undefined);
  await assert.rejects(store.remove(id), { code: "UNAVAILABLE_STORAGE", message: /permissions/ });
  s3.intercept = undefined;
  await store.remove(id);
  assert.equal(s3.files.size, 0);
  await checkLockedBackup({ url: s3.url, env: s3.env });
});

test("an erasure fails if the service cannot list versions or ignores the deletion, and succeeds once it works again", async (t) => {
  const s3 = await startMockS3(t, { hasVersions: true });
  const [vault, backup, id] = [
    await openS3Store(open(s3)),
    await openBackupStore(s3.url, { env: s3.env }),
    "a".repeat(26),
  ];
  await vault.writeSegment(id, 0, randomSegment(50));
  await backup.put("chunks/1", bytes);
  const faults: MockS3["intercept"][] = [
    ({ query }) => (query.has("versions") ? refuse(501, "NotImplemented") : undefined),
    ({ query }) => (query.has("versions") || query.has("versioning") ? { status: 501 } : undefined),
    ({ method }) => (method === "DELETE" ? { status: 204 } : undefined),
  ];
  for (s3.intercept of faults) {
    await assert.rejects(vault.remove(id), { code: "UNAVAILABLE_STORAGE" });
    await assert.rejects(backup.remove("chunks/1"), { code: "UNAVAILABLE_STORAGE" });
  }
  s3.intercept = undefined;
  await Promise.all([vault.remove(id), backup.remove("chunks/1")]);
  assert.equal(s3.files.size, 0);
});

test("a backup's file may be written twice, at once or after a lost answer, also under Object Lock", async (t) => {
  for (const settings of [{}, { hasVersions: true }, { locks: true }]) {
    const { url, env } = await startMockS3(t, settings);
    await checkRepeatedWrites({ url, env }, temporaryFolder(t));
  }
});

test("the vault's check names foreign files and missing segments", async (t) => {
  const s3 = await startMockS3(t);
  const [bucket, id] = [open(s3), "a".repeat(26)];
  for (const name of [`${id}/00000001`, `${id}/whole.2`, "folder/", "notes.txt"]) await bucket.put(name, bytes);
  const store = await openS3Store(bucket);
  assert.deepEqual(await store.check(), [
    `${id} should have 2 segments, but has 1`,
    "notes.txt is not an object's file",
  ]);
  assert.equal(await store.hasRetention?.(), false);
});

test("an object of thousands of segments is listed as one, and one list request serves many reads", async (t) => {
  const s3 = await startMockS3(t);
  const ids = ["a", "e", "i"].map((letter) => letter.repeat(26));
  for (const [id, count] of [
    [ids[0], 1],
    [ids[1], 3500],
    [ids[2], 1],
  ] as const)
    for (let at = 0; at < count; at++)
      s3.files.set(`${id}/${at.toString(16).padStart(8, "0")}`, [{ id: "null", bytes }]);
  const store = await openS3Store(open(s3));
  let lists = 0;
  s3.intercept = ({ key }) => void (key === "" && lists++);
  assert.deepEqual([await store.list(undefined, 10), lists], [ids, 2]);
  for (const at of [2000, 2001, 2099]) assert.deepEqual(await store.readSegment("e".repeat(26), at), bytes);
  assert.equal(lists, 3);
});

test("throttling, an error in a 200 response and a list whose XML is cut off are retried; a refusal is not", async (t) => {
  const s3 = await startMockS3(t);
  const bucket = open(s3);
  const busy = [refuse(503, "SlowDown"), refuse(200, "InternalError"), refuse(400, "RequestTimeout"), { status: 502 }];
  for (const answer of [...busy, refuse(409, "ConditionalRequestConflict"), refuse(400, "ThrottlingException")]) {
    answerWith(s3, answer);
    assert.ok(await bucket.put("file", bytes, { ifNoneMatch: true }));
    assert.ok(s3.files.delete("file"));
  }
  const document = Buffer.from(String(refuse(200, "InternalError").body));
  await bucket.put("error.xml", document);
  assert.deepEqual((await bucket.get("error.xml"))?.bytes, new Uint8Array(document));
  const list = (body: string): MockAnswer => ({ status: 200, body: `<ListBucketResult>${body}` });
  const more = (token: string) => list(`<IsTruncated>true</IsTruncated>${token}</ListBucketResult>`);
  answerWith(s3, list("<IsTruncated>false</IsTruncated>"), more("<NextContinuationToken>AA==</NextContinuationToken>"));
  assert.deepEqual(await Array.fromAsync(bucket.list("")), ["error.xml"]);
  answerWith(s3, more(""));
  await assert.rejects(Array.fromAsync(bucket.list("")), { message: /no way to get the rest/ });

  for (const answer of [refuse(403, "AccessDenied"), { status: 404, body: "<html>No such site</html>" }]) {
    const left = answerWith(s3, answer, answer);
    await assert.rejects(bucket.get("error.xml"), { code: "UNAVAILABLE_STORAGE" });
    assert.equal(left.length, 1);
  }
  s3.intercept = undefined;
  await assert.rejects(open(s3, { url: "s3://other" }).get("file"), { message: /NoSuchBucket. Create the bucket/ });
  s3.intercept = () => refuse(503, "SlowDown");
  await assert.rejects(open(s3, { patience: 300 }).get("file"), { code: "UNAVAILABLE_STORAGE" });
});

test("the client learns the bucket's region and the service's time, and follows no redirect's address", async (t) => {
  const [s3, elsewhere] = [await startMockS3(t, { region: "eu-west-1", ahead: -3_600_000 }), await startMockS3(t)];
  const bucket = open(s3);
  assert.ok(await bucket.put("file", bytes));
  elsewhere.intercept = () => assert.fail("the redirect was followed");
  const location = `${elsewhere.env.AWS_ENDPOINT_URL}/records/file`;
  Object.assign(s3, { region: "us-gov-west-1", ahead: 0 });
  answerWith(s3, { status: 301, headers: { location, "x-amz-bucket-region": s3.region } });
  assert.deepEqual((await bucket.get("file"))?.bytes, bytes);
  answerWith(s3, { status: 307, headers: { location, "x-amz-bucket-region": "no/region" } });
  await assert.rejects(bucket.get("file"), { message: /answered 307/ });
});

test("addresses resolve to Amazon's hosts or the endpoint; errors about wrong ones do not quote them", async (t) => {
  const fips = "s3-fips.us-gov-west-1.amazonaws.com";
  assert.deepEqual(
    [bucketUrl("abc", "eu-west-1"), bucketUrl("a.b", "cn-north-1"), bucketUrl("abc", "", new URL(`https://${fips}`))],
    ["https://abc.s3.eu-west-1.amazonaws.com", "https://s3.cn-north-1.amazonaws.com.cn/a.b", `https://abc.${fips}`],
  );
  const s3 = await startMockS3(t);
  const urls = ["s3://", "s3://id:hush@records", "s3://Records", "s3://records/a/../b", "s3://records/a?hush"];
  const endpoints = ["http://storage.example", "https://id:hush@storage.example", "storage.example"];
  for (const wrong of [
    ...urls.map((url) => ({ url })),
    ...endpoints.map((endpoint) => ({ endpoint })),
    { region: "a/b" },
  ])
    assert.throws(
      () => open(s3, wrong),
      (error: { code: string }) => error.code === "USAGE" && !inspect(error).includes("hush"),
    );
  await assert.rejects(open(s3).remove("a/../b"), { code: "USAGE" });
});

test("credentials come from a private file, which is read again when they are refused", async (t) => {
  const [s3, home] = [await startMockS3(t), temporaryFolder(t)];
  const env = { AWS_ENDPOINT_URL: s3.env.AWS_ENDPOINT_URL, HOME: home, AWS_PROFILE: "office" };
  const bucket = open(s3, { env });
  await assert.rejects(bucket.get("file"), { code: "USAGE", message: /needs credentials/ });
  mkdirSync(join(home, ".aws"));
  const write = (id: string, path = join(home, ".aws/credentials"), mode = 0o600): string => {
    const keys = (name: string) => `aws_access_key_id = ${name}\r\n# a comment\naws_secret_access_key=hush\n`;
    writeFileSync(path, `[default]\n${keys("first")}[office]\n${keys(id)}[other]\n${keys("other")}`, { mode });
    return path;
  };
  for (const id of ["notary", "rotated"]) {
    write(id);
    s3.accessKeyId = id;
    assert.ok(await bucket.put("file", bytes));
  }
  s3.accessKeyId = "first";
  assert.ok(await open(s3, { credentialsFile: write("", join(home, "named")) }).get("file"));
  await assert.rejects(bucket.get("file"), { message: /InvalidAccessKeyId. Check the credentials/ });
  for (const wrong of [{ AWS_SECRET_ACCESS_KEY: "" }, { AWS_SESSION_TOKEN: "hush\nhush" }])
    await assert.rejects(
      open(s3, { env: { ...s3.env, ...wrong } }).get("file"),
      (error: { code: string }) => error.code === "USAGE" && !inspect(error).includes("hush"),
    );
});

test("a web identity's token is exchanged for credentials, again when they are about to expire", async (t) => {
  const [s3, sts, file] = [await startMockS3(t), await startMockS3(t), join(temporaryFolder(t), "token")];
  const asked: string[] = [];
  // AWS Security Token Service API Reference, AssumeRoleWithWebIdentity
  sts.intercept = ({ body }) => {
    const form = new URLSearchParams(body.toString());
    const token = form.get("WebIdentityToken") ?? "";
    asked.push(token);
    if (form.get("Action") !== "AssumeRoleWithWebIdentity" || form.get("RoleArn") !== "role" || token === "hush")
      return refuse(400, "InvalidIdentityToken", `<Message>${token}</Message>`);
    const expires = new Date(Date.now() + (token === "short" ? 60_000 : 3_600_000)).toISOString();
    const keys = "<AccessKeyId>notary</AccessKeyId><SecretAccessKey>s</SecretAccessKey>";
    return { status: 200, body: `${keys}<SessionToken>of-${token}</SessionToken><Expiration>${expires}</Expiration>` };
  };
  const sent: unknown[] = [];
  s3.intercept = ({ headers }) => void sent.push(headers["x-amz-security-token"]);
  const endpoints = { AWS_ENDPOINT_URL_S3: s3.env.AWS_ENDPOINT_URL, AWS_ENDPOINT_URL_STS: sts.env.AWS_ENDPOINT_URL };
  const bucket = open(s3, { env: { ...endpoints, AWS_WEB_IDENTITY_TOKEN_FILE: file, AWS_ROLE_ARN: "role" } });
  writeFileSync(file, "hush");
  await assert.rejects(bucket.get("file"), { message: /gave no credentials for role: InvalidIdentityToken\.$/ });
  for (const token of ["short", "long", "unused"]) {
    writeFileSync(file, `${token}\n`);
    await Promise.all([bucket.get("a"), bucket.get("b")]);
  }
  assert.deepEqual(asked, ["hush", "short", "long"]);
  assert.deepEqual(sent, ["of-short", "of-short", "of-long", "of-long", "of-long", "of-long"]);
});

test("a busy STS is asked again, and keys that have time left outlast a renewal that fails", async (t) => {
  const [s3, sts, file] = [await startMockS3(t), await startMockS3(t), join(temporaryFolder(t), "token")];
  writeFileSync(file, "token");
  const expires = new Date(Date.now() + 240_000).toISOString();
  const body = `<AccessKeyId>notary</AccessKeyId><SecretAccessKey>s</SecretAccessKey><Expiration>${expires}</Expiration>`;
  const endpoints = { AWS_ENDPOINT_URL_S3: s3.env.AWS_ENDPOINT_URL, AWS_ENDPOINT_URL_STS: sts.env.AWS_ENDPOINT_URL };
  const bucket = open(s3, { env: { ...endpoints, AWS_WEB_IDENTITY_TOKEN_FILE: file, AWS_ROLE_ARN: "role" } });
  const left = answerWith(sts, { status: 503 }, refuse(400, "IDPCommunicationError"), { status: 200, body });
  left.push(refuse(403, "AccessDenied"), refuse(403, "AccessDenied"));
  for (const name of ["first", "failed renewal", "no renewal yet"]) assert.ok(await bucket.put(name, bytes));
  assert.equal(left.length, 1);
  s3.accessKeyId = "another";
  await assert.rejects(bucket.get("first"), { message: /gave no credentials/ });
});

test("a bucket that demands encryption takes writes once it is set", async (t) => {
  const s3 = await startMockS3(t);
  s3.intercept = ({ method, headers }) => {
    const asked = [headers["x-amz-server-side-encryption"], headers["x-amz-server-side-encryption-aws-kms-key-id"]];
    // GetObject: these headers "should not be sent for GET requests".
    return asked.join() === (method === "PUT" ? "aws:kms,alias/a" : ",") ? undefined : refuse(403, "AccessDenied");
  };
  await assert.rejects(open(s3).put("file", bytes), { message: /set the encryption/ });
  for (const more of [{ kmsKey: "alias/a" }, { env: { ...s3.env, ATTESTRY_S3_KMS_KEY: "alias/a" } }]) {
    assert.ok(await open(s3, more).put("file", bytes));
    assert.ok(await open(s3, more).get("file"));
  }
  for (const wrong of [{ encryption: "yes" }, { encryption: "AES256", kmsKey: "a" }, { kmsKey: "a\nb" }])
    assert.throws(() => open(s3, wrong), { code: "USAGE" });
});

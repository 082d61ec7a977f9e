// Amazon's own providers, against mocks on loopback. The metadata service is disabled, except where a mock stands for it.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { inspect } from "node:util";
import { temporaryFolder } from "../../../files/test-kit/folder.ts";
import { type MockAnswer, refuse, startMockS3 } from "../../test-kit/s3/mock.ts";
import { findAddOn } from "../system/add-ons.ts";
import { openBucket } from "./bucket.ts";

const skip = findAddOn("aws", "@aws-sdk/credential-provider-node") === undefined && "attestry install aws was not run";
const inAnHour = (): string => new Date(Date.now() + 3_600_000).toISOString();
const keysOf = (Token: string): MockAnswer => ({
  status: 200,
  body: JSON.stringify({ AccessKeyId: "notary", SecretAccessKey: "s", Token, Expiration: inAnHour() }),
});

/** A bucket, and a mock of Amazon's other services, at which every endpoint of the providers points. */
async function prepare(t: TestContext) {
  const [s3, amazon, home] = [await startMockS3(t), await startMockS3(t), temporaryFolder(t)];
  const url = amazon.env.AWS_ENDPOINT_URL;
  const before = process.env;
  t.after(() => Object.assign(process, { env: before }));
  process.env = {
    HOME: home,
    AWS_CONFIG_FILE: join(home, "config"),
    AWS_ENDPOINT_URL: url,
    AWS_ENDPOINT_URL_S3: s3.env.AWS_ENDPOINT_URL,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: url,
    AWS_EC2_METADATA_DISABLED: "true",
  };
  const sent: unknown[] = [];
  s3.intercept = ({ headers }) => void sent.push(headers["x-amz-security-token"]);
  return { amazon, url, home, sent, bucket: openBucket({ url: s3.url }) };
}

test("a container's role signs requests, and a refusal quotes no token", { skip }, async (t) => {
  const { amazon, url, bucket, sent } = await prepare(t);
  Object.assign(process.env, { AWS_CONTAINER_CREDENTIALS_FULL_URI: url, AWS_CONTAINER_AUTHORIZATION_TOKEN: "hush" });
  amazon.intercept = () => ({ status: 403, body: '{"Code": "Denied", "Message": "hush"}' });
  await assert.rejects(
    bucket.get("file"),
    (error: Error) => /no credentials for the container's role/.test(error.message) && !inspect(error).includes("hush"),
  );
  amazon.intercept = ({ headers }) => keysOf(`for-${headers.authorization}`);
  await bucket.get("file");
  assert.deepEqual(sent, ["for-hush"]);
});

test("an instance's role is used only when it is asked for", { skip }, async (t) => {
  const { amazon, bucket, sent } = await prepare(t);
  let asked = 0;
  // "Use the Instance Metadata Service to access instance metadata": version 2 needs a session's token.
  amazon.intercept = ({ key, headers }) => {
    asked += 1;
    if (key === "api/token") return { status: 200, body: "session" };
    if (headers["x-aws-ec2-metadata-token"] !== "session") return { status: 401 };
    return key.endsWith("/") ? { status: 200, body: "notary-role" } : keysOf("instance");
  };
  await assert.rejects(bucket.get("file"), { code: "USAGE", message: /needs credentials/ });
  assert.equal(asked, 0);
  process.env["AWS_EC2_METADATA_DISABLED"] = "false";
  await bucket.get("file");
  assert.deepEqual(sent, ["instance"]);
});

test("a profile assumes its role, although STS is busy at first", { skip }, async (t) => {
  const { amazon, home, bucket, sent } = await prepare(t);
  const base = "[profile base]\naws_access_key_id=base\naws_secret_access_key=s\n";
  writeFileSync(join(home, "config"), `${base}[default]\nrole_arn=arn:aws:iam::1:role/notary\nsource_profile=base\n`);
  const keys = `<AccessKeyId>notary</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>assumed</SessionToken>`;
  const result = `<AssumeRoleResult><Credentials>${keys}<Expiration>${inAnHour()}</Expiration></Credentials></AssumeRoleResult>`;
  const answers = [
    refuse(503, "ServiceUnavailable"),
    { status: 200, body: `<AssumeRoleResponse>${result}</AssumeRoleResponse>` },
  ];
  amazon.intercept = () => answers.shift();
  await bucket.get("file");
  assert.deepEqual([sent, answers], [["assumed"], []]);
});

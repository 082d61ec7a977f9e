/** A backup on S3, from `attestry init` to the recovery sheet's command. */
import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { refuse, startMockS3 } from "../../../platform/test-kit/s3/mock.ts";
import { run, temporaryHome } from "../../test-kit/program.ts";
import { loadBucketSettings } from "../backup/bucket-settings.ts";
import { replaceDeadKey } from "../backup/replace-dead-key.ts";
import { planStorageSteps } from "../service/storage-variables.ts";
import { completeBucket } from "./init-bucket.ts";

const noRole = { AWS_EC2_METADATA_DISABLED: "true" };
const keyText = "[default]\naws_access_key_id = notary\naws_secret_access_key = hush\n";

test("init tries the bucket and keeps its variables, and the recovery sheet's command restores", async (t) => {
  const s3 = await startMockS3(t, { locks: true, region: "us-gov-west-1" });
  const home = temporaryHome(t);
  const init = ["init", "--data", "d", "--yes", "--no-ledger", "--backup-to", `${s3.url}/notary`];
  const variables = { ...noRole, ...s3.env, AWS_REGION: s3.region };
  const refused = await run(init, { home, env: { ...variables, AWS_ACCESS_KEY_ID: "other" } });
  assert.match(refused.stderr, /nothing was set up.*Check the credentials/);
  assert.deepEqual(readdirSync(home), []);
  const { stdout: sheet, stderr } = await run(init, { home, env: variables });
  assert.doesNotMatch(sheet + stderr + readFileSync(join(home, "d/settings.yaml")), /hush|Warning/);

  // From here on the variables name another server, which refuses everything.
  const other = await startMockS3(t, { accessKeyId: "nobody" });
  const env = { ...noRole, ...other.env, AWS_ACCESS_KEY_ID: "other" };
  for (const args of [["backup"], ["backup", "--to", `${s3.url}/notary`], ["restore", "--trial"]]) {
    const result = await run([...args, "--data", "d"], { home, env });
    assert.equal(result.code, 0, result.stdout + result.stderr);
  }
  assert.equal(await loadBucketSettings(join(home, "d"), { location: "s3://elsewhere" }), undefined);

  rmSync(join(home, "d"), { recursive: true });
  writeFileSync(join(home, "FILE"), /passphrase +(\w{5}-\S+)/.exec(sheet)?.[1] ?? "", { mode: 0o600 });
  const keyForm = /^ +\[default\]\n.*\n.*/m.exec(sheet)?.[0] ?? assert.fail(sheet);
  writeFileSync(join(home, "KEY_FILE"), keyForm.replace("ID", "notary").replace("SECRET", "hush"), { mode: 0o600 });
  const command = /^ {2}attestry (restore .*)/m.exec(sheet)?.[1] ?? "";
  assert.match(command, /--region us-gov-west-1/);
  const restored = await run(command.split(" "), { home, env });
  assert.equal(restored.code, 0, restored.stdout + restored.stderr);
  assert.equal(readFileSync(join(home, "NEW_FOLDER/backup-s3.secret"), "utf8"), keyText);

  // After a theft, the key in the backup is revoked.
  s3.accessKeyId = "fresh";
  const freshKeyText = keyText.replace("notary", "fresh");
  writeFileSync(join(home, "KEY_FILE"), freshKeyText);
  assert.equal((await run(command.replace("NEW_FOLDER", "second").split(" "), { home, env })).code, 0);
  rmSync(join(home, "KEY_FILE"));
  const { credentialsFile = "" } = (await loadBucketSettings(join(home, "second"), { location: s3.url })) ?? {};
  assert.equal(readFileSync(credentialsFile, "utf8"), freshKeyText);

  // A bucket that fails for every key shows nothing about the kept one.
  s3.intercept = () => refuse(404, "NoSuchBucket");
  const bucket = { endpoint: s3.env["AWS_ENDPOINT_URL"], region: s3.region, credentialsFile: join(home, "KEY_FILE") };
  writeFileSync(bucket.credentialsFile, keyText, { mode: 0o600 });
  const notes: string[] = [];
  const options = { data: join(home, "second"), location: `${s3.url}/notary`, bucket };
  await replaceDeadKey(options, { note: (text) => void notes.push(text) });
  assert.equal(readFileSync(credentialsFile, "utf8"), freshKeyText);
  assert.match(notes.join(), /could not be tried.*NoSuchBucket/);
});

test("init asks for a bucket's settings, and warns at once if locks cannot be extended", async (t) => {
  const s3 = await startMockS3(t, { locks: true });
  s3.intercept = ({ method, query }) =>
    method === "PUT" && query.has("retention") ? refuse(403, "AccessDenied") : undefined;
  const home = temporaryHome(t);
  t.mock.property(process, "env", { ...noRole, AWS_ENDPOINT_URL: s3.env.AWS_ENDPOINT_URL });
  writeFileSync(join(home, "key"), keyText, { mode: 0o600 });
  const { answers, notes } = await completeBucket({ backupTo: s3.url }, {}, join(home, "d"), async (question, usual) =>
    question.includes("access key") ? join(home, "key") : usual,
  );
  assert.deepEqual(answers, {
    backupTo: s3.url,
    backupEndpoint: s3.env.AWS_ENDPOINT_URL,
    backupRegion: "us-east-1",
    backupCredentialsFile: join(home, "key"),
  });
  assert.match(notes.join(), /Warning.*s3:PutObjectRetention/);
});

test("a new service keeps the terminal's variables, and what it cannot keep is named", async (t) => {
  const s3 = await startMockS3(t);
  const home = temporaryHome(t);
  const data = join(home, "d");
  mkdirSync(data);
  writeFileSync(join(data, "settings.yaml"), `backupTo: ${s3.url}\n`);
  const env = { ...noRole, ...s3.env };
  const dryRun = ["service", "install", "--data", "d", "--dry-run"];
  const { stdout } = await run(dryRun, { home, env });
  assert.match(stdout, /backupEndpoint: http.*\n.*backupCredentialsFile: /);
  assert.doesNotMatch(stdout, /hush/);
  const temporary = await run(dryRun, { home, env: { ...env, AWS_SESSION_TOKEN: "short-lived" } });
  assert.match(temporary.stdout, /sees neither.*set backupCredentialsFile/);

  t.mock.property(process, "env", env);
  async function install(isInstalled: boolean): Promise<string> {
    const steps = planStorageSteps(data, loadSettings(data), { backupTo: s3.url }, () => isInstalled);
    return (await Array.fromAsync(steps, (step) => step.run())).join();
  }
  assert.match(await install(true), /does not see this terminal's AWS_ENDPOINT_URL, AWS_ACCESS_KEY_ID/);
  assert.deepEqual(loadSettings(data)?.listNames(), ["backupTo"]);
  await install(false);
  const { endpoint, credentialsFile = "" } = (await loadBucketSettings(data, { location: s3.url })) ?? {};
  assert.equal(endpoint, env.AWS_ENDPOINT_URL);
  assert.equal(readFileSync(credentialsFile, "utf8"), keyText);
});

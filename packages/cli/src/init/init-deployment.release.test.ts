/** A notary starts with what `init --for` writes. `npm run test:real -- kubernetes` gives the chart to a real API server. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { readNoticeSettings } from "../../../notary/src/access/notices/notice-config.ts";
import { run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

const root = join(import.meta.dirname, "../../../..");
const [helm, validate] = [join(root, ".nodes/helm/bin/helm"), join(root, ".nodes/validators/bin/kubernetes-validate")];
const skip = !(existsSync(helm) && existsSync(validate)) && "needs Helm and kubernetes-validate: .ci/tools";
const name = "O'Brien {{ County }} __URL__ $(id)";
const office = ["--yes", "--name", name, "--public-url", "records.example.gov", "--registers", "land"];
const mail = ["--mail-server", "mail.invalid", "--mail-to", "duty@example.gov", "--mail-user", "notary"];

/** Starts a notary with these files, and checks that it is the office's, and invites its first administrator. */
async function goLive(t: TestContext, home: string, files: Readonly<Record<string, string>>): Promise<void> {
  const data = join(home, "data");
  mkdirSync(data, { mode: 0o700 });
  for (const [file, text] of Object.entries({ ...files, "mail.secret": "secret" }))
    writeFileSync(join(data, file), text, { mode: 0o600 });
  const options = ["--data", data, "--backup-to", join(home, "backups")];
  const { url } = await startNotary(t, home, options, { ATTESTRY_PASSPHRASE: "a long passphrase" });
  const invite = ["staff", "invite", "Ana", "--role", "administrator", "--server", url, "--data", data];
  assert.match(
    (await runJson(invite, { home })).values[0].link,
    /^https:\/\/records\.example\.gov\/staff\/invitation#/,
  );
  assert.ok((await (await fetch(`${url}/.well-known/openid-credential-issuer`)).text()).includes(name));
}

test("Azure's template carries the answers to a notary that starts with them", async (t) => {
  const home = temporaryHome(t);
  const [made] = (await runJson(["init", "--for", "azure", ...office, ...mail], { home })).values;
  assert.deepEqual(
    [made.link, readdirSync(home)],
    ["https://portal.azure.us/#create/Microsoft.Template", ["attestry-azure"]],
  );
  const { notaryScript } = JSON.parse(readFileSync(join(home, "attestry-azure/mainTemplate.json"), "utf8")).variables;
  const packed = [...notaryScript.matchAll(/^echo (\S+) \| base64 -d \| gunzip > \S+\/(\S+)$/gm)];
  const files = Object.fromEntries(
    packed.map(([, text, file]) => [file, gunzipSync(Buffer.from(text, "base64")).toString()]),
  );
  assert.deepEqual(Object.keys(files), ["settings.yaml", "notices.json"]);
  await goLive(t, home, files);
});

test("a second run for Azure changes only what it is told to, names no log, and keeps the parameter file", async (t) => {
  const home = temporaryHome(t);
  const init = (...args: string[]) => run(["init", "--for", "azure", "--out", "a", ...args], { home });
  const read = (file: string): string => readFileSync(join(home, "a", file), "utf8");
  const readSettings = (): string => {
    const [, packed = ""] =
      /echo (\S+) \| base64 -d \| gunzip > \S+settings\.yaml/.exec(read("mainTemplate.json")) ?? [];
    return gunzipSync(Buffer.from(packed, "base64")).toString();
  };
  await init(...office, ...mail, "--time-zone", "UTC", "--audit-every", "48", "--region", "usgovtexas");
  const first = readSettings();
  assert.doesNotMatch(first, /^origin/m);
  assert.match(read("parameters.json"), /duty@example\.gov/);
  writeFileSync(join(home, "a/parameters.json"), "mine");
  assert.equal((await init("--yes", "--time-zone", "America/Denver")).code, 0);
  assert.equal(readSettings(), first.replace("timeZone: UTC", "timeZone: America/Denver"));
  assert.deepEqual(
    [read("parameters.json"), /usgovtexas.*mailPassword/s.test(read("mainTemplate.json"))],
    ["mine", true],
  );
  assert.equal((await init("--yes", "--mail-server", "none")).code, 0);
  assert.doesNotMatch(read("mainTemplate.json"), /mailPassword/);
  assert.match((await init("--yes", "--region", "eastus")).stderr, /cannot move a server/);
});

const microsoftNotices = `---
# The secret is hunter2.
notices:
  mail:
    server: smtp://smtp.office365.com
    from: notary@example.gov
    to: [duty@example.gov, night@example.gov]
    perMinute: 15
    alerts: true
    caFile: mail-ca.secret
    oauth: { tenant: example.gov, clientId: 1234, secretFile: mail.secret, secretExpires: 2028-12-01 }
  webhook: !file webhook.secret
`;

/** Checks that a notary would read `microsoftNotices` from this text. It starts none, since the hosts are real. */
function assertMicrosoftMail(home: string, settings: string): void {
  writeFileSync(join(home, "settings.yaml"), settings);
  writeFileSync(join(home, "webhook.secret"), "https://chat.invalid/hook");
  const { login, limits, to, sendsAlerts, caFile } =
    readNoticeSettings(join(home, "notices.json")).mail ?? assert.fail();
  assert.deepEqual(
    { kind: login?.kind, secretFile: login?.secretFile, perMinute: limits.perMinute, to, sendsAlerts, caFile },
    {
      kind: "oauth",
      secretFile: join(home, "mail.secret"),
      perMinute: 15,
      to: ["duty@example.gov", "night@example.gov"],
      sendsAlerts: true,
      caFile: join(home, "mail-ca.secret"),
    },
  );
  assert.doesNotMatch(settings, /hunter2/);
}

test("Azure takes the whole section for notices in place of earlier answers, and later runs keep it", async (t) => {
  const home = temporaryHome(t);
  const init = (...args: string[]) => run(["init", "--for", "azure", "--out", "a", ...args], { home });
  const first = await init(...office, ...mail.with(1, "smtp.office365.com:587"));
  assert.match(first.stdout + first.stderr, /For OAuth, use --notices/);
  writeFileSync(join(home, "mine.yaml"), microsoftNotices);
  const { stdout } = await init("--yes", "--notices", "mine.yaml");
  assert.match(stdout, /noticesMailCa \(for mail-ca\.secret\), mailPassword \(for mail\.secret\), alertWebhook/);
  assert.equal((await init("--yes", "--time-zone", "America/Denver")).code, 0);
  const { parameters, variables } = JSON.parse(readFileSync(join(home, "a/mainTemplate.json"), "utf8"));
  const unpack = (file: string): string => {
    const [, packed = ""] =
      new RegExp(`echo (\\S+) . base64 -d . gunzip > \\S+${file}`).exec(variables.notaryScript) ?? [];
    return gunzipSync(Buffer.from(packed, "base64")).toString();
  };
  assertMicrosoftMail(home, unpack("settings.yaml"));
  assert.doesNotMatch(unpack("settings.yaml"), /^ +webhook/m, "alertWebhook would be a second one");
  assert.deepEqual(JSON.parse(unpack("notices.json")), {});
  for (const parameter of ["mailPassword", "noticesMailCa"]) assert.equal(parameters[parameter].type, "secureString");
  assert.match((await init("--yes", "--mail-to", "b@example.gov")).stderr, /notices\.yaml has the settings/);
});

test("the chart's values take the whole section for notices, and its files become keys of the secret", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "mine.yaml"), microsoftNotices);
  const { stdout } = await run(["init", "--for", "kubernetes", "--out", "k", ...office, "--notices", "mine.yaml"], {
    home,
  });
  assert.deepEqual(stdout.match(/[\w-]+\.secret(?==)/g), ["mail-ca.secret", "mail.secret", "webhook.secret"]);
  const [, settings = ""] = readFileSync(join(home, "k/values.yaml"), "utf8").split("settings: |\n");
  assertMicrosoftMail(home, settings.replace(/^ {2}/gm, ""));
  assert.equal(readNoticeSettings(join(home, "notices.json")).webhook?.host, "chat.invalid");
});

test("a section for notices that is wrong, or has a secret in it, is refused with its line", async (t) => {
  const home = temporaryHome(t);
  for (const [from, to, message] of [
    ["!file webhook.secret", "https://chat.invalid/hunter2", /line 12: a webhook's address is a secret/],
    ["mail-ca.secret", "/etc/ca.pem", /line 10: there, each file is a secret/],
    ["mail.secret", "'$(id).secret'", /line 11: there, each file is a secret/],
    ["mail.secret", "entra.secret", /line 11: there, each file is a secret/],
    ["perMinute", "password", /line 8: .*unknown member "password"/],
    ["notices:", "port: 1\nnotices:", /line 3: the file must have the section "notices:"/],
  ] as const) {
    writeFileSync(join(home, "mine.yaml"), microsoftNotices.replace(from, to));
    const { code, stderr } = await run(["init", "--for", "azure", ...office, "--notices", "mine.yaml"], { home });
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /hunter2/);
    assert.equal(code, 2);
    assert.deepEqual(readdirSync(home), ["mine.yaml"]);
  }
});

test("Azure keeps as many snapshots as asked for, and its parameter file has no place for a secret", async (t) => {
  const home = temporaryHome(t);
  const read = (file: string) => JSON.parse(readFileSync(join(home, "attestry-azure", file), "utf8"));
  await run(["init", "--for", "azure", ...office, "--backup-keep", "720"], { home });
  const { parameters, variables } = read("mainTemplate.json");
  await t.test("snapshots", () => assert.equal(/--backup-keep (\d+)/.exec(variables.notaryScript)?.[1], "720"));
  await t.test("secrets", () => {
    const names = Object.keys(read("parameters.json").parameters);
    assert.deepEqual(
      names.filter((parameter) => parameters[parameter].type === "secureString"),
      [],
    );
  });
});

test("a second run for Kubernetes takes no settings, since values.yaml has them", async (t) => {
  const home = temporaryHome(t);
  const init = (...args: string[]) => run(["init", "--for", "kubernetes", "--out", "k", ...args], { home });
  await init(...office);
  assert.doesNotMatch(readFileSync(join(home, "k/values.yaml"), "utf8"), /^ *origin/m);
  assert.match((await init("--yes", "--time-zone", "UTC")).stderr, /values\.yaml is never overwritten/);
});

test("the charts fit Kubernetes' schemas, and carry the answers; wrong values are refused", { skip }, async (t) => {
  const home = temporaryHome(t);
  assert.equal((await run(["init", "--for", "kubernetes", "--out", "k", ...office, ...mail], { home })).code, 0);
  const render = (...args: string[]) =>
    spawnSync(helm, ["template", "notary", "--kube-version", "1.34.0", ...args], { cwd: home, encoding: "utf8" });
  const one = render("k/chart", "--values", "k/values.yaml", "--set", "image=attestry").stdout;
  const cluster = render(join(root, "deploy/cluster/chart"), "--set", "images.notary=a,images.services=b").stdout;
  assert.equal([...`${one}${cluster}`.matchAll(/^kind: StatefulSet/gm)].length, 4);
  writeFileSync(join(home, "all.yaml"), one + cluster);
  execFileSync(validate, ["--strict", join(home, "all.yaml")]);
  assert.match(render("k/chart", "--values", "k/values.yaml", "--set", "image=a,data.sise=1Gi").stderr, /sise/);
  await goLive(t, home, { "settings.yaml": JSON.parse(/settings\.yaml: (".*")/.exec(one)?.[1] ?? "") });
});

test("what cannot work there is refused, and nothing is written or replaced", async (t) => {
  const home = temporaryHome(t);
  for (const [args, message] of [
    [["--for", "azure", "--yes"], /requires --public-url/],
    [["--for", "azure", ...office, "--tls-pfx", "a.pfx"], /--tls-pfx applies to this machine/],
    [["--for", "azure", ...office, "--region", "US Gov"], /not an Azure region/],
    [["--for", "azure", ...office, "--files-url", "files"], /HTTPS address/],
    [["--for", "kubernetes", ...office, "--backup-to", "/mnt"], /--backup-to applies to this machine/],
    [["--region", "eastus", "--data", "d", "--yes"], /require --for azure/],
  ] as const) {
    const { code, stderr } = await run(["init", ...args], { home });
    assert.deepEqual([code, message.test(stderr), readdirSync(home)], [2, true, []], stderr);
  }
  writeFileSync(join(home, "values.yaml"), "mine");
  assert.match((await run(["init", "--for", "kubernetes", "--out", ".", ...office], { home })).stderr, /not empty/);
});

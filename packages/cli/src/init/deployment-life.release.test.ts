/**
 * Plays the own scripts of Azure's template and of the chart through a notary's life, with real notaries and the stand-ins
 * of `test-kit/deployments`. ATTESTRY_TEST_RUNS=2 adds the rarer restores and failures.
 */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { missing, startBlobEmulator } from "../../../azure/test-kit/emulators.ts";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { findSamples } from "../../../core/test-kit/samples.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { mailPassword, startMailServer, startTokenServer } from "../../../notary/test-kit/mail.ts";
import { restoredRetirementPrefix } from "../../../platform/src/folder/restore-markers.ts";
import { postgresForTests } from "../../../platform/test-kit/postgres/server.ts";
import { issueAgencyCertificate } from "../../test-kit/agency-certificate.ts";
import { type PlayedAzure, playAzure } from "../../test-kit/deployments/azure.ts";
import { noHelm, playKubernetes } from "../../test-kit/deployments/kubernetes.ts";
import { noSandbox, type Outcome, type Sandbox } from "../../test-kit/deployments/sandbox.ts";
import { type Json, run } from "../../test-kit/program.ts";

const repository = join(import.meta.dirname, "../../../..");
const program = join(repository, "packages/cli/bin/attestry");
const releasedPackage = findSamples("released/9094b66f/attestry-0.3.0.tgz");
const postgres = postgresForTests();
const noAzure = noSandbox || postgres.skip || missing || false;
const noReleased = noAzure || releasedPackage.skip;
const isRare = Number(process.env["ATTESTRY_TEST_RUNS"] ?? 1) < 2 && "ATTESTRY_TEST_RUNS=2 runs it";

const host = "records.example.gov";
const office = ["--yes", "--out", "files", "--name", "Lake County", "--public-url", host, "--time-zone", "UTC"];
const passphrase = "a long passphrase";

/** The program of an image. It notes its backups and its starts, and runs `beforeStart` before a start. */
const programOf = (version: string, beforeStart = "", path = program): string => `#!/bin/sh
case "$*" in
  backup*) echo backup >> "$ROOT/events" ;;
  *--check*) ;;
  up*) echo ${version} > "$ROOT/version"; ${beforeStart} ;;
esac
exec ${path} "$@"
`;

/** A migration is played by a file, in the database's stead if there is one. Only "broken" knows the new tables. */
const migration =
  'mark=$ATTESTRY_DATA/migrated.tmp; [ -z "$ATTESTRY_DATABASE" ] || mark=$ROOT/migrated-$(echo "$ATTESTRY_DATABASE" | sed "s#.*/##")';
const refuseMigrated = `${migration}; [ ! -e "$mark" ] || { echo "It was written by a newer Attestry." >&2; exit 3; }`;
const programs = {
  first: programOf("first", refuseMigrated),
  second: programOf("second", refuseMigrated),
  broken: programOf("broken", `${migration}; touch "$mark"; echo "A bug." >&2; exit 1`),
};
type Version = keyof typeof programs;

/** What an operator does there, by the manual. */
interface Place {
  readonly sandbox: Sandbox;
  deploy(version: Version): Promise<Outcome>;
  rename(agency: string): Promise<Outcome>;
  deployCertificate(pem: string): Promise<Outcome>;
  reboot(): Promise<void>;
  /** After a failed upgrade. */
  goBack(): Promise<void>;
  loseData(): Promise<void>;
  restore(): Promise<Outcome>;
  attestry(...args: string[]): Promise<Outcome>;
}

function assertOk({ ok, output }: Outcome): string {
  assert.ok(ok, output);
  return output;
}

function assertFails({ ok, output }: Outcome, message: RegExp): void {
  assert.match(output, message);
  assert.equal(ok, false, output);
}

const statusOf = async (sandbox: Sandbox): Promise<Json> => JSON.parse((await sandbox.get("/v1/status")) ?? "{}");
const eventsOf = (sandbox: Sandbox): string => sandbox.read("events").trim().replaceAll("\n", " ");

/** Stores a record, and returns a check that the same log still runs, in that version. */
async function storeRecord({
  sandbox,
  attestry,
}: Pick<Place, "sandbox" | "attestry">): Promise<(version: string) => Promise<void>> {
  sandbox.write("deed.txt", "a deed");
  assertOk(await attestry("notarize", "--store", "deed.txt"));
  const { origin, verifierKeys, treeSize } = await statusOf(sandbox);
  assert.match(origin, /^records\.example\.gov\/[0-9a-f]{8}$/);
  return async (version) => {
    const status = await statusOf(sandbox);
    assert.deepEqual(
      [status.origin, status.verifierKeys, sandbox.read("version").trim()],
      [origin, verifierKeys, version],
    );
    assert.ok(status.treeSize >= treeSize);
    assert.ok(await sandbox.get("/readyz"));
  };
}

async function assertReadable({ sandbox, attestry }: Pick<Place, "sandbox" | "attestry">): Promise<void> {
  rmSync(join(sandbox.root, "copy.txt"), { force: true });
  assertOk(await attestry("vault", "get", "deed.txt", "--out", "copy.txt", "--purpose", "test"));
  assert.equal(sandbox.read("copy.txt"), "a deed");
}

async function playLife(
  t: TestContext,
  place: Place,
  upgradeEvents: string,
): Promise<(version: string) => Promise<void>> {
  const { sandbox, attestry } = place;
  t.diagnostic("a first deployment, with the agency's own CA");
  assertOk(await place.deploy("first"));
  const invitation = assertOk(await attestry("staff", "invite", "Ana", "--role", "administrator"));
  assert.ok(invitation.includes(`https://${host}/staff/invitation#`), invitation);
  const assertRuns = await storeRecord(place);

  t.diagnostic("a changed setting");
  assertOk(await place.rename("Pine County"));
  assert.match(String(await sandbox.get("/.well-known/openid-credential-issuer")), /Pine County/);
  await assertRuns("first");

  t.diagnostic("a certificate without its key, and a reboot");
  const keyless = (await issueAgencyCertificate(host)).replace(/-----BEGIN PRIVATE.*/s, "");
  assertFails(await place.deployCertificate(keyless), /both must be PEM/);
  assert.equal(eventsOf(sandbox), "");
  await place.reboot();
  await assertRuns("first");

  t.diagnostic("an upgrade");
  assertOk(await place.deploy("second"));
  assert.equal(eventsOf(sandbox), upgradeEvents);
  await assertRuns("second");

  t.diagnostic("an upgrade that migrates, and then fails");
  assertFails(await place.deploy("broken"), /A bug.*new version d(id|oes) not start/s);
  await place.goBack();
  await assertRuns("second");
  await assertReadable(place); // it is not closed, and admin.token is the same

  t.diagnostic("a restore");
  await place.loseData();
  assertFails(await place.deploy("second"), /empty, and the backups have a notary/);
  assertOk(await place.restore());
  await assertRuns("second");
  assert.equal((await statusOf(sandbox)).closed, "restored");
  assertOk(await attestry("reopen", "--confirm", "all"));
  await assertReadable(place);
  return assertRuns;
}

interface AzureOperator {
  readonly azure: PlayedAzure;
  readonly blobPort: number;
  /** The parameter file's values, which the operator edits. */
  readonly parameters: Record<string, string>;
  init(...args: string[]): Promise<void>;
  /** With the parameter file, and what is entered besides. */
  deploy(entered?: Readonly<Record<string, string>>): Promise<Outcome>;
  attestry(...args: string[]): Promise<Outcome>;
}

async function operateAzure(t: TestContext, databaseName: string): Promise<AzureOperator> {
  const blobs = await startBlobEmulator("--inMemoryPersistence");
  const azure = await playAzure(t, await postgres.server(), blobs.port);
  t.after(() => blobs.stop());
  async function init(...args: string[]): Promise<void> {
    const { code, stderr } = await run(["init", "--for", "azure", ...args], { home: azure.root });
    assert.equal(code, 0, stderr);
  }
  await init(...office);
  const entries = Object.entries<Json>(JSON.parse(azure.read("files/parameters.json")).parameters);
  const parameters = {
    ...Object.fromEntries(entries.map(([name, { value }]) => [name, value])),
    notaryName: "lake",
    databaseName,
  };
  return {
    azure,
    blobPort: blobs.port,
    parameters,
    init,
    deploy: (entered) => azure.deploy(JSON.parse(azure.read("files/mainTemplate.json")), { ...parameters, ...entered }),
    attestry: (...args) => azure.run([join(azure.root, "usr/local/bin/attestry"), ...args]),
  };
}

/** As a form's box of one line passes it on. */
const pasteCertificate = async (): Promise<string> => (await issueAgencyCertificate(host)).replaceAll("\n", "");
const enterSecrets = async () => ({
  passphrase,
  databasePassword: "p@ss/word",
  tlsCertificate: await pasteCertificate(),
});
const clientIdOf = (digit: string): string => "00000000-0000-0000-0000-000000000000".replaceAll("0", digit);

test("a notary's life on Azure", { skip: noAzure }, async (t) => {
  const { azure, parameters, init, deploy, attestry } = await operateAzure(t, "life");
  const providerOf = (): Json => JSON.parse(azure.read("srv/notary/portal.json")).providers[0];
  assertFails(await deploy({ databasePassword: "p@ss/word" }), /Give passphrase/);
  let secrets: Record<string, string> = { ...(await enterSecrets()), entraSecret: "secret" };
  parameters["entraApplication"] = clientIdOf("1");
  const assertRuns = await playLife(
    t,
    {
      sandbox: azure,
      attestry,
      deploy(version) {
        parameters["packageUrl"] = azure.publish("attestry.tgz", programs[version]);
        const entered = secrets;
        secrets = {};
        return deploy(entered);
      },
      async rename(agency) {
        azure.write("srv/notary/portal.json", JSON.stringify({ providers: [{ ...providerOf(), label: "Edited" }] }));
        parameters["entraApplication"] = clientIdOf("2");
        await init("--yes", "--out", "files", "--name", agency);
        const outcome = await deploy({ packageUrl: "" });
        assert.deepEqual([providerOf().clientId, providerOf().label], [clientIdOf("2"), "Edited"]);
        return outcome;
      },
      async deployCertificate(tlsCertificate) {
        assertFails(await deploy({ databaseName: "other" }), /Keep database and databaseName/);
        assertFails(await deploy({ packageUrl: "https://files.invalid/gone.tgz" }), /cannot download packageUrl/);
        assertFails(await deploy({ entraApplication: "Attestry" }), /not a client id/);
        return deploy({ tlsCertificate, passphrase: "a mistyped passphrase" });
      },
      async reboot() {
        await azure.reboot(); // the key vault's newest certificate and passphrase are wrong
        await eventually(() => azure.get("/readyz"), Boolean, 120_000);
        secrets = await enterSecrets();
      },
      goBack: async () => assert.match(eventsOf(azure), /^build backup stop backup backup$/),
      loseData: azure.replaceMachine,
      restore: () => deploy(Object.assign(parameters, { restore: "database", databaseName: "life2" })),
    },
    "build backup stop backup",
  );

  await t.test("a wrong passphrase is undone, and the restore is not repeated", async () => {
    assertFails(await deploy({ passphrase: "a mistyped passphrase" }), /passphrase is wrong.*runs again as before/s);
    await assertRuns("second");
    azure.setSecret("passphrase", passphrase);
  });

  await t.test("the hourly job brings a renewed certificate", async () => {
    const renewed = await pasteCertificate();
    azure.setSecret("tls", renewed);
    assertOk(await azure.run(["sh", "usr/local/sbin/notary-renew"]));
    assert.equal(azure.read("run/notary/tls.pem").trim(), renewed);
  });

  await t.test(
    "a lost machine continues on its database, with what was logged after the backup",
    { skip: isRare },
    async () => {
      const { treeSize } = await statusOf(azure);
      await azure.replaceMachine();
      assertOk(await deploy({ restore: "machine" }));
      await assertRuns("second");
      assert.ok((await statusOf(azure)).treeSize >= treeSize);
      assertOk(await attestry("reopen", "--confirm", "all"));
      await assertReadable({ sandbox: azure, attestry });
    },
  );

  await t.test(
    "lost records come back from the backup, and commands work while the notary is down",
    { skip: isRare },
    async () => {
      assertFails(await deploy({ restore: "records" }), /Give a new databaseName/);
      assertOk(await deploy({ restore: "records", databaseName: "life3" }));
      assert.equal(JSON.parse(azure.read("srv/notary/vault.json")).objects, undefined);
      assertOk(await attestry("reopen", "--confirm", "all"));
      await assertReadable({ sandbox: azure, attestry });
      await azure.run(["systemctl", "stop"]);
      assertOk(await attestry("audit"));
    },
  );
});

test("on Azure, a notary changes from a password to OAuth, and keeps it through a reboot", {
  skip: skipUnlessRelease() || noAzure,
}, async (t) => {
  const { azure, init, deploy, attestry } = await operateAzure(t, "oauth");
  const entra = await startTokenServer(t);
  const smtp = await startMailServer(t, {
    authMethods: ["XOAUTH2"],
    onAuth: ({ accessToken }, _session, done) => done(null, { user: accessToken }),
  });
  smtp.configure(azure.root);
  const { server, caFile } = JSON.parse(azure.read("notices.json")).mail;
  await init("--yes", "--out", "files", "--mail-server", server, "--mail-to", "a@example.gov", "--mail-user", "notary");
  const packageUrl = azure.publish("attestry.tgz", programs.first);
  assertOk(await deploy({ ...(await enterSecrets()), packageUrl, mailPassword: "an old password" }));

  const oauth = { clientId: "app", secretFile: "mail.secret", tokenUrl: entra.url, scope: "smtp" };
  const mail = { server, from: "notary@example.gov", to: "duty@example.gov", caFile: "mail-ca.secret", oauth };
  azure.write("mine.yaml", JSON.stringify({ notices: { mail } }));
  await init("--yes", "--out", "files", "--notices", "mine.yaml");
  assertFails(await deploy({ mailPassword }), /Give noticesMailCa.*left as it was/);
  assertOk(await deploy({ noticesMailCa: readFileSync(caFile, "utf8").replaceAll("\n", "") }));
  await azure.reboot();
  await eventually(() => azure.get("/readyz"), Boolean, 120_000);
  assert.match(assertOk(await attestry("notices", "test")), /accepted for duty@example\.gov/);
  assert.equal(entra.forms.at(-1)?.["client_secret"], mailPassword);
});

/** A program that only makes keys and answers requests, for tests of the scripts alone. It has nothing to back up. */
const pretenderOf = (pemPath: string, beforeServing = ""): string => `#!/bin/sh
case "$*" in
  *--check*) exit ;;
  backup* | *--list*) echo '{"error":{"code":"USAGE_FILE"}}'; exit 2 ;;
  restore*) echo restore >> "$ROOT/restores"; mkdir -p "$3/keys"; touch "$3/keys/log-es256.pem"
    [ ! -e "$ROOT/retired.txt" ] || cp "$ROOT/retired.txt" "$3"; exit ;;
esac
mkdir -p "$ATTESTRY_DATA/keys" && touch "$ATTESTRY_DATA/keys/log-es256.pem"
${beforeServing}
exec node -e 'const pem = fs.readFileSync(process.argv[1]);
  https.createServer({ cert: pem, key: pem }, (_, reply) => reply.end("ok")).listen(process.env.PORT, "127.0.0.1")' "$ROOT/${pemPath}"
`;

test("on Azure, a start that was refused leaves nothing in the way", {
  skip: skipUnlessRelease() || noAzure,
}, async (t) => {
  const { azure, deploy } = await operateAzure(t, "refused");
  const refuseLockOut = `grep -qs clientId "$ATTESTRY_DATA/portal.json" ||
    printf '%s\\n' "$@" | grep -qx -- --accept-lock-out || exit 2`;
  const packageUrl = azure.publish("attestry.tgz", pretenderOf("run/notary/tls.pem", refuseLockOut));
  const secrets = { ...(await enterSecrets()), tlsCertificate: await issueAgencyCertificate(host), entraSecret: "a" };
  const entraApplication = clientIdOf("1");

  await t.test("a first deployment is repeated without a backup", async () => {
    assertFails(await deploy({ ...secrets, packageUrl }), /The notary does not start\.$/m);
    assertOk(await deploy({ entraApplication }));
  });

  await t.test("the roles that were edited survive a forgotten entraApplication", async () => {
    azure.write("srv/notary/portal.json", azure.read("srv/notary/portal.json").replace("Attestry.Admin", "County.IT"));
    assertFails(await deploy(), /runs again as before/);
    assert.match(azure.read("srv/notary/portal.json"), /County\.IT/);
  });

  await t.test("startOptions answers a refusal, for that deployment only", async () => {
    assertOk(await deploy({ startOptions: "--clock-is-right --accept-lock-out" }));
    assertFails(await deploy(), /runs again as before/);
  });
});

/** Deploys 0.3.0 with its own `init`, template and program. */
async function deployReleased(t: TestContext): Promise<[AzureOperator, (version: string) => Promise<void>]> {
  const operator = await operateAzure(t, "attestry");
  await (await postgres.server()).sql("postgres://x/postgres", "DROP DATABASE IF EXISTS attestry WITH (FORCE)");
  const { azure } = operator;
  mkdirSync(join(azure.root, "released"));
  execFileSync("tar", ["-xzf", releasedPackage.path(), "-C", join(azure.root, "released")]);
  const drivers = ["packages/azure/sdk/node_modules", "node_modules"].map((folder) => join(repository, folder));
  const released = `env NODE_PATH=${drivers.join(":")} ${join(azure.root, "released/package/dist/attestry")}`;
  assertOk(await azure.run(["sh", "-c", `cd released && exec ${released} init --for azure "$@"`, "init", ...office]));
  const tlsCertificate = await issueAgencyCertificate(host);
  const packageUrl = azure.publish("released.tgz", programOf("released", "", released));
  const template = JSON.parse(azure.read("released/files/mainTemplate.json"));
  const parameters = Object.fromEntries(
    Object.entries(operator.parameters).filter(([name]) => name in template.parameters),
  );
  assertOk(await azure.deploy(template, { ...parameters, ...(await enterSecrets()), tlsCertificate, packageUrl }));
  // That version's own command does not accept this certificate.
  const env = {
    ATTESTRY_DATA: "srv/notary",
    ATTESTRY_PASSPHRASE: passphrase,
    ATTESTRY_SERVER_CERT: "run/notary/tls.pem",
  };
  const tokenArgs = ["--token-file", "srv/notary/admin.token"]; // that version notes no address
  const attestry = (...args: string[]) =>
    azure.run([program, ...args, ...tokenArgs, "--server", `https://localhost:${azure.port}`], env);
  return [operator, await storeRecord({ sandbox: azure, attestry })];
}

test("a notary that 0.3.0 has deployed on Azure keeps its log through the upgrade", {
  skip: skipUnlessRelease() || noReleased,
}, async (t) => {
  const [{ azure, deploy, attestry }, assertRuns] = await deployReleased(t);
  assertOk(await deploy({ packageUrl: azure.publish("new.tgz", programs.first) }));
  assert.equal(eventsOf(azure), "build backup stop backup");
  await assertRuns("first");
  await assertReadable({ sandbox: azure, attestry });
});

test("0.3.0 runs again after an upgrade that has really migrated its database", {
  skip: noReleased || isRare,
}, async (t) => {
  const [{ azure, blobPort, deploy, attestry }, assertRuns] = await deployReleased(t);
  const takenPort = programOf("broken", `set -- "$@" --port ${blobPort}`);
  assertFails(await deploy({ packageUrl: azure.publish("new.tgz", takenPort) }), /The earlier one runs again/);
  await assertRuns("released");
  const packageUrl = azure.publish("new.tgz", programs.first);
  assertOk(await deploy({ packageUrl, restore: "database", databaseName: "moved" }));
  await assertRuns("first");
  assertOk(await attestry("reopen", "--confirm", "all"));
  await assertReadable({ sandbox: azure, attestry });
});

test("a notary's life on Kubernetes", { skip: noSandbox || noHelm }, async (t) => {
  const cluster = await playKubernetes(t);
  const folder = join(cluster.root, "files");
  assert.equal((await run(["init", "--for", "kubernetes", ...office], { home: cluster.root })).code, 0);
  for (const [version, text] of Object.entries(programs)) cluster.write(`images/${version}/attestry`, text);
  cluster.write("volumes/secrets/passphrase", passphrase);
  const setCertificate = (pem: string): void => {
    for (const name of ["tls.crt", "tls.key"]) cluster.write(`volumes/tls/${name}`, pem);
  };
  const certificate = await issueAgencyCertificate(host);
  setCertificate(certificate);
  const startLastGood = async (): Promise<void> => void assertOk(await cluster.startLastGood());
  await playLife(
    t,
    {
      sandbox: cluster,
      attestry: (...args) => cluster.exec(args),
      deploy: (image) => cluster.deploy(folder, { image }),
      async rename(agency) {
        const values = join(folder, "values.yaml");
        writeFileSync(values, readFileSync(values, "utf8").replace("Lake County", agency));
        assert.equal(
          (await run(["init", "--for", "kubernetes", "--yes", "--out", "files"], { home: cluster.root })).code,
          0,
        );
        return cluster.deploy(folder, { image: "first" });
      },
      deployCertificate(pem) {
        setCertificate(pem);
        return cluster.deploy(folder, { image: "first" }).finally(() => setCertificate(certificate));
      },
      reboot: startLastGood,
      goBack: startLastGood,
      loseData: () => cluster.loseVolume("data"),
      restore: () => cluster.deploy(folder, { image: "second", restore: "--from /backups/notary" }),
    },
    "stop backup",
  );
  await t.test("the restore is not repeated", async () => {
    await startLastGood();
    assert.equal((await statusOf(cluster)).closed, undefined);
  });
});

test("the chart guards a notary's data", { skip: skipUnlessRelease() || noSandbox || noHelm }, async (t) => {
  const cluster = await playKubernetes(t);
  assert.equal((await run(["init", "--for", "kubernetes", ...office], { home: cluster.root })).code, 0);
  cluster.write("images/first/attestry", pretenderOf("volumes/tls/tls.crt"));
  cluster.write("volumes/tls/tls.crt", await issueAgencyCertificate(host));
  const deploy = (restore = "") => cluster.deploy(join(cluster.root, "files"), { image: "first", restore });

  await t.test("no keys are made with a passphrase that nobody can type", async () => {
    for (const lineBreak of ["\n", "\r"]) {
      cluster.write("volumes/secrets/passphrase", passphrase + lineBreak);
      assertFails(await deploy(), /passphrase has a line break/);
    }
    cluster.write("volumes/secrets/passphrase", passphrase);
    assertOk(await deploy());
    cluster.write("volumes/secrets/passphrase", `${passphrase}\n`);
    assertOk(await deploy()); // keys that exist may need it
  });

  await t.test("a rollback does not repeat a restore, but asking again does", async () => {
    const countRestores = (): number => cluster.read("restores").split("\n").length - 1;
    for (const restore of ["--from /backups/notary", "--from /backups/notary", ""]) assertOk(await deploy(restore));
    assertOk(await cluster.rollBack());
    assert.equal(countRestores(), 1);
    for (const restore of ["", "--from /backups/notary"]) assertOk(await deploy(restore));
    assert.equal(countRestores(), 2);
  });

  await t.test("a copy that lacks entries fills an empty volume, but replaces no data", async () => {
    cluster.write("retired.txt", `${restoredRetirementPrefix} 7 entries`);
    assertFails(await deploy("--from /backups/damaged"), /--successor/);
    await cluster.loseVolume("data");
    assertOk(await deploy("--from /backups/damaged"));
  });
});

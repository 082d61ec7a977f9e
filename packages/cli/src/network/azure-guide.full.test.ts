/**
 * Follows the guide's steps for Azure, from its own text. Azure's command line is a stand-in, and anvil plays Besu. The
 * notaries are real, and start with the files and the key that the deployment gave them.
 */
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { gunzipSync } from "node:zlib";
import { fundOnAnvil, startAnvil } from "@attestry/ledger";
import { createRpcClient } from "@attestry/ledger/rpc";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { noSandbox } from "../../test-kit/deployments/sandbox.ts";
import { type Json, run, startNotary, temporaryHome } from "../../test-kit/program.ts";

const guide = readFileSync(join(import.meta.dirname, "../../../../docs/trust/networks.md"), "utf8");

function stepsOf(heading: string) {
  const [, text = ""] = new RegExp(`^### ${heading}\\n(.*?)^#`, "ms").exec(guide) ?? assert.fail(heading);
  const commands = [...text.matchAll(/```bash\n(.*?)```/gs)].map(([, block = ""]) => block.replace(/\\\n/, "").trim());
  return { count: text.match(/^\d+\. /gm)?.length, commands };
}

const skipRare = noSandbox || skipUnlessRelease();

const alone = stepsOf("Deploy");
const together = stepsOf("Found a consortium");
const [makePlan = "", writeFiles = "", deploy = "", checkAnchor = ""] = alone.commands;
const [prepare = "", assemble = "", approve = ""] = together.commands;

function write(file: string, content: string | Buffer): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content, { mode: 0o700 });
}

/** An operator's machine, with what the guide says that one needs. */
function createOperator(t: TestContext, member = "county", azureState?: string) {
  const home = temporaryHome(t);
  const stateFile = azureState ?? join(home, "azure.json");
  const standIn = join(import.meta.dirname, "../../test-kit/deployments/az.ts");
  write(join(home, "bin/az"), `#!/bin/sh\nexec '${process.execPath}' '${standIn}' "$@"\n`);
  write(
    join(home, "bin/ssh-keygen"),
    '#!/bin/sh\nfor file; do :; done; echo private > "$file"; echo public > "$file.pub"\n',
  );
  write(join(home, "portal.pem"), "chain and key\n");
  execFileSync("tar", ["-czf", "attestry.tgz", "portal.pem"], { cwd: home });

  function type(line: string, variables = {}): Promise<{ code: unknown; stdout: string; stderr: string }> {
    const [program = "", ...args] = (line.replaceAll("county", member).match(/("[^"]*"|\S)+/g) ?? []).map((word) =>
      word.replaceAll('"', ""),
    );
    if (program === "attestry") return run(args, { home });
    const env = { PATH: join(home, "bin") + delimiter + process.env["PATH"], AZURE_STATE: stateFile, ...variables };
    return new Promise((resolve) =>
      execFile(program, args, { cwd: home, env }, (error, stdout, stderr) =>
        resolve({ code: error?.code ?? 0, stdout, stderr }),
      ),
    );
  }
  async function follow(...lines: string[]): Promise<string> {
    let output = "";
    for (const line of lines) {
      const { code, stdout, stderr } = await type(line);
      assert.equal(code, 0, `${line}: ${stderr}`);
      output += stdout + stderr;
    }
    return output;
  }
  const readAzure = (): Json => JSON.parse(readFileSync(stateFile, "utf8"));
  return { home, member, stateFile, type, follow, readAzure, readGroup: () => readAzure().groups[`ledger-${member}`] };
}

type Operator = ReturnType<typeof createOperator>;

/** Anvil with the chain id and the contract of the network's first block. @returns its URL */
async function startNodes(t: TestContext, { home }: Operator): Promise<string> {
  const readJson = (name: string): Json => JSON.parse(readFileSync(join(home, "consortium", name), "utf8"));
  const { config, alloc } = readJson("genesis.json");
  const anvil = await startAnvil({ moreArguments: ["--chain-id", String(config.chainId)] });
  t.after(() => anvil.close());

  const rpc = createRpcClient(anvil.url);
  for (const [address, { code, storage }] of Object.entries<Json>(alloc)) {
    await rpc.call("anvil_setCode", [address, code]);
    for (const entry of Object.entries(storage)) await rpc.call("anvil_setStorageAt", [address, ...entry]);
  }
  for (const card of readdirSync(join(home, "consortium/members")))
    await fundOnAnvil(anvil, readJson(`members/${card}`).account); // on Besu, gas is free
  return anvil.url;
}

/** Writes the network's folder as the notary's script does, with one URL in place of the nodes' private addresses. */
async function startDeployedNotary(t: TestContext, { home, member, readGroup, readAzure }: Operator, nodeUrl: string) {
  const { resources, values } = readGroup();
  const { script } = resources.find(({ name }: Json) => name === "notary/configure").properties.source;
  const plain = script.matchAll(/^cat > \S+\/files\/(network\S+) <<'END_OF_FILE'\n(.*?)^END_OF_FILE/gms);
  const packed = script.matchAll(/^echo (\S+) \| base64 -d \| gunzip > \S+\/files\/(network\S+)$/gm);
  const files = [
    ...[...plain].map(([, name, text]) => [name, text]),
    ...[...packed].map(([, text, name]) => [name, gunzipSync(Buffer.from(text, "base64")).toString()]),
  ];
  for (const [name, text] of files) write(join(home, "data", name), text.replace(/http:\S+:8545/g, nodeUrl));
  write(join(home, `data/network/keys/${member}/account.key`), values.accountKey);

  assert.ok(script.includes(`--network /data/network --member ${member}`));
  // Anvil's blocks lack the mix hash by which a notary knows that QBFT's blocks are final at once.
  const options = `--network data/network --member ${member} --anchor-every 1 --finality 0`;
  const notary = await startNotary(t, home, options.split(" "));

  const invitation = readAzure().calls.at(-1).at(-1);
  const [, ...args] = execFileSync("sh", ["-c", `printf '%s\\n' ${invitation}`], { encoding: "utf8" })
    .trim()
    .split("\n");
  const invited = await run(args, { home, env: { ATTESTRY_SERVER: notary.url, ATTESTRY_DATA: notary.data } });
  assert.match(invited.stdout + invited.stderr, /Ana Ruiz/);
  assert.equal(invited.code, 0);
  return notary;
}

/** A notary whose log awaits the members' votes asks again after up to a minute, and only then begins to anchor. */
const firstAnchorMs = 180_000;

async function awaitFirstAnchor({ follow }: Operator, url: string): Promise<void> {
  await eventually(
    () => follow(checkAnchor.replace(/https:\S+/, url)),
    (output) => /^final /m.test(output),
    firstAnchorMs,
  );
}

test("one agency gets three regions, a notary and a final anchor in five steps", { skip: noSandbox }, async (t) => {
  assert.equal(alone.count, 5);
  const county = createOperator(t);
  const output = await county.follow(makePlan, writeFiles, deploy);

  const { cloud, calls } = county.readAzure();
  const { resources, values } = county.readGroup();
  const machines = resources.filter(({ type }: Json) => type.endsWith("/virtualMachines"));
  assert.equal(cloud, "AzureUSGovernment");
  assert.equal(calls.filter((call: string[]) => call.includes("--template-file")).length, 1);
  assert.deepEqual([machines.length, new Set(machines.map(({ location }: Json) => location)).size], [7, 3]);
  assert.deepEqual([values.tlsCertificate, values.adminPublicKey], ["chain and key", "public"]);
  assert.match(values.packageUrl, /^https:/);
  assert.match(output, /^pointItTo: .*^firstAdministrator: .*^firstAnchor: /ms);

  const visible = [output, JSON.stringify(calls), readFileSync(join(county.home, "azure/county/mainTemplate.json"))];
  const secrets = [values.accountKey, values.passphrase, ...Object.values(values.nodeKeys)];
  assert.equal(new Set(secrets.filter((secret) => secret.length >= 48)).size, 8);
  for (const secret of secrets) assert.ok(!visible.join().includes(secret), "a secret is shown");

  const notary = await startDeployedNotary(t, county, await startNodes(t, county));
  await awaitFirstAnchor(county, notary.url);
});

test("a later deployment keeps names, parameters and the passphrase", { skip: skipRare }, async (t) => {
  const county = createOperator(t);
  await county.follow(makePlan, writeFiles);
  const again = "bash azure/county/deploy.sh consortium";
  for (const [line, problem] of [
    [again, /A new notary needs, for example: publicUrl=/],
    [deploy.replace("portal.pem", "missing.pem"), /There is no file missing\.pem/],
    [deploy.replace("attestry.tgz", "portal.pem"), /is not a package/],
    [deploy.replace("alertMail", "alertmail"), /no parameter alertmail/],
    [deploy.replace("consortium", "azure"), /lacks the keys of county/],
  ] as const) {
    const { code, stderr } = await county.type(line);
    assert.deepEqual([code, problem.test(stderr)], [1, true], stderr);
  }
  assert.deepEqual(county.readAzure().groups, {});

  assert.equal((await county.type(deploy, { AZURE_FAILS: "Failed" })).code, 1);
  const failed = county.readGroup().values;
  await county.follow(`${deploy} restore=machine`);
  const first = county.readGroup().values;
  const invited = await county.follow(`${again} nodeDiskGib=256 administrator="O'Neil; $(true)"`);
  assert.ok(invited.includes(`-- 'O'\\''Neil; $(true)'\n`), "the name stays text");
  await county.follow(`${again} operatorAddress=203.0.113.7`);
  const last = county.readGroup().values;

  for (const name of ["vaultName", "notaryName", "adminPublicKey", "publicUrl", "database", "databaseGib", "nodeKeys"])
    for (const values of [first, last]) assert.deepEqual(values[name], failed[name] ?? assert.fail(name), name);
  assert.deepEqual([first.passphrase, last.passphrase], [failed.passphrase, undefined]);
  assert.deepEqual([last.nodeDiskGib, last.operatorAddress, last.restore], [256, "203.0.113.7", undefined]);
  assert.match((await county.type(`${again} group=other`)).stderr, /county is in the resource group ledger-county/);

  const azure = county.readAzure();
  azure.groups["ledger-county"].deployments = [];
  writeFileSync(county.stateFile, JSON.stringify(azure));
  assert.match((await county.type(deploy)).stderr, /no record of the last deployment/);

  const court = createOperator(t, "court", county.stateFile);
  await court.follow(makePlan, writeFiles.replace(" --with-notary", ""));
  const intoCounty = await court.type(`${again} group=Ledger-County`);
  assert.match(intoCounty.stderr, /group Ledger-County has other machines/);
  await court.follow(again);
  assert.deepEqual(county.readGroup().values, last);
});

test("a failed deployment never gives a notary another passphrase or name", { skip: skipRare }, async (t) => {
  const county = createOperator(t);
  const again = "bash azure/county/deploy.sh consortium";
  const fails = { AZURE_FAILS: "Failed" };
  await county.follow(makePlan, writeFiles);
  await county.type(`${deploy} passphrase=from-the-safe`, fails);
  await county.follow(deploy);
  const { notaryName, passphrase } = county.readGroup().values;
  assert.equal(passphrase, undefined, "the key vault keeps the passphrase");

  await county.type(`${again} vmSize=Standard_Typo`, fails);
  await county.follow(`${again} vmSize=Standard_D8s_v5`);
  assert.equal(county.readGroup().values.passphrase, undefined);

  await county.follow(writeFiles.replace(" --with-notary", ""));
  assert.match((await county.type(again, fails)).stderr, /has a notary.*--with-notary.*Nothing was deployed/);
  await county.follow(writeFiles, again);
  assert.equal(county.readGroup().values.notaryName, notaryName);

  await county.type(again, { AZURE_FAILS: "Running" }); // for example, Cloud Shell has timed out
  assert.match((await county.type(again)).stderr, /still running.*Nothing was deployed/);
});

test("a trial's keys are not deployed in place of the new chain's", { skip: skipRare }, async (t) => {
  const county = createOperator(t);
  await county.follow(makePlan.replace("quorum", "ethereum"), writeFiles);
  assert.match((await county.type(deploy)).stderr, /keys of another chain. Name azure\/county\/network/);
  await county.follow(deploy.replace("consortium", "azure/county/network"));
});

test("an upgrade by packageUrl is not hidden by the last notaryImage", { skip: skipRare }, async (t) => {
  const county = createOperator(t);
  await county.follow(makePlan, writeFiles, deploy.replace("package=attestry.tgz", "notaryImage=r.invalid/attestry:1"));
  await county.follow("bash azure/county/deploy.sh consortium packageUrl=https://files.invalid/attestry.tgz");
  assert.equal(county.readGroup().values.notaryImage, "");
});

test("three founders each deploy once, and have a final anchor in eight steps", { skip: noSandbox }, async (t) => {
  assert.equal(together.count, 8);
  const founders = ["county", "court", "state"].map((member) => createOperator(t, member));
  for (const founder of founders) await founder.follow(prepare);

  const fingerprints = new Set<string>();
  for (const founder of founders) {
    const others = founders.filter((other) => other !== founder).reverse();
    const files = others.map(({ member }) => `founder-${member}.json`);
    for (const [index, { home }] of others.entries())
      copyFileSync(join(home, "consortium", files[index] ?? ""), join(founder.home, `${index}.json`));
    const output = await founder.follow(assemble.replace(/founder-.*/, "0.json 1.json"), writeFiles, deploy);
    fingerprints.add(/^Fingerprint: (\S+)$/m.exec(output)?.[1] ?? assert.fail(output));
    assert.doesNotMatch(output, /This network stops/);
    assert.deepEqual(readdirSync(join(founder.home, "consortium/keys")), [founder.member]);
  }
  assert.equal(fingerprints.size, 1);

  const nodeUrl = await startNodes(t, founders[0] ?? assert.fail());
  const notaries = await Promise.all(founders.map((founder) => startDeployedNotary(t, founder, nodeUrl)));
  for (const { url } of notaries)
    assert.ok((await fetch(`${url}/readyz`)).ok, "a deployment must not wait for the other founders");

  const listProposals = (founder: Operator): Promise<string> => founder.follow(approve.replace("/data", "data"));
  const [county = assert.fail(), court = assert.fail()] = founders;
  await eventually(
    () => listProposals(county),
    (output) => notaries.every(({ origin }) => output.includes(origin)),
  );
  for (const founder of [county, court]) {
    const votes = (await listProposals(founder)).match(/attestry network approve .*/g) ?? [];
    await founder.follow(...votes);
  }
  for (const [index, founder] of founders.entries()) await awaitFirstAnchor(founder, notaries[index]?.url ?? "");
  assert.match(await listProposals(county), /No proposal is open/);
});

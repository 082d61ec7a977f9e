/** Corda's files for real machines. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { parse } from "yaml";
import { noSchemas, openSchemas, type Resource } from "../../test-kit/arm.ts";
import { type DeploymentTarget, type GeneratedFiles, targetNames } from "../network-kind.ts";
import { createNetwork } from "../network-operations.ts";
import { type NetworkPlan, withNodes } from "../network-plan.ts";
import { createPlan } from "../read-plan.ts";
import { corda } from "./corda-kind.ts";
import { keyFileOf } from "./member-keys.ts";

const home = mkdtempSync(join(tmpdir(), "attestry-corda-"));
after(() => rmSync(home, { recursive: true }));
const regions = ["usgovvirginia", "usgovarizona", "usgovtexas"];
const path = join(home, "network");
const planned = createPlan({ kind: "corda", members: ["county", "court"], nodes: 2, regions });
await createNetwork(path, planned);

async function filesFor(
  target: DeploymentTarget,
  given: NetworkPlan = planned,
  folder = path,
): Promise<GeneratedFiles> {
  const plan = target === "azure" ? given : withNodes(given, (node) => ({ ...node, host: `${node.name}.example.gov` }));
  const made = await corda.targets[target]?.({ path: folder, plan }, { withNotary: target === "azure" });
  assert.ok(made);
  return made;
}

const read = async (target: DeploymentTarget, name: string): Promise<string> =>
  String((await filesFor(target)).files[name]);
const project = "county/county-1.example.gov/compose.yaml";

test("the files are the same each time and hold no secret; a key goes only to the member that owns it", async () => {
  const { password, token, identity } = JSON.parse(readFileSync(keyFileOf(path, "county", "county-1"), "utf8"));
  for (const target of targetNames) {
    const made = await filesFor(target);
    assert.deepEqual(await filesFor(target), made);
    for (const secret of [password, token, identity.key]) assert.ok(!Object.values(made.files).join().includes(secret));
    for (const { sourcePath, path: to } of made.keys) {
      assert.ok(existsSync(join(path, sourcePath)) && !sourcePath.includes("authority"), sourcePath);
      assert.ok(to === undefined || sourcePath.startsWith(join("keys", to.split("/")[0] ?? "")), sourcePath);
    }
  }
});

test("other members reach the node and Corda's notary, and nobody reaches RPC", async () => {
  const own = ["127.0.0.1:10203:10203", "127.0.0.1:10204:10204"];
  assert.deepEqual(parse(await read("compose", project)).services["county-1"].ports, [
    "10200:10200/tcp",
    "10100:10100/tcp",
    ...own,
  ]);
  assert.doesNotMatch(await read("systemd", "county/county-2/firewall.nft"), /10100|undefined/);
  assert.match(
    await read("systemd", "county/county-1/etc/corda/notary.conf"),
    /address = "127.0.0.1:10101".*devMode = false.*validating = true/s,
  );
});

test("setting a node's version changes only its settings; incompatible Corda versions are refused", async () => {
  const planWith = (version: string): NetworkPlan =>
    withNodes(planned, (node) => (node.name === "court-1" ? { ...node, version } : node));
  const [{ files: before }, { files }] = [await filesFor("systemd"), await filesFor("systemd", planWith("4.10.6"))];
  assert.deepEqual(
    Object.keys(files).filter((name) => files[name] !== before[name]),
    ["court/court-1/etc/corda/settings.sh"],
  );
  for (const version of ["4.11.7", "4.12"])
    await assert.rejects(filesFor("systemd", planWith(version)), {
      code: "USAGE",
      message: /cannot run Corda 4.1[12]/,
    });
  assert.match(String(files["court/court-1/corda.service"]), /^KillMode=mixed$/m, "run.sh drains the node first");
});

test("the files of 50 members are within Azure's size limits", async () => {
  const plan = createPlan({ kind: "corda", members: Array.from({ length: 50 }, (_, at) => `member-${at}`), regions });
  await createNetwork(join(home, "wide"), plan);
  const { files } = await filesFor("azure", plan, join(home, "wide"));
  const { variables } = JSON.parse(String(files["member-0/mainTemplate.json"]));
  for (const [name, text] of Object.entries(variables)) assert.ok(String(text).length < 131_072, name);
});

test("template and form pass Azure's published schemas", { skip: noSchemas }, async () => {
  const { checkForm, checkResource } = openSchemas();
  const { resources } = JSON.parse(await read("azure", "county/mainTemplate.json")) as { resources: Resource[] };
  for (const resource of resources) assert.deepEqual(checkResource(resource), [], resource.type);
  assert.deepEqual(checkForm(JSON.parse(await read("azure", "county/createUiDefinition.json"))), []);
});

const validators = join(import.meta.dirname, "../../../../.nodes/validators/bin");
const skip = !existsSync(validators) && "no validators of compose and Kubernetes files: .ci/tools installs them";

test("the files for Compose and Kubernetes pass their validators", { skip }, async () => {
  writeFileSync(join(home, "compose.yaml"), await read("compose", project));
  writeFileSync(join(home, "ledger.yaml"), await read("kubernetes", "county/usgovvirginia/ledger.yaml"));
  execFileSync(join(validators, "check-jsonschema"), ["--builtin-schema", "vendor.compose-spec", "compose.yaml"], {
    cwd: home,
  });
  execFileSync(join(validators, "kubernetes-validate"), ["--strict", "ledger.yaml"], { cwd: home });
});

test("a network that is planned for real machines cannot also be started on this machine", async () => {
  const plan = withNodes(planned, (node) => ({ ...node, host: `${node.name}.example.gov` }));
  await assert.rejects(corda.start({ path, plan }), { code: "USAGE", message: /attestry network files/ });
});

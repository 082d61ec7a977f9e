/**
 * Checks the templates and forms against Microsoft's published schemas, made strict so that a misspelt property fails.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { test } from "node:test";
import { evaluateResources, privateAddressOf } from "../../../../cli/test-kit/deployments/arm-resources.ts";
import { temporaryFolder } from "../../../../files/test-kit/folder.ts";
import { roles as allRoles } from "../../../../notary/src/access/roles.ts";
import { findBusyServer, noSchemas, openSchemas, type Resource, type Schema } from "../../../test-kit/arm.ts";
import { nodeImage } from "../../node-image.ts";
import { describeBesu } from "../../quorum/besu-deployment.ts";
import { createPlan } from "../../read-plan.ts";
import { generateAzureFiles } from "./azure-files.ts";
import { portalLink } from "./portal-link.ts";
import { standaloneNotaryFiles } from "./standalone-notary.ts";

const office = {
  publicUrl: "https://records.example.gov",
  settings: "timeZone: UTC\n",
  secretFiles: ["mail.secret", "mail-ca.secret"],
};
/** A notary alone, as if it were a member. */
const alone: ReturnType<typeof makeFiles> = Object.fromEntries(
  Object.entries(standaloneNotaryFiles(office, "usgovtexas")).flatMap(([name, text]) =>
    ["county", "court"].map((member) => [`${member}/${name}`, JSON.parse(text)]),
  ),
);

function makeFiles(
  withNotary = false,
  regions = ["usgovvirginia", "usgovarizona", "usgovtexas"],
): Record<string, { parameters: Schema; resources: Resource[]; outputs: object }> {
  const members = ["county", "court"];
  const plan = createPlan({ kind: "quorum", members, nodes: 3, regions, settings: { chainId: 4711 } });
  const cards = plan.members.map(({ name, nodes }) => ({
    name,
    account: `0x${"11".repeat(20)}`,
    nodes: nodes.map((node) => ({ name: node.name, validator: `0x${"22".repeat(20)}`, id: "33".repeat(64) })),
  }));
  return Object.fromEntries(
    Object.entries(generateAzureFiles(describeBesu({ plan, cards, genesis: {} }), plan, { withNotary }).files)
      .filter(([name]) => name.endsWith(".json"))
      .map(([name, text]) => [name, JSON.parse(String(text))]),
  );
}

test("templates and forms agree with the published schemas, and a misspelt property does not", {
  skip: noSchemas,
}, () => {
  const { checkForm, checkResource } = openSchemas();
  const files = makeFiles();
  for (const made of [files, makeFiles(true), alone]) {
    for (const { resources } of Object.values(made)) {
      for (const resource of resources ?? []) assert.deepEqual(checkResource(resource), [], resource.type);
    }
    assert.deepEqual(checkForm(made["county/createUiDefinition.json"]), []);
  }
  const address = files["county/mainTemplate.json"]?.resources.find(({ type }) => type.endsWith("publicIPAddresses"));
  const misspelt = { ...address, properties: { publicIPAlocationMethod: "Static" } } as unknown as Resource;
  assert.notDeepEqual(checkResource(misspelt), []);
});

test("the form gives every parameter of its template, and no other", () => {
  for (const files of [makeFiles(), makeFiles(true), alone]) {
    for (const member of ["county", "court"]) {
      const { parameters } = files[`${member}/mainTemplate.json`] ?? {};
      const form = files[`${member}/createUiDefinition.json`];
      assert.deepEqual(Object.keys(form?.parameters.outputs).sort(), Object.keys(parameters).sort());
      checkElements(form?.parameters);
    }
  }
});

/** Checks that each output names an existing element, since no schema detects a misspelt one. */
function checkElements({ basics, steps, outputs }: Schema): void {
  const known = new Set([
    ...basics.map(({ name }: Schema) => `basics('${name}')`),
    ...steps.flatMap(({ name, elements }: Schema) => elements.map((one: Schema) => `steps('${name}').${one.name}`)),
  ]);
  const used = JSON.stringify(outputs).match(/(basics\('\w+'\)|steps\('\w+'\)\.\w+)/g) ?? [];
  assert.deepEqual(
    used.filter((one) => !known.has(one)),
    [],
  );
}

test("every reference in a template is to a resource, variable or parameter that it has", () => {
  for (const files of [makeFiles(), makeFiles(true), alone]) {
    const template = files["county/mainTemplate.json"] as Schema;
    const text = JSON.stringify(template.resources, (key, value) => (key === "template" ? undefined : value));
    for (const [kind, names] of [
      ["parameters", template.parameters],
      ["variables", template.variables],
    ] as const) {
      const used = [...text.matchAll(new RegExp(`${kind}\\('([^']+)'\\)`, "g"))].map(([, name]) => name ?? "");
      assert.deepEqual(
        used.filter((name) => !(name in names)),
        [],
        kind,
      );
      assert.deepEqual(
        Object.keys(names).filter((name) => !used.includes(name)),
        [],
        `unused ${kind}`,
      );
    }
    const types = new Set(
      template.resources.map(({ type }: Resource) => type).concat("Microsoft.Network/virtualNetworks/subnets"),
    );
    const named = [...text.matchAll(/resourceId\('(Microsoft[^']+)'/g)].map(([, type]) => type ?? "");
    assert.deepEqual(
      named.filter((type) => !types.has(type)),
      [],
    );
    assert.doesNotMatch(text, /usgovcloudapi|windows\.net|azure\.com/, "the cloud is known when it is deployed");
  }
});

test("storage is zone-redundant only in regions that have zones", () => {
  const redundancyOf = (region: string): string =>
    makeFiles(true, [region])["county/mainTemplate.json"]?.parameters.storageRedundancy.defaultValue;
  assert.deepEqual(["usgovvirginia", "usgovtexas"].map(redundancyOf), ["Standard_ZRS", "Standard_GRS"]);
  assert.deepEqual(["westus2", "westus"].map(redundancyOf), ["Standard_ZRS", "Standard_GRS"]);
});

const { variables, resources: deployed } = makeFiles(true)["county/mainTemplate.json"] as Schema;

// learn.microsoft.com/azure/key-vault/general/rbac-guide: a role on a vault covers all of its secrets.
test("a node's machine may read its own key, and no other node's", () => {
  const roles = deployed.filter(({ type }: Schema) => type.endsWith("roleAssignments"));
  for (const node of ["county-1", "county-2", "county-3"]) {
    const machine = deployed.find(({ type, name }: Schema) => type.endsWith("virtualMachines") && name === node);
    const [identity = ""] = Object.keys(machine.identity.userAssignedIdentities);
    const granted = roles.filter(({ properties }: Schema) => properties.principalId.includes(identity.slice(1, -1)));
    assert.deepEqual(
      granted.map(
        ({ scope }: Schema) => /^\[resourceId\('Microsoft.KeyVault\/vaults\/secrets', .*, '(.*)'\)\]$/.exec(scope)?.[1],
      ),
      [node, node],
    );
  }
});

test("a node fetches its key from a vault in its own region, unless it is an earlier machine", () => {
  const template = makeFiles()["court/mainTemplate.json"];
  function vaultOf(node: string, resources: Schema[]): Schema {
    const { script } = resources.find(({ name }) => name === `${node}/configure`).properties.source;
    const [, name] = /^vault='Microsoft\.KeyVault\/vaults\/(.*)'$/m.exec(script) ?? assert.fail();
    const secret = `Microsoft.KeyVault/vaults/secrets/${name}/${node}`;
    assert.ok(resources.some((one) => `${one.type}/${one.name}` === secret));
    assert.ok(resources.some(({ scope }) => scope === secret));
    return resources.find((one) => one.name === name && one.type.endsWith("/vaults"));
  }

  const resources = evaluateResources(template);
  const vaults = ["court-1", "court-2", "court-3"].map((node) => vaultOf(node, resources));
  assert.deepEqual(
    vaults.map(({ location }) => location),
    ["usgovvirginia", "usgovarizona", "usgovtexas"],
  );
  assert.equal(new Set(vaults.map(({ name }) => /^[a-z][a-z0-9]{2,23}$/.exec(name)?.[0] ?? assert.fail())).size, 3);
  assert.equal(vaultOf("court-2", evaluateResources(template, { earlierMachines: ["court-2"] })).name, "vaultName");
});

test("every disk and database can be deployed with a larger size, and keeps its size by default", () => {
  function sizesWith(values: Record<string, number>): unknown[] {
    const resources = evaluateResources(makeFiles(true)["county/mainTemplate.json"], values);
    const find = (type: string, name = ""): Schema =>
      resources.find((one) => one.type.endsWith(type) && one.name.startsWith(name)).properties;
    const disks = ["county-2", "notary"].flatMap((name) => find("/virtualMachines", name).storageProfile.dataDisks);
    return [
      ...disks.map(({ diskSizeGB }) => diskSizeGB),
      find("/flexibleServers").storage.storageSizeGB,
      find("Sql/servers/databases").maxSizeBytes,
    ];
  }

  assert.deepEqual(sizesWith({}), [128, 512, 64, 128, undefined]);
  const larger = { nodeDiskGib: 256, backupDiskGib: 2048, notaryDiskGib: 100, databaseGib: 512 };
  assert.deepEqual(sizesWith(larger), [256, 2048, 100, 512, 512 * 2 ** 30]);
});

test("a deployment lets the file system fill an enlarged disk, and goes on if that fails", () => {
  const grow = (parent: string, growpartCode: number): string => {
    const functions = `exec 3>&1; findmnt() { [ "\${*: -1}" = /srv ] && echo device; }; lsblk() { echo ${parent}; }
      growpart() { echo "growpart $*" >&3; return ${growpartCode}; }; resize2fs() { echo "resize2fs $*" >&3; }`;
    const { status, stdout, stderr } = runPart(/^grow\(\).*?done$/ms, functions);
    assert.equal(status, 0);
    return (stdout + stderr).trim().replaceAll("\n", "; ");
  };
  assert.equal(grow("sdc", 0), "growpart /dev/sdc 1; resize2fs device");
  assert.equal(grow("sdc", 1), "growpart /dev/sdc 1; resize2fs device");
  assert.equal(grow("", 0), "resize2fs device");
  assert.match(grow("sdc", 2), /^growpart \S+ 1; The file system at \/srv could not be enlarged/);
});

/** The rules for JSON-RPC in each region's firewall, in the order in which they apply. */
const listRpcRules = (resources: Schema[]): string[][] =>
  resources
    .filter(({ type, name }) => type.endsWith("networkSecurityGroups") && name !== "notary")
    .map(({ properties: { securityRules } }) => {
      const rules = securityRules.map(({ properties }: Schema) => properties);
      assert.equal(new Set(rules.map(({ priority }: Schema) => priority)).size, rules.length);
      return rules
        .filter((rule: Schema) => rule.destinationPortRange === "8545")
        .sort((a: Schema, b: Schema) => a.priority - b.priority)
        .map((rule: Schema) => `${rule.access} ${rule.sourceAddressPrefix ?? rule.sourceAddressPrefixes.join("+")}`);
    });

test("applications reach every node's JSON-RPC only if the deployment names their addresses", () => {
  const listPortMappings = (resources: Schema[]): string[] =>
    resources.flatMap(({ properties }) => properties.source?.script.match(/[\w.:]*8545:8545/) ?? []);

  const template = makeFiles()["county/mainTemplate.json"];
  const closed = evaluateResources(template);
  assert.deepEqual(listPortMappings(closed), Array(3).fill("127.0.0.1:8545:8545"));
  assert.deepEqual(listRpcRules(closed), Array(3).fill(["Deny 192.0.2.1", "Deny VirtualNetwork"]));

  const values = { applicationAddresses: "203.0.113.7, 10.200.0.0/24" };
  const allowed = "Allow 203.0.113.7+10.200.0.0/24";
  const open = evaluateResources(template, values);
  assert.deepEqual(listPortMappings(open), Array(3).fill("8545:8545"));
  assert.deepEqual(listRpcRules(open), Array(3).fill([allowed, "Deny VirtualNetwork"]));
  assert.deepEqual(
    listRpcRules(evaluateResources(makeFiles(true)["county/mainTemplate.json"], values)),
    Array(3).fill([allowed, "Allow 10.0.200.0/28", "Deny VirtualNetwork"]),
  );
});

test("the form refuses a list of applications that would give the firewall an empty address", () => {
  const steps = makeFiles()["county/createUiDefinition.json"]?.["parameters"].steps;
  const box = steps.flatMap(({ elements }: Schema) => elements).find(({ name }: Schema) => name === "applications");
  const accepts = (text: string): boolean => new RegExp(box.constraints.regex).test(text);
  assert.deepEqual(["", "203.0.113.7, 10.200.0.0/24", "203.0.113.7,"].map(accepts), [true, true, false]);
});

test("misspelled regions are refused, and so is a member in two clouds", () => {
  for (const region of ["usgovarizonna", "usgovtx", "usdodwest", "usgvovirginia", "texas", "eastuss", "east", "local"])
    assert.throws(() => makeFiles(false, [region]), { code: "USAGE", message: /is not an Azure region/ }, region);
  const publicRegions = "eastus2 westcentralus southeastasia northeurope centralindia australiacentral2 uaenorth";
  for (const region of ["usdodeast", ...publicRegions.split(" ")]) makeFiles(false, [region]);

  assert.throws(() => makeFiles(false, ["usgovvirginia", "usgovtexas", "eastus"]), {
    code: "USAGE",
    message: /^county has nodes in Azure Government \(usgovvirginia\) and in Azure's public cloud \(eastus\)/,
  });
  const apart = makeFiles(false, ["usgovtexas", "usgovtexas", "usgovtexas", "eastus", "eastus", "westus"]);
  assert.ok("court/mainTemplate.json" in apart, "each member may choose its own cloud");
});

test("every security group lets the operator's address reach SSH, for the tunnel to a node", () => {
  const groups = deployed.filter(({ type }: Schema) => type.endsWith("networkSecurityGroups"));
  assert.equal(groups.length, 4);
  for (const { properties } of groups) {
    const rule = properties.securityRules.find((one: Schema) => one.properties.destinationPortRange === "22");
    assert.match(rule.properties.sourceAddressPrefix, /, parameters\('operatorAddress'\)\)\]$/);
    assert.equal(rule.properties.access, "[if(empty(parameters('operatorAddress')), 'Deny', 'Allow')]");
  }
});

test("the template's changes to the PostgreSQL server run one after another", () => {
  assert.deepEqual(findBusyServer(deployed), []);
  assert.equal(findBusyServer(deployed.map((one: Schema) => ({ ...one, dependsOn: [] }))).length, 1);
});

test("the deployment fills in every placeholder in the notary's script", () => {
  for (const template of [{ variables, resources: deployed }, alone["county/mainTemplate.json"] as Schema]) {
    const { source } = template.resources.find(({ name }: Schema) => name === "notary/configure").properties;
    for (const [mark] of template.variables.notaryScript.matchAll(/__[A-Z0-9]+__/g))
      assert.ok(source.script.includes(mark), mark);
  }
});

test("the portal's link is for the region's cloud, and names the files where they are published", () => {
  assert.equal(portalLink("eastus"), "https://portal.azure.com/#create/Microsoft.Template");
  const file = (name: string): string => `https%3A%2F%2Ffiles.example%2Fa%2F${name}.json%3Fsig%3D1`;
  assert.equal(
    portalLink("usgovtexas", "https://files.example/a?sig=1"),
    `https://portal.azure.us/#create/Microsoft.Template/uri/${file("mainTemplate")}/createUIDefinitionUri/${file("createUiDefinition")}`,
  );
});

/** Runs a part of the notary's script, with shell functions in place of its programs. */
function runPart(part: RegExp, functions: string, marks: Readonly<Record<string, string>> = {}, end = "") {
  const script = part.exec(variables.notaryScript)?.[0].replace(/__([A-Z]+)__/g, (mark, name) => marks[name] ?? mark);
  assert.ok(script, String(part));
  return spawnSync("bash", ["--norc", "-euc", `${functions}\n${script}${end}`], { encoding: "utf8" });
}

test("the notary's machine logs in to a private registry before it pulls", () => {
  const functions = `identity=identity; rm() { :; }; jq() { echo "$2 of $(cat)"; }
    curl() { [[ $* != *@-* ]] || cat; echo "\${*: -1}"; }
    docker() { [ "$1" != image ] && echo "\${3:-$1} \${*: -1}" && { [ "\${3:-}" != login ] || cat; }; }`;
  const pull = (REGISTRY: string) =>
    runPart(
      /^has_image.*?^elif /ms,
      functions,
      { REGISTRY, IMAGE: "image", MANAGER: "manager" },
      "false; then :; fi",
    ).stdout.split("\n");
  assert.deepEqual(pull("registry.invalid"), [
    "login registry.invalid",
    ".refresh_token of .access_token of identity&resource=manager",
    "https://registry.invalid/oauth2/exchange",
    "pull image",
    "",
  ]);
  assert.deepEqual(pull(""), ["pull image", ""]);
});

test("a first start is waited for while trying again may help, and a notary that runs is not called failed", () => {
  const wait = (exitCode: number, answers: string): string => {
    const functions = `releases=.; readlink() { :; }; ln() { :; }; install() { :; }; sync() { :; }
      sleep() { SECONDS=$((SECONDS + 500)); }; probe() { ${answers}; }
      systemctl() { case $1 in is-active) return ${exitCode} ;; show) echo ${exitCode} ;; esac; }`;
    return runPart(
      /^switch_to.*?^}$/ms,
      functions,
      {},
      '\nswitch_to new || echo -n "$? "; echo $((SECONDS / 500))',
    ).stdout.trim();
  };
  assert.equal(wait(3, "[ $SECONDS -ge 1000 ]"), "2");
  assert.equal(wait(3, "false"), "1 3");
  assert.equal(wait(2, "false"), "1 0");
  assert.equal(wait(0, "[ $1 = healthz ]"), "2 3");
});

test("the machine builds its image on the project's own Node, with ffmpeg", () => {
  const dockerfile = readFileSync(new URL("../../../../../Dockerfile", import.meta.url), "utf8");
  assert.equal(nodeImage, `node:${/NODE_VERSION=(\S+)/.exec(dockerfile)?.[1]}-slim`);
  assert.ok(variables.notaryScript.includes(/apt-get install .* ffmpeg/.exec(dockerfile)?.[0]));
});

test("the data disk is found on a machine with NVMe, and without it nothing starts", (t) => {
  const attach = (disk: string): [number | null, string] => {
    const root = temporaryFolder(t);
    const part = /^attach\(\).*?exit 1\nfi$/ms.exec(variables.notaryScript)?.[0] ?? "";
    const machine = `cd ${root}; mkdir -p srv etc dev/disk/azure/data/by-lun; touch etc/fstab dev/disk/azure/${disk}
      blkid() { false; }; mkfs.ext4() { echo "$4"; }; mount() { touch mounted; }; mountpoint() { [ -e mounted ]; }`;
    const script = `${machine}\n${part.replaceAll(/(?<=[ "])\/(dev\/disk|srv|etc)/g, "$1")}`;
    const { status, stdout, stderr } = spawnSync("bash", ["--norc", "-euc", script], { encoding: "utf8" });
    return [status, (stdout + stderr).split(/[.\n]/)[0] ?? ""];
  };
  assert.deepEqual(attach("data/by-lun/0"), [0, "dev/disk/azure/data/by-lun/0"]);
  assert.deepEqual(attach("data/by-lun/1"), [1, "The data disk is not mounted at srv"]);
});

test("the guides name each size that a template bills by default", () => {
  for (const [page, files] of [
    ["reference/deployment.md", alone],
    ["reference/ledgers-reference.md", makeFiles()],
  ] as const) {
    const guide = readFileSync(new URL(`../../../../../docs/${page}`, import.meta.url), "utf8");
    const sizes =
      JSON.stringify(files["county/mainTemplate.json"]).match(/(?<=")(Standard_D|GP_)\w+(?=")/g) ?? assert.fail();
    for (const size of sizes) assert.ok(guide.includes(size), `${page} lacks ${size}`);
  }
  assert.equal(alone["county/mainTemplate.json"]?.parameters.vmSize.defaultValue, "Standard_D2s_v5");
});

// The rules are those of Microsoft's arm-ttk (Test-AzMarketplacePackage), whose tests' names are in the comments.
test("templates and forms meet the Marketplace's rules for regions, secrets and administrators", () => {
  for (const files of [makeFiles(), makeFiles(true), alone]) {
    const { parameters, resources } = files["county/mainTemplate.json"] as Schema;
    const { steps, outputs } = (files["county/createUiDefinition.json"] as Schema).parameters;
    // Location-Should-Not-Be-Hardcoded, Resources-Should-Have-Location, Location-Should-Be-In-Outputs
    for (const { location = "global" } of resources) assert.match(location, /^global$|^\[.*parameters\(/);
    assert.match(parameters.location.defaultValue, /^(\[resourceGroup\(\)\.location\])?$/);
    assert.equal(outputs.location, "[location()]");
    // adminUsername-Should-Not-Be-A-Literal
    assert.doesNotMatch(JSON.stringify(resources), /"(administratorLogin|adminUsername)":"(?!\[parameters)/);
    // Credential-Confirmation-Should-Not-Be-Hidden, PasswordBoxes-Must-Have-Min-Length
    for (const { name, type, options, constraints } of steps.flatMap(({ elements }: Schema) => elements)) {
      if (type !== "Microsoft.Common.PasswordBox") continue;
      assert.notEqual(options?.hideConfirmation, true, name);
      assert.ok(Number(/\{(\d+)/.exec(constraints.regex)?.[1]) >= (constraints.required ? 12 : 1), name);
      assert.equal(new RegExp(constraints.regex).test(""), !constraints.required, name);
    }
  }
});

test("a lone notary is in the region that init was given, unless the deployment names another", () => {
  const regionsWith = (values: Record<string, string>): Set<string> =>
    new Set(evaluateResources(alone["county/mainTemplate.json"], values).map(({ location = "global" }) => location));
  assert.deepEqual(regionsWith({}), new Set(["usgovtexas", "global"]));
  assert.deepEqual(regionsWith({ location: "usgovarizona" }), new Set(["usgovarizona", "global"]));
  assert.deepEqual(alone["county/createUiDefinition.json"]?.parameters.config.basics.location.allowedValues, [
    "usgovtexas",
  ]);
});

test("the notary signs in to PostgreSQL as the administrator that the deployment names", () => {
  const resources = evaluateResources(alone["county/mainTemplate.json"], { databaseAdministrator: "clerk" });
  assert.equal(resources.find(({ type }) => type.endsWith("flexibleServers")).properties.administratorLogin, "clerk");
  assert.match(resources.find(({ name }) => name.endsWith("/database")).properties.value, /^postgres:\/\/clerk:/);
});

test("the notary knows a node in each of its member's regions, and only it reaches their JSON-RPC", () => {
  const resources = evaluateResources(makeFiles(true)["court/mainTemplate.json"]);
  const find = (type: string, name: string): Schema =>
    resources.find((one) => one.type.endsWith(type) && one.name === name).properties;
  const scriptOf = (machine: string): string => find("runCommands", `${machine}/configure`).source.script;
  function placeOf(machine: string): { network: string; subnet: Schema } {
    const [network, subnet] = find("networkInterfaces", machine)
      .ipConfigurations[0].properties.subnet.id.split("/")
      .slice(-2);
    return {
      network,
      subnet: find("virtualNetworks", network).subnets.find(({ name }: Schema) => name === subnet).properties,
    };
  }
  const hasRoute = (from: string, to: string): boolean =>
    from === to ||
    resources.some(
      ({ name, properties }) =>
        name.startsWith(`${from}/`) &&
        properties.allowVirtualNetworkAccess &&
        properties.remoteVirtualNetwork.id.endsWith(`/${to}`),
    );

  const nodes = ["court-1", "court-2", "court-3"];
  const container = /^exec docker run --name notary.*\n.*/m.exec(scriptOf("notary"))?.[0] ?? "";
  const dialed = [...scriptOf("notary").matchAll(/rpc: http:\/\/(.+):8545/g)].map(
    ([, host]) => new RegExp(`--add-host ${host}:(\\S+)`).exec(container)?.[1] ?? host,
  );
  assert.deepEqual(
    dialed,
    nodes.map((node) => privateAddressOf(resources, node)),
  );
  const notary = placeOf("notary");
  for (const node of nodes) {
    const { network, subnet } = placeOf(node);
    assert.ok(hasRoute(notary.network, network), `to ${node}`);
    assert.ok(hasRoute(network, notary.network), `from ${node}`);
    const group = resources.filter(({ type, name }) => subnet.networkSecurityGroup.id === `${type}/${name}`);
    assert.deepEqual(listRpcRules(group), [
      ["Deny 192.0.2.1", `Allow ${notary.subnet.addressPrefix}`, "Deny VirtualNetwork"],
    ]);
    assert.match(scriptOf(node), /-p'? '?8545:8545/);
  }
  assert.doesNotMatch(JSON.stringify(makeFiles()), /Peerings|-p'? '?8545:8545/, "without a notary nothing is opened");
});

const portalFile = /portal\.json <<'END_OF_FILE'\n(.*?)^END_OF_FILE/ms.exec(variables.notaryScript)?.[1] ?? "";
const rolesByGroup: Record<string, string[]> = JSON.parse(portalFile).providers[0].roles;

test("single sign-on has a group for each role of the staff, and the guides name all groups", () => {
  const staffRoles = allRoles.filter((role) => role !== "device" && role !== "issuer");
  assert.deepEqual(Object.values(rolesByGroup).flat().sort(), staffRoles.sort());
  const readGuide = (page: string): string =>
    readFileSync(new URL(`../../../../../docs/${page}`, import.meta.url), "utf8");
  assert.deepEqual(JSON.parse(/"roles": (\{.*?\})/s.exec(readGuide("set-up/sign-in.md"))?.[1] ?? ""), rolesByGroup);
  const registered = /for role in (.*); do/.exec(readGuide("set-up/sign-in.md"))?.[1]?.split(" ");
  assert.deepEqual(
    registered?.map((name) => `Attestry.${name}`),
    Object.keys(rolesByGroup),
  );
});

test("an earlier deployment gets the group for registrars, unless its groups were edited", {
  skip: spawnSync("jq", ["--version"]).status !== 0 && "there is no jq",
}, (t) => {
  const release = temporaryFolder(t);
  let data = temporaryFolder(t);
  writeFileSync(`${release}/portal.json`, portalFile);
  function startWith(roles: object): object {
    writeFileSync(`${data}/portal.json`, JSON.stringify({ providers: [{ id: "entra", roles }] }));
    const { status, stderr } = runPart(
      /^application=.*\n.*\n.*portal\.json[\s\S]*?^fi$/m,
      `release='${release}' data='${data}' entra=secret`,
    );
    assert.equal(status, 0, stderr);
    return JSON.parse(readFileSync(`${data}/portal.json`, "utf8")).providers[0].roles;
  }
  const earlier = {
    "Attestry.Clerk": ["creator", "reader"],
    "Attestry.Custodian": ["custodian"],
    "Attestry.Auditor": ["auditor"],
    "Attestry.Admin": ["administrator"],
  };
  assert.deepEqual(startWith(earlier), { ...earlier, "Attestry.Registrar": ["registrar"] });
  assert.deepEqual(startWith(earlier), earlier, "a group that was then deleted stays deleted");
  data = temporaryFolder(t);
  const edited = { ...earlier, "Attestry.Clerk": ["reader"] };
  assert.deepEqual(startWith(edited), edited);
});

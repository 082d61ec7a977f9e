/**
 * Files for Azure and Azure Government: a template for each member, and the form that the Azure portal shows for it.
 */
import { AttestryError } from "@attestry/core";
import type { FileOptions, MadeFiles } from "../../kind.ts";
import type { Plan, PlannedNode } from "../../plan.ts";
import type { Deployment, Key } from "../deployment.ts";
import { aliasesOf, assignMachines, inFolder, json, type Machine, publicFiles } from "../machines.ts";
import { dashboardOf } from "../monitoring.ts";
import { shellScript } from "../shell.ts";
import { makeForm } from "./form.ts";
import { nodeScript } from "./node-machine.ts";
import { portalLink } from "./portal-link.ts";
import { checkRegion, isGovernment } from "./resources.ts";
import { makeTemplate } from "./template.ts";

/**
 * Nodes with a `host` in the plan do not run on Azure, and get no machine. A member enters its keys when it deploys,
 * and they are stored in its key vault.
 */
export function azureFiles(
  deployment: Deployment,
  plan: Plan,
  { withNotary = false, filesUrl }: FileOptions,
): MadeFiles {
  const { metrics } = deployment;
  const all = assignMachines(deployment, (node) => nameOnAzure(deployment, node));
  const onAzure = all.filter((_, at) => deployment.nodes[at]?.host === undefined);
  if (onAzure.length === 0) {
    throw new AttestryError("USAGE", 'Every node has a "host" in network.yaml. Delete it for those that run on Azure.');
  }
  const dashboard = json(dashboardOf(metrics.height));
  const folders = plan.members.map(({ name, range }, position) => {
    const own = onAzure.filter(({ member }) => member === name);
    if (own.length === 0) return undefined;
    const number = range ?? position;
    const near = own
      .filter(({ region }) => withNotary && region === own[0]?.region)
      .map((node, at) => ({ ...node, host: `10.${number}.0.${at + 4}` }));
    const notary = withNotary ? deployment.notaryOf(name, near) : undefined;
    const nodes = own.map((node) => {
      const privateAddress = near.find((one) => one.name === node.name)?.host;
      const aliases = aliasesOf(
        deployment,
        all.filter((one) => one !== node),
      );
      const offered = privateAddress === undefined ? undefined : notary?.port;
      return { ...node, privateAddress, script: nodeScript(node, { metrics, aliases, offered, all }) };
    });
    const named = own.flatMap(({ programs }) => programs.flatMap((program) => program.keys));
    const keys = [...new Map(named.map((key) => [key.name, key])).values()];
    const beside = notary && { region: own[0]?.region ?? "", ledger: notary };
    const files = {
      "mainTemplate.json": json(makeTemplate({ number, nodes, keys, notary: beside })),
      "createUiDefinition.json": json(makeForm(nodes.length, keys, beside)),
      "keys.sh": keysScript(keys, notary?.key),
      "backup.sh": backupScript(own, withNotary),
      "dashboard.json": dashboard,
    };
    return inFolder(name, publicFiles(files), deployment.extras?.("azure", own));
  });
  const note = `A member's template is deployed at ${portalLink(onAzure[0]?.region ?? "", filesUrl)}`;
  return { ...inFolder("", ...folders), note };
}

/**
 * The DNS name that Azure will give a public address; it is known before deployment.
 * @throws USAGE for an unknown region
 */
function nameOnAzure({ id }: Pick<Deployment, "id">, { name, region }: PlannedNode): string {
  checkRegion(region, `for ${name} in network.yaml`);
  const domain = isGovernment(region) ? "cloudapp.usgovcloudapi.net" : "cloudapp.azure.com";
  return `ledger-${id}-${name}.${region}.${domain}`;
}

function keysScript(keys: readonly Key[], account: Omit<Key, "name"> | undefined): string {
  const read = ({ from, isHex }: Omit<Key, "name">): string =>
    `"$(${isHex === true ? "cat" : "base64"} < ${from} | tr -d '\\n')"`;
  const files = [...keys, ...(account === undefined ? [] : [account])].map(({ from }) => from);
  return shellScript("azure-keys.sh", {
    FILES: files.join(" "),
    ACCOUNT_KEY: account === undefined ? "" : `"accountKey": { "value": ${read(account)} },\n  `,
    NODE_KEYS: keys.map((key) => `    "${key.name}": ${read(key)}`).join(",\n"),
  });
}

function backupScript(machines: readonly Machine[], withNotary: boolean): string {
  const names = [...machines.map(({ name }) => name), ...(withNotary ? ["notary"] : [])];
  return shellScript("azure-backup.sh", { MACHINES: names.join(" ") });
}

/**
 * Files for Azure and Azure Government: a template for each member, and the form that the Azure portal shows for it.
 */
import { AttestryError } from "@attestry/core";
import type { DeploymentFileOptions, GeneratedFiles } from "../../network-kind.ts";
import type { NetworkPlan, PlannedNode } from "../../network-plan.ts";
import type { KeyFile, NetworkDeployment } from "../deployment.ts";
import { aliasesOf, assignMachines, type Machine, mergeIntoFolder, toJson, toPublicFiles } from "../machines.ts";
import { dashboardOf } from "../monitoring.ts";
import { renderShellScript } from "../shell-script.ts";
import { checkOneCloud, checkRegion, isGovernment } from "./azure-regions.ts";
import { createMemberTemplate } from "./member-template.ts";
import { formatNodeScript } from "./node-machine.ts";
import { chooseNotaryNodes } from "./notary-nodes.ts";
import { createPortalForm } from "./portal-form.ts";
import { portalLink } from "./portal-link.ts";

/**
 * Nodes with a `host` in the plan do not run on Azure, and get no machine. A member enters its keys when it deploys,
 * and they are stored in its key vault.
 */
export function generateAzureFiles(
  deployment: NetworkDeployment,
  plan: NetworkPlan,
  { withNotary = false, filesUrl }: DeploymentFileOptions,
): GeneratedFiles {
  const { metrics, hasNotaryFailover = false } = deployment;
  const allMachines = assignMachines(deployment, (node) => azureDnsNameOf(deployment, node));
  const azureMachines = allMachines.filter((_, index) => deployment.nodes[index]?.host === undefined);
  if (azureMachines.length === 0) {
    throw new AttestryError("USAGE", 'Every node has a "host" in network.yaml. Delete it for those that run on Azure.');
  }
  const dashboard = toJson(dashboardOf(metrics.heightQuery));
  const warnings: string[] = [];
  const folders = plan.members.map(({ name, range }, position) => {
    const memberMachines = azureMachines.filter(({ member }) => member === name);
    if (memberMachines.length === 0) return undefined;
    checkOneCloud(
      name,
      memberMachines.map(({ region }) => region),
    );
    const rangeNumber = range ?? position;
    const { nearby, distant } = chooseNotaryNodes(withNotary ? memberMachines : [], rangeNumber, hasNotaryFailover);
    const notaryNodes = [...nearby, ...distant];
    const notary = withNotary ? deployment.notaryAccessOf(name, notaryNodes) : undefined;
    if (withNotary && distant.length === 0) warnings.push(describeNotaryLimit(name, nearby, hasNotaryFailover));
    const nodes = memberMachines.map((node) => {
      const privateAddress = nearby.find((candidate) => candidate.name === node.name)?.host;
      const aliases = aliasesOf(
        deployment,
        allMachines.filter((candidate) => candidate !== node),
      );
      const offeredPort = notaryNodes.some((candidate) => candidate.name === node.name) ? notary?.port : undefined;
      return {
        ...node,
        privateAddress,
        scriptExpression: formatNodeScript(node, { metrics, aliases, notaryAccessPort: offeredPort, allMachines }),
      };
    });
    const allKeys = memberMachines.flatMap(({ programs }) => programs.flatMap((program) => program.keys));
    const keys = [...new Map(allKeys.map((key) => [key.name, key])).values()];
    const notaryPlacement = notary && {
      region: memberMachines[0]?.region ?? "",
      ledgerAccess: notary,
      distantNodes: distant,
    };
    const files = {
      "mainTemplate.json": toJson(createMemberTemplate({ rangeNumber, nodes, notary: notaryPlacement })),
      "createUiDefinition.json": toJson(createPortalForm(nodes, keys, notaryPlacement)),
      "deploy.sh": formatDeployScript(deployment.id, name, memberMachines, withNotary),
      "keys.sh": formatKeysScript(keys, notary?.key),
      "backup.sh": formatBackupScript(memberMachines, withNotary),
      "dashboard.json": dashboard,
    };
    return mergeIntoFolder(name, toPublicFiles(files), deployment.extraFiles?.("azure", memberMachines));
  });
  const note = `A member can instead deploy its template in Azure's portal, at ${portalLink(azureMachines[0]?.region ?? "", filesUrl)}`;
  return { ...mergeIntoFolder("", ...folders), note: [...warnings, note].join("\n") };
}

/** For a notary that has no node in another region. */
function describeNotaryLimit(member: string, nearbyNodes: readonly Machine[], hasFailover: boolean): string {
  const names = nearbyNodes.slice(0, hasFailover ? undefined : 1).map(({ name }) => name);
  const limit = `The notary of ${member} reaches the ledger only through ${names.join(" and ")}`;
  return names.length === 1
    ? `${limit}, and so not while that node is down or is backed up.`
    : `${limit}, in one region.`;
}

/**
 * The DNS name that Azure will give a public address; it is known before deployment.
 * @throws USAGE for an unknown region
 */
function azureDnsNameOf({ id }: Pick<NetworkDeployment, "id">, { name, region }: PlannedNode): string {
  checkRegion(region, `for ${name} in network.yaml`);
  const domain = isGovernment(region) ? "cloudapp.usgovcloudapi.net" : "cloudapp.azure.com";
  return `ledger-${id}-${name}.${region}.${domain}`;
}

function formatDeployScript(id: string, member: string, machines: readonly Machine[], withNotary: boolean): string {
  const region = machines[0]?.region ?? "";
  return renderShellScript("azure-deploy.sh", {
    NETWORK_ID: id,
    MEMBER: member,
    REGION: region,
    CLOUD: isGovernment(region) ? "AzureUSGovernment" : "AzureCloud",
    DNS_LABELS: machines.map(({ host }) => `"${host.split(".")[0]}"`).join(", "),
    PREPARE_NOTARY: renderShellScript(withNotary ? "azure-deploy-notary.sh" : "azure-deploy-no-notary.sh"),
  });
}

function formatKeysScript(keys: readonly KeyFile[], account: Omit<KeyFile, "name"> | undefined): string {
  const readKeyCommand = ({ sourcePath, isHex }: Omit<KeyFile, "name">): string =>
    `"$(${isHex === true ? "cat" : "base64"} < ${sourcePath} | tr -d '\\n')"`;
  const files = [...keys, ...(account === undefined ? [] : [account])].map(({ sourcePath }) => sourcePath);
  return renderShellScript("azure-keys.sh", {
    FILES: files.join(" "),
    ACCOUNT_KEY: account === undefined ? "" : `"accountKey": { "value": ${readKeyCommand(account)} },\n  `,
    NODE_KEYS: keys.map((key) => `    "${key.name}": ${readKeyCommand(key)}`).join(",\n"),
  });
}

function formatBackupScript(machines: readonly Machine[], withNotary: boolean): string {
  const names = [...machines.map(({ name }) => name), ...(withNotary ? ["notary"] : [])];
  return renderShellScript("azure-backup.sh", { MACHINES: names.join(" ") });
}

/** Where the notary's machine gets its image: from a registry, or by building it from the packed package. */

import { nodeImage } from "../../node-image.ts";
import { apiVersions, builtInRoleIds, createArmTemplate, identityIdOf } from "./arm-resources.ts";

/** @param addOns the arguments of `attestry install`, for each driver */
export function dockerfileOf(addOns: readonly string[]): string {
  return `FROM ${nodeImage}
RUN apt-get update && apt-get install --yes --no-install-recommends ffmpeg && rm -r /var/lib/apt/lists/*
WORKDIR /opt/attestry
COPY attestry.tgz /tmp/
ENV PATH=/opt/attestry/node_modules/.bin:$PATH ATTESTRY_DATA=/data XDG_CACHE_HOME=/tmp
RUN npm install --omit=optional --ignore-scripts /tmp/attestry.tgz${addOns.map((addOn) => ` && attestry install ${addOn}`).join("")}
USER 1000:1000
ENTRYPOINT ["attestry"]
`;
}

const registryParameter = "parameters('registry')";
const hasNoRegistry = `empty(${registryParameter})`;
/** A bare name is of a registry in this group. Without any the name is a dummy: Azure evaluates it even if a condition is false. */
const registryId = `if(contains(${registryParameter}, '/'), ${registryParameter}, format('{0}/providers/Microsoft.ContainerRegistry/registries/{1}', resourceGroup().id, if(${hasNoRegistry}, 'none', ${registryParameter})))`;
const registryIdPartOf = (index: number): string => `split(${registryId}, '/')[${index}]`;

export const registryHostExpression: string = `if(${hasNoRegistry}, '', concat(toLower(${registryIdPartOf(8)}), environment().suffixes.acrLoginServer))`;

/** Lets the notary pull images. A role is assigned by a deployment in the registry's own group. */
export function createPullRoleResource(): object {
  const registry = `format('Microsoft.ContainerRegistry/registries/{0}', ${registryIdPartOf(8)})`;
  const values = {
    name: `guid(resourceGroup().id, ${registry}, 'notary')`,
    scope: registry,
    principal: `reference(${identityIdOf("notary")}, '${apiVersions.identity}').principalId`,
  };
  const mapValues = (toEntry: (value: string) => object): object =>
    Object.fromEntries(Object.entries(values).map(([name, value]) => [name, toEntry(value)]));
  const role = {
    type: "Microsoft.Authorization/roleAssignments",
    apiVersion: apiVersions.role,
    name: "[parameters('name')]",
    scope: "[parameters('scope')]",
    properties: {
      principalId: "[parameters('principal')]",
      principalType: "ServicePrincipal",
      roleDefinitionId: `[subscriptionResourceId('Microsoft.Authorization/roleDefinitions', '${builtInRoleIds.pull}')]`,
    },
  };
  return {
    condition: `[not(${hasNoRegistry})]`,
    type: "Microsoft.Resources/deployments",
    apiVersion: apiVersions.deployment,
    name: "[format('pull-{0}', parameters('notaryName'))]",
    subscriptionId: `[${registryIdPartOf(2)}]`,
    resourceGroup: `[${registryIdPartOf(4)}]`,
    dependsOn: [`[${identityIdOf("notary")}]`],
    properties: {
      mode: "Incremental",
      expressionEvaluationOptions: { scope: "inner" },
      parameters: mapValues((value) => ({ value: `[${value}]` })),
      template: createArmTemplate({ parameters: mapValues(() => ({ type: "string" })), resources: [role] }),
    },
  };
}

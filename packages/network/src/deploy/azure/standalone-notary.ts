/** The template and the form for a notary without ledger nodes. */
import { toJson } from "../machines.ts";
import { createArmTemplate, createNetworkResource } from "./arm-resources.ts";
import { alertParameters, createAlertResources } from "./azure-alerts.ts";
import { checkRegion } from "./azure-regions.ts";
import { formatNotaryScript, type OfficeSettings } from "./notary-machine.ts";
import { createNotaryParameters } from "./notary-parameters.ts";
import { createNotaryResources, createNotarySubnet, notaryOutputs } from "./notary-resources.ts";
import { createPortalForm } from "./portal-form.ts";
import { createStandaloneRegionParameters, standaloneRegionOf } from "./region-parameters.ts";
import { cloudInitConfig, createMachineParameters, machineSizes } from "./virtual-machine.ts";

/** By their names. @throws USAGE for an unknown region */
export function standaloneNotaryFiles(officeSettings: OfficeSettings, region: string): Record<string, string> {
  checkRegion(region, "with --region");
  const notary = { region, officeSettings };
  const range = "10.0.200.0/28";
  const template = createArmTemplate({
    parameters: {
      ...createStandaloneRegionParameters(region),
      ...createMachineParameters(machineSizes.notary),
      ...alertParameters,
      ...createNotaryParameters(notary),
    },
    variables: { firstStart: cloudInitConfig, notaryScript: formatNotaryScript(notary) },
    resources: [
      createNetworkResource(standaloneRegionOf(region), [range], [createNotarySubnet(range)]),
      ...createNotaryResources(notary, standaloneRegionOf(region)),
      ...createAlertResources(["notary"]),
    ],
    outputs: notaryOutputs,
  });
  return { "mainTemplate.json": toJson(template), "createUiDefinition.json": toJson(createPortalForm([], [], notary)) };
}

/**
 * The parameter file that the operator completes once, and loads for every deployment. It is for no secret,
 * and so not for `packageUrl`, whose signature also expires.
 */
export function formatParameterFile(
  { mail }: Pick<OfficeSettings, "mail">,
  alertMail: string = mail?.["to"] ?? "",
): string {
  const values = {
    notaryName: "",
    adminUsername: "attestry",
    adminPublicKey: "",
    database: "postgresql",
    databaseName: "attestry",
    databaseGib: 128,
    databaseStandby: "no",
    entraApplication: "",
    operatorAddress: "",
    alertMail,
  };
  return toJson({
    $schema: "https://schema.management.azure.com/schemas/2019-04-01/deploymentParameters.json#",
    contentVersion: "1.0.0.0",
    parameters: Object.fromEntries(Object.entries(values).map(([name, value]) => [name, { value }])),
  });
}

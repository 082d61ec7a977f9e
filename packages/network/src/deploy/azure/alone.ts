/** The template and the form for a notary without ledger nodes. */
import { json } from "../machines.ts";
import { alertParameters, alertResources } from "./alerts.ts";
import { makeForm } from "./form.ts";
import { firstStart, machineParameters } from "./machine.ts";
import { notaryOutputs, notaryParameters, notaryResources, notarySubnet } from "./notary.ts";
import { notaryScript, type Office } from "./notary-machine.ts";
import { checkRegion, networkResource, templateOf } from "./resources.ts";

/** By their names. @throws USAGE for an unknown region */
export function notaryOnAzure(office: Office, region: string): Record<string, string> {
  checkRegion(region, "with --region");
  const [notary, range] = [{ region, office }, "10.0.200.0/28"];
  const template = templateOf({
    parameters: { ...machineParameters, ...alertParameters, ...notaryParameters(notary) },
    variables: { firstStart, notaryScript: notaryScript(notary) },
    resources: [
      networkResource(region, [range], [notarySubnet(range)]),
      ...notaryResources(notary),
      ...alertResources(["notary"]),
    ],
    outputs: notaryOutputs,
  });
  return { "mainTemplate.json": json(template), "createUiDefinition.json": json(makeForm(1, [], notary)) };
}

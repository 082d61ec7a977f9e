/** The error for a network of which this machine neither runs nor reaches a node. */
import { AttestryError } from "@attestry/core";
import { createInstallHintOptions } from "./install/install-program.ts";
import { isLocalTrial, type NetworkFolder, networkPathsOf } from "./network-folder.ts";

/**
 * @param program what a trial needs, as `attestry install` names it
 * @param exampleRpc an example of a node's `rpc` address
 */
export function noLocalNodesError(
  network: NetworkFolder,
  program: "besu" | "fabric-nodes",
  exampleRpc: string,
): AttestryError {
  const deploymentHint =
    "For real machines, write what runs them (attestry network files), and add to your nodes in " +
    `${networkPathsOf(network.path).planFile} where this machine reaches them, such as rpc: ${exampleRpc}.`;
  if (!isLocalTrial(network))
    return new AttestryError(
      "USAGE",
      `A plan with regions or hosts is no trial, so no node runs here. ${deploymentHint}`,
    );

  const trialHint = `For a trial, run attestry install ${program}, and then attestry network up.`;
  const message = `No node of this network runs here. ${trialHint} ${deploymentHint}`;
  return new AttestryError("USAGE", message, createInstallHintOptions(program));
}

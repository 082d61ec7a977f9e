/** A service sees none of the terminal's proxy variables. Every user can read its unit, so they go into a private file. */
import { join } from "node:path";
import { writeAtomically } from "@attestry/files";
import {
  encodeProxyFile,
  findInvalidVariable,
  proxyFileName,
  readProxyVariables,
} from "@attestry/platform/internal/proxy-variables";
import { createStep, createWarningStep, type ServiceStep } from "./service-manager.ts";

/** Without such variables, an earlier file stays. */
export function planProxySteps(dataDir: string, env: NodeJS.Dict<string> = process.env): ServiceStep[] {
  const variables = readProxyVariables(env);
  if (variables === undefined) return [];
  const invalidName = findInvalidVariable(variables);
  if (invalidName !== undefined)
    return [
      createWarningStep(
        `$${invalidName} cannot be used, so the service does not get this terminal's proxy. Write it like http://proxy.example.gov:3128, and percent-encode a password.`,
      ),
    ];
  const path = join(dataDir, proxyFileName);
  return [
    createStep(
      `Save the proxy variables in ${path}, with any password, which is not shown here`,
      () => writeAtomically(path, encodeProxyFile(variables), { mode: 0o600, sync: "content-and-name" }),
      encodeProxyFile(variables, { hidesPasswords: true }),
    ),
    createWarningStep(
      `The service uses this terminal's proxy, except for private addresses and those in NO_PROXY. To change that, edit ${path} (docs/reference/deployment.md#outbound-proxy).`,
    ),
  ];
}

/** The proxy of the commands that open a data folder, such as `up`, `backup` and `restore` (docs/reference/deployment.md). */
import { AttestryError } from "@attestry/core";
import {
  type ProxyVariables,
  proxyFileName,
  readProxyFile,
  readProxyVariables,
} from "@attestry/platform/internal/proxy-variables";
import type { Command } from "commander";
import { defaultDataFolder } from "./cli-settings.ts";

/** @throws USAGE_FILE */
export async function useFolderProxy(command: Command): Promise<void> {
  const variables = readProxyVariables() ?? readSaved(command.opts()["data"] || defaultDataFolder());
  // A notary also observes its direct requests, to tell when a proxy is missing.
  if (variables === undefined && command.name() !== "up") return;
  (await import("@attestry/platform/internal/process-proxy")).routeRequests(variables);
}

function readSaved(folder: string | undefined): ProxyVariables | undefined {
  try {
    return folder === undefined ? undefined : readProxyFile(folder);
  } catch (cause) {
    throw new AttestryError(
      "USAGE_FILE",
      `${proxyFileName} in ${folder} cannot be read. Give it to the folder's owner.`,
      { cause },
    );
  }
}

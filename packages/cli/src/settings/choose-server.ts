/** Chooses the notary of a command or a library call. */

import { resolve } from "node:path";
import { findOwnNotary, listOwnIps } from "@attestry/platform/internal/own-notary";
import { defaultDataFolder, serverUrl } from "./cli-settings.ts";

export interface ServerChoice {
  readonly server?: string | undefined;
  readonly data?: string | undefined;
}

/** The named one, else the one that runs in the data folder, else the one on port 8080. @throws as `serverUrl` */
export function chooseServer({ server, data }: ServerChoice): string {
  if (server || process.env["ATTESTRY_SERVER"]) return serverUrl(server);
  const folder = findFolder(data);
  return serverUrl(folder && findOwnNotary(folder));
}

/** The IP addresses of the notary that runs in the data folder, as NO_PROXY takes them. */
export function listOwnHosts({ data }: ServerChoice): string[] {
  const folder = findFolder(data);
  return (folder === undefined ? [] : listOwnIps(folder)).flatMap((ip) => (ip.includes(":") ? [ip, `[${ip}]`] : [ip]));
}

function findFolder(data: string | undefined): string | undefined {
  return data ? resolve(data) : defaultDataFolder();
}

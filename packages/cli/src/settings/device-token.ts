/** The token that a device received when it was enrolled with a code, and its notary's address, in the data folder. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readText, serverUrl, toBrowserUrl } from "./cli-settings.ts";

export interface DeviceToken {
  readonly token?: string;
  readonly refusal?: string;
}

export function deviceTokenPath(dataFolder: string): string {
  return join(dataFolder, "device.token");
}

export function deviceServerPath(dataFolder: string): string {
  return join(dataFolder, "device.server");
}

/** The device's token, or the reason why `server` does not get it; neither if no device was enrolled. @throws USAGE_FILE, USAGE */
export function readDeviceToken(dataFolder: string, server: string): DeviceToken {
  const tokenPath = deviceTokenPath(dataFolder);
  const serverPath = deviceServerPath(dataFolder);
  if (!existsSync(tokenPath)) return {};

  const savedUrl = existsSync(serverPath) ? readText(serverPath).trim() : "";
  if (savedUrl === "")
    return {
      refusal: `${tokenPath} is not sent to ${server}: it is not known at which server this device was enrolled. Write that server's URL into ${serverPath}.`,
    };

  const enrolledAt = serverUrl(savedUrl);
  if (toBrowserUrl(enrolledAt) === toBrowserUrl(server)) return { token: readText(tokenPath).trim() };
  return {
    refusal: `${tokenPath} is not sent to ${server}: this device was enrolled at ${enrolledAt}. If that is the same server, write its new URL into ${serverPath}.`,
  };
}

/** Upgrades a device's data folder when the recorder starts. Versions up to 0.5.0 did not note where they were enrolled. */
import { existsSync } from "node:fs";
import { readLastServer } from "@attestry/agent";
import { encodeUtf8 } from "@attestry/core";
import { hasCode } from "@attestry/core/internal/fallback";
import { notarySource } from "@attestry/core/internal/judge";
import { writeFileAtomic } from "../files/write-file.ts";
import { deviceServerPath, deviceTokenPath } from "../settings/device-token.ts";
import { loadPinStore } from "../settings/pin-store.ts";

/**
 * Writes `device.server` from what the folder already knows, and never from this run's `--server`. If the server is not
 * known, the file is empty, so that no server that the device meets later can take its place.
 * @throws USAGE_FILE
 */
export function upgradeDeviceFolder(data: string): void {
  if (!existsSync(deviceTokenPath(data)) || existsSync(deviceServerPath(data))) return;

  const url = findOwnServer(data) ?? "";
  try {
    writeFileAtomic(deviceServerPath(data), encodeUtf8(`${url}\n`), { durable: true, mode: 0o600 });
  } catch (error) {
    if (!hasCode("UNAVAILABLE_STORAGE")(error)) throw error; // on a full disk, the token is withheld until the next start
  }
}

/**
 * The enrollment pinned the server's log. So if all pins came from one URL, the device has met only that server. The
 * server may have moved since, and then its last URL has received the token already. With pins from several URLs, the
 * first one counts only if the device has also recorded for it last.
 */
function findOwnServer(data: string): string | undefined {
  const sources = new Set(
    loadPinStore(data)
      .list()
      .map(({ source }) => source),
  );
  const [source] = sources;
  const prefix = notarySource("");
  if (!source?.startsWith(prefix)) return undefined;

  const [firstUrl, lastUrl] = [source.slice(prefix.length), readLastServer(data)];
  if (sources.size === 1) return lastUrl ?? firstUrl;
  return lastUrl === firstUrl ? lastUrl : undefined;
}

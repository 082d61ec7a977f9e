/**
 * `@attestry/server/internal/notice-copy`: a copy of the settings for notices, with their secrets, outside the data
 * folder. With it a service's helper tells the people on duty even when that folder cannot be read.
 */
import { existsSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import {
  channelsOf,
  createNoticeSender,
  type NoticeConfig,
  type NoticeMessage,
  readNoticeSettings,
} from "@attestry/notary/internal/notices";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { routeRequests } from "@attestry/platform/internal/process-proxy";
import { type ProxyVariables, readProxyFile } from "@attestry/platform/internal/proxy-variables";
import { loadSettings } from "@attestry/platform/internal/settings-file";
import { readAgency } from "./agency.ts";

export type { NoticeMessage };

interface NoticeCopy {
  readonly config: NoticeConfig;
  readonly senderName: string;
  readonly host: string | undefined;
  readonly proxy?: ProxyVariables | undefined;
}

const copyFileName = "notices.json";

/** The files to write into `copyFolder`, by their paths. @throws USAGE, USAGE_FILE, the system's error */
export function readNoticeCopy(dataDir: string, copyFolder: string): Map<string, Uint8Array | string> {
  const folder = dataFolder(dataDir);
  const host = URL.parse(String(loadSettings(dataDir)?.readValue("publicUrl")))?.hostname;
  const senderName = readAgency(folder.agency)?.name ?? host ?? hostname();
  const copy: NoticeCopy = {
    config: readNoticeSettings(folder.notices),
    senderName,
    host,
    proxy: readProxyFile(dataDir),
  };
  const files = new Map<string, Uint8Array | string>();
  const json = JSON.stringify(copy, (key, value) => {
    if (!key.endsWith("File")) return value;
    files.set(join(copyFolder, key), readFileSync(value));
    return join(copyFolder, key);
  });
  return files.set(join(copyFolder, copyFileName), json);
}

export function hasNoticeChannel(dataDir: string): boolean {
  return channelsOf(readNoticeSettings(dataFolder(dataDir).notices)).length > 0;
}

/** Resolves when somebody has got it, or if there is nobody to tell. @throws UNAVAILABLE_SERVER */
export async function sendWithNoticeCopy(copyFolder: string, message: NoticeMessage): Promise<void> {
  const path = join(copyFolder, copyFileName);
  if (!existsSync(path)) return;
  const { config, senderName, host, proxy } = JSON.parse(readFileSync(path, "utf8"), reviveMember) as NoticeCopy;
  if (proxy !== undefined) routeRequests(proxy);
  const sender = createNoticeSender({ getConfig: () => config, sender: { name: senderName }, host });
  const subject = `${message.subject} (${host ?? hostname()})`;
  const results = await Promise.allSettled(
    channelsOf(config).map(async (channel) => {
      const recipients = await sender.deliver(channel, { ...message, subject });
      if (channel === "mail" && !recipients.some(({ isAccepted }) => isAccepted))
        throw new AttestryError("UNAVAILABLE_SERVER", "The mail server refused everybody on duty.");
    }),
  );
  const [failure] = results.filter((result) => result.status === "rejected");
  if (failure !== undefined && results.every(({ status }) => status === "rejected")) throw failure.reason;
}

/** JSON has neither addresses nor infinity, which stands for no limit. */
function reviveMember(key: string, value: unknown): unknown {
  if (key === "webhook" || key === "tokenUrl") return new URL(String(value));
  return value === null ? Number.POSITIVE_INFINITY : value;
}

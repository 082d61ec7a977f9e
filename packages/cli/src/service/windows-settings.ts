/** What a Windows service's host reads, from `service.json` in the service's copy. */
import { readFileSync } from "node:fs";
import { openObject, parseSettings, refusalOf, v } from "@attestry/core/internal/schema";

export interface HostSettings {
  readonly name: string;
  readonly version: string;
  readonly data: string;
  readonly log: string;
  /** Node's arguments. */
  readonly args: readonly string[];
}

const text = v.string();
const settings = openObject({ name: text, version: text, data: text, log: text, args: v.array(text) });

/** @throws USAGE_FILE for a damaged file */
export function readSettingsFile(path: string): HostSettings {
  return parseSettings(readFileSync(path, "utf8"), settings, refusalOf("USAGE_FILE", path, "Restore or remove it."));
}

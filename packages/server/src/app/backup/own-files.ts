/** Tells the notary's own files from others that somebody has put into its data folder. Paths use "/". */
import { relative, sep } from "node:path";
import { dataFolder } from "@attestry/platform/internal/data-folder";
import { listSectionFiles, loadSettings } from "@attestry/platform/internal/settings-file";
import { settingsByName, settingsFileName } from "@attestry/platform/internal/settings-schema";

const names = dataFolder("");

/** All that is in one of our folders counts as ours. */
const ownNames = new Set([
  ...Object.values(names),
  settingsFileName,
  ...["log.db", "log.mark", "vault.db", "anchors.db", "ledger", "renewals", "predecessors", "evidence", "copies"],
  ...["witnesses.json", "logs.json", "witness-pace.json", "witness.name", "guards", "recorder-log.json"],
  ...["retired.txt", "restored.txt", "unconfirmed.json", "reopened.json"],
]);

/** The files that an operator writes, and can write again. */
const settingsNames = [settingsFileName, names.vaultConfig, names.portal, names.agency, names.notices];

/** A restored notary works without these, and loses no record. */
const sideNames = new Set([
  ...settingsNames,
  ...[names.securityLog, names.latency, names.guardReports, names.deviceReports, names.outbox, names.lastAudit],
  ...[names.adminToken, names.signInMethods, "witnesses.json", "logs.json"],
  ...["evidence", "copies", "witness-pace.json", "guards", "recorder-log.json"],
]);

export const isSettingsFile = (path: string): boolean => settingsNames.includes(path);

const topNameOf = (path: string): string => path.split("/")[0] ?? "";
const hasOwnName = (path: string): boolean => ownNames.has(topNameOf(path)) || /^witness(-[^./]+)?\.mark$/.test(path);

/** Whether a restore is of no use without this file. */
export const isEssentialFile = (path: string): boolean => hasOwnName(path) && !sideNames.has(topNameOf(path));

/** Whether the notary writes this file or folder, or its settings name it or something in it. @throws USAGE, USAGE_FILE */
export function isOwnFile(data: string, path: string): boolean {
  return hasOwnName(path) || listNamedPaths(data).some((named) => `${named}/`.startsWith(`${path}/`));
}

function listNamedPaths(data: string): string[] {
  const settings = loadSettings(data);
  const paths = [...settingsByName].flatMap(([name, { path }]) => {
    const texts = path === undefined ? [] : [settings?.readValue(name) ?? []].flat().map(String);
    return texts.map((text) => (path === "whole" ? text : text.slice(text.lastIndexOf("=") + 1)));
  });
  paths.push(...listSectionFiles(data).map(([, path]) => path));
  return paths.map((path) => relative(data, path).replaceAll(sep, "/"));
}

/** A service's choice of TLS: its own certificate, as PEM or .pfx, or Caddy in front of it. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { AttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { settingsByName } from "@attestry/platform/internal/settings-schema";
import { renderCaddyfile } from "../init/caddyfile.ts";
import { readTls, type TlsFiles } from "../serve/read-tls.ts";
import { quotePath } from "../terminal/output.ts";
import { createStep, type ServiceStep } from "./service-manager.ts";

export type SettingValues = Readonly<Record<string, unknown>>;

export interface TlsChoice extends Omit<TlsFiles, "clientCa"> {
  /** The public address, or true for that of the settings. */
  readonly caddy?: string | true;
}

interface FolderSettings {
  readonly dataDir: string;
  /** Undefined for a witness, and for a notary that was set up by options alone. */
  readonly settingsFile: SettingsFile | undefined;
  /** Its settings until now. */
  readonly currentValues: SettingValues;
}

export interface ChosenTls {
  /** The settings that change; undefined removes one. */
  readonly changedSettings: SettingValues;
  /** The same as options, where there is no settings file to hold them. */
  readonly args: readonly string[];
  readonly publicUrl: string | undefined;
  readonly steps: readonly ServiceStep[];
  readonly manualSteps: readonly string[];
}

const fileSettings = ["tlsCert", "tlsKey", "tlsPfx", "tlsPasswordFile"] as const;
const servesTls = (values: SettingValues): boolean => (values["tlsCert"] ?? values["tlsPfx"]) !== undefined;

/** Without a choice, the folder's settings stay. @throws USAGE, USAGE_FILE, MALFORMED_CERTIFICATE */
export function chooseTls(choice: TlsChoice, { dataDir, settingsFile, currentValues }: FolderSettings): ChosenTls {
  const files = Object.fromEntries(fileSettings.map((name) => [name, choice[name] && resolve(choice[name])]));
  const hasFiles = Object.values(files).some(Boolean);
  if (hasFiles && choice.caddy !== undefined)
    throw new AttestryError("USAGE", "Caddy gets its own certificate. Choose either --caddy or a certificate's files.");
  const publicUrl =
    typeof choice.caddy === "string" ? choice.caddy : (currentValues["publicUrl"] as string | undefined);
  let targetSettings: SettingValues | undefined;
  if (hasFiles) targetSettings = directTlsSettings(currentValues, publicUrl);
  else if (choice.caddy !== undefined) targetSettings = caddyProxySettings(currentValues, publicUrl);
  const differs = ([name, value]: [string, unknown]): boolean => currentValues[name] !== value;
  const changedEntries =
    targetSettings === undefined ? [] : Object.entries({ ...files, ...targetSettings }).filter(differs);
  const changedSettings = Object.fromEntries(changedEntries);
  const newValues = { ...currentValues, ...changedSettings };
  readTls(newValues);
  const steps: ServiceStep[] = [];
  if (settingsFile !== undefined && changedEntries.length > 0) {
    const lines = changedEntries.map(([name, value]) => `${name}: ${value ?? "(removed)"}\n`);
    const change = (): Promise<void> =>
      settingsFile.applyChanges(...changedEntries.map(([name, value]) => [[name], value] as const));
    steps.push(createStep(`Change ${settingsFile.path}`, change, lines.join("")));
  }
  const caddyfile = join(dataDir, "Caddyfile");
  if (choice.caddy !== undefined) {
    const text = renderCaddyfile(String(publicUrl), `http://127.0.0.1:${newValues["port"]}`);
    steps.push(createStep(`Write ${caddyfile}`, () => writeAtomically(caddyfile, text, { folderMode: 0o700 }), text));
  }
  const needsCaddy = choice.caddy !== undefined || (!servesTls(newValues) && existsSync(caddyfile));
  const flagOf = (name: string): string => settingsByName.get(name)?.flags.split(" ")[0] ?? name;
  const args = changedEntries.flatMap(([name, value]) =>
    settingsFile !== undefined || value === undefined ? [] : [flagOf(name), String(value)],
  );
  return { changedSettings, args, publicUrl, steps, manualSteps: needsCaddy ? [caddyAdvice(caddyfile)] : [] };
}

/** With its own certificate, it listens where its public address says. */
function directTlsSettings(values: SettingValues, address: string | undefined): SettingValues {
  if (servesTls(values)) return {};
  const url = URL.parse(address ?? "");
  if (url !== null && url.protocol !== "https:")
    throw new AttestryError("USAGE", `With a certificate, "publicUrl" must begin with https://, but it is ${address}.`);
  return {
    ...(values["host"] === "127.0.0.1" && url?.hostname !== "localhost" && { host: "0.0.0.0" }),
    ...(url !== null && { port: url.port || "443" }),
    ...(values["trustProxy"] === "127.0.0.1" && { trustProxy: undefined }),
  };
}

function caddyProxySettings(values: SettingValues, address: string | undefined): SettingValues {
  const url = URL.parse(address ?? "");
  if (url?.protocol !== "https:")
    throw new AttestryError("USAGE", "Caddy needs the public URL, such as --caddy https://notary.example.gov");
  const isNotary = "auditEvery" in values; // a witness has neither of the two settings below
  return {
    host: "127.0.0.1",
    ...(values["port"] === (url.port || "443") && { port: url.port === "8080" ? "8081" : "8080" }),
    ...(isNotary && { publicUrl: address, trustProxy: values["trustProxy"] ?? "127.0.0.1" }),
  };
}

function caddyAdvice(caddyfile: string): string {
  const instructions =
    process.platform === "win32"
      ? `caddy run --config ${quotePath(caddyfile)} (as a service: docs/reference/deployment.md#the-windows-service)`
      : `add ${caddyfile} to /etc/caddy/Caddyfile, then: systemctl reload caddy`;
  return `Put Caddy in front, with TCP ports 80 and 443 open: ${instructions}`;
}

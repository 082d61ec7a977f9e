/** A service sees none of the terminal's variables for S3 and Blob Storage. They become settings, or cause a warning. */
import { existsSync } from "node:fs";
import type { SettingsFile } from "@attestry/platform/internal/settings-file";
import { dataFolder, parseOption, readVaultConfig, writePrivateFile } from "@attestry/server/internal/set-up";
import { listBucketLocations, readBucketVariables } from "../backup/bucket-settings.ts";
import type { SettingValues } from "./choose-tls.ts";
import { createStep, createWarningStep, type ServiceStep } from "./service-manager.ts";

/**
 * @param isInstalled an installed service may have variables of its own, which new settings would override
 * @throws USAGE
 */
export function planStorageSteps(
  dataDir: string,
  settingsFile: SettingsFile | undefined,
  values: SettingValues,
  isInstalled: () => boolean,
): ServiceStep[] {
  const { settings, names, keyFile } = readBucketVariables(values, dataDir);
  const warnings = listWarnings(dataDir, { ...values, ...settings }).map(createWarningStep);
  if (names.length === 0) return warnings;
  if (settingsFile === undefined || isInstalled() || (keyFile !== undefined && existsSync(keyFile.path))) {
    const text = `The service does not see this terminal's ${names.join(", ")}. Unless it has such variables of its own, set ${Object.keys(settings).join(", ")} in settings.yaml (docs/reference/deployment.md#s3-backups).`;
    return [createWarningStep(text), ...warnings];
  }
  const entries = Object.entries(settings);
  for (const [name, value] of entries) parseOption(name, value);
  return [
    ...(keyFile === undefined
      ? []
      : [
          createStep(`Save the bucket's access key in ${keyFile.path}`, () =>
            writePrivateFile(keyFile.path, keyFile.content),
          ),
        ]),
    createStep(
      `Change ${settingsFile.path}`,
      () => settingsFile.applyChanges(...entries.map(([name, value]) => [[name], value] as const)),
      entries.map(([name, value]) => `${name}: ${value}\n`).join(""),
    ),
    createWarningStep(`The settings take the place of these variables: ${names.join(", ")}.`),
    ...warnings,
  ];
}

function listWarnings(dataDir: string, values: SettingValues): string[] {
  const { objects } = readVaultConfig(dataFolder(dataDir).vaultConfig);
  const missingSettings = [
    listBucketLocations(values).length > 0 &&
      !values["backupCredentialsFile"] &&
      "backupCredentialsFile in settings.yaml",
    objects?.kind === "s3" && !objects.credentialsFile && "credentialsFile for the stored files",
    objects?.kind === "s3" &&
      !objects.region &&
      (process.env["AWS_REGION"] || process.env["AWS_DEFAULT_REGION"]) &&
      "region for the stored files",
  ].filter(Boolean);
  const warnings = missingSettings.map(
    (setting) =>
      `The service sees neither this terminal's AWS variables nor your folder .aws. Unless it has variables of its own, set ${setting} (docs/reference/deployment.md#s3-credentials).`,
  );
  const usesBlobStorage = [values["backupTo"], values["backupKeys"]].some((location) =>
    /^https?:/i.test(String(location)),
  );
  if (usesBlobStorage && process.env["AZURE_STORAGE_CONNECTION_STRING"])
    warnings.push(
      "The service does not see this terminal's AZURE_STORAGE_CONNECTION_STRING. Give the service that variable, or let this machine's managed identity write to the container.",
    );
  return warnings;
}

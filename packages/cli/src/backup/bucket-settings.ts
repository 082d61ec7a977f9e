/** The settings of a backup's bucket: from a data folder, or from the variables of this terminal. */
import { resolve } from "node:path";
import type { BucketSettings } from "@attestry/server/backup";
import { loadFolderSettings } from "../settings/folder-settings.ts";

/** For each member, its setting and the variables that stand in for it. */
const members = [
  { member: "endpoint", setting: "backupEndpoint", variables: ["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"] },
  { member: "region", setting: "backupRegion", variables: ["AWS_REGION", "AWS_DEFAULT_REGION"] },
  { member: "credentialsFile", setting: "backupCredentialsFile", variables: [] },
  { member: "encryption", setting: "backupEncryption", variables: ["ATTESTRY_S3_ENCRYPTION"] },
  { member: "kmsKey", setting: "backupKmsKey", variables: ["ATTESTRY_S3_KMS_KEY"] },
] as const;

/** Where a data folder keeps an access key that it was given. */
export const keyFileName = "backup-s3.secret";

/** Settings by their names. */
export type BucketValues = {
  readonly [Name in (typeof members)[number]["setting"] | "backupTo" | "backupKeys"]?: unknown;
};

const bucketNameOf = (location: unknown): string | undefined => /^s3:\/\/([^/]*)/i.exec(String(location))?.[1];

/** The backup's locations that are on S3. */
export const listBucketLocations = ({ backupTo, backupKeys }: BucketValues): string[] =>
  [backupTo, backupKeys].filter((location) => bucketNameOf(location) !== undefined).map(String);

export function toBucketSettings(values: BucketValues): BucketSettings {
  return Object.fromEntries(members.map(({ member, setting }) => [member, values[setting]?.toString()]));
}

/**
 * The data folder's settings for locations that an option names. Undefined if one is in another bucket than the
 * notary's own backup, since it may then be on another server.
 * @throws USAGE, USAGE_FILE
 */
export async function loadBucketSettings(
  data: string,
  { location, keysLocation }: { readonly location: string; readonly keysLocation?: string | undefined },
): Promise<BucketSettings | undefined> {
  const buckets = listBucketLocations({ backupTo: location, backupKeys: keysLocation }).map(bucketNameOf);
  const file = buckets.length > 0 ? await loadFolderSettings(data) : undefined;
  const ownBuckets = ["backupTo", "backupKeys"].map((name) => bucketNameOf(file?.readValue(name)));
  if (file === undefined || !buckets.every((name) => ownBuckets.includes(name))) return undefined;
  return toBucketSettings(Object.fromEntries(members.map(({ setting }) => [setting, file.readValue(setting)])));
}

export interface BucketVariables {
  /** The settings that would take the variables' place. */
  readonly settings: Readonly<Record<string, string>>;
  /** The names of those variables. */
  readonly names: readonly string[];
  /** The credentials file that the settings name. */
  readonly keyFile?: { readonly path: string; readonly content: string };
}

/** What only this terminal's variables say about the bucket. A temporary key is left out, since it ends within hours. */
export function readBucketVariables(values: BucketValues, data: string): BucketVariables {
  const { env } = process;
  if (listBucketLocations(values).length === 0) return { settings: {}, names: [] };
  const found = members.flatMap(({ setting, variables }) => {
    const name = variables.find((variable) => env[variable]);
    return name === undefined || values[setting] !== undefined ? [] : { setting, name };
  });
  const settings = Object.fromEntries(found.map(({ setting, name }) => [setting, String(env[name])]));
  const names = found.map(({ name }) => name);
  const { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret, AWS_SESSION_TOKEN: token } = env;
  if (values.backupCredentialsFile !== undefined || !id || !secret || token) return { settings, names };
  const content = `[default]\naws_access_key_id = ${id.trim()}\naws_secret_access_key = ${secret.trim()}\n`;
  return {
    settings: { ...settings, backupCredentialsFile: keyFileName },
    names: [...names, "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"],
    keyFile: { path: resolve(data, keyFileName), content },
  };
}

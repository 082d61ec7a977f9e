/** The object store that `objects` in `vault.json` names. Its driver is loaded only if it is named there. */
import { resolve } from "node:path";
import { Type } from "typebox";
import type { Bucket } from "../s3/bucket.ts";
import { type AzureObjectsConfig, azureObjectsForms, openAzureObjects } from "./azure.ts";
import type { Forms } from "./config-check.ts";
import type { ObjectStore } from "./objects/object-store.ts";

export interface S3ObjectsConfig {
  readonly kind: "s3";
  /** `s3://BUCKET` or `s3://BUCKET/FOLDER` */
  readonly url: string;
  readonly region?: string;
  readonly endpoint?: string;
  /** Relative to the data folder. */
  readonly credentialsFile?: string;
}

export type ObjectsConfig = AzureObjectsConfig | S3ObjectsConfig;

const text = (description: string, pattern = ".") => Type.String({ pattern, maxLength: 1000, description });

/** The possible values of `objects`. */
export const objectsForms: Forms = [
  ...azureObjectsForms,
  Type.Object(
    {
      kind: Type.Literal("s3"),
      url: text("an address such as s3://BUCKET or s3://BUCKET/FOLDER", "^s3://[a-z0-9.-]{3,63}(/[^?#]*)?$"),
      region: Type.Optional(text("a name such as us-east-1", "^[A-Za-z0-9-]+$")),
      endpoint: Type.Optional(
        text("an address that begins with https://, without user, password or query", "^https?://[^/?#@]+(/[^?#]*)?$"),
      ),
      credentialsFile: Type.Optional(text("a text")),
    },
    { additionalProperties: false },
  ),
];

/** @param folder the data folder @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function openNamedStore(config: ObjectsConfig, folder: string): Promise<ObjectStore> {
  if (config.kind !== "s3") return openAzureObjects(config, folder);
  const { openS3Store } = await import("./objects/s3-store.ts");
  return openS3Store(await openNamedBucket(config, folder));
}

/** Opens the bucket without sending a request. @throws USAGE */
export async function openNamedBucket(config: S3ObjectsConfig, folder: string): Promise<Bucket> {
  const { openBucket } = await import("../s3/bucket.ts");
  // The endpoint comes only from `vault.json`: the one in the environment may be meant for backups.
  const env = { ...process.env, AWS_ENDPOINT_URL: undefined, AWS_ENDPOINT_URL_S3: undefined };
  return openBucket({
    ...config,
    env,
    credentialsFile: config.credentialsFile && resolve(folder, config.credentialsFile),
  });
}

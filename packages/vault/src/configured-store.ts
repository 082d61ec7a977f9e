/** The object store that `objects` in `vault.json` names. Its driver is loaded only if it is named there. */

import { resolve } from "node:path";
import type { Bucket } from "@attestry/platform/internal/s3-bucket";
import { type AzureObjectsConfig, openAzureObjects } from "./azure-drivers.ts";
import { guardSharedStore } from "./objects/guard-shared-store.ts";
import type { ObjectStore } from "./objects/object-store.ts";

export interface S3ObjectsConfig {
  readonly kind: "s3";
  /** `s3://BUCKET` or `s3://BUCKET/FOLDER` */
  readonly url: string;
  readonly region?: string;
  readonly endpoint?: string;
  /** Relative to the data folder. */
  readonly credentialsFile?: string;
  readonly encryption?: string;
  readonly kmsKey?: string;
}

export type ObjectsConfig = AzureObjectsConfig | S3ObjectsConfig;

export function describeObjectStore(config: ObjectsConfig): string {
  return config.kind === "s3" ? config.url : `the Azure container ${config.container}`;
}

/** @param folder the data folder @throws USAGE, USAGE_FILE, UNAVAILABLE_STORAGE */
export async function openConfiguredStore(config: ObjectsConfig, folder: string): Promise<ObjectStore> {
  if (config.kind !== "s3") return guardSharedStore(await openAzureObjects(config, folder), folder);
  const { openS3Store } = await import("./objects/s3-store.ts");
  return guardSharedStore(await openS3Store(await openConfiguredBucket(config, folder)), folder);
}

/** Opens the bucket without sending a request. @throws USAGE */
export async function openConfiguredBucket(config: S3ObjectsConfig, folder: string): Promise<Bucket> {
  const { openBucket } = await import("@attestry/platform/internal/s3-bucket");
  // Endpoint and encryption come only from `vault.json`: those in the environment may be meant for backups.
  const env = { ...process.env, AWS_ENDPOINT_URL: undefined, AWS_ENDPOINT_URL_S3: undefined };
  return openBucket({
    encryption: "",
    kmsKey: "",
    ...config,
    env,
    credentialsFile: config.credentialsFile && resolve(folder, config.credentialsFile),
  });
}

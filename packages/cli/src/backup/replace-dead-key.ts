/** A backup holds its bucket's access key, which may have been revoked since. The restored copy needs one that works. */
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { isAttestryError } from "@attestry/core";
import { writeAtomically } from "@attestry/files";
import type { RestoreOptions } from "@attestry/server/backup";
import { loadFolderSettings } from "../settings/folder-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { keyFileName, loadBucketSettings } from "./bucket-settings.ts";

/** A key that still works stays, since the restore's may be a person's, or may only read. */
export async function replaceDeadKey(options: RestoreOptions, output: Pick<Output, "note">): Promise<void> {
  const { data, bucket } = options;
  if (bucket?.credentialsFile === undefined) return;
  const { credentialsFile, endpoint } = (await loadBucketSettings(data, options)) ?? {};
  if (credentialsFile === undefined || endpoint !== bucket.endpoint) return;
  if ((await findReadProblem({ ...options, bucket: { ...bucket, credentialsFile } })) === undefined) return;
  const bucketProblem = await findReadProblem(options); // in an outage, the given key fails too
  if (bucketProblem !== undefined) {
    output.note(sanitize(`The bucket's key in the restored settings could not be tried, and stays. ${bucketProblem}`));
    return;
  }
  const path = resolve(data, keyFileName);
  await writeAtomically(path, await readFile(bucket.credentialsFile), { mode: 0o600, sync: "content-and-name" });
  await (await loadFolderSettings(data))?.applyChanges([["backupCredentialsFile"], keyFileName]);
  const text = `The restored settings had no working key for the bucket, so the one that you gave is now kept in ${path}. Backups need it to write there.`;
  output.note(sanitize(text));
}

async function findReadProblem(options: RestoreOptions): Promise<string | undefined> {
  const { readSnapshots } = await import("@attestry/server/backup");
  try {
    await readSnapshots(options).next();
    return undefined;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    return error.message;
  }
}

/**
 * The manifest inside a signed container. Anybody can sign a container again with a certificate in the agency's name,
 * so only a list that is in the log ties the set of files to the agency.
 */
import { existsSync } from "node:fs";
import { type AttestryError, encodeHex, manifestName, sha256 } from "@attestry/core";
import type { PackedFile } from "@attestry/core/internal/asic";
import { isRefusal } from "@attestry/core/internal/fallback";
import { encodeManifest, isCompanion, type ListedFile, manifestContentType } from "@attestry/core/manifest";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { type IdentityOptions, issuerKeyPath, loadIdentity } from "../settings/identity.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { connectIssuer } from "./connect-issuer.ts";
import { registerStatement } from "./register-statements.ts";
import { signDigest } from "./sign-file.ts";

export interface ContainerManifestOptions extends IdentityOptions {
  readonly server?: string;
  readonly data?: string;
}

/**
 * Adds a notarized manifest, unless the files have one. Packing needs no enrolled key: if the data folder has none that
 * can be used, the files stay as they are, with a warning.
 * @throws UNAVAILABLE_*; with `--key`, whatever keeps it from signing
 */
export async function withManifest(
  files: readonly PackedFile[],
  options: ContainerManifestOptions,
  output: Output,
): Promise<readonly PackedFile[]> {
  if (files.some(({ name }) => name === manifestName)) return files;
  const withWarning = (reason: string): readonly PackedFile[] => {
    const effect = "The container gets no manifest, so it cannot show who packed it, or that it is complete.";
    output.note(sanitize(`${effect} ${reason}`));
    return files;
  };
  if (options.key === undefined && !existsSync(issuerKeyPath(dataFolder(options.data))))
    return withWarning("Name an enrolled key with --key.");
  try {
    return [...(await notarizeManifest(files, options, output)), ...files];
  } catch (error) {
    if (options.key !== undefined || !isRefusal(error)) throw error;
    return withWarning((error as AttestryError).message);
  }
}

async function notarizeManifest(
  files: readonly PackedFile[],
  options: ContainerManifestOptions,
  output: Output,
): Promise<PackedFile[]> {
  const listedFiles = files
    .filter(({ name, bytes }) => !isCompanion(name, bytes))
    .map(({ name, bytes }): ListedFile => [name, encodeHex(sha256(bytes))]);
  const manifest = encodeManifest(listedFiles);
  const server = serverUrl(options.server);
  const dataDir = dataFolder(options.data);
  const connection = await connectIssuer({ server, data: dataDir }, {}, (notary) =>
    loadIdentity(options, { dataDir, server, notary }, output),
  );
  const statement = await signDigest(sha256(manifest), connection, { contentType: manifestContentType });
  const { proof } = await registerStatement(connection.identity, connection.notary, statement);
  return [
    { name: manifestName, bytes: manifest },
    { name: `${manifestName}.proof`, bytes: proof },
  ];
}

/** `attestry devices enroll`: creates a device's key, and enrolls it with a code. */
import { existsSync } from "node:fs";
import { AttestryError, encodeUtf8, type Signer } from "@attestry/core";
import { createDeviceClient } from "@attestry/core/client";
import { makeFolder } from "@attestry/files";
import type { ExitCode } from "../command.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { dataFolder, serverUrl } from "../settings/cli-settings.ts";
import { contactNotary } from "../settings/contact-notary.ts";
import { deviceServerPath, deviceTokenPath } from "../settings/device-token.ts";
import { issuerKeyPath } from "../settings/identity.ts";
import { importKeysModule } from "../settings/import-keys-module.ts";
import { readNewPassphrase, unlockWithPassphrase } from "../settings/passphrase.ts";
import { isVbsKey, openWindowsKey } from "../settings/vbs-key.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { saveOwnLog } from "./own-log.ts";

export interface EnrollOptions {
  readonly server?: string | undefined;
  readonly data?: string | undefined;
  readonly key?: string;
  readonly passphraseFile?: string;
}

export async function enrollDevice(options: EnrollOptions, code: string, output: Output): Promise<ExitCode> {
  const url = serverUrl(options.server);
  const data = dataFolder(options.data);
  if (options.key !== undefined && !isVbsKey(options.key))
    throw new AttestryError("USAGE", "--key takes vbs:NAME. Without it, the key is a file in the data folder.");
  const tokenPath = deviceTokenPath(data);
  if (existsSync(tokenPath)) {
    const message = `This device was enrolled before: ${tokenPath}. To enroll it again, remove that file and ${issuerKeyPath(data)}. See docs/reference/recordings-reference.md#enrollment.`;
    throw new AttestryError("CONFLICT_EXISTS", message, { data: { path: tokenPath } });
  }
  const { status } = await contactNotary(url, data);
  const { key = issuerKeyPath(data) } = options;
  const { publicKey } = await (options.key === undefined
    ? openKeyFile(key, options.passphraseFile)
    : openWindowsKey(key));
  makeFolder(data, 0o700);
  writeFileAtomic(deviceServerPath(data), encodeUtf8(`${url}\n`), { durable: true, mode: 0o600 });
  const { name, token } = await createDeviceClient({ url }).enrol(code, publicKey);
  writeFileAtomic(tokenPath, encodeUtf8(`${token}\n`), { durable: true, mode: 0o600 });
  saveOwnLog(data, url, status);
  output.printJson({ name, origin: status.origin, key, token: tokenPath });
  output.line(
    `${output.style("green", "✓")} This device is ${sanitize(name)} at ${sanitize(status.origin)}. Its key: ${key}`,
  );
  return 0;
}

async function openKeyFile(path: string, passphraseFile: string | undefined): Promise<Signer> {
  const { createFileSigner, createKeyFile } = await importKeysModule();
  if (!existsSync(path)) await createKeyFile(path, { passphrase: readNewPassphrase(passphraseFile) });
  return unlockWithPassphrase(passphraseFile, (passphrase) => createFileSigner(path, { passphrase }));
}

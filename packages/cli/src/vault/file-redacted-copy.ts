/** `attestry vault file-copy`: files a stored file as the redacted copy of another. */
import type { ExitCode } from "../command.ts";
import { checkText } from "../settings/cli-settings.ts";
import { resolveObjectRef } from "../settings/object-ref.ts";
import type { Output } from "../terminal/output.ts";
import { connectVault, type VaultOptions } from "./vault-options.ts";
import { printRecord } from "./vault-records.ts";

export interface FileCopyOptions extends VaultOptions {
  readonly of: string;
  readonly reason: string;
}

export async function fileRedactedCopy(options: FileCopyOptions, ref: string, output: Output): Promise<ExitCode> {
  const { reason, purpose } = options;
  checkText("--reason", reason);
  checkText("--purpose", purpose);
  const vault = connectVault(options);
  const [original, file] = await Promise.all([resolveObjectRef(options.of), resolveObjectRef(ref)]);
  printRecord(await vault.object(await vault.fileRedactedCopy(original, { file, reason, purpose })), output);
  output.note("Nothing has checked what the file hides. Open the copy in the portal, or it cannot be handed out.");
  return 0;
}

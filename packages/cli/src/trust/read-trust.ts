/** The trust files and policy files that options name. */
import { AttestryError, decodeTrustFile, parseTrustFile, type Trust } from "@attestry/core";
import type { Policy } from "@attestry/core/tlog";
import { parseOptionValue, readText } from "../settings/cli-settings.ts";

/**
 * @param label how messages name the file
 * @throws USAGE, USAGE_FILE
 */
export function readTrust(path: string, label: string = `--trust ${path}`): Trust {
  const text = parseOptionValue(label, () => readText(path, decodeTrustFile));
  if (/^[ \t]*quorum[ \t]/m.test(text))
    throw new AttestryError("USAGE", `${path} is a policy file, not a trust file. Name it with --policy.`);
  return parseOptionValue(label, () => parseTrustFile(text));
}

/** @throws USAGE, USAGE_FILE */
export async function readPolicy(path: string, option: string = "--policy"): Promise<Policy> {
  const { parsePolicy } = await import("@attestry/core/tlog");
  return parseOptionValue(`${option} ${path}`, () => parsePolicy(readText(path)));
}

/** Reads `--trust` and applies the witnesses of `--policy`; undefined if neither is given. @throws USAGE, USAGE_FILE */
export async function readTrustOptions(options: { trust?: string; policy?: string }): Promise<Trust | undefined> {
  const trust = options.trust === undefined ? undefined : readTrust(options.trust);
  if (options.policy === undefined) return trust;
  if (trust === undefined) {
    const message =
      "--policy requires --trust, since a policy lacks the key of a log's receipts. Ask the agency for its trust file, or create one: attestry trust new";
    throw new AttestryError("USAGE", message);
  }
  const [policy, { withPolicy }] = await Promise.all([readPolicy(options.policy), import("@attestry/core/tlog")]);
  return parseOptionValue(`--policy ${options.policy}`, () => withPolicy(trust, policy));
}

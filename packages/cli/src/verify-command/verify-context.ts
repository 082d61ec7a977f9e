/** What a run of `attestry verify` trusts, and which servers and ledger nodes it asks. */
import { createVerifyCache } from "@attestry/core";
import { reachNotary, reachNotaryForMany } from "@attestry/core/client/judge";
import { dataFolder, nodeUrl, parseWholeNumber } from "../settings/cli-settings.ts";
import { loadPinStore } from "../settings/pin-store.ts";
import type { Output } from "../terminal/output.ts";
import { readTrustOptions } from "../trust/read-trust.ts";
import { type ChosenNotary, chooseNotaries, withConnections } from "../verify/choose-notary.ts";
import { createFailFastFetch } from "../verify/fail-fast-fetch.ts";
import type { VerifyContext } from "../verify/judge-exhibit.ts";
import { isOneFile, type VerifyOptions } from "./verify-options.ts";

export async function createVerifyContext(
  paths: readonly string[],
  options: VerifyOptions,
  output: Output,
): Promise<VerifyContext> {
  const pins = loadPinStore(dataFolder(options.data));
  const trust = await readTrustOptions(options);
  const cache = isOneFile(paths) ? undefined : createVerifyCache();
  if (options.offline) return { pins, trust, cache, isOffline: true };

  const urls = options.ledger?.map(nodeUrl);
  const ledgers = urls && (await import("@attestry/ledger/evm-node")).openLedgerNodes(urls);

  const notaries = await connectNotaries(options, trust, isOneFile(paths) ? reachNotary : reachNotaryForMany, output);
  if (notaries.length === 1) notaries[0]?.reach(); // connects while the first file is hashed

  return { pins, trust, cache, ledgers, notaries };
}

async function connectNotaries(
  options: VerifyOptions,
  trust: VerifyContext["trust"],
  reach: typeof reachNotary,
  output: Output,
): Promise<ChosenNotary[]> {
  const timeoutSeconds = parseWholeNumber(options.timeout, "--timeout", 1, 3600);
  const hasCredentials = (options.key ?? options.tokenFile) !== undefined;
  const { server, isFolderServer, publicUrl } = options;
  const own = isFolderServer && server !== undefined ? { url: server, publicUrl } : undefined;
  const choices = chooseNotaries({ server: own ? undefined : server, trust, own, hasCredentials });

  const headers = hasCredentials
    ? await (await import("../register/party-session.ts")).createViewerHeaders(options, output)
    : {};

  return withConnections(choices, (url) => {
    const failFastFetch = createFailFastFetch(() => {
      if (!process.stderr.isTTY || output.json) return;
      process.stderr.write("\r\x1b[2K"); // clears the progress line
      output.note(`Waiting up to ${timeoutSeconds} s for the server at ${url} …`);
    });
    return reach({ url, timeout: timeoutSeconds * 1000, fetch: failFastFetch, viewer: async () => headers });
  });
}

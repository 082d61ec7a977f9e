/**
 * Chooses the notaries that a verifier asks: the one that the user named, or else those that the trust file names, or
 * else this machine's own. An address in a paper is never asked, since the paper's sender chose it.
 */
import type { Trust } from "@attestry/core";
import type { ConnectResult } from "@attestry/core/client/judge";
import type { AskedNotary } from "@attestry/core/internal/report";
import { serverUrl } from "../settings/cli-settings.ts";

export interface NotaryChoice extends AskedNotary {
  /** The logs for which the trust file names this notary. */
  readonly origins: readonly string[];
  /** Why the trust file gave no address, with the cure. It is shown if this notary is not the trust file's. */
  readonly advice?: string | undefined;
}

export interface ChosenNotary extends NotaryChoice {
  /** Connects at the first call. */
  reach(): Promise<ConnectResult>;
}

export interface NotaryChoiceOptions {
  /** The address that the user gave as an option. */
  readonly server: string | undefined;
  readonly trust: Trust | undefined;
  /** The notary of the data folder: its address from this machine, and its public one. */
  readonly own?: { readonly url: string; readonly publicUrl: string | undefined } | undefined;
  /** Whether a token or a signed pass will be sent along. */
  readonly hasCredentials?: boolean;
}

/** Gives at least one. @throws USAGE */
export function chooseNotaries({ server, trust, own, hasCredentials }: NotaryChoiceOptions): NotaryChoice[] {
  if (server || process.env["ATTESTRY_SERVER"]) return [{ url: serverUrl(server), source: "named", origins: [] }];
  const addresses = trust?.addresses ?? [];
  const ownUrl = serverUrl(own?.url);
  if (addresses.length === 0 || hasCredentials)
    return [{ url: ownUrl, source: "default", origins: [], advice: trust && describeRemedy(addresses[0]?.url) }];
  return [...Map.groupBy(addresses, ({ url }) => url)].map(([url, logs]): NotaryChoice => {
    const origins = logs.map(({ origin }) => origin);
    // An office often cannot reach its own public address from inside.
    const isOwn = own?.publicUrl !== undefined && serverUrl(own.publicUrl) === url;
    return isOwn ? { url: ownUrl, source: "default", origins } : { url, source: "trust_file", origins };
  });
}

function describeRemedy(trustFileUrl: string | undefined): string {
  return trustFileUrl === undefined
    ? "The trust file names no server, so this machine was asked. Get the agency's current trust file, or name its server with --server."
    : `A key or a token goes only to a server that you name, so this machine was asked. To ask the server in the trust file, add --server ${trustFileUrl}`;
}

/** @param connect is called at most once for each notary */
export function withConnections(
  choices: readonly NotaryChoice[],
  connect: (url: string) => Promise<ConnectResult>,
): ChosenNotary[] {
  return choices.map((choice) => {
    let connection: Promise<ConnectResult> | undefined;
    return { ...choice, reach: () => (connection ??= connect(choice.url)) };
  });
}

/** `attestry trust update`: replaces a verifier's trust file with the one that the agency has announced. */
import { realpathSync } from "node:fs";
import { AttestryError, decodeTrustFile, encodeUtf8, type Trust } from "@attestry/core";
import {
  compareTrust,
  fetchPublishedTrust,
  parsePublishedTrust,
  updateTrustFile,
} from "@attestry/core/internal/published-trust";
import type { ExitCode } from "../command.ts";
import { saveCopy, writeFileAtomic } from "../files/write-file.ts";
import { readBytes, serverUrl } from "../settings/cli-settings.ts";
import { type Output, sanitize } from "../terminal/output.ts";
import { formatDifferences, hasProof } from "./outdated-trust.ts";
import { readTrust } from "./read-trust.ts";

export interface UpdateOptions {
  readonly fingerprint: string;
  readonly from?: string;
  readonly server?: string;
  /** Set if `server` was not named, but comes from the data folder. */
  readonly isFolderServer?: boolean;
}

export async function replaceTrustFile(file: string, options: UpdateOptions, output: Output): Promise<ExitCode> {
  const trust = readTrust(file, file);
  if (hasProof(file)) {
    const message = `${file} has a proof beside it, as in a court package, and would then count as altered. Copy it to another folder, and update that copy.`;
    throw new AttestryError("CONFLICT_EXISTS", message);
  }
  const ownText = decodeTrustFile(readBytes(file));
  const published =
    options.from === undefined
      ? await fetchPublishedTrust({ url: chooseAddress(trust, options) })
      : parsePublishedTrust(readBytes(options.from));
  const { text, keptRules } = updateTrustFile(ownText, published, options.fingerprint);
  const differences = compareTrust(trust, published.trust);
  const previous = text === ownText ? undefined : saveCopy(file);
  if (previous !== undefined) writeFileAtomic(realpathSync(file), encodeUtf8(text), { durable: true });
  output.printJson({ file, fingerprint: published.fingerprint, differences, keptRules, previous });
  const lines = [
    previous === undefined
      ? `${file} is up to date.`
      : `${file} is now the announced file. The earlier one is ${previous}.`,
    ...formatDifferences(differences),
    ...(keptRules.length === 0
      ? []
      : [`It keeps your own rules (${keptRules.join(", ")}), so its own fingerprint is different.`]),
  ];
  for (const line of lines) output.line(sanitize(line));
  return 0;
}

function chooseAddress({ addresses = [] }: Trust, { server, isFolderServer }: UpdateOptions): string {
  if ((server && !isFolderServer) || process.env["ATTESTRY_SERVER"]) return serverUrl(server);
  const [url, ...others] = new Set(addresses.map((address) => address.url));
  if (url !== undefined && others.length === 0) return url;
  if (url === undefined && server) return serverUrl(server);
  throw new AttestryError("USAGE", "The trust file does not name one server. Name the agency's server with --server.");
}

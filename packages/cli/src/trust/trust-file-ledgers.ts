/** The ledgers that `--ledger-file` adds to a new trust file, and those that the file leaves out. */

import { AttestryError, ledgerFacts, parseTrustedLedger } from "@attestry/core";
import type { AnchorTargetSummary, TrustSources } from "@attestry/core/client";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import type { TrustJson } from "@attestry/core/internal/trust-draft";
import { parseOptionValue, readText } from "../settings/cli-settings.ts";

const hintByReason: Readonly<Record<TrustSources["omissions"][number]["reason"], string>> = {
  "own-chain": "The server runs that chain alone.",
  "block-hash-only": "Its blocks cannot be checked offline. A verifier asks a node: attestry verify --ledger URL",
  unavailable: "It cannot be read now. Run this again before you publish the file.",
  "not-described": "Add it with --ledger-file (docs/reference/commands.md#attestry-trust-new).",
};

/** A sentence for each ledger and authority that will not count, unless the file has an entry for it anyway. */
export function describeOmissions(
  omissions: TrustSources["omissions"],
  targets: readonly Pick<AnchorTargetSummary, "kind" | "name" | "about">[],
  file: { readonly ledgers: readonly TrustJson[]; readonly timeStampRoots: readonly string[] },
): string[] {
  return omissions.flatMap(({ name, reason }) => {
    const { kind, about = {} } = targets.find((target) => target.name === name) ?? {};
    if (kind === "authority")
      return file.timeStampRoots.length > 0
        ? []
        : `Time stamps of ${name} are not trusted. Add its root with --time-stamp-root.`;
    if (file.ledgers.some((entry) => isSameLedger(entry, about))) return [];
    return `Anchors on the ledger "${name}" are not trusted. ${hintByReason[reason]}`;
  });
}

/** Ignores case: addresses are written with and without a checksum. */
function isSameLedger(entry: TrustJson, details: AnchorTargetSummary["about"]): boolean {
  return Object.entries(ledgerFacts(parseTrustedLedger(entry, "ledger"))).every(
    ([member, value]) => `${value}`.toLowerCase() === `${details[member]}`.toLowerCase(),
  );
}

/** Reads a file that holds one ledger entry, or a list of entries. @throws USAGE, USAGE_FILE */
export function readLedgerEntries(path: string): TrustJson[] {
  const json = tryParseJson(readText(path), v.unknown());
  if (json === undefined)
    throw new AttestryError(
      "USAGE",
      `--ledger-file ${path} is not JSON. It should contain an entry of a trust file's "ledgers".`,
    );
  const entries = [json].flat();
  for (const [index, entry] of entries.entries())
    parseOptionValue(`--ledger-file ${path}`, () => parseTrustedLedger(entry, `ledgers[${index}]`));
  return entries as TrustJson[];
}

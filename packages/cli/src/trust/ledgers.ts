/** The member `ledgers` of a new trust file. */
import { AttestryError } from "@attestry/core";
import type { AnchorTargetSummary, NotaryStatus } from "@attestry/core/client";
import { readText } from "../settings/settings.ts";

type Entry = Readonly<Record<string, unknown>>;

/**
 * The entries in the earlier trust file and in the files, and those of the notary's other ledgers as far as it shows them.
 * @param leftOut receives a sentence for each ledger whose anchors will not count
 */
export function ledgersOf(status: NotaryStatus, files: readonly string[], earlier: Entry, leftOut: string[]): Entry[] {
  const entries = [...((earlier["ledgers"] ?? []) as Entry[]), ...files.flatMap(readEntries)];
  for (const place of status.anchoring?.places ?? []) {
    if (place.kind !== "ledger" || entries.some((entry) => isOf(entry, place))) continue;
    const { name, about } = place;
    const { channel, chaincode, configuration } = about;
    if (configuration !== undefined)
      entries.push({ kind: "fabric", name, channel, chaincode, configurations: [configuration] });
    else leftOut.push(`The anchors on ${name} do not count. Add the ledger with --ledger-file (docs/trust.md).`);
  }
  return entries;
}

function isOf(entry: Entry, { about }: AnchorTargetSummary): boolean {
  const has = (member: string): boolean =>
    member in about && `${entry[member]}`.toLowerCase() === `${about[member]}`.toLowerCase();
  return (has("chainId") && has("contract")) || has("channel") || (entry["kind"] === "corda" && "notary" in about);
}

/** One entry or a list; their members are checked with the whole trust file. */
function readEntries(path: string): Entry[] {
  const text = readText(path);
  try {
    return [JSON.parse(text)].flat().map((entry: Entry) => ({ ...entry }));
  } catch (cause) {
    throw new AttestryError(
      "USAGE",
      `--ledger-file ${path} is not JSON. It holds an entry of a trust file's "ledgers".`,
      { cause },
    );
  }
}

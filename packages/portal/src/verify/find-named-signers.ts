/**
 * For a visitor without a trust file: the outside signatures on a proof, checked with the keys in the trust file that the
 * notary itself serves. Whose keys those are is only the office's word, so nothing here changes a verdict.
 */
import {
  encodeHex,
  parseProofFile,
  parseTrustFile,
  type Report,
  receiptRoot,
  type Trust,
  verify,
} from "@attestry/core";
import { reachNotary } from "@attestry/core/client/judge";
import type { NamedSigner, NamedSigners, NamedSignersInput } from "./verify-messages.ts";

/** @throws if the notary or its trust file cannot be read */
export async function findNamedSigners({ notary, proof, language }: NamedSignersInput): Promise<NamedSigners> {
  const published = parseTrustFile(await (await fetch(`${notary}/trust.json`)).text());
  const { witnesses, ledgers, timeStampRoots, runBy = [] } = published;
  const nobody: Trust = {
    ...published,
    witnesses: [],
    quorum: 0,
    witnessGroup: undefined,
    ledgers: [],
    timeStampRoots: [],
  };
  const check = async (others: readonly unknown[], trust: Partial<Trust>): Promise<Report | undefined> =>
    others.length === 0 ? undefined : verify({ proof, trust: { ...nobody, ...trust } });
  // Each witness counts as an organization of its own here, so that the report names each one that has cosigned.
  const eachWitness = witnesses.map(({ name }) => ({ organization: name, signers: [name] }));
  const [cosigned, anchored] = await Promise.all([
    check(witnesses, { witnesses, quorum: 1, runBy: eachWitness }),
    check([...ledgers, ...timeStampRoots], { ledgers, timeStampRoots, runBy }),
  ]);
  const signers: NamedSigner[] = [];
  if (cosigned?.confirmedBy !== undefined) {
    const connection = await reachNotary({ url: notary });
    if ("error" in connection) throw connection.error;
    for (const { organizations: names, since } of cosigned.confirmedBy)
      for (const name of names) {
        const url = connection.status.witnesses?.find((witness) => witness.name === name)?.url;
        const organization = runBy.find((other) => other.signers.includes(name))?.organization;
        const link = createWitnessLink(url, cosigned, { notary, proof, language });
        signers.push({ kind: "witness", name: organization ?? name, since, link, isOwn: organization === undefined });
      }
  }
  for (const { organizations, since, isTimeOnly, isOfRecord } of anchored?.confirmedBy ?? []) {
    const ledgerKind = isOfRecord ? "record" : "ledger";
    signers.push(
      ...organizations.map((name): NamedSigner => ({ kind: isTimeOnly ? "authority" : ledgerKind, name, since })),
    );
  }
  const firstTime = Math.min(...signers.filter(({ kind }) => kind !== "record").map(({ since }) => since));
  const lateConfirmation = [cosigned, anchored]
    .map((report) => report?.lateConfirmation)
    .find((late) => late?.confirmedAt === firstTime);
  return { signers, lateConfirmation };
}

/** The witness's page for this entry (docs/reference/witnesses.md). The witness's server learns only the log's name. */
function createWitnessLink(
  witnessUrl: string | undefined,
  { entry }: Report,
  { notary, proof, language }: NamedSignersInput,
): string | undefined {
  const url = URL.parse(`${witnessUrl?.replace(/\/+$/, "")}/`);
  const receipt = parseProofFile(proof).receipts.find(
    ({ claims, size }) => claims.iss === entry?.origin && size === entry?.treeSize,
  );
  if (url === null || !/^https?:$/.test(url.protocol) || entry === undefined || receipt === undefined) return undefined;
  const root = encodeHex(receiptRoot(receipt, entry.leafHash));
  url.search = String(new URLSearchParams({ log: entry.origin, lang: language }));
  url.hash = String(new URLSearchParams({ size: String(entry.treeSize), root, entry: String(entry.index), notary }));
  return url.href;
}

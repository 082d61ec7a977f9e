/** For tests: a transaction that a real Corda network notarised, and who signed it. */
import { type BatchStep, type TornTransaction, tearOff } from "../src/anchor/corda/index.ts";
import { type CordaLedger, type CordaParty, encodeBase64 } from "../src/index.ts";
import notarised from "./corda-notarised.json" with { type: "json" };

export interface NotarisedSample {
  readonly transaction: TornTransaction;
  readonly checkpoint: { readonly origin: string; readonly size: number; readonly rootHash: Uint8Array };
  readonly id: string;
  readonly ledger: CordaLedger;
  /** The same network, as an entry of a trust file. */
  readonly trusted: object;
}

const hex = (text: string): Uint8Array => Uint8Array.fromHex(text);

export function notarisedSample(): NotarisedSample {
  const { notary, members, expect, transaction } = notarised;
  const parties: CordaParty[] = [notary, ...members].map((key, at) => ({
    name: `O=${["Notary", "County", "Court"][at]}, L=Albany, C=US`,
    key: hex(key),
  }));
  const [service, ...others] = parties as [CordaParty, ...CordaParty[]];
  const about = { kind: "corda", name: "Albany", contract: "gov.attestry.corda.Anchors$Rules" } as const;
  const written = parties.map(({ name, key }) => ({ name, key: encodeBase64(key) }));
  return {
    id: expect.id,
    checkpoint: { origin: expect.origin, size: expect.size, rootHash: hex(expect.root) },
    ledger: { ...about, notary: service, members: others, quorum: 2, basis: "the test" },
    trusted: { ...about, notary: written[0], members: written.slice(1) },
    transaction: tearOff({
      privacySalt: hex(transaction.privacySalt),
      groups: transaction.groups.map(({ index, components }) => ({ index, components: components.map(hex) })),
      signatures: transaction.signatures.map(({ by, batch, signature, signed }) => ({
        key: hex(by),
        signature: hex(signature),
        signed: hex(signed),
        path: batch?.map((step: string): BatchStep => ({ isLeft: step.startsWith("L"), sibling: hex(step.slice(1)) })),
      })),
    }),
  };
}

/** Which of a notary's ledgers a new trust file reports as left out. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import type { NotaryStatus } from "@attestry/core/client";
import { type TrustJson, trustSourcesFromStatus } from "@attestry/core/internal/trust-draft";
import { temporaryHome } from "../../test-kit/program.ts";
import { describeOmissions, readLedgerEntries } from "./trust-file-ledgers.ts";

const contract = `0x${"ab".repeat(20)}`;
const configuration = `0x${"cd".repeat(32)}`;
const evm = { kind: "evm", name: "counties", chainId: 7, contract };
const corda = { kind: "corda", name: "banks", notary: { name: "O=Notary, L=Boise, C=US", key: "MAA=" } };
const places = [
  { kind: "ledger", name: "chain 7", about: { chainId: 7, contract: contract.replace("ab", "AB") } },
  { kind: "ledger", name: "records", about: { channel: "records", chaincode: "anchors", configuration } },
  { kind: "ledger", name: "Corda", about: { notary: corda.notary.name } },
  { kind: "authority", name: "tsa.example", about: { url: "https://tsa.example" } },
] as const;
const sources = trustSourcesFromStatus({ anchoring: { places } } as unknown as NotaryStatus);

function leftOut(ledgers: readonly TrustJson[], timeStampRoots = ["a root"]): string[] {
  return describeOmissions(sources.omissions, places, { ledgers, timeStampRoots }).map(
    (line) => /^(?:Anchors on the ledger "|Time stamps of )(.*?)"? are not trusted/.exec(line)?.[1] ?? line,
  );
}

test("of a mirror, a Fabric channel is taken from the status, and the rest is reported as left out", () => {
  const channel = { kind: "fabric", name: "records", channel: "records", chaincode: "anchors" };
  assert.deepEqual(sources.ledgers, [{ ...channel, configurations: [configuration] }]);
  assert.deepEqual(leftOut([], []), ["chain 7", "Corda", "tsa.example"]);
});

test("a ledger that the file lists anyway is not reported", () => {
  assert.deepEqual(leftOut([evm, corda]), []);
});

test("an entry for another contract or Corda notary does not count as the notary's ledger", () => {
  const others = [
    { ...evm, contract: `0x${"ef".repeat(20)}` },
    { ...corda, notary: { ...corda.notary, name: "O=Other, L=Reno, C=US" } },
  ];
  assert.deepEqual(leftOut(others), ["chain 7", "Corda"]);
});

test("an error in a ledger file names the file and the member", (t) => {
  const path = join(temporaryHome(t), "ledger.json");
  writeFileSync(path, JSON.stringify([evm, { ...evm, chainId: 0 }]));
  assert.throws(() => readLedgerEntries(path), {
    code: "USAGE",
    message: /^--ledger-file .*ledger\.json: .*ledgers\[1\]\.chainId/,
  });
});

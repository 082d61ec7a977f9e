import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeProofFile, parseProofFile, withTreeEvidence } from "@attestry/core";
import type { AnchorStore } from "@attestry/ledger";
import { pino } from "pino";
import { randomDigest, startTestServer } from "../../../../server/test-kit/notary.ts";
import { createStoredAnchors } from "./stored-anchors.ts";

test("with many ledgers, a proof still has room for the receipts of the cosigned head and the entry's own", async (t) => {
  const sizes = Array.from({ length: 20 }, (_, at) => String(at + 3));
  const list = async (ledger: string) => [{ ledger, size: Number(ledger), rootHash: randomDigest() }];
  const store = { list } as unknown as AnchorStore;
  const anchors = createStoredAnchors({
    store,
    origin: "log.example/a",
    listLedgerNames: () => sizes,
    logger: pino({ level: "silent" }),
  });
  const heads = await anchors.findAnchoredHeads(0);
  assert.equal(heads[0]?.size, 3);

  const server = await startTestServer(t);
  await server.batch([await server.issuer.statement()]);
  const { statement, evidence, receipts } = parseProofFile(await server.notary.proofFile(0));
  const receipt = withTreeEvidence(receipts[0] ?? assert.fail(), {});
  const proof = encodeProofFile({ statement, evidence, receipts: [receipt, receipt, ...heads.map(() => receipt)] });
  assert.equal(parseProofFile(proof).receipts.length, 16);
});

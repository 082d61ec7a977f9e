/** Anchors on Fabric and Corda, checked in the browser. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeProofFile, parseCheckpoint, parseNote, parseProofFile, withTreeEvidence } from "@attestry/core";
import { encodeFabricAnchor } from "../../../../core/src/anchor/fabric/index.ts";
import { cordaAnchor, cordaLog } from "../../../../core/test-kit/corda-stand-in.ts";
import { testFabric } from "../../../../core/test-kit/fabric.ts";
import { now } from "../../../../server/test-kit/notary.ts";
import { openPage, screenshot, startPortal } from "../../../test-kit/browser.ts";
import { register, testFile } from "../../../test-kit/records.ts";

test("anchors on Fabric and Corda count once a trust file names their ledgers, and the page says who vouches", async (t) => {
  const server = await startPortal(t, { origin: cordaLog.origin });
  const page = await openPage(t, server.url);
  if (page === undefined) return;
  let record = await register(server);
  while (record.index + 1 < cordaLog.size) record = await register(server);
  const { receipts, ...parts } = parseProofFile(record.proof.buffer);
  const checkpoint = parseCheckpoint(parseNote(receipts[0]?.evidence.checkpoint ?? new Uint8Array()).text);
  const [fabric, corda] = [await testFabric(), cordaAnchor(checkpoint.rootHash, now())];
  const anchors = [encodeFabricAnchor(await fabric.anchor(checkpoint, now())), corda.anchor];
  const anchored = encodeProofFile({ ...parts, receipts: receipts.map((one) => withTreeEvidence(one, { anchors })) });

  const drop = page.locator(":is(.verify, .next) > .file-drop input");
  await drop.setInputFiles([record.file, testFile(record.proof.name, anchored)] as never);
  await page.locator(".details > summary").click();
  const lines = page.locator(".facts dd", { hasText: /^Anchor/ });
  await lines.first().waitFor();
  assert.deepEqual(await lines.allInnerTexts(), [
    "Anchor on the channel records, block 7: not confirmed, as no trust file vouches for it",
    "Anchor on Corda, notary O=notary, L=Attestry, C=ZZ: not confirmed, as no trust file vouches for it",
  ]);
  await screenshot(page, "verify-ledgers-unnamed");

  const { origin, verifierKeys, receiptKeyUri } = server.notary;
  const { basis: _, configurations = [], ...channel } = fabric.trusted;
  const ledgers = [
    { ...channel, configurations: configurations.map((hash) => `0x${hash.toHex()}`) },
    { ...corda.trusted, name: "the courts' network" },
  ];
  const trust = { logs: [{ origin, verifierKeys, receiptKeys: [receiptKeyUri] }], ledgers };
  await page
    .locator(".trust input")
    .setInputFiles(testFile("agency.json", Buffer.from(JSON.stringify(trust))) as never);
  await page.locator(".verdict[data-outcome=verified]", { hasText: "Time confirmed by the co" }).waitFor();
  await page.locator(".details").evaluate((details: HTMLDetailsElement) => {
    details.open = true;
  });
  await lines.first().waitFor();
  const [onFabric = "", onCorda = ""] = await lines.allInnerTexts();
  assert.match(onFabric, /^Anchored on the county's channel, block 7, .*\d{4}/);
  assert.match(onCorda, /^Anchored on the courts' network, signed by its notary and members, .*\d{4}/);
  await screenshot(page, "verify-ledgers");
});

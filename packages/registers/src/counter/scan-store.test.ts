// The counter's scans in the vault and in memory. A stand-in for the thread counts how often a scan is read.
import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createScanError } from "../../../notary/src/pdf/scan/scan-error.ts";
import { openCounter } from "../../test-kit/open-counter.ts";
import type { ReadContext } from "../store/state/register-context.ts";
import type { PdfWorker } from "./pdf-worker.ts";
import { createScanMemory } from "./scan-memory.ts";
import { createScanStore } from "./scan-store.ts";

const hashOf = (text: string): string => encodeHex(sha256(encodeUtf8(text)));

test("scans", async (t) => {
  const { access, vault, notary } = await openCounter(t);
  const context = { issuer: access.notaryIssuer, loadSecrets: async () => ({ messageIdOf: hashOf }) };
  const read = t.mock.fn(async (_: string, file: Uint8Array) => ({ pdf: Uint8Array.from(file), pages: 1 }));
  const press = { run: read } as unknown as PdfWorker;
  const memory = createScanMemory(vault, { subscribe() {}, isShared: false });
  const restart = (own = press) => createScanStore(context as unknown as ReadContext, vault, own, memory);
  const scans = restart();

  async function store(text: string) {
    const index = notary.status.head.size;
    const { id, ...scan } = await scans.store("deeds", encodeUtf8(text), "Cleo");
    const { statement } = await access.notaryIssuer.notaryState.log.readEntry(index);
    return { id, scan, statement, object: encodeHex(statement.digest) };
  }
  const custodyOf = async (object: string): Promise<string[]> =>
    (await vault.readCustodyEvents(object)).map(({ event }) => `${event.who} ${event.action}`);

  await t.test("an erased scan is not served, though it is in another notary's memory", async () => {
    const { id, scan, object } = await store("erased");
    const unaware = createScanMemory({ onErased() {} }, { subscribe() {}, isShared: false });
    const scans = createScanStore(context as unknown as ReadContext, vault, press, unaware);
    assert.deepEqual(await scans.load("deeds", id, "Cleo", press), scan);
    await vault.erasePaper(object, "Order 7", { who: "Custodian", purpose: "a court's order" });
    await assert.rejects(scans.load("deeds", id, "Cleo", press), { code: "POLICY_ERASED" });
  });

  await t.test("a scan is not served in another register, though it is in memory", async () => {
    const { id } = await store("of the deeds");
    await assert.rejects(scans.load("births", id, "Cleo", press), { code: "NOT_FOUND" });
  });

  await t.test("a file that cannot be read leaves nothing in the log", async () => {
    const { size } = notary.status.head;
    const refusing: PdfWorker = { ...press, run: () => Promise.reject(createScanError("damaged")) };
    await assert.rejects(restart(refusing).store("deeds", encodeUtf8("torn"), "Cleo"), { code: "MALFORMED_REQUEST" });
    assert.equal(notary.status.head.size, size);
  });

  await t.test("the log shows neither a scan's hash nor its id", async () => {
    const { id, scan, statement, object } = await store("secret");
    assert.doesNotMatch([statement.subject, object, scan.saltedHash].join(), new RegExp(`${id}|${hashOf("secret")}`));
  });

  await t.test("after a restart a scan is the same, and its reader is in the custody record once", async () => {
    const [{ id, scan, object }, restarted] = [await store("kept"), restart()];
    for (const _ of [1, 2]) assert.deepEqual(await restarted.load("deeds", id, "Ben", press), scan);
    assert.deepEqual(await custodyOf(object), ["Cleo stored", "Ben read"]);
  });

  await t.test("a scan is read again on the caller's thread, so that the public does not hold up clerks", async () => {
    const { id, scan } = await store("for the public");
    const busy: PdfWorker = { ...press, run: () => assert.fail("the clerks' thread is used") };
    assert.deepEqual(await restart(busy).load("deeds", id, "anybody", press), scan);
  });

  await t.test("only the last three scans stay in memory", async () => {
    const stored = await Array.fromAsync(["1", "2", "3", "4"], store);
    const reads: number[] = [];
    read.mock.resetCalls();
    for (const { id } of stored.reverse()) {
      await scans.load("deeds", id, "Cleo", press);
      reads.push(read.mock.callCount());
    }
    assert.deepEqual(reads, [0, 0, 0, 1]);
  });
});

/** What the notary's trust file says of its ledgers, as their members change. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { AttestryError, encodeHex, encodeUtf8, parseTrustFile, sha256 } from "@attestry/core";
import { createAccessClient, createNotaryClient } from "@attestry/core/client";
import { waitFor } from "@attestry/core/internal/every";
import { listSigners } from "@attestry/core/internal/trust-signers";
import type { Ledger } from "@attestry/ledger";
import { issue } from "../../../../core/test-kit/certificates.ts";
import type { LedgerConfig, LedgerMember } from "../../../../notary/src/notary/anchoring/ledger-config.ts";
import { readTrustSources } from "../../../../notary/src/notary/anchoring/trust-sources.ts";
import { startTestServer } from "../../../test-kit/notary.ts";

const address = (n: number): string => `0x${`a${n}`.repeat(20)}`;
const entryOf = (numbers: readonly number[], chainId = 7) => ({
  kind: "evm",
  name: "counties",
  chainId,
  contract: address(0),
  validators: numbers.map(address),
});
const unreachable = (): Promise<never> => Promise.reject(new AttestryError("UNAVAILABLE_LEDGER"));
const ledger: Ledger = {
  name: "counties",
  submitAnchor: unreachable,
  readAnchor: unreachable,
  collectProof: unreachable,
  health: unreachable,
};
const schedule = { name: "counties", kind: "ledger", everyMs: 60_000, everyEntries: 1000 } as const;

/** A notary on a ledger whose entry is `chain.entry`; without one, the ledger cannot be read. */
async function startOnChain(t: TestContext) {
  const chain: { entry?: ReturnType<typeof entryOf> } = { entry: entryOf([1, 2]) };
  const readTrustEntries = async () => [chain.entry ?? (await unreachable())];
  const anchoring = [{ ...schedule, open: async () => ({ ledger, about: {}, readTrustEntries }) }];
  const { url, token } = await startTestServer(t, { anchoring, registers: [] });
  const [admin, notary] = [createAccessClient({ url, token }), createNotaryClient({ url })];
  assert.ok(await waitFor(async () => (await notary.trustSources()).ledgers.length > 0, 10_000, 10));
  const publish = async () =>
    admin.markTrustPublished(encodeHex(sha256(encodeUtf8((await admin.checklist()).trustFile))), "https://a.example");
  const readCode = async () => (await admin.checklist()).items.find(({ check }) => check === "trust-file")?.code;
  return { url, chain, admin, notary, publish, readCode };
}

test("the checklist notices a new member, and the next file keeps the validators of the published ones", async (t) => {
  const { chain, admin, notary, publish, readCode } = await startOnChain(t);
  await publish();
  assert.equal(await readCode(), "trust-published");
  chain.entry = entryOf([1, 3]);
  assert.equal(await readCode(), "trust-outdated");
  await publish();
  assert.equal(await readCode(), "trust-published");
  chain.entry = entryOf([1, 4]);
  assert.deepEqual(
    (await notary.trustSources()).ledgers,
    [
      [1, 2],
      [1, 3],
      [1, 4],
    ].map((set) => entryOf(set)),
  );
  const signers = listSigners(parseTrustFile((await admin.checklist()).trustFile));
  assert.deepEqual(
    signers.map(({ id }) => id),
    [1, 2, 3, 4].map(address),
  );
  chain.entry = entryOf([5], 8);
  assert.deepEqual((await notary.trustSources()).ledgers, [chain.entry], "a ledger that was given up is not kept");
});

test("a file that lacks a ledger only for now is neither called outdated nor marked as published", async (t) => {
  const { chain, admin, publish, readCode } = await startOnChain(t);
  await publish();
  delete chain.entry;
  assert.equal(await readCode(), "not-checked");
  assert.deepEqual((await admin.checklist()).trustOmissions, [{ name: "counties", reason: "unavailable" }]);
  await assert.rejects(publish(), { code: "UNAVAILABLE_LEDGER" });
});

const configured = (config: Partial<LedgerConfig>, entries: readonly ReturnType<typeof entryOf>[]) => ({
  config: { ...schedule, open: unreachable, ...config },
  openLedger: { ledger, about: {}, readTrustEntries: async () => entries },
});

test("only members whose keys are elsewhere, and whom the administrator names, are other organizations", async () => {
  const members: LedgerMember[] = ["county", "twin", "court", "police"].map((name, n) => ({
    name,
    signers: [address(n + 1)],
    isOwn: n < 2,
  }));
  const runBy = new Map([
    ["twin", "Twin County"],
    [address(1), "Somebody"],
    ["court", "Superior Court"],
    ["own.example", "KENT COUNTY"],
    [address(9).replaceAll("a", "A"), "State"],
  ]);
  const network = configured({ readMembers: async () => members }, [entryOf([1, 2, 3, 4])]);
  assert.deepEqual((await readTrustSources([network], { runBy, agencyName: "Kent County" })).runBy, [
    { organization: "Superior Court", signers: [address(3)] },
    { organization: "police", signers: [address(4)] },
    { organization: "State", signers: [address(9)] },
  ]);
});

test("whoever runs an authority's root also runs the certificates below it in the file of roots", async () => {
  const root = await issue({ subject: "CN=Root", ca: {} });
  const middle = await issue({ subject: "CN=Middle", by: root, ca: {} });
  const stamps = await issue({ subject: "CN=Stamps", by: middle });
  const customer = await issue({ subject: "CN=Customer", by: root });
  const otherRoot = await issue({ subject: "CN=Other root", ca: {} });
  const roots = [stamps, middle, root, customer, otherRoot].map(({ der }) => der);
  const runBy = new Map([
    ["CN=Root", "State Archives"],
    ["CN=Customer", "Kent County"],
  ]);
  const authority = configured({ kind: "authority", roots }, []);
  const sources = await readTrustSources([authority], { runBy, agencyName: "Kent County" });
  assert.deepEqual(sources.runBy, [{ organization: "State Archives", signers: ["CN=Root", "CN=Middle", "CN=Stamps"] }]);
});

test("an authority's roots are listed, and each ledger that is left out has its reason", async () => {
  const root = await issue({ subject: "CN=Root", ca: {} });
  const ledgers = [
    configured({ isLocal: true }, [entryOf([1])]),
    configured({}, []),
    { ...configured({}, []), openLedger: undefined },
    { ...configured({ kind: "authority", roots: [root.der] }, []), openLedger: undefined },
  ];
  const sources = await readTrustSources(ledgers, {});
  assert.deepEqual(
    sources.omissions.map(({ reason }) => reason),
    ["own-chain", "block-hash-only", "unavailable"],
  );
  assert.deepEqual([sources.ledgers, sources.timeStampRoots.length], [[], 1]);
});

test("the fixed address serves the current file to anybody, and never one that lacks a ledger", async (t) => {
  const { url, chain, admin, readCode } = await startOnChain(t);
  const readServed = async (): Promise<string> => (await fetch(`${url}/trust.json`)).text();
  const first = await readServed();
  assert.equal(first, (await admin.checklist()).trustFile);
  const { items } = await admin.markTrustPublished(encodeHex(sha256(encodeUtf8(first))));
  assert.equal(items.find(({ check }) => check === "trust-file")?.about, `${url}/trust.json`);
  assert.equal(await readCode(), "trust-published");

  chain.entry = entryOf([1, 3]);
  const signers = listSigners(parseTrustFile(await readServed()));
  assert.deepEqual(
    signers.map(({ id }) => id),
    [1, 2, 3].map(address),
  );
  assert.equal(await readCode(), "trust-outdated");

  delete chain.entry;
  assert.equal((await fetch(`${url}/trust.json`)).status, 503);
});

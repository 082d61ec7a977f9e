/** Tests making a trust file from a notary, and exchanging files in C2SP formats with witnesses and other tools. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { rootCertificates } from "node:tls";
import {
  createNoteSigner,
  emptyRoot,
  encodeAddCheckpoint,
  encodeCheckpoint,
  signatureType,
  signNote,
} from "@attestry/core";
import { testSigner, testWitness } from "../../../core/test-kit/log.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { readStatus } from "../../test-kit/anchors.ts";
import { serve } from "../../test-kit/http.ts";
import { firstLine, type Json, run, runJson, start, startNotary, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const write = (name: string, text: string): void => writeFileSync(join(home, name), text);
const attestry = async (line: string, ...more: string[]): Promise<Json> =>
  (await runJson([...line.split(" "), ...more], { home })).values[0];
write("deed", "a deed");
await attestry("notarize deed", ...notaryArgs);

test("a new trust file has what its options name, verifies the notary's proofs, and is not overwritten", async () => {
  write("root.pem", rootCertificates[0] ?? "");
  write("ledger.json", JSON.stringify({ kind: "evm", name: "counties", chainId: 7, contract: `0x${"ab".repeat(20)}` }));
  const options =
    "--issuers --issuer-root root.pem --time-stamp-root root.pem --revoker court --ledger-file ledger.json --quorum 0";
  const { leftOut, ...made } = await attestry(`trust new --out all.json ${options}`, ...notaryArgs);
  assert.deepEqual(
    [made.issuerRoots.length, made.timeStampRoots.length, made.ledgers.length, made.revokers, leftOut],
    [1, 1, 1, ["court"], []],
  );
  assert.equal(made.fingerprint, hash("sha256", readFileSync(join(home, "all.json"))));
  assert.equal((await attestry("trust new --out all.json", ...notaryArgs)).error.code, "CONFLICT_EXISTS");
  assert.deepEqual(await attestry("trust show all.json"), made);
  const { verdict, vouchedBy } = await attestry("verify deed --offline --trust all.json");
  assert.deepEqual([verdict, vouchedBy.signer], ["verified", "trust_file"]);
  write("ledger.json", '{"kind":"evm"}');
  assert.match(
    (await attestry("trust new --out bad.json --ledger-file ledger.json", ...notaryArgs)).error.message,
    /chainId/,
  );
  assert.equal(existsSync(join(home, "bad.json")), false);
});

test("--from copies earlier logs, theft dates and settings not overridden; stolen keys are not exported", async () => {
  const { verifierKeys, receiptKey } = await readStatus(notary.url);
  const logs = [
    { origin: "predecessor", verifierKeys, receiptKeys: [receiptKey], stolenSince: "2020-01-01T00:00:00.000Z" },
  ];
  write(
    "earlier.json",
    JSON.stringify({ logs, revokers: ["court"], witnesses: [testWitness("w", 1).verifierKey.text] }),
  );
  const made = await attestry("trust new --from earlier.json --out next.json --revoker archive", ...notaryArgs);
  assert.match(made.logs.join("\n"), /^predecessor .*stolen since 2020.*\nattestry.*stolen since 2020.*$/);
  assert.deepEqual([made.revokers, made.quorum], [["archive"], ["w"]]);
  assert.match((await run(["trust", "export", "next.json"], { home })).stderr, /only stolen keys/);
});

test("a list of logs sets up the witness, a policy sets up the notary, and a proof is exported as text", async (t) => {
  await attestry("trust new", ...notaryArgs);
  const list = await run("trust export trust.json --format log-list --contact it --per-day 24".split(" "), { home });
  assert.equal(list.stdout, `logs/v0\n\nvkey ${notary.verifierKeys[0]}\nqpd 24\ncontact it\n`);
  const other = createNoteSigner("other", testSigner("EdDSA"), signatureType.ed25519);
  const listed = (origin: string, vkey = other.verifierKey.text): string =>
    `vkey ${vkey}\norigin ${origin}\nqpd 1\ncontact x\n`;
  write("list", list.stdout + listed("the other tree") + listed(notary.origin) + listed("rsa", "rsa+00000000+Ag=="));
  const witness = start("witness --data w --port 0 --log-list list --json".split(" "), { home });
  t.after(() => void witness.kill("SIGKILL"));
  const { url, verifierKeys, origins } = JSON.parse(await firstLine(witness));
  assert.deepEqual(origins, [notary.origin, "the other tree"]);
  for (const [origin, status] of [
    ["the other tree", 200],
    [notary.origin, 403],
  ] as const) {
    const checkpoint = await signNote(encodeCheckpoint({ origin, size: 0, rootHash: emptyRoot, extensions: [] }), [
      other,
    ]);
    const body = encodeAddCheckpoint({ oldSize: 0, path: [], checkpoint }) as BodyInit;
    assert.equal((await fetch(`${url}/add-checkpoint`, { method: "POST", body })).status, status);
  }

  // Two keys at one address satisfy this policy, so the quorum must count keys, not addresses that answer.
  const absent = `witness absent ${testWitness("absent", 1).verifierKey.text} ${await serve(t, () => new Response("", { status: 503 }))}`;
  const witnesses = `witness old ${verifierKeys[0]} ${url}\nwitness new ${verifierKeys[1]} ${url}\n${absent}\n`;
  write("policy", `${witnesses}group spare any new absent\ngroup both all old spare\nquorum both\n`);
  write("strict", `${witnesses}quorum absent\n`);
  await notary.stop();
  const again = await startNotary(t, home, ["--no-ledger", "--witness-policy", "policy"]);
  const there = ["--server", again.url, "--data", again.data];
  await eventually(
    () => readStatus(again.url),
    (status: Json) => status.witnesses[0].lastSize > 0,
  );
  await attestry("trust new --force --policy policy", ...there);
  assert.match((await attestry("trust new --out default.json", ...there)).quorum[0], /^all of \(witness.*, absent\)$/);
  write("exported", (await run(["trust", "export", "trust.json"], { home })).stdout);

  await attestry("proof export deed --entry leaf");
  rmSync(join(home, "deed.proof"));
  const check = "proof check deed.tlog-proof --policy exported";
  assert.match((await attestry(check)).error.message, /cosigned by nobody; the policy requires all of/);
  assert.equal((await attestry("proof refresh deed", ...there)).changed, true);
  assert.equal((await attestry(`${check} --entry leaf`)).witnesses.length, 1);
  assert.equal((await attestry(`${check} --entry deed`)).error.code, "VERIFY_INCLUSION");
  assert.equal((await attestry("proof export deed --out deed")).error.code, "CONFLICT_EXISTS");
  const verified = await attestry("verify deed --offline --trust trust.json");
  assert.deepEqual([verified.verdict, verified.vouchedBy.time], ["verified", "witnesses"]);
  assert.equal((await attestry("verify deed --offline --trust trust.json --policy strict")).verdict, "incomplete");
});

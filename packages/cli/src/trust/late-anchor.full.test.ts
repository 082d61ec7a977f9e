/** A proof that was handed out before its anchor existed, and the trust file of a notary with a chain of its own. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { rootCertificates } from "node:tls";
import { openDeadEnd } from "../../../ledger/test-kit/dead-end.ts";
import { covered, readStatus } from "../../test-kit/anchors.ts";
import { type Json, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("online, a proof shows the anchor that came later, unless that would spoil it", async (t) => {
  const home = temporaryHome(t);
  const write = (name: string, text: string): void => writeFileSync(join(home, name), text);
  const first = await startNotary(t, home, ["--no-ledger"]);
  mkdirSync(join(home, "deeds"));
  for (const name of ["deeds/a", "deeds/b"]) write(name, name);
  await run(["notarize", "deeds", "--server", first.url, "--data", first.data], { home });
  await first.stop();
  write("root.pem", rootCertificates[0] ?? "");
  const authority = ["--tsa", `http://${await openDeadEnd()}=root.pem`, "--run-by", "CN=Root, C=US = Stamps Inc."];
  const notary = await startNotary(t, home, authority);
  const { chainId, contract, url } = (await covered(notary.url, (await readStatus(notary.url)).treeSize)).about;
  const server = ["--server", notary.url, "--data", notary.data];
  const attestry = async (line: string): Promise<Json[]> =>
    (await runJson([...line.split(" "), ...server], { home })).values;
  const anchorOf = (report: Json): Json => report.checks.find(({ name }: Json) => name === "anchors");

  const [made] = await attestry("trust new");
  assert.deepEqual([made.ledgers, made.timeStampRoots.length], [[], 1]);
  assert.deepEqual(made.leftOut, ['Anchors on the ledger "local" are not trusted. The server runs that chain alone.']);
  assert.equal(made.runBy.at(-1), "CN=Root, C=US: Stamps Inc., but no signer in this file has that name");
  assert.equal((await attestry("trust new --from trust.json --out again.json"))[0].fingerprint, made.fingerprint);

  const [shown] = await attestry("verify deeds/a --trust trust.json");
  assert.deepEqual([shown.verdict, shown.hasNewAnchor, anchorOf(shown).status], ["verified", true, "unknown"]);
  const [asked] = await attestry(`verify deeds/a --trust trust.json --ledger ${url}`);
  assert.deepEqual([anchorOf(asked).status, asked.notAfter.independent, asked.warnings], ["pass", false, []]);
  const { stdout } = await run(["verify", "deeds/a", "--ledger", url, ...server], { home });
  assert.match(stdout, /Nothing shows that anyone but the agency confirms it\..*attestry proof refresh/s);

  const { logs } = JSON.parse(readFileSync(join(home, "trust.json"), "utf8"));
  const pin = (hash: string): void =>
    write(
      "pinned.json",
      JSON.stringify({ logs, ledgers: [{ kind: "evm", name: "ours", chainId, contract, blockHashes: [hash] }] }),
    );
  pin(anchorOf(shown).facts.blockHash);
  const reports = (await attestry("verify deeds --trust pinned.json")).filter(({ checks }) => checks);
  assert.deepEqual(
    reports.map((report) => anchorOf(report)?.status),
    ["pass", "pass"],
  );
  pin(`0x${"00".repeat(32)}`);
  const [unspoiled] = await attestry("verify deeds/a --trust pinned.json");
  assert.deepEqual(
    [unspoiled.verdict, unspoiled.hasNewAnchor, anchorOf(unspoiled)],
    ["verified", undefined, undefined],
  );
});

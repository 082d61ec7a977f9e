import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { leafHash, sha256 } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { localLedger, openNotary, startWitness } from "@attestry/server";
import { waitUntil } from "../../../platform/test-kit/postgres/until.ts";
import { startCopy } from "../../../server/test-kit/backup.ts";
import { createIssuer, postJson } from "../../../server/test-kit/notary.ts";
import { run, runJson, temporaryHome } from "../../test-kit/program.ts";
import { readProof } from "../files/read-proof.ts";

test("after a restore from a backup that lacks the newest entries", async (t) => {
  const home = temporaryHome(t);
  const data = join(home, "old");
  const first = await openNotary({ data });
  const { signer, statement } = createIssuer();
  await first.close();
  const witness = await startWitness({ data: join(home, "witness"), logs: first.verifierKeys, port: 0 });
  await using witnessing = new AsyncDisposableStack();
  witnessing.defer(witness.close);
  const witnesses = [{ url: witness.url, verifierKeys: witness.witness.verifierKeys.map(({ text }) => text) }];
  const chainOf = (folder: string) => [localLedger({ folder: join(folder, "ledger"), everyMs: 100 })];
  let old = await startCopy(t, { data, witnesses, anchoring: chainOf(data) });
  await old.notary.issuers.addKey(signer.publicKey, "the clerk");
  mkdirSync(join(home, "scans"));
  async function notarize(name: string): Promise<void> {
    const { notary } = old;
    await notary.register([await statement({ issuer: "the clerk", subject: name, digest: sha256(Buffer.from(name)) })]);
    const { size } = notary.status.head;
    await waitUntil(() => notary.status.witnesses[0]?.lastSize === size);
    await waitUntil(() => notary.status.anchoring.places[0]?.newestFinal?.size === size);
    writeFileSync(join(home, "scans", name), name);
    writeFileSync(join(home, "scans", `${name}.proof`), await notary.proofFile(size - 1));
  }
  await notarize("kept");
  // Restart, so that `notary.mark` and the next administrative action both record that there is an anchor and a
  // cosignature.
  await old.close();
  old = await startCopy(t, { data, witnesses, anchoring: chainOf(data) });
  await fetch(`${old.url}/v1/tokens`, postJson({ name: "reader", roles: ["reader"] }, old.token));
  assert.equal((await run(["backup", "--data", data, "--to", "backup"], { home })).code, 0);
  await notarize("lost");
  const restore = (...more: string[]) => runJson(["restore", "--from", "backup", ...more], { home });

  await t.test("a ledger reveals the loss, and the older copy registers nothing", async (t) => {
    const { url, contract } = old.notary.status.anchoring.places[0]?.about ?? {};
    const { values } = await restore("--data", "stale", "--ledger", String(url), "--contract", String(contract));
    assert.deepEqual([values[0].missing, values[0].registers], [{ from: 2, to: 2 }, false]);
    await assert.rejects((await startCopy(t, { data: join(home, "stale") })).notary.checkReady(), /lacks the log's/);
  });

  await t.test("an unreachable witness does not count as confirming the copy", async () => {
    const { code, values } = await restore("--data", "open", "--witness", `${witness.url}/nowhere`);
    assert.deepEqual([code, values[0].registers], [3, false]);
  });

  await t.test(
    "a successor names its predecessor, accepts lost entries again, and answers for old proofs",
    async (t) => {
      const sources = ["--witness", `${witnesses[0]?.verifierKeys[0]}=${witness.url}`, "--proofs", "scans"];
      const { code, values, stdout } = await restore("--data", "new", "--successor", "log.example/2", ...sources);
      assert.equal(code, 0, stdout);
      assert.deepEqual(values[0].seenBy[1], { who: `the witness at ${witness.url}`, treeSize: 3, isHeld: false });
      assert.deepEqual(values[0].lostProofs, [{ path: "scans/lost.proof", index: 2, subject: "lost" }]);
      const { url, notary } = await startCopy(t, { data: join(home, "new"), anchoring: chainOf(join(home, "new")) });
      const { after } = (await notary.entry(2)).statement;
      assert.deepEqual([after?.origin, after?.size], [first.origin, 3]);

      const reopen = async (...more: string[]) =>
        (await run(["reopen", "--server", url, "--data", "new", ...more], { home })).stdout;
      assert.match(await reopen(), /Tokens.* reader\n.*Issuers.* the clerk\n.*shielded names.*--confirm access/s);
      assert.match(await reopen("--last-number", "land=No. 7"), /land: .* continues with 8\.\n.*births: .* skips to/s);
      assert.match(await reopen("--confirm", "access"), /^Repeat what was done.*--confirm all/s);
      assert.match(await reopen("--confirm", "all"), /The server is open/);
      const again = await run(["resubmit", "scans", "--server", url], { home });
      assert.match(again.stdout, /lost.proof: entry 9\n.*1 registered again, 1 there already, 0 refused/);
      const proof = readProof(join(home, "scans/lost"));
      const relation = { kind: "revokes", target: leafHash(proof.statement.entry), reason: "a mistake" } as const;
      await createNotaryClient({ url }).register([await statement({ issuer: "the clerk", relation })]);
      const files = ["scans/kept", "scans/lost", values[0].successor.announcement];
      const verified = await runJson(["verify", ...files, "--server", url], { home });
      assert.deepEqual(
        verified.values.map(({ verdict }) => verdict),
        ["verified", "revoked", "verified"],
      );
      await waitUntil(() => notary.status.anchoring.places[0]?.newestFinal !== undefined);

      // A user who has pinned only the successor's keys.
      const newcomer = ["--server", url, "--data", "newcomer"];
      await run(["verify", values[0].successor.announcement, ...newcomer], { home });
      assert.equal((await run(["proof", "refresh", "scans", ...newcomer], { home })).code, 0);
      for (const name of ["scans/kept", "scans/lost"]) {
        const { receipts } = readProof(join(home, name));
        assert.equal(receipts[0]?.claims.iss, "log.example/2");
        assert.ok(receipts.some(({ claims, evidence }) => claims.iss === first.origin && evidence.anchors?.length));
      }
    },
  );
  await old.close();
});

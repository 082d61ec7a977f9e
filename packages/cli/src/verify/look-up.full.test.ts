/** The verdict on a file without a proof, when several issuers have registered its content. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { describe, test } from "node:test";
import type { Relation } from "@attestry/core";
import { type Entered, enrol } from "../../test-kit/issuers.ts";
import { type Json, run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const clerk = await enrol(notary, "https://clerk.example.gov");
const mallory = await enrol(notary, "https://mallory.example.com");

/** Verifies a file with that content and no proof, in a folder of its own. */
async function verify(content: string): Promise<Json> {
  const folder = join(home, content);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "deed.txt"), content);
  const { code, values, stderr } = await runJson(["verify", "deed.txt", ...notaryArgs], { home: folder });
  assert.equal(values.length, 1, stderr);
  return { code, ...values[0] };
}

function about({ leaf }: Entered, kind: Relation["kind"]): { readonly relation: Relation } {
  return { relation: { kind, target: leaf, reason: "forged" } };
}

describe("looking up a file without its proof", () => {
  test("content revoked by its first issuer stays revoked if others register it; a warning names them", async () => {
    const deed = await clerk.enter("masked");
    await mallory.enter("masked", { subject: "before the revocation" });
    await clerk.enter("masked", about(deed, "revokes"));
    assert.equal((await verify("masked")).verdict, "revoked");
    await mallory.enter("masked", { subject: "mine" });
    const { code, verdict, statement, warnings } = await verify("masked");
    assert.deepEqual([code, verdict, statement.issuer], [1, "revoked", clerk.name]);
    assert.equal(warnings.length, 1);
    assert.match(warnings[0], /also registered by https:\/\/mallory\.example\.com/);
    const { stderr } = await run(["verify", "deed.txt", ...notaryArgs], { home: join(home, "masked") });
    assert.match(stderr, /^WARNING: the same content was also registered/m);
  });

  test("the issuer's later entry is used: a replacement, or one after a revocation", async () => {
    const first = await clerk.enter("superseded");
    const second = await clerk.enter("superseded", { ...about(first, "supersedes"), subject: "corrected" });
    const better = await verify("superseded");
    assert.deepEqual([better.verdict, better.entry.index, better.warnings], ["verified", second.index, []]);
    await clerk.enter("superseded", about(second, "revokes"));
    assert.equal((await verify("superseded")).verdict, "superseded");
    const again = await clerk.enter("superseded", { subject: "again" });
    assert.equal((await verify("superseded")).entry.index, again.index);
  });

  test("a file that was registered twice and revoked once is verified, with a warning that says so", async () => {
    await clerk.enter("twice");
    const again = await clerk.enter("twice", { subject: "again" });
    await clerk.enter("twice", about(again, "revokes"));
    const { code, verdict, warnings } = await verify("twice");
    assert.deepEqual([code, verdict, warnings.length], [0, "verified", 1]);
    assert.match(
      warnings[0],
      /registered this content again, as entry \d+, and that is revoked: forged\. Ask the issuer/,
    );
  });

  test("a flood of others' entries does not hide the first", async () => {
    const deed = await clerk.enter("flooded");
    for (let at = 0; at < 17; at++) await mallory.enter("flooded", { subject: `spam ${at}` });
    const { verdict, entry, warnings } = await verify("flooded");
    assert.deepEqual([verdict, entry.index, warnings], ["verified", deed.index, []]);
  });

  test("an invalid proof from the notary gives no verdict on the file", async (t) => {
    await clerk.enter("damaged");
    const server = createServer(async ({ url = "" }, response) => {
      const answer = await fetch(notary.url + url);
      const body = Buffer.from(await answer.arrayBuffer());
      if (url.endsWith("/proof")) body.writeUInt8((body.at(-1) ?? 0) ^ 1, body.length - 1);
      response.writeHead(answer.status, { "content-type": String(answer.headers.get("content-type")) }).end(body);
    }).listen(0, "127.0.0.1");
    t.after(() => server.close());
    await once(server, "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const folder = join(home, "damaged");
    mkdirSync(folder);
    writeFileSync(join(folder, "deed.txt"), "damaged");
    const { code, values } = await runJson(["verify", "deed.txt", "--server", url], { home: folder });
    assert.deepEqual([code, values[0].verdict], [3, "incomplete"]);
    assert.match(values[0].summary, /its copy of the proof is not valid: .* This says nothing about the file\.$/);
  });
});

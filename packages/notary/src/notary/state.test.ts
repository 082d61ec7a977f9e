import assert from "node:assert/strict";
import { copyFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { type TestContext, test } from "node:test";
import { concatBytes, decodeHex, encodeHex, encodeUtf8, parseStatement, sha256 } from "@attestry/core";
import type { StatedFact } from "@attestry/core/map";
import { createIssuer, temporaryFolder } from "../../../server/test-kit/notary.ts";
import { createNotaryState, padFacts } from "../log/map/notary-state.ts";
import { createNotary } from "./create-notary.ts";

const subject = "record 17";
const contentType = "application/vnd.attestry.test";
const valueFor = (n: number | string) => sha256(encodeUtf8(`value ${n}`));
const secret = valueFor("secret");

async function open(t: TestContext, data = temporaryFolder(t), issuer = createIssuer()) {
  const notary = await createNotary({ data });
  t.after(() => notary.close());
  await notary.issuers.addKey(issuer.signer.publicKey);
  const own = createNotaryState(notary.state, [issuer.signer.publicKey], issuer.signer.publicKey);
  const facts = own.factStore(secret);
  // The map must hold whatever is in the log, and earlier versions admitted events from any key.
  const submit = async (bytes: Uint8Array) =>
    ((await notary.register([bytes], { isSignedHere: true })).outcomes[0] as { index: number }).index;
  const state = async (stated: StatedFact[]) => submit(await issuer.statement({ subject, contentType, facts: stated }));
  const read = async (name: string) => (await facts.read([name]))[0]!;
  const set = async (name: string, n: number | string) => state([facts.nextVersion(await read(name), valueFor(n))]);
  return { data, notary, issuer, own, facts, submit, state, read, set };
}

test("a fact has its newest value, and only for the key that stated it", async (t) => {
  const { notary, facts, read, set, submit } = await open(t);
  assert.deepEqual(await read("owner"), { name: "owner", version: 0, value: undefined, index: undefined });
  for (let version = 1; version <= 9; version++) {
    const index = await set("owner", version);
    assert.deepEqual(await read("owner"), { name: "owner", version, value: valueFor(version), index });
  }
  const other = createIssuer();
  await notary.issuers.addKey(other.signer.publicKey);
  await submit(
    await other.statement({ contentType, facts: [facts.nextVersion(await read("owner"), valueFor("thief"))] }),
  );
  assert.deepEqual((await read("owner")).value, valueFor(9));
});

test("an event that was decided on an outdated fact does not count at all", async (t) => {
  const { own, facts, read, set, state } = await open(t);
  const late = padFacts(
    [facts.nextVersion(await read("owner"), valueFor(1)), facts.nextVersion(await read("price"), valueFor(1))],
    8,
  );
  assert.equal(late.length, 8);
  assert.equal(await own.compareFacts(late), "none");
  const first = await set("owner", 2);
  await state(late);
  assert.equal(await own.compareFacts(late), "others");
  assert.deepEqual([(await read("owner")).value, (await read("price")).value], [valueFor(2), undefined]);
  assert.deepEqual(await own.listEventIndexes(contentType, subject), [first]);
});

test("an old event does not become the newest when resubmitted with its other valid ECDSA signature", async (t) => {
  const { own, issuer, submit, state } = await open(t);
  const old = await issuer.statement({ subject, contentType });
  const indexes = [await submit(old), await state([])];
  const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
  const s = BigInt(`0x${encodeHex(parseStatement(old).signature.subarray(32))}`);
  const twin = concatBytes(old.subarray(0, -32), decodeHex((order - s).toString(16).padStart(64, "0")));
  assert.equal(await submit(twin), 2);
  assert.deepEqual(await own.listEventIndexes(contentType, subject), indexes);
});

test("whatever happens to the map's file, the answer is that of the log", async (t) => {
  const first = await open(t);
  const { data, issuer } = first;
  const [path, older] = [join(data, "map.db"), join(temporaryFolder(t), "older.db")];
  await first.set("owner", 0);
  await first.notary.close();
  copyFileSync(path, older);
  const edit = (sql: string) => {
    using database = new DatabaseSync(path);
    database.exec(sql);
  };
  const damages = {
    nothing: () => {},
    "an older copy": () => copyFileSync(older, path),
    "no file": () => rmSync(path),
    "no database": () => writeFileSync(path, "x".repeat(9000)),
    "deleted buckets": () => edit("DELETE FROM bucket"),
    "emptied buckets": () => edit("UPDATE bucket SET leaves = x''"),
    "deleted checksums": () => edit("DELETE FROM hashes"),
    "an older copy that claims to be new": () => {
      using database = new DatabaseSync(path);
      database.exec(`ATTACH '${older}' AS older; DELETE FROM bucket; DELETE FROM hashes;
        INSERT INTO bucket SELECT * FROM older.bucket; INSERT INTO hashes SELECT * FROM older.hashes`);
    },
  };
  for (const [name, damage] of Object.entries(damages)) {
    const before = await open(t, data, issuer);
    await before.set("owner", name);
    await before.notary.close();
    damage();
    const after = await open(t, data, issuer);
    assert.deepEqual((await after.read("owner")).value, valueFor(name), name);
    await after.notary.close();
  }
});

test("a map is not built from an entry that was changed in the database", async (t) => {
  const { data, issuer, notary, set } = await open(t);
  for (const n of [1, 2, 3]) await set("owner", n);
  await notary.close();
  rmSync(join(data, "map.db"));
  {
    using database = new DatabaseSync(join(data, "log.db"), { timeout: 10_000 });
    const table = database.prepare("SELECT name FROM pragma_table_info('entry')").all();
    const [index, bytes] = table.map(({ name }) => `"${name}"`);
    database.exec(`UPDATE entry SET ${bytes} = (SELECT ${bytes} FROM entry WHERE ${index} = 0) WHERE ${index} = 1`);
  }
  const { read, notary: again } = await open(t, data, issuer);
  await assert.rejects(read("owner"), { code: "FATAL_CORRUPT" });
  await assert.rejects(again.state.readEntry(1), { code: "FATAL_CORRUPT" });
  assert.equal((await again.state.readEntry(0)).index, 0);
});

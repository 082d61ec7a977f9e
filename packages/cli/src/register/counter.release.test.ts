// Two clerks record at once while the notary is killed again and again, and repeat what got no answer.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { officeAt, paper, startInstruments } from "../../../registers/test-kit/counter.ts";
import { run, startNotary, temporaryHome } from "../../test-kit/program.ts";

test("two clerks, repeated requests and SIGKILL lose and double nothing", async (t) => {
  const home = temporaryHome(t);
  let notary = await startNotary(t, home, ["--no-ledger"]);
  const token = await startInstruments({
    url: notary.url,
    token: readFileSync(join(notary.data, "admin.token"), "utf8").trim(),
  });
  const files = await Promise.all(Array.from({ length: 16 }, (_, at) => paper(`DEED ${at}`)));
  const numbers = new Map<number, string>();
  for (const killAfter of [2, 7, 11, Number.POSITIVE_INFINITY]) {
    const { record, clerk } = officeAt(notary.url, token);
    let killed: Promise<void> | undefined;
    // Each clerk goes through all papers, also the answered ones, from another end.
    const work = async (order: readonly number[]): Promise<void> => {
      for (const at of order) {
        const request =
          at % 5 === 4
            ? clerk.reject({ reason: `Paper ${at}`, request: String(at) })
            : record(files[at] as Uint8Array, "deed", `Paper ${at}`, "OAK, BEN");
        const { number } = await request;
        assert.equal(numbers.get(at) ?? number, number);
        if (numbers.set(at, number).size > killAfter) killed ??= notary.kill();
      }
    };
    const results = await Promise.allSettled([work([...files.keys()]), work([...files.keys()].reverse())]);
    for (const result of results)
      if (result.status === "rejected" && (killed === undefined || result.reason.code !== "UNAVAILABLE_SERVER"))
        throw result.reason;
    if (killed === undefined) break;
    await killed;
    notary = await startNotary(t, home, ["--no-ledger"]);
  }
  assert.deepEqual(
    [...numbers.values()].map((number) => Number(number.slice(5))).sort((a, b) => a - b),
    files.map((_, at) => at + 1),
  );
  const { anybody } = officeAt(notary.url, token);
  assert.equal((await anybody.registers()).find(({ name }) => name === "instruments")?.records, files.length);
  for (const [at, number] of numbers)
    assert.match(JSON.stringify(await anybody.record("instruments", number)), new RegExp(`"Paper ${at}"`));
  writeFileSync(join(home, "deed.pdf"), files[0] as Uint8Array);
  const verified = await run(["verify", "deed.pdf", "--server", notary.url, "--data", notary.data], { home });
  assert.equal(verified.code, 0, verified.stdout + verified.stderr);
  assert.ok(verified.stdout.includes(numbers.get(0) ?? "?"), verified.stdout);
  await notary.stop();
  const audit = await run(["audit", "--data", notary.data], { home });
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});

test("show, find and verify say that a struck lien is void, and its revoked copies pass the audit", async (t) => {
  const home = temporaryHome(t);
  const { url, data, stop } = await startNotary(t, home, ["--no-ledger"]);
  const token = await startInstruments({ url, token: readFileSync(join(data, "admin.token"), "utf8").trim() });
  const { record, clerk } = officeAt(url, token);
  const { number } = await record(await paper("LIEN"), "lien", "PINE, JO", "ACME");
  const print = async (...args: string[]): Promise<string> =>
    (await run(["register", ...args, "--server", url, "--data", data], { home })).stdout;
  await clerk.paper(number, "certified-copy");
  await clerk.correct(number, { version: 1, note: "Struck", voidedBy: "77", refersOutside: true });
  assert.match(await print("show", "instruments", number), /VOID by the court order recorded as 77/);
  assert.match(await print("find", "instruments", "Acme"), /ACME {2}VOID by the court order recorded as 77/);
  writeFileSync(join(home, "copy.pdf"), await clerk.paper(number, "certified-copy"));
  await print("extract", "instruments", number, "--out", "extract.pdf");
  const verify = async (...args: string[]): Promise<string> =>
    (await run(["verify", "copy.pdf", "extract.pdf", "--data", data, ...args], { home })).stdout;
  for (const text of [await verify("--server", url), await verify("--offline")]) {
    for (const file of ["copy", "extract"])
      assert.match(text, new RegExp(`${file}.pdf: VOID\\. .*VOID by the court order recorded as 77`));
    assert.match(text, /2 files: 2 with a negative verdict/);
  }
  assert.match(await verify("--server", url, "--json"), /"verdict":"revoked".*"voidedBy":"77"/);
  await clerk.correct(number, { version: 2, note: "Another lien", wrongRefers: ["77"] });
  assert.doesNotMatch(await verify("--server", url), /VOID|: verified/);
  assert.doesNotMatch(await print("show", "instruments", number), /VOID/);
  await stop();
  const audit = await run(["audit", "--data", data], { home });
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});

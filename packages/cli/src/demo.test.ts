/** `attestry demo` through the program. The tour in a browser and in a shell is in `demo.release.test.ts`. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex } from "@attestry/core";
import { startDemo } from "../test-kit/demo.ts";
import { type Json, run, runJson, temporaryHome } from "../test-kit/program.ts";

test("the demo makes a county, computes each chapter's verdict, and is isolated from real notaries", async (t) => {
  const home = temporaryHome(t);
  const env = { ATTESTRY_DATA: join(home, "real"), ATTESTRY_TOKEN: "of-a-real-notary" };
  const demo = await startDemo(t, { home, env });
  const take = (step: string): Promise<Json[]> => demo.ask(`chapters/${step}`, "POST");
  const last = async (step: string): Promise<Json> => (await take(step)).at(-1).value;

  await t.test("the map has parcels of every kind, and the register exports them", async () => {
    assert.deepEqual(await demo.ask("map-data"), { state: "filled" });
    const marks = Object.values((await demo.ask("map")).marks);
    assert.ok(marks.length > 200);
    assert.deepEqual(new Set(marks), new Set(["imported", "sold", "mortgaged", "pending", "frozen"]));
    const table = await run(["register", "export", "land", "--server", demo.url, "--data", demo.data], { home });
    assert.equal(
      table.stdout.match(/^\d{4},/gm)?.length,
      table.stdout.split("\n").length - 2,
      "only rows below the header",
    );
    assert.match(table.stderr, new RegExp(`Wrote ${marks.length} records`));
  });

  await t.test("the neighbor confirms the county's records, and is called invented", async () => {
    const neighbor = "Juniper County (invented)";
    assert.deepEqual((await last("deed/verify")).confirmedBy[0].organizations, [neighbor]);
    const { stdout } = await run(["status", "--server", demo.url, "--data", demo.data], { home });
    assert.ok(stdout.includes(`run by ${neighbor}: cosigned`), stdout);
  });

  await t.test("the deed's chapter shows the stored file as it is on the disk, encrypted", async () => {
    const { text, storedCopy } = (await demo.ask("chapters/deed")).view;
    const list = ["vault", "list", join(demo.data, "files/deed.txt"), "--server", demo.url, "--data", demo.data];
    const [{ id }] = (await runJson(list, { home })).values;
    assert.ok(storedCopy.path.endsWith(`/${id}`), storedCopy.path);

    const stored = readFileSync(join(demo.data, storedCopy.path));
    assert.equal(storedCopy.excerpt, encodeHex(stored.subarray(0, 96)));
    assert.ok(text.includes("WARRANTY") && !stored.includes("WARRANTY"));
  });

  await t.test("verdicts follow from what the visitor did", async () => {
    assert.equal((await last("deed/change?price=285001")).verdict, "altered");
    assert.equal((await last("deed/change?price=285000")).verdict, "verified");
    assert.deepEqual((await last("video/cut?from=3")).segments.missing, [{ from: 3, to: 7 }]);
    const { record } = (await demo.ask("chapters/sale")).view;
    const [owner, thief] = [join(demo.data, "people/maria.pem"), join(demo.data, "people/insider.pem")];
    const theft = ["--yes", "--from", owner, "--to", thief, "--name", "V", "--instrument", thief, "--key", thief];
    const stray = await run(
      ["register", "apply", "land", record, "transfer", ...theft, "--server", demo.url, "--data", demo.data],
      { home },
    );
    assert.match(stray.stdout, /waiting/, "a stranger's application, which the chapter must not take for its own");
    const sale = [await last("sale/apply"), await last("sale/register"), await last("sale/accept")];
    assert.equal(sale.map(({ state }) => state).join(), "waiting,waiting,registered");
    assert.equal((await take("insider/ask"))[0].code, 0);
    await take("insider/edit");
    const { view } = await demo.ask("chapters/insider");
    // The chapter's audit needs the whole office, and so the built portal. `demo.release.test.ts` runs it.
    const show = ["register", "show", "land", view.record, "--server", demo.url, "--data", demo.data];
    assert.equal((await runJson(show, { home })).values[0].error.code, "UNAVAILABLE_MISMATCH");
    assert.equal((await demo.ask("map")).marks[view.record], "refused");
  });

  await t.test("the failures that a network survives follow from the visitor's plan", async () => {
    assert.equal((await last("network/plan?members=4&regions=2")).survivesRegion, false);
    assert.partialDeepStrictEqual(await last("network/plan?members=4&regions=3"), {
      judgedFor: "besu",
      survivesRegion: true,
    });
    assert.equal((await last("network/plan")).survivesRegion, true, "the default plan");
    assert.ok((await last("network/files")).written.includes("police/mainTemplate.json"));
  });

  await t.test("other web pages and bad input are refused", async () => {
    const post = async (path: string, headers: Record<string, string>): Promise<number> =>
      (await fetch(`${demo.url}/tour/api/${path}`, { method: "POST", headers })).status;
    const json = { "content-type": "application/json" };
    for (const headers of [
      { ...json, origin: "http://localhost:1" },
      { ...json, "sec-fetch-site": "same-site" },
      { "content-type": "text/plain" },
    ])
      for (const path of [
        "notary/stop",
        "../chain",
        "doors/clerk",
        "passkey/clerk?challenge=AA",
        "sign-in/clerk?challenge=a",
      ])
        assert.equal(await post(path, headers), 403, `${path} ${JSON.stringify(headers)}`);
    const [rebound] = await once(get(`${demo.url}/tour/api/demo`, { headers: { host: "other.example" } }), "response");
    assert.equal((rebound as IncomingMessage).resume().statusCode, 403);
    assert.equal(await post("chapters/deed/change?price=1'", json), 400);
    assert.equal(await post("chapters/sale/accept", json), 400);
    assert.equal(await post("chapters/deed/constructor", json), 404);
    assert.equal((await fetch(`${demo.url}/tour/api/files/..%2Fadmin.token`)).status, 404);
    assert.equal((await demo.ask("demo")).isRunning, true);
  });

  await t.test("the tour's screens read as staff, and change nothing", async () => {
    const screen = { "x-demo-staff-screen": "1" };
    const statusOf = async (init: RequestInit): Promise<number> => (await fetch(`${demo.url}/v1/audit`, init)).status;
    assert.equal(await statusOf({}), 401);
    assert.equal(await statusOf({ headers: screen }), 200);
    assert.equal(await statusOf({ headers: { ...screen, "sec-fetch-site": "cross-site" } }), 403);
    const headers = { ...screen, "content-type": "application/json" };
    assert.equal(await statusOf({ method: "POST", headers, body: "{}" }), 401);
  });

  await t.test("the notary's pages say that it is a demo", async () => {
    assert.match(await (await fetch(`${demo.url}/docs`)).text(), /<body[^>]*><aside class="demo-banner"/);
  });

  await t.test("a proof verifies with the notary stopped", async () => {
    assert.equal((await last("offline/stop")).verdict, "verified");
    assert.equal((await fetch(`${demo.url}/v1/status`)).status, 503);
    assert.match(await (await fetch(demo.tour)).text(), /<script/);
  });

  await t.test("the demo and a real notary refuse each other's folders", async () => {
    mkdirSync(join(home, "notary/keys"), { recursive: true });
    writeFileSync(join(home, "notary/log.db"), "");
    mkdirSync(join(home, "other"));
    for (const name of ["attestry-demo.json", "letter.txt"]) writeFileSync(join(home, "other", name), "{}");
    for (const [args, refusal] of [
      [["demo", "--data", "other", "--port", "0"], /attestry-demo\.json is damaged/],
      [["demo", "--data", "notary"], /has the keys of a real server/],
      [["up", "--data", demo.data, "--port", "0", "--no-ledger"], /is the folder of a demo/],
      [["demo", "--port", "0"], /A demo is already running/],
      [["demo", "--data", "second", "--port", new URL(demo.url).port], /another program listens there/],
    ] as const) {
      const { code, stderr } = await run(args, { home });
      assert.match(stderr, refusal);
      assert.equal(code, 2);
    }
    assert.deepEqual(readdirSync(join(home, "notary")), ["keys", "log.db"]);
    assert.ok(readdirSync(join(home, "other")).includes("letter.txt"));
  });

  assert.equal(await demo.end("SIGINT"), 0);
  assert.deepEqual(readdirSync(home).sort(), [".attestry-demo", "notary", "other", "second"]);
});

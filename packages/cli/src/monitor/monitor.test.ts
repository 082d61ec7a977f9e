/** `attestry monitor`, as one command and as a service. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { testWitness } from "../../../core/test-kit/log.ts";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import packageJson from "../../package.json" with { type: "json" };
import { covered } from "../../test-kit/anchors.ts";
import { serve } from "../../test-kit/http.ts";
import { enrol } from "../../test-kit/issuers.ts";
import { serveFolder } from "../../test-kit/mirror.ts";
import { type Json, run, runJson, start, startSuite } from "../../test-kit/program.ts";

const { home, notary } = await startSuite(["--anchor-every", "1"]);
const clerk = await enrol(notary, "https://clerk.example.gov");
const deed = await clerk.enter("deed");
const read = (name: string): string => readFileSync(join(home, name), "utf8");
const write = (name: string, content: string | Uint8Array): void => writeFileSync(join(home, name), content);

async function monitor(options: string, url = notary.url): Promise<Json> {
  const { code, values } = await runJson(["monitor", url, ...options.split(" ")], { home });
  return { code, ...values[0] };
}

test("each run reports what is new, in a signed report that names the one before it", async () => {
  const { about } = await covered(notary.url, deed.index + 1);
  write("pass", "secret");
  const own = "--state a.json --name auditor.example --passphrase-file pass";
  const first = await monitor(`${own} --issuer ${clerk.name} --ledger ${about.url}`);
  assert.deepEqual(
    [first.code, first.origin, first.version, first.anchors[0].isTrusted],
    [0, notary.origin, packageJson.version, true],
  );
  assert.deepEqual([first.read.signatures, first.entries.map(({ index }: Json) => index)], [first.size, [deed.index]]);
  assert.match(read("a.json.key"), /ENCRYPTED/);

  await (await enrol(notary, clerk.name)).enter("not the clerk's", { subject: "2026-9" });
  const second = await monitor(own);
  assert.deepEqual(
    [second.extends, second.previous, second.entries.length],
    [first.size, hash("sha256", read(first.report)), 1],
  );
  const check = (path: string) => run(["monitor", "--check", path, "--signer", first.signer], { home });
  const shown = await check(second.report);
  assert.equal(shown.code, 0);
  assert.match(
    shown.stdout,
    /not covered .*nothing trusted vouches.*signed by +auditor\.example\+.*record 2026-9\n.*NEW KEY/s,
  );
  write("changed", read(second.report).replace("2026-9", "2026-8"));
  assert.equal((await check("changed")).code, 1);

  write("a.json", read("a.json").replace('"next": ', '"next": 1'));
  assert.match((await monitor(own)).error.message, /a\.json is damaged.* --from REPORT/);
  const again = await monitor(`${own} --state b.json --key a.json.key --reports kept --from ${first.report}`);
  assert.deepEqual(
    [again.code, again.read.from, again.signer, again.report.slice(0, 5)],
    [0, first.size, first.signer, "kept/"],
  );
});

test("an alarm exits with 1 and is remembered; a check that cannot be made exits with 3", async (t) => {
  write("trust", '{"logs":[]}');
  write("policy", `witness w ${testWitness("w", 1).verifierKey.text}\nquorum w\n`);
  write("deed.proof", deed.proof);
  const alarm = await monitor("--state c.json --trust trust");
  assert.deepEqual([alarm.code, alarm.findings[0].kind], [1, "keys"]);
  const open = await monitor("--state c.json --policy policy --from deed.proof");
  assert.deepEqual([open.code, open.findings[0].kind, open.extends], [3, "cosignature", deed.index + 1]);
  assert.ok(alarm.report.endsWith(open.lastAlarm));
  const away = await monitor("--state c.json", await serve(t, () => new Response("", { status: 502 })));
  assert.deepEqual([away.code, away.verdict, away.origin], [3, "incomplete", notary.origin]);
});

test("a mirror is monitored like its notary, and the report says how old it is", async (t) => {
  const [copied] = (await runJson(["mirror", notary.url, "--to", "site"], { home })).values;
  const report = await monitor("--state m.json", await serveFolder(t, join(home, "site")));
  assert.deepEqual([report.code, report.size, report.mirrorAsOf], [0, copied.size, copied.asOf]);
});

test("a service posts each entry with a watched name, even after a webhook failure and a crash", async (t) => {
  const court = await enrol(notary, "https://court.example.gov");
  const [refused, posted]: [number[], number[]] = [[], []];
  let isUp = false;
  const hook = await serve(t, (_path, body) => {
    (isUp ? posted : refused).push(...JSON.parse(body).report.entries.map(({ index }: Json) => index));
    return new Response("", { status: isUp ? 200 : 500 });
  });
  const service = (args: string[], env = {}) => {
    const child = start(["monitor", notary.url, "--state", "d.json", "--every", "1", ...args], { home, env });
    child.stdout?.resume();
    t.after(() => void child.kill("SIGKILL"));
    return child;
  };
  const arrives = (list: number[], index: number) =>
    eventually(
      async () => list,
      (all) => all.includes(index),
    );
  const first = service(["--issuer", court.name, "--notify", hook]);
  const one = await court.enter("one");
  await arrives(refused, one.index);
  assert.equal((await monitor("--state d.json")).error.code, "CONFLICT_LOCKED");
  first.kill("SIGKILL");
  await once(first, "exit");
  isUp = true;
  const second = service([], { ATTESTRY_NOTIFY: hook });
  await arrives(posted, one.index);
  const two = await court.enter("two");
  await arrives(posted, two.index);
  second.kill("SIGTERM");
  assert.deepEqual([(await once(second, "exit"))[0], new Set(posted)], [0, new Set([one.index, two.index])]);
  assert.deepEqual(JSON.parse(read("d.json")).unsent, []);
});

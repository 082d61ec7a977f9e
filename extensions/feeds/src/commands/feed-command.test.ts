// A feed from another machine, by the command alone.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, startNotary, temporaryHome } from "../../../../packages/cli/test-kit/program.ts";
import { browardExport, browardMapping, tiffOf, writeExport } from "../../test-kit/server/feeds.ts";

test("the command sends exports, whose images verify, and shows and decides their alarms", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger", "--registers", "instruments"]);
  const argsOf = (line: string): string[] => [...line.split(" "), "--server", url, "--data", data];
  const say = (line: string) => run(argsOf(line), { home });
  const ask = async (line: string) => (await runJson(argsOf(line), { home })).values.at(-1);
  const sender = await ask("token add exporter --role creator");
  writeFileSync(join(home, "sender.token"), sender.token);
  const settings = { target: "register", sender: sender.id, mapping: browardMapping };
  writeFileSync(join(home, "feed.json"), JSON.stringify(settings));
  writeExport(join(home, "monday"), browardExport([{ number: "101" }, { number: "102" }]));
  writeExport(
    join(home, "tuesday"),
    browardExport([{ number: "101" }, { number: "102", image: "swapped" }, { number: "103", day: "never" }]),
  );
  writeFileSync(join(home, "swapped.tif"), tiffOf("swapped"));
  assert.match((await say("feed set instruments feed.json")).stdout, /^Feed instruments: approved/);
  const unchosen = await say("feed status instruments");
  assert.match(unchosen.stdout, /What the public gets now: Proofs only.*\n {2}A deleted file may raise no alarm/);
  assert.equal(unchosen.code, 0);
  assert.doesNotMatch((await say("feed set instruments --repeats-files yes")).stdout, /A deleted file/);
  assert.deepEqual((await ask("feed status instruments")).settings, { ...settings, repeatsFiles: true });

  assert.match((await say("feed send instruments monday")).stderr, /not the approved sender/);
  const monday = await say("feed send instruments monday --token-file sender.token");
  assert.equal(monday.stdout, "monday: 2 added.\n", monday.stderr);
  assert.equal(monday.code, 0);
  const verdict = await say("verify monday/images/102.tif");
  assert.match(verdict.stdout, /came from the agency's own system on \d{4}-\d\d-\d\d, for instruments 102/);
  assert.equal(verdict.code, 0);

  const tuesday = await say("feed send instruments tuesday --token-file sender.token");
  assert.equal(tuesday.stdout, "tuesday: 1 unchanged, 1 refused, 1 alarming.\n");
  assert.equal(tuesday.code, 1);
  assert.notEqual((await ask("verify swapped.tif")).verdict, "verified");
  const status = await say("feed status instruments");
  assert.match(status.stdout, /Refused 103, table 1, line 3, column 2: Its day cannot be read/);
  assert.equal(status.code, 1);
  const [, alarm] = /Alarm (\w+) \(open\), 102: another file/.exec(status.stdout) ?? assert.fail(status.stdout);
  assert.equal((await ask(`feed accept instruments ${alarm} --reason rescanned`)).state, "accepted");
  assert.equal((await ask("verify swapped.tif")).verdict, "verified");
});

// Tests what an import says of a table, and one that is large enough for several requests with several commits each.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRegisterClient } from "@attestry/core/client";
import { pause } from "@attestry/core/retry";
import { type RunningNotary, run, runJson, startNotary, temporaryHome } from "../../test-kit/program.ts";

const count = 4200;

test("an import says which rows are the header, which it skips, and which columns have no head", async (t) => {
  const home = temporaryHome(t);
  writeFileSync(join(home, "births.csv"), "Births of Kent\n\nnumber,name,,dob\nB1,Al,Ash,1985-11-02\n");
  const { url, data } = await startNotary(t, home, ["--no-ledger"]);
  const args = ["register", "import", "births", "births.csv", "--server", url, "--data", data];
  const { values } = await runJson([...args, "--dry-run"], { home });
  assert.deepEqual(values[0].table.header, { rows: [3], skipped: [1] });
  for (const more of [["--dry-run"], []]) {
    const { stdout, stderr } = await run([...args, ...more], { home });
    assert.match(stdout + stderr, /Header: row 3\. Skipped above it: row 1\..*What is in "\(column C\)"/s);
  }
  writeFileSync(join(home, "births.csv"), "first,Al,Deal\nB2,Bo,Deal\n");
  for (const more of [["--dry-run"], []]) {
    const { stdout, stderr } = await run([...args, ...more], { home });
    assert.match(stdout + stderr, /looks like data\. If the table has no header, pass --header-rows none\./);
  }
  const { stdout } = await run([...args, "--dry-run", "--header-rows", "none"], { home });
  assert.match(stdout, /^No header: .*\(column B\): Al/s);
});

test("after the notary was killed during an import, the same command adds exactly the missing records", async (t) => {
  const home = temporaryHome(t);
  const rows = Array.from({ length: count }, (_, at) => `T${at},Holder ${at},1,P-${at},${at} Mill Lane`);
  writeFileSync(join(home, "titles.csv"), ["number,holder,share,parcel,address", ...rows].join("\n"));
  const importTo = ({ url, data }: RunningNotary) =>
    runJson(["register", "import", "land", "titles.csv", "--server", url, "--data", data], { home });

  const first = await startNotary(t, home, ["--no-ledger"]);
  let hasEnded = false;
  const interrupted = importTo(first).finally(() => {
    hasEnded = true;
  });
  const stranger = createRegisterClient({ url: first.url });
  while (!hasEnded && (await stranger.record("land", "T0").catch(() => undefined)) === undefined) await pause(100);
  await first.kill();
  assert.notEqual((await interrupted).code, 0);

  const second = await startNotary(t, home, ["--no-ledger"]);
  const { values, code, stderr } = await importTo(second);
  const { imported, unchanged, refused } = values.at(-1);
  assert.deepEqual([code, imported + unchanged, refused], [0, count, []], stderr);
  const recordsPerCommit = 125;
  assert.ok(unchanged >= recordsPerCommit && imported > 0, `${unchanged} were there, and ${imported} were added`);
  await second.stop();
  const audit = await run(["audit", "--data", second.data], { home });
  assert.equal(audit.code, 0, audit.stdout + audit.stderr);
});

// Dated sets and archives from another machine, with refused rows and their dismissal.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, runJson, startNotary, temporaryHome } from "../../../../packages/cli/test-kit/program.ts";
import { craftZip } from "../../../../packages/core/test-kit/crafted-zip.ts";
import {
  type BrowardDocument,
  browardExport,
  browardMapping,
  tiffOf,
  writeExport,
} from "../../test-kit/server/feeds.ts";

const setOf = (day: string, documents: readonly BrowardDocument[]) =>
  Object.fromEntries(
    Object.entries(browardExport(documents)).map(([path, content]) => [path.replace("night-", day), content]),
  );
const zipOf = (documents: readonly BrowardDocument[]): Uint8Array =>
  craftZip(Object.entries(browardExport(documents)).map(([name, content]) => ({ name, content })));

test("the command sends each dated set once, and exits with 1 while something is not taken", async (t) => {
  const home = temporaryHome(t);
  const { url, data } = await startNotary(t, home, ["--no-ledger", "--registers", "instruments"]);
  const argsOf = (line: string): string[] => [...line.split(" "), "--server", url, "--data", data];
  const say = (line: string) => run(argsOf(line), { home });
  const sender = (await runJson(argsOf("token add exporter --role creator"), { home })).values.at(-1);
  writeFileSync(join(home, "sender.token"), sender.token);
  const mapping = { ...browardMapping, scope: "changes" };
  writeFileSync(
    join(home, "feed.json"),
    JSON.stringify({ target: "register", publishes: "records", sender: sender.id, mapping }),
  );
  await say("feed set instruments feed.json");
  async function send(folder: string, files: Parameters<typeof writeExport>[1]) {
    writeExport(join(home, folder), files);
    const { stdout, stderr, code } = await say(`feed send instruments ${folder} --token-file sender.token`);
    return { stderr, result: `${stdout}exit ${code}` };
  }

  const first = await send("loose", {
    ...setOf("20251201", [{ number: "1" }, { number: "2", image: "" }]),
    ...setOf("20251202", [{ number: "1", price: "9", isCorrection: true }]),
  });
  assert.equal(
    first.result,
    "20251201cfn.txt: 1 added, 1 refused.\n20251202cfn.txt: 1 corrected.\nexit 1",
    first.stderr,
  );
  assert.match(
    (await say("feed status instruments")).stdout,
    /Refused 2, .*It is imported as soon as its file arrives/,
  );
  assert.equal(
    (await send("loose", { "images/2.tif": tiffOf("2") })).result,
    "20251202cfn.txt: 1 added, 1 unchanged.\nexit 0",
  );

  const archives = { "20251203.zip": zipOf([{ number: "3" }]), "20251204.zip": zipOf([{ number: "4" }]) };
  assert.equal((await send("packed", archives)).result, "20251203.zip: 1 added.\n20251204.zip: 1 added.\nexit 0");
  const last = await send("packed", { "20251205.zip": zipOf([{ number: "5" }]), "more.7z": "7z" });
  assert.equal(last.result, "20251205.zip: 1 added.\nexit 1");
  assert.match(last.stderr, /more.7z: This archive is ignored/);
  assert.equal((await say("feed status")).code, 1);
  assert.equal((await say("feed dismiss instruments --all --reason known")).code, 0);
  assert.equal((await say("feed status")).code, 0);

  await t.test("a damaged archive fails the command, although it brings no night", async () => {
    const damaged = await send("packed", { "20251206.zip": "cut off" });
    assert.match(damaged.stderr, /20251206.zip: This archive is/);
    assert.doesNotMatch(damaged.stderr, /more.7z/);
    assert.match(damaged.result, /exit 1$/);
  });

  await t.test("an earlier set's alarm does not fail each later night", async () => {
    assert.match((await send("daily", setOf("20251207", [{ number: "5", price: "7" }]))).result, /exit 1$/);
    const next = await send("daily", setOf("20251208", [{ number: "8" }]));
    assert.equal(next.result, "20251208cfn.txt: 1 added.\nexit 0");
  });
});

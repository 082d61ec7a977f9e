import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as pause } from "node:timers/promises";
import { backUp } from "@attestry/server/backup";
import { eventually } from "../../../ledger/test-kit/chain.ts";
import { handOutPaper, startOnFolder, startRestored } from "../../../server/test-kit/reopening.ts";
import { environment, temporaryHome } from "../../test-kit/program.ts";

const skip = spawnSync("script", ["--version"]).status !== 0 && "no script of util-linux to make a terminal";

test("the question about two writers stays on the terminal until it is answered", { skip }, async (t) => {
  const home = temporaryHome(t);
  const location = join(home, "backup");
  const office = await startOnFolder(t, { registers: [] });
  await backUp({ data: office.data, location });
  const copy = await startRestored(t, location, { registers: [] });
  await copy.client.decide();
  await copy.client.confirm("all");
  await handOutPaper(office);
  for (const { data } of [office, copy]) await backUp({ data, location });

  const env = environment({ home, env: { PROGRAM: join(import.meta.dirname, "../../bin/attestry") } });
  const child = spawn("script", ["-qec", '"$PROGRAM" restore --from backup --data new', "/dev/null"], {
    cwd: home,
    env,
  });
  t.after(() => child.kill());
  let screen = "";
  child.stdout.on("data", (chunk) => {
    screen += chunk;
  });
  await eventually(
    () => screen,
    (text) => text.includes("1 or 2?"),
  );
  await pause(1000); // a person reads, while a progress line would be drawn ten times
  assert.match(screen, /Which is your production server, 1 or 2\? $/);
  child.stdin.write("1\n");
  assert.deepEqual(await once(child, "close"), [0, null]);
  assert.ok(screen.includes(`Restored snapshot 2 of ${office.notary.origin},`), screen);
});

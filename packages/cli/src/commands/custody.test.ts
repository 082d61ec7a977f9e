import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, startSuite } from "../../test-kit/program.ts";

const { home, notaryArgs } = await startSuite(["--no-ledger"]);

test("the chain of custody says who has stored and held a file, and why", async () => {
  writeFileSync(join(home, "case.txt"), "case file");
  await run(["notarize", "--store", "case.txt", "--purpose", "intake", ...notaryArgs], { home });
  await run(["vault", "hold", "case.txt", "--order", "case 7", "--purpose", "suit", ...notaryArgs], { home });
  const { code, stdout, stderr } = await run(["custody", "case.txt", ...notaryArgs], { home });
  assert.equal(code, 0, stdout + stderr);
  assert.match(stdout, /✓ \S+ {2}stored .*: intake.*✓ \S+ {2}held .* by administrator: suit, order case 7/s);
});

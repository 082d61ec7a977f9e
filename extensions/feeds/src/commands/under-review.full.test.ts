import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { run, temporaryHome } from "../../../../packages/cli/test-kit/program.ts";
import { startRecorder } from "../../test-kit/server/publishing-office.ts";

test("the copy of a record under review gets no check mark", async (t) => {
  const { server, visitor, send } = await startRecorder(t);
  const home = temporaryHome(t);
  const copy = join(home, "copy.pdf");
  await send({ 1: {} });
  writeFileSync(copy, await visitor.paper("1", "certified-copy"));
  await send({ 1: { image: "swapped" } });
  const { code, stdout } = await run(["verify", copy, "--in-force", "--server", server.url], { home });
  assert.match(stdout, /^\? \S+ verified, NOT KNOWN TO BE IN FORCE\..*under review/s);
  assert.equal(code, 3);
});

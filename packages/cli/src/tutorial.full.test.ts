import { mkdirSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { test } from "node:test";
import { followPages, tutorialData } from "../test-kit/follow-page.ts";
import { startNotary, temporaryHome } from "../test-kit/program.ts";

test("the commands of the tutorial and the examples, run verbatim in a clone, print what is shown", async (t) => {
  const home = temporaryHome(t);
  const folder = dirname(tutorialData(home));
  mkdirSync(folder);
  const notary = await startNotary(t, folder);
  await followPages(["docs/start/tutorial.md", "examples/README.md"], {
    HOME: home,
    EXAMPLES: join(import.meta.dirname, "../../../examples"),
    PATH: [join(import.meta.dirname, "../../../node_modules/.bin"), process.env["PATH"]].join(delimiter),
    XDG_CACHE_HOME: process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"),
    ATTESTRY_SERVER: notary.url,
  });
});

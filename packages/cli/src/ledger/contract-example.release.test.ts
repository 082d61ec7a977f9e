/** Follows docs/develop/contracts.md on the built-in chain, with the real Hardhat. Only the tier for releases reads it to its end. */
import { cpSync, existsSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { test } from "node:test";
import { skipUnlessRelease } from "../../../core/test-kit/runs.ts";
import { followPages } from "../../test-kit/follow-page.ts";
import { startNotary, temporaryHome } from "../../test-kit/program.ts";

const root = join(import.meta.dirname, "../../../..");
const libraries = join(root, ".nodes/hardhat/node_modules");
const skip = !existsSync(join(libraries, "hardhat")) && "Hardhat is not here: .ci/tools gets it";

test("the example does what its guide says", { skip }, async (t) => {
  const home = temporaryHome(t);
  // In place of the guide's `npm install`.
  cpSync(join(root, "examples/contract"), home, { recursive: true });
  mkdirSync(join(home, "node_modules"));
  for (const name of readdirSync(libraries)) symlinkSync(join(libraries, name), join(home, "node_modules", name));
  symlinkSync(root, join(home, "node_modules/attestry"));
  const notary = await startNotary(t, home, ["--ledger-registers", "land", "--anchor-every", "2"]);
  const env = {
    HOME: home,
    PATH: [join(root, "node_modules/.bin"), process.env["PATH"]].join(delimiter),
    XDG_CACHE_HOME: process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"),
    ATTESTRY_DATA: join(home, "notary"),
    ATTESTRY_SERVER: notary.url,
  };
  const endHeading = skipUnlessRelease() ? "## 6. Follow a sale" : undefined;
  await followPages(
    ["docs/develop/contracts.md"],
    env,
    /^The register "land" is on a ledger\. If one key is lost.*\n$/,
    endHeading,
  );
});

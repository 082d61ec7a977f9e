/** A reader of docs/develop/contracts.md, with the real npm and Hardhat. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import type { TestContext } from "node:test";
import { promisify } from "node:util";
import { envWithoutNpm, findOfflineReason, root } from "../../../scripts/pack/pack-and-install.ts";
import { noGeth } from "../../ledger/test-kit/geth.ts";
import type { ProcessIdentity } from "../../network/src/process-identity.ts";
import { followPages } from "./follow-page.ts";
import { run, temporaryHome } from "./program.ts";

const offline = findOfflineReason() ?? false;

export const ledgers = [
  { name: "the built-in chain", hasGeth: false, skip: offline },
  { name: "geth", hasGeth: true, skip: offline || noGeth },
] as const;

export interface Reader {
  readonly project: string;
  /** Runs the guide's commands, and compares what they print. */
  followGuide(endHeading?: string): Promise<void>;
  /** Runs a line in the project's folder, and returns its standard output. Rejects if the line fails. */
  type(line: string): Promise<string>;
  /** The notary and the nodes that were started last. */
  listProcesses(): (ProcessIdentity & { readonly folder: string; readonly url: string })[];
}

export function createReader(t: TestContext, hasGeth: boolean): Reader {
  // This is registered first, so the trial stops before its folder is removed.
  t.after(() => run(["ledger", "trial", "permits", "--stop"], { home }).then(() => {}));
  const home = temporaryHome(t);
  const project = join(home, "permits");
  const env = {
    npm_config_userconfig: join(homedir(), ".npmrc"),
    npm_config_cache: join(homedir(), ".npm"),
    XDG_CACHE_HOME: join(homedir(), ".cache"),
    ...envWithoutNpm(),
    npm_config_prefer_offline: "true",
    npm_config_update_notifier: "false",
    HARDHAT_IGNITION_CONFIRM_DEPLOYMENT: "false", // the reader answers yes
    HOME: home,
    PATH: [join(root, "node_modules/.bin"), process.env["PATH"]].join(delimiter),
    ...(!hasGeth && { ATTESTRY_GETH: join(home, "no-geth") }),
    // The trial must ignore the settings of the reader's real notary.
    ATTESTRY_DATA: join(home, "real-notary"),
    ATTESTRY_JOIN: join(home, "real-notary.join"),
  };

  const ledgerNote = hasGeth
    ? "geth .* only for trials.*"
    : "This trial uses the built-in chain.*attestry install geth.*";
  // npm's own output, after the first line, depends on its version and on the user's settings.
  const notes = new RegExp(`^Installing .*\\n(?:(?!Starting ).*\\n)*(Starting .* --stop\\n${ledgerNote}\\n)+$`);
  return {
    project,
    async followGuide(endHeading) {
      await followPages(["docs/develop/contracts.md"], env, notes, endHeading);
      assert.ok(!existsSync(env.ATTESTRY_DATA));
    },
    type: async (line) => (await promisify(execFile)("sh", ["-c", line], { cwd: project, env })).stdout,
    listProcesses: () =>
      globSync("{process,network/nodes/*}/process.json", { cwd: join(project, ".attestry-trial") }).map((file) =>
        JSON.parse(readFileSync(join(project, ".attestry-trial", file), "utf8")),
      ),
  };
}

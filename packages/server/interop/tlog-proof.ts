/** Checks C2SP tlog-proof in both directions: a Go library verifies our exports, and we verify its output. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { attestry } from "./notary.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import type { Scene } from "./scene.ts";
import { pinned, type Toolset } from "./tools.ts";

export async function checkTlogProof(report: Report, go: Toolset, { notary, issuers, work }: Scene): Promise<void> {
  await report.check(
    pinned("github.com/transparency-dev/formats"),
    "reads and writes a .tlog-proof",
    go,
    async (commandOf) => {
      const inWork = async (...argv: string[]): Promise<string> => printed(await run(argv, { cwd: work }));
      const { folder } = issuers.ES256;
      const proof = join(folder, readdirSync(folder).find((name) => name.endsWith(".proof")) ?? "none.proof");
      const [vkey] = notary.verifierKeys;
      writeFileSync(join(work, "log.policy"), `log ${vkey}\nquorum none\n`);
      await inWork(attestry, "proof", "export", proof, "--out", "our.tlog-proof", "--entry", "leaf");
      const seen = await inWork(
        ...commandOf("interop"),
        "tlog-proof",
        vkey,
        "our.tlog-proof",
        "leaf",
        "their.tlog-proof",
      );
      await inWork(attestry, "proof", "check", "their.tlog-proof", "--entry", "leaf", "--policy", "log.policy");
      return seen;
    },
  );
}

/** What the verifier says of a county's papers that were saved again, merged or cut short. */
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { sha256 } from "@attestry/core";
import { judgeContent, reachNotary } from "@attestry/core/client/judge";
import { contentOf } from "@attestry/core/internal/judge";
import { describeResult, type FileReport } from "@attestry/core/internal/report";
import { startVaultServer } from "../../../server/test-kit/http/vault.ts";
import { temporaryFolder } from "../../../server/test-kit/notary.ts";
import { officeAt, paper, startInstruments } from "../../test-kit/counter.ts";

const skip = spawnSync("qpdf", ["--version"]).status !== 0 && "qpdf is not installed";

test("a county's paper after it has left the office", { skip }, async (t) => {
  const server = await startVaultServer(t);
  const office = officeAt(server.url, await startInstruments(server));
  const { number } = await office.record(await paper("Warranty Deed"), "deed", "WREN", "LARK");
  const copy = await office.clerk.paper(number, "certified-copy");
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, "letter.pdf"), await paper("Closing letter"));
  function merge(pdf: Uint8Array): Uint8Array {
    writeFileSync(join(folder, "paper.pdf"), pdf);
    const args = ["--empty", "--object-streams=generate", "--pages", "letter.pdf", "paper.pdf", "--", "-"];
    return execFileSync("qpdf", args, { cwd: folder });
  }
  async function judge(file: Uint8Array, url = server.url): Promise<FileReport> {
    const connection = { ...(await reachNotary({ url: server.url })), url };
    const context = { pins: { list: () => [], add() {} }, reach: async () => connection };
    const result = await judgeContent({ digest: sha256(file), content: contentOf(file) }, context);
    return describeResult(result, { connection });
  }

  const papers = {
    "certified copy": copy,
    "stamped instrument": await office.clerk.paper(number, "stamped-copy"),
    receipt: await office.clerk.paper(number, "receipt"),
  };
  for (const [name, pdf] of Object.entries(papers))
    await t.test(`a merged ${name} is not found, and names its record`, async () => {
      const { verdict, copyOf, summary } = await judge(merge(pdf));
      assert.equal(verdict, "not_found");
      assert.deepEqual(
        copyOf?.map(({ subject }) => subject),
        [number],
      );
      assert.match(
        summary,
        new RegExp(`Compare it with the agency's own version at ${server.url}/registers/instruments/`),
      );
    });

  await t.test("an address of another site is not called the office's", async () => {
    const { summary } = await judge(merge(copy), "https://elsewhere.example");
    assert.match(summary, /the file names http\S+ for it, which its sender may have chosen/);
    assert.doesNotMatch(summary, /agency's own version/);
  });

  await t.test("a file without a trace is pointed to its code", async () => {
    assert.match((await judge(await paper("A scan"))).summary, /scan its QR code or enter its number/);
  });

  const changes = {
    "cut inside its seal": { file: copy.subarray(0, -500), verdict: "altered", isCutShort: true },
    "cut inside its pages": { file: copy.subarray(0, 700), verdict: "not_found", isCutShort: true },
    "with an object added": { file: Buffer.concat([copy, Buffer.from("9 0 obj")]), verdict: "altered" },
    "left whole": { file: copy, verdict: "verified" },
  };
  for (const [name, { file, ...expected }] of Object.entries(changes))
    await t.test(`a copy ${name} is ${expected.verdict}`, async () => {
      const { verdict, isCutShort, summary } = await judge(file);
      assert.deepEqual({ verdict, isCutShort }, { isCutShort: undefined, ...expected });
      assert.equal(summary.startsWith("This PDF was cut short"), "isCutShort" in expected);
    });
});

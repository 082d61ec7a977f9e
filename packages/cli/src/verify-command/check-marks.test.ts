import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { AttestryError, type Verdict } from "@attestry/core";
import type { Standing, UnknownCause } from "@attestry/core/client/judge";
import { endReasons } from "@attestry/core/internal/proofs";
import { unknownStanding } from "@attestry/core/internal/standing";
import { decideIsReliable } from "../../../core/src/client/judge/reliance.ts";
import { withCheckMarkRule } from "../terminal/check-marks.ts";
import type { Output } from "../terminal/output.ts";
import { exitCodeByVerdict, type FileReport } from "../verify/judge-exhibit.ts";
import { createVerdictPrinter } from "./verdict-printer.ts";

/** A record, so that the compiler asks for each new cause. */
const causes: Readonly<Record<UnknownCause, true>> = {
  unproven: true,
  signer: true,
  stored: true,
  row: true,
  unvouched: true,
  other_notary: true,
  not_asked: true,
  unanswered: true,
  stale: true,
  register: true,
  review: true,
  later_instruments: true,
  source: true,
  content: true,
  pending: true,
  attachment: true,
};
const standings: readonly Standing[] = [
  { state: "in_force" },
  { state: "disputed", reason: "revoked" },
  ...endReasons.map((reason) => ({ state: "ended", reason }) as const),
  ...(Object.keys(causes) as UnknownCause[]).map((cause) => unknownStanding(cause)),
];

function reportOf(verdict: Verdict, standing: Standing): FileReport {
  const checks = (["signature", "inclusion"] as const).map(
    (name) => ({ name, status: "pass", detail: "A passed check.", trust: "mathematics" }) as const,
  );
  const isReliable = decideIsReliable({ verdict, standing }, false);
  const isGenuine = ["verified", "revoked", "superseded"].includes(verdict);
  return {
    isReliable,
    isGenuine,
    verdict,
    standing,
    summary: "A summary.",
    checks,
    later: [],
    warnings: ["A warning."],
  };
}

/** An output with colors, which collects both lines and notes. */
function collectInto(lines: string[]): Output {
  return {
    json: false,
    capturesValues: false,
    line: (text = "") => void lines.push(text),
    note: (text) => void lines.push(text),
    printJson() {},
    style: (_, text) => `\x1b[1m\x1b[32m${text}\x1b[0m`,
  };
}

async function print(
  reports: readonly FileReport[],
  options: Parameters<typeof createVerdictPrinter>[0],
): Promise<{ exitCode: number; text: string }> {
  const lines: string[] = [];
  const exitCode = await withCheckMarkRule(collectInto(lines), async (output) => {
    const printer = createVerdictPrinter(options, { trust: undefined }, output);
    for (const report of reports) printer.printVerdict("deed.pdf", report, reports.length === 1 ? "brief" : "hash");
    return printer.summary.exitCode();
  });
  return { exitCode, text: lines.join("\n") };
}

test("for every verdict and standing, a failed run has no check mark and says what to do; warnings stay", async () => {
  const good = reportOf("verified", { state: "in_force" });
  const reports = (Object.keys(exitCodeByVerdict) as Verdict[]).flatMap((verdict) =>
    standings.map((standing) => reportOf(verdict, standing)),
  );

  for (const report of reports)
    for (const files of [[report], [good, report, good]])
      for (const options of [{}, { inForce: true }, { genuine: true }, { verbose: true }] as const) {
        const { exitCode, text } = await print(files, options);
        const message = `${JSON.stringify([report.verdict, report.standing, options])}\n${text}`;

        if (exitCode !== 0 || files.includes(good)) assert.equal(text.includes("✓"), exitCode === 0, message);
        // A report of a missing file has its advice in the summary.
        if (report.verdict !== "not_found") assert.equal(text.includes("what to do"), exitCode !== 0, message);
        assert.equal(text.includes("A passed check."), "verbose" in options, message);
        assert.equal(text.match(/^A warning\.$/gm)?.length, files.length, message);
      }
});

test("text waits only from the first check mark until the run fails, and keeps its order and its file names", async () => {
  const lines: string[] = [];
  await withCheckMarkRule(collectInto(lines), async (output) => {
    output.note("An early warning.");
    assert.deepEqual(lines.splice(0), ["An early warning."]);

    output.line("✓ done ✓.pdf");
    output.note("A warning.");
    assert.deepEqual(lines, []);

    output.markFailed();
    output.line("✓ next.pdf");
    assert.deepEqual(lines, ["· done ✓.pdf", "A warning.", "· next.pdf"]);
    return 1;
  });
});

test("a run that ends in an error prints its verdicts without check marks", async () => {
  const lines: string[] = [];
  const run = withCheckMarkRule(collectInto(lines), async (output) => {
    output.line("✓ deed.pdf");
    throw new AttestryError("USAGE", "A late error.");
  });
  await assert.rejects(run, { code: "USAGE" });
  assert.deepEqual(lines, ["· deed.pdf"]);
});

test("a run that Ctrl-C ends prints its lines without check marks", () => {
  const script = `
    import { interrupt } from "../interrupt.ts";
    import { withCheckMarkRule } from "../terminal/check-marks.ts";
    import { createOutput } from "../terminal/output.ts";
    await withCheckMarkRule(createOutput(false), async (output) => {
      output.line("✓ deed.pdf");
      performance.now = () => 1000; // a signal in the program's first half second is ignored
      interrupt("SIGINT");
    });`;
  const { status, stdout } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
    cwd: import.meta.dirname,
    encoding: "utf8",
  });
  assert.deepEqual({ status, stdout }, { status: 130, stdout: "· deed.pdf\n" });
});

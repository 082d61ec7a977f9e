/** Each kind of tampering with a recording is reported by name, with its time range. */
import assert from "node:assert/strict";
import { copyFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { noise } from "../../../core/test-kit/recording.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);

/** A flight log of twenty seconds: two packets a second, 220 bytes each. */
const log = Buffer.concat(
  Array.from({ length: 40 }, (_, at) => {
    const time = Buffer.alloc(8);
    time.writeBigUInt64BE(BigInt(1_790_000_000_000_000 + at * 500_000));
    return Buffer.concat([time, Buffer.from([0xfd, 200, 0]), noise(209, at + 1)]);
  }),
);
const from = (first: number, last: number): Buffer => log.subarray(first * 440, last * 440);

test("removed, reordered, repeated, replaced and truncated segments are reported", async () => {
  const path = (name: string): string => join(home, `${name}.tlog`);
  writeFileSync(path("whole"), log);
  const recorded = await run(["record", path("whole"), "--name", "drone", "--out", home, ...notaryArgs], { home });
  assert.equal(recorded.code, 0, recorded.stderr);
  const done: Readonly<Record<string, [content: Buffer[], name: string, spans: [number, number][]]>> = {
    removed: [[from(0, 4), from(6, 20)], "missing", [[4, 6]]],
    reordered: [[from(0, 4), from(6, 12), from(4, 6), from(12, 20)], "moved", [[4, 6]]],
    repeated: [[from(0, 6), from(4, 20)], "repeated", [[4, 6]]],
    replaced: [[from(0, 4), Buffer.from(noise(880, 99)), from(6, 20)], "altered", [[4, 6]]],
    "cut at its beginning": [[from(2, 20)], "missing", [[0, 2]]],
    "cut at its end": [[from(0, 18)], "missing", [[18, 19.5]]],
  };
  for (const [name, [content]] of Object.entries(done)) {
    writeFileSync(path(name), Buffer.concat(content));
    copyFileSync(join(home, "whole.tlog.proof"), `${path(name)}.proof`);
  }
  const files = Object.keys(done).map(path);
  const { values } = await runJson(["verify", ...files, "--offline", "--data", notary.data], { home });
  for (const [at, [name, [, kind, spans]]] of Object.entries(done).entries()) {
    const { verdict, segments } = values[at];
    assert.equal(verdict, "altered", name);
    const named = ["missing", "altered", "moved", "repeated", "added"].filter((one) => segments[one].length > 0);
    assert.deepEqual(named, [kind], name);
    const expected = spans.map(([first, last]) => ({ from: first, to: last }));
    assert.deepEqual(segments[kind], expected, name);
  }
});

test("a recording missing from the chain is reported, but a device's first recording needs no predecessor", async () => {
  const out = join(home, "row");
  for (const input of ["one", "two", "three"])
    await run(["record", "-", "--name", "cam", "--out", out, ...notaryArgs], { home, input: Buffer.from(input) });
  const names = readdirSync(out).filter((name) => !name.startsWith(".") && !name.endsWith(".proof"));
  const ages = names.sort((a, b) => statSync(join(out, a)).mtimeMs - statSync(join(out, b)).mtimeMs);
  const verify = ["verify", out, "--offline", "--data", notary.data];
  assert.doesNotMatch((await run(verify, { home })).stderr, /not among these/);
  const [first = "", second = "", third = ""] = ages;
  for (const name of [second, `${second}.proof`]) rmSync(join(out, name));
  const { stderr } = await run(verify, { home });
  assert.match(stderr, /The recording that the device made before .* is not among these files\./);
  // For recordings started in the same second, the first name is a prefix of the others.
  assert.ok(stderr.includes(`${third} is not`) && !stderr.includes(`${first} is not`), stderr);
});

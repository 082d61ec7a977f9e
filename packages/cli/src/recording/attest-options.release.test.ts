import assert from "node:assert/strict";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { encodeHex, keyThumbprint, parseKeySet, thumbprintUri } from "@attestry/core";
import { findAddOn } from "@attestry/platform/internal/add-ons";
import { attestationService } from "../../../agent/test-kit/azure.ts";
import { gramineFolder, intelService, lacksPipes } from "../../../agent/test-kit/platforms.ts";
import { installWindows, lacksCompiler } from "../../../agent/test-kit/windows.ts";
import { pem } from "../../../core/test-kit/certificates.ts";
import { testPlatform } from "../../../core/test-kit/intel-platform.ts";
import { noise } from "../../../core/test-kit/recording.ts";
import { run, runJson, startSuite } from "../../test-kit/program.ts";

const { suite, home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const code = new Uint8Array(32).fill(6);

test("the verdict on a recording signed in an enclave names the enclave's code", { skip: lacksPipes }, async () => {
  const platform = await testPlatform("sgx", Math.floor(Date.now() / 1000) - 3600);
  const { path } = gramineFolder(suite, (data) => platform.quote({ code, data }));
  const { url } = await intelService(suite, platform);
  const out = join(home, "inside");
  const attest = ["--attest", "sgx", "--attest-from", path, "--collateral", url];
  const ran = await run(["record", "-", "--name", "cam", "--out", out, ...attest, ...notaryArgs], {
    home,
    input: noise(5000),
  });
  assert.equal(ran.code, 0, ran.stderr);
  const file = join(out, readdirSync(out).find((name) => /^cam-\w+$/.test(name)) ?? "");

  const logs = [{ origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: await receiptKeys() }];
  const agent = { name: "agent 1", platform: "sgx", code: [encodeHex(code)], roots: [pem(platform.root)] };
  const verify = async (evidence: object[]) => {
    writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, evidence }));
    return (await runJson(["verify", file, "--offline", "--trust", "trust.json"], { home })).values[0];
  };
  const good = await verify([agent]);
  assert.equal(good.verdict, "verified", JSON.stringify(good.checks));
  assert.match(good.summary, /Signed by agent 1 inside an SGX enclave, up to date when it signed\./);
  const other = await verify([{ ...agent, code: ["00".repeat(32)] }]);
  assert.deepEqual(
    [other.verdict, other.summary],
    ["untrusted", `The trust file does not name the measured code, ${encodeHex(code)}.`],
  );
});

const lacksWindows =
  lacksCompiler || (findAddOn("windows", "koffi") === undefined && "attestry install windows was not run");

test("a key in Windows' VBS passes doctor, is enrolled and signs a recording, and its token attests VBS", {
  skip: lacksWindows,
}, async () => {
  const service = await attestationService(suite);
  const windows = { home, env: installWindows(join(home, "Windows")) };
  const attest = ["--attest", "vbs", "--attest-from", service.url];
  const doctor = async () => (await runJson(["doctor", ...attest], windows)).values[0];
  const { ok, checks, entry } = await doctor();
  assert.deepEqual([ok, entry?.platform], [true, "vbs-key"], JSON.stringify(checks));

  const device = ["--key", "vbs:cam", "--server", notary.url, "--data", join(home, "windows-device")];
  const { code: invitation } = (await runJson(["devices", "add", "desk-3", ...notaryArgs], { home })).values[0];
  assert.match((await run(["devices", "enroll", invitation, ...device], windows)).stdout, /desk-3 .* Its key: vbs:cam/);
  const record = ["record", "-", "--name", "cam", "--out", "windows-out", ...attest];
  const recorded = await run([...record, ...device], { ...windows, input: noise(5000) });
  assert.equal(recorded.code, 0, recorded.stderr);
  const file = join("windows-out", readdirSync(join(home, "windows-out")).find((name) => /^cam-\w+$/.test(name)) ?? "");
  const logs = [{ origin: notary.origin, verifierKeys: notary.verifierKeys, receiptKeys: await receiptKeys() }];
  writeFileSync(join(home, "trust.json"), JSON.stringify({ logs, evidence: [entry] }));
  const [report] = (await runJson(["verify", file, "--offline", "--trust", "trust.json"], { home })).values;
  assert.deepEqual([report.verdict, report.statement.issuer], ["verified", "desk-3"], JSON.stringify(report.checks));
  assert.match(report.summary, /with a key that Windows keeps in virtualization-based security\./);

  assert.match((await run([...record, ...notaryArgs], { home, input: "x" })).stderr, /vbs needs a key in Windows/);
  writeFileSync(join(home, "Windows/old.software"), "");
  assert.match(
    (await run([...record, ...device, "--key", "vbs:old"], windows)).stderr,
    /keeps the key "old" outside VBS/,
  );
  for (const [name, step, hint] of [
    ["attestry-aik", "hardware", /create the TPM's attestation key/],
    ["vbs", "key", /0x80090029\. Virtualization-based security must be running/],
  ] as const) {
    rmSync(join(home, "Windows", name));
    const failed = (await doctor()).checks.find(({ result }: { result: string }) => result !== "pass");
    assert.deepEqual([failed.check, failed.result], [step, "fail"]);
    assert.match(failed.message, hint);
  }
});

async function receiptKeys(): Promise<string[]> {
  const keys = await (await fetch(`${notary.url}/.well-known/scitt-keys`)).bytes();
  return parseKeySet(keys).map((key) => thumbprintUri(keyThumbprint(key)));
}

test("a machine without the hardware is told what it lacks, and nothing is recorded", async () => {
  const out = join(home, "none");
  const args = [
    "record",
    "-",
    "--name",
    "cam",
    "--out",
    out,
    "--attest",
    "tdx",
    "--attest-from",
    "/nowhere",
    ...notaryArgs,
  ];
  const { code: exit, stderr } = await run(args, { home, input: "x" });
  assert.match(stderr, /There is no hardware evidence: \/nowhere is missing/);
  assert.equal(exit, 3);
  assert.deepEqual(readdirSync(out), []);
  const wrong = await run([...args.slice(0, 6), "--attest", "sgx2", ...notaryArgs], { home, input: "x" });
  assert.match(wrong.stderr, /--attest takes none, sgx, tdx, sev-snp/);
});

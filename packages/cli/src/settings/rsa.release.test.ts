/** The keys that agencies have: RSA in a file, under a certificate, and on a PKCS#11 token. */
// Needs a process of its own: SoftHSM reads its settings once in a process.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { constants, generateKeyPairSync, sign } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { publicKey, sha256, signStatement } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { noOpenssl } from "../../../core/test-kit/openssl.ts";
import { makeToken, missingHsm, softHsm } from "../../../vault/test-kit/softhsm.ts";
import { type Json, runJson, startSuite } from "../../test-kit/program.ts";
import { readPublicKey } from "./public-key.ts";

const { home, notary, notaryArgs } = await startSuite(["--no-ledger"]);
const attestry = async (args: string[], env: Record<string, string> = {}): Promise<Json> =>
  (await runJson([...args, ...notaryArgs], { home, env, ownProcess: "NODE_PATH" in env })).values[0];

function writeKey(name: string, kind: "rsa" | "ec"): string {
  const { privateKey } =
    kind === "rsa"
      ? generateKeyPairSync(kind, { modulusLength: 2048 })
      : generateKeyPairSync(kind, { namedCurve: "P-384" });
  writeFileSync(join(home, name), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  return name;
}

/** Notarizes a new file, and gives the verdict with the algorithm. */
async function signedWith(file: string, options: string[], env: Record<string, string> = {}): Promise<unknown[]> {
  writeFileSync(join(home, file), file);
  const notarized = await attestry(["notarize", file, ...options], env);
  assert.equal(notarized.status, "notarized", notarized.error?.message);
  const { verdict, statement } = await attestry(["verify", file]);
  return [verdict, statement.algorithm];
}

test("an enrolled RSA key notarizes and revokes; another tool may use PSS", async () => {
  const key = writeKey("staff.pem", "rsa");
  const issuer = "https://clerk.example.gov";
  await attestry(["issuer", "add", "--key", key, "--name", issuer]);
  assert.deepEqual(await signedWith("a.txt", ["--key", key]), ["verified", "RS256"]);
  await attestry(["revoke", "a.txt", "--key", key, "--reason", "issued in error"]);
  assert.equal((await attestry(["verify", "a.txt"])).verdict, "revoked");

  const pem = readFileSync(join(home, key));
  const pss = { key: pem, padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 32 };
  const signer = {
    publicKey: publicKey("PS256", readPublicKey(join(home, key)).bytes),
    sign: async (data: Uint8Array) => sign("sha256", data, pss),
  };
  writeFileSync(join(home, "b.txt"), "b");
  const claims = { issuer, subject: "b", issuedAt: Math.floor(Date.now() / 1000), digest: sha256(Buffer.from("b")) };
  await createNotaryClient({ url: notary.url }).register([await signStatement(claims, signer)]);
  const { verdict, statement } = await attestry(["verify", "b.txt"]);
  assert.deepEqual([verdict, statement.algorithm], ["verified", "PS256"]);
  assert.equal((await runJson(["audit", "--data", notary.data], { home })).code, 0);
});

test("an RSA certificate under an enrolled root notarizes", { skip: noOpenssl }, async () => {
  const openssl = (line: string): unknown => execFileSync("openssl", line.split(" "), { cwd: home, stdio: "pipe" });
  openssl(`req -x509 -key ${writeKey("root.key", "rsa")} -subj /CN=Root -out root.pem -addext keyUsage=keyCertSign`);
  const leaf =
    "-addext basicConstraints=CA:FALSE -addext keyUsage=digitalSignature -addext subjectAltName=DNS:deeds.example.gov";
  openssl(
    `req -x509 -key ${writeKey("seal.key", "rsa")} -subj /CN=Deeds -CA root.pem -CAkey root.key -out seal.pem ${leaf}`,
  );
  writeFileSync(
    join(home, "chain.pem"),
    ["seal.pem", "root.pem"].map((name) => readFileSync(join(home, name))).join(""),
  );
  await attestry(["issuer", "add", "--root", "root.pem"]);
  assert.deepEqual(await signedWith("c.txt", ["--key", "seal.key", "--chain", "chain.pem"]), ["verified", "RS256"]);
});

test("keys on a token notarize; a wrong PIN or address is named", { skip: missingHsm ?? false }, async () => {
  makeToken({ after }, "staff card", "1234");
  for (const [kind, id] of [
    ["rsa", "01"],
    ["ec", "02"],
  ] as const) {
    const key = writeKey(`${kind}.pem`, kind);
    const where = ["--token", "staff card", "--label", kind, "--id", id, "--pin", "1234"];
    execFileSync("softhsm2-util", ["--import", key, ...where], { cwd: home });
    await attestry(["issuer", "add", "--key", key]);
  }
  const env = {
    NODE_PATH: dirname(softHsm?.binding ?? ""),
    SOFTHSM2_CONF: process.env["SOFTHSM2_CONF"] ?? "",
    ATTESTRY_PASSPHRASE: "1234",
  };
  const key = (which: string): string[] => [
    "--key",
    `pkcs11:token=staff%20card${which}?module-path=${softHsm?.library}`,
  ];
  assert.deepEqual(await signedWith("d.txt", key(";object=rsa"), env), ["verified", "RS256"]);
  assert.deepEqual(await signedWith("e.txt", key(";id=%02"), env), ["verified", "ES384"]);
  const refusal = async (which: string, pin = "1234"): Promise<string> =>
    (await attestry(["notarize", "d.txt", "--force", ...key(which)], { ...env, ATTESTRY_PASSPHRASE: pin })).error
      .message;
  assert.match(await refusal(";object=rsa", "0000"), /refuses the PIN/);
  assert.match(await refusal(""), /several such keys/);
  assert.match(await refusal(";pin-value=1234"), /^The key's address has "pin-value"\. Write it as/);
});

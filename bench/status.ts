/** Status proofs: how many bytes one adds to a proof file, and how much an idle notary's database grows. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { keyThumbprint, sha256, signStatement, thumbprintUri, withStatusProof } from "@attestry/core";
import { rootIntervalSeconds } from "../packages/notary/src/log/status/map-roots.ts";
import { createNotary } from "../packages/notary/src/notary/create-notary.ts";
import type { Bench } from "./figure.ts";
import { loadLocalSigner, startNotary } from "./notary-process.ts";

export const benchStatus: Bench = async ({ folder, quick }) => {
  const data = join(folder, "status");
  await (await startNotary(data, ["--no-ledger"])).stop(); // creates the keys, and enrolls the issuer
  const notary = await createNotary({ data });
  try {
    const signer = loadLocalSigner(data);
    const commonClaims = {
      issuer: thumbprintUri(keyThumbprint(signer.publicKey)),
      issuedAt: Math.floor(Date.now() / 1000),
    };
    const signRevocation = (serial: number): Promise<Uint8Array> => {
      const target = sha256(Buffer.from(String(serial)));
      const relation = { kind: "revokes", target, reason: "error" } as const;
      return signStatement({ ...commonClaims, subject: "deed", digest: target, relation }, signer);
    };
    const count = quick ? 2000 : 100_000;
    for (let from = 0; from < count; from += 2000)
      await notary.register(
        await Promise.all(Array.from({ length: 2000 }, (_, index) => signRevocation(from + index))),
      );
    const before = readLogBytes(data);
    for (let seconds = 0; seconds < 86_400; seconds += rootIntervalSeconds) await notary.registerRoot();
    const growthBytes = readLogBytes(data) - before;
    const proof = await notary.proofFile(0);
    const addedBytes = withStatusProof(proof, await notary.statusProof(0, 10)).length - proof.length;
    const name = `a status proof, with ${count.toLocaleString("en")} revocations in the log`;
    return [
      { name, row: name, value: addedBytes / 1000, unit: "kB", target: { of: "value", atMost: 10 } },
      {
        name: "growth of the log on the first idle day, by the notary's schedule",
        value: growthBytes / 1000,
        unit: "kB",
        target: { of: "value", atMost: 1000 },
      },
    ];
  } finally {
    await notary.close();
  }
};

/** The bytes in use in the log's database. */
function readLogBytes(data: string): number {
  using db = new DatabaseSync(join(data, "log.db"), { readOnly: true });
  return Number(db.prepare("SELECT sum(pgsize - unused) AS bytes FROM dbstat").get()?.["bytes"]);
}

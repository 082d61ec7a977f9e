/**
 * Checks content credentials (C2PA): the standard's reference library signs files, and its verdicts must agree with
 * ours.
 */
import { KeyObject } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findCameraSignature } from "../../core/src/recording/camera/index.ts";
import { extendedKeyUsage, issue, pem } from "../../core/test-kit/certificates.ts";
import { printed, run } from "./processes.ts";
import type { Report } from "./report.ts";
import { pinned, type Toolset } from "./tools.ts";

const emailProtection = "1.3.6.1.5.5.7.3.4"; // one of the extended key usages that C2PA 2.2 §14.5.1 allows

export async function checkCredentials(report: Report, python: Toolset, work: string): Promise<void> {
  const what = "the same of signed files, whole and changed";
  await report.check(pinned("c2pa-python"), what, python, async (commandOf) => {
    const folder = join(work, "credentials");
    mkdirSync(folder);
    const dates = { notBefore: Date.now() / 1000 - 86_400, notAfter: Date.now() / 1000 + 86_400 };
    const maker = await issue({ subject: "O=Test, CN=Maker", ca: {}, ...dates });
    const extensions = [extendedKeyUsage(emailProtection)];
    const camera = await issue({ subject: "O=Test, CN=Camera 7", by: maker, extensions, ...dates });
    const key = KeyObject.from(camera.keys.privateKey as never).export({ type: "pkcs8", format: "pem" });
    writeFileSync(join(folder, "key.pem"), key);
    writeFileSync(join(folder, "chain.pem"), pem(camera.der, maker.der));
    const theirs = JSON.parse(printed(await run([...commandOf("credentials.py"), folder]))) as Record<string, string[]>;
    const told: string[] = [];
    for (const [name, objections] of Object.entries(theirs)) {
      const bytes = new Uint8Array(readFileSync(join(folder, name)));
      const content = { size: bytes.length, read: async (from: number, to: number) => bytes.subarray(from, to) };
      const own = await findCameraSignature(content, { roots: [], at: Date.now() / 1000 });
      const isGood = objections.length === 0;
      if (own?.status !== (isGood ? "good" : "bad"))
        throw new Error(`${name}: ours says ${own?.status}, theirs ${objections.join(", ") || "good"}`);
      told.push(`${name}: ${own.status}`);
    }
    if (new Set(Object.values(theirs).map((one) => one.length === 0)).size < 2)
      throw new Error(`They object to: ${JSON.stringify(theirs)}`);
    return told.join("\n");
  });
}

// `npm run interop`: a real notary registers 700 statements, and independent tools check everything that it publishes:
// Go's and Tessera's, Python's, Java's, OpenSSL's. Each check prints agreed, disagreed or skipped; see docs/reference/tested.md.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { checkLog, checkSignatures, checkStatements, checkTimeStamp } from "./checks.ts";
import { checkClients } from "./clients.ts";
import { checkCredentials } from "./credentials.ts";
import { checkEvidence } from "./evidence.ts";
import { makeScene } from "./make-scene.ts";
import { killAll } from "./processes.ts";
import { createReport } from "./report.ts";
import { checkSealedPdfs } from "./sealed.ts";
import { checkTlogProof } from "./tlog-proof.ts";
import { goTools, javaTools, opensslTool, pythonTools, typescriptTools } from "./tools.ts";
import { checkVault } from "./vault.ts";
import { checkVendors } from "./vendors.ts";
import { checkWallets } from "./wallets.ts";
import { checkOurWitness, checkTheirWitness } from "./witnesses.ts";

const work = mkdtempSync(join(tmpdir(), "attestry-interop-"));

function cleanUp(): void {
  killAll();
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
}

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
  process.once(signal, () => {
    cleanUp();
    process.exit(130);
  });
}

try {
  console.error("interop: getting the tools (some minutes the first time)");
  const go = await goTools(work);
  const python = await pythonTools(work);
  const java = await javaTools(work);
  const openssl = await opensslTool();
  console.error("interop: registering 700 statements");
  const scene = await makeScene(work, go);
  const report = createReport();
  await checkTheirWitness(report, go, scene);
  await checkLog(report, go, scene);
  await checkTimeStamp(report, go, scene);
  await checkTlogProof(report, go, scene);
  await checkStatements(report, python, scene);
  await checkSignatures(report, openssl, scene);
  await checkSealedPdfs(report, { python, java }, work);
  await checkVault(report, python, work);
  await checkEvidence(report, python, work);
  await checkCredentials(report, python, work);
  await checkOurWitness(report, go, work);
  const typescript = await typescriptTools(work);
  await checkWallets(report, typescript, work);
  await checkClients(report, typescript, python, scene);
  await scene.notary.stop();
  await checkVendors(report, python, join(work, "vendors"));
  process.exitCode = report.finish() ? 0 : 1;
} finally {
  cleanUp();
}

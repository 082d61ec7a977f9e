// node verify.js FILE…
import { isAttestryError, verifyFile } from "attestry";

for (const path of process.argv.slice(2)) {
  try {
    const { verdict, summary, unanswered, warnings } = await verifyFile(path);
    console.log(`${path}: ${verdict}\n  ${[summary, ...warnings].join("\n  ")}`);
    // Without the notary's answer, a verified record may have been revoked since.
    if (verdict !== "verified" || unanswered) process.exitCode = 1;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    console.error(`${path}: ${error.code}: ${error.message}`);
    process.exitCode = 1;
  }
}

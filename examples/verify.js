// node verify.js FILE…
import { isAttestryError, verifyFile } from "attestry";

const paths = process.argv.slice(2);
if (paths.length === 0) {
  console.error("Name the files to verify.");
  process.exitCode = 1;
}

for (const path of paths) {
  try {
    const { isReliable, summary, warnings } = await verifyFile(path);
    console.log(`${path}: ${isReliable ? "reliable" : "NOT RELIABLE"}\n  ${[summary, ...warnings].join("\n  ")}`);
    if (!isReliable) process.exitCode = 1;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    console.error(`${path}: ${error.code}: ${error.message}`);
    process.exitCode = 1;
  }
}

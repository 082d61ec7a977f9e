// node verify.js FILE…
import { isAttestryError, verifyFile } from "attestry";

const paths = process.argv.slice(2);
if (paths.length === 0) {
  console.error("Name the files to verify.");
  process.exitCode = 1;
}

for (const path of paths) {
  try {
    const { verdict, standing, summary, warnings } = await verifyFile(path);
    console.log(`${path}: ${verdict}, ${standing.state}\n  ${[summary, ...warnings].join("\n  ")}`);
    // The verdict says whether the file is genuine, and the standing whether it holds today.
    if (standing.state !== "in_force") process.exitCode = 1;
  } catch (error) {
    if (!isAttestryError(error)) throw error;
    console.error(`${path}: ${error.code}: ${error.message}`);
    process.exitCode = 1;
  }
}

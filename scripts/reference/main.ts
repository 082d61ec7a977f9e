/** `npm run docs`: writes the references of commands, errors and the library, and the code tour's counts of lines. */
import { readFileSync, writeFileSync } from "node:fs";
import { codeTourPath, updateLineCounts } from "./reading-list.ts";
import { buildReferencePages } from "./reference-pages.ts";

for (const [path, text] of await buildReferencePages()) writeFileSync(path, text);
writeFileSync(codeTourPath, updateLineCounts(readFileSync(codeTourPath, "utf8")));

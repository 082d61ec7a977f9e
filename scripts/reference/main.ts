/** `npm run docs`: writes the references of commands, errors and the library, and the architecture's counts of lines. */
import { readFileSync, writeFileSync } from "node:fs";
import { architecturePath, updateLineCounts } from "./reading-list.ts";
import { buildReferencePages } from "./reference-pages.ts";

for (const [path, text] of await buildReferencePages()) writeFileSync(path, text);
writeFileSync(architecturePath, updateLineCounts(readFileSync(architecturePath, "utf8")));

/** The folder that `attestry ledger connect` fills. It usually lies inside a developer's project. */
import { appendFile, readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fallbackIf, isMissing } from "@attestry/core/internal/fallback";

/** Lists a private key in the `.gitignore` beside it, so that the key is not committed with the project. */
export async function ignoreInGit(keyFile: string): Promise<void> {
  const path = join(dirname(keyFile), ".gitignore");
  const pattern = `/${basename(keyFile)}`;
  const text = await readFile(path, "utf8").catch(fallbackIf(isMissing, ""));
  if (text.split(/\r?\n/).includes(pattern)) return;
  await appendFile(path, `${text === "" || text.endsWith("\n") ? "" : "\n"}${pattern}\n`);
}

/**
 * Three small shell scripts in the demo's folder. They keep the tour's commands short, and keep a pasted command away
 * from the user's own notary, database and keys.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { writeAtomicallySync } from "@attestry/files";

export interface Shell {
  readonly folder: string;
  readonly server: string;
  readonly program: readonly string[];
}

/** Quotes and joins the words, so that a POSIX shell parses them back unchanged. */
export function commandLine(words: readonly string[]): string {
  return words.map(quote).join(" ");
}

function quote(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  return word.includes("'") && !/["\\`!]|\$[^.]/.test(word) ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Gives this process the folder and the variables that `./attestry` gives its command. */
export function enterFolder({ folder, server }: Shell): void {
  process.chdir(folder);
  for (const name of Object.keys(process.env)) if (name.startsWith("ATTESTRY_")) delete process.env[name];
  Object.assign(process.env, { ATTESTRY_SERVER: server, ATTESTRY_DATA: folder });
}

const templates = new URL("./shell/", import.meta.url);

/** Copies the files of `shell/` into the demo's folder, with each `@NAME@` filled in. */
export function writeScripts({ folder, server, program }: Shell): void {
  const values: Readonly<Record<string, string>> = {
    "@FOLDER@": quote(folder),
    "@SERVER@": quote(server),
    "@PROGRAM@": commandLine(program),
    "@NODE@": quote(process.execPath),
  };
  for (const name of ["attestry", "sql", "notary"]) {
    const template = readFileSync(new URL(`${name}.sh`, templates), "utf8");
    const script = template.replace(/@[A-Z]+@/g, (mark) => values[mark] ?? mark);
    writeAtomicallySync(join(folder, name), script, { mode: 0o700 });
  }
}

/**
 * Three small shell scripts in the demo's folder. They keep the tour's commands short, and keep a pasted command away
 * from the user's own notary, database and keys.
 */
import { join } from "node:path";
import { writeAtomicallySync } from "@attestry/files";

export interface Shell {
  readonly folder: string;
  readonly server: string;
  readonly program: readonly string[];
}

/** Words as a POSIX shell reads them back. */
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

export function writeScripts({ folder, server, program }: Shell): void {
  const write = (name: string, ...lines: string[]): void =>
    writeAtomicallySync(join(folder, name), `#!/bin/sh\n${lines.join("\n")}\n`, { mode: 0o700 });
  const node = (code: string): string =>
    `exec ${commandLine([process.execPath, "--no-warnings", "--input-type=module", "--eval", code])} -- "$@"`;
  write(
    "attestry",
    "# attestry, with --server and --data of this demo.",
    `for name in $(env | sed -n 's/^\\(ATTESTRY_[A-Z_]*\\)=.*/\\1/p'); do unset "$name"; done`,
    `export ATTESTRY_SERVER=${server} ATTESTRY_DATA=${quote(folder)}`,
    `exec ${commandLine(program)} "$@"`,
  );
  write(
    "sql",
    "# ./sql FILE STATEMENT changes a database, as sqlite3 does.",
    node(`import { DatabaseSync } from "node:sqlite";
const [file, statement] = process.argv.slice(1);
if (statement === undefined) console.error("Usage: ./sql FILE STATEMENT"), process.exit(2);
console.log("Rows changed:", new DatabaseSync(file, { timeout: 5000 }).prepare(statement).run().changes);`),
  );
  write(
    "notary",
    "# ./notary stop, ./notary start: the notary of this demo. A real one is stopped with Ctrl-C.",
    node(`const [verb] = process.argv.slice(1);
if (verb !== "stop" && verb !== "start") console.error("Usage: ./notary stop|start"), process.exit(2);
const request = { method: "POST", headers: { "content-type": "application/json" } };
const answer = await fetch("${server}/tour/api/notary/" + verb, request).catch(() => undefined);
const body = await answer?.json();
console.log(body?.printed ?? body?.detail ?? "The demo is not running.");
process.exit(answer?.ok ? 0 : 3);`),
  );
}

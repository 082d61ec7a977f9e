/** Where this program is, for a service manager to start it without a shell, a PATH or a launcher. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";

/** False in a clone, which runs from its sources. */
export const isPacked: boolean = !import.meta.url.endsWith(".ts");

/** The folder of the package, or of the clone. */
export const programRoot: string = resolve(import.meta.dirname, isPacked ? ".." : "../../../..");

export const mainFile: string = join(import.meta.dirname, isPacked ? "main.js" : "../main.ts");

/** Node's options, as the launchers give them. */
export function nodeOptions({ role }: { readonly role: "notary" | "witness" }): string[] {
  if (role === "witness") return [];
  return readFileSync(new URL("../../bin/up.options", import.meta.url), "utf8")
    .trim()
    .split(" ");
}

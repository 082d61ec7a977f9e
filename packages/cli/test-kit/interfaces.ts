/** Lists the public interfaces of a clone: exports, commands with their options, routes, and errors' exit codes. */
import { globSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Command } from "commander";

export type Interfaces = Record<string, string[]>;

/** @param url the address of a notary that runs this clone */
export async function readInterfaces(root: string, url: string): Promise<Interfaces> {
  const { paths } = await (await fetch(`${url}/openapi.json`)).json();
  const { errorCatalogue } = await import(join(root, "packages/core/src/errors.ts"));
  return {
    ...readExports(root),
    ...(await readCommands(root)),
    routes: Object.entries<object>(paths).flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
    ),
    "exit codes": Object.entries<{ exit: number }>(errorCatalogue).map(([code, { exit }]) => `${code} ${exit}`),
  };
}

function readExports(root: string): Interfaces {
  const entries = globSync(join(root, "{packages,extensions}/*/package.json")).flatMap((manifest) => {
    const { name, exports = {} } = JSON.parse(readFileSync(manifest, "utf8"));
    return Object.entries<string>(exports).map(([entry, file]) => [
      name + entry.slice(1),
      exportsOf(join(dirname(manifest), file)),
    ]);
  });
  return Object.fromEntries(entries);
}

/**
 * Reads the exported names from the source text, since types do not exist at run time. The type checker ensures that
 * each name exists.
 */
export function exportsOf(file: string): string[] {
  const text = readFileSync(file, "utf8");
  const found = (pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, first = ""]) => first);
  return [
    ...found(/^export (?:type )?\{([^}]*)\}/gm).flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...found(/^export (?:async )?(?:function\*?|const|class|interface|type) (\w+)/gm),
    ...found(/^export (?:type )?\* from "([^"]+)"/gm).flatMap((other) => exportsOf(createRequire(file).resolve(other))),
  ];
}

async function readCommands(root: string): Promise<Interfaces> {
  const { commands } = await import(join(root, "packages/cli/src/program.ts"));
  const program = new Command("attestry");
  for (const { name, load } of commands) (await load()).configure(program.command(name));
  const walk = (path: string, { options, commands }: Command): [string, string[]][] => [
    [path, options.flatMap(({ short, long }) => [short ?? [], long ?? []].flat())],
    ...commands.flatMap((command) => walk(`${path} ${command.name()}`, command)),
  ];
  return Object.fromEntries(walk("attestry", program));
}

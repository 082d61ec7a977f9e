/** The program behind the scripts in the demo's folder: `tool FOLDER SERVER NAME ARGUMENT…`. */
import { type ToolName, tools } from "./tour-tools.ts";

const [folder = "", server = "", name = "", ...args] = process.argv.slice(2);
const notaryVerbs = ["stop", "start", "audit"];

function printUsage(argumentNames: string): number {
  console.error(`Usage: ${name} ${argumentNames}`);
  return 2;
}

/** Stops, starts or audits the demo's notary. A real one is stopped with Ctrl-C, and audited in the portal. */
async function controlNotary(): Promise<number> {
  const [verb = ""] = args;
  if (!notaryVerbs.includes(verb)) return printUsage(notaryVerbs.join("|"));
  const request = { method: "POST", headers: { "content-type": "application/json" } };
  const response = await fetch(`${server}/tour/api/notary/${verb}`, request).catch((cause: unknown) => {
    throw new Error("The demo is not running.", { cause });
  });
  const { code, printed, detail } = (await response.json()) as { code: unknown; printed?: string; detail?: string };
  console.log(printed ?? detail);
  return response.ok ? Number(code) : 3;
}

function runTool(): number {
  const { argumentNames, run } = tools[name as ToolName];
  if (args.length !== argumentNames.length) return printUsage(argumentNames.join(" "));
  process.chdir(folder);
  const printed = run(...args);
  if (printed !== "") console.log(printed);
  return 0;
}

try {
  process.exitCode = name === "notary" ? await controlNotary() : runTool();
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 3;
}

/** `attestry demo`: an invented county on a real notary, with a tour in the browser (docs/start/demo.md). */
import { once } from "node:events";
import { flushCompileCache } from "node:module";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { AttestryError } from "@attestry/core";
import type { Command } from "commander";
import { type CommandContext, type CommandModule, type ExitCode, setAction } from "../command.ts";
import { addExamplesHelp, addNotesHelp } from "../help.ts";
import { type CommandList, runCaptured } from "../run-captured.ts";
import { privateUmask } from "../serve/serving-options.ts";
import { parseWholeNumber } from "../settings/cli-settings.ts";
import { homeFolder } from "../settings/home-folder.ts";
import { sanitize } from "../terminal/output.ts";

interface Options {
  readonly data?: string;
  readonly port?: string;
}

const portalFolder = fileURLToPath(new URL("../../../portal/dist/", import.meta.url));

const notes: readonly string[] = [
  "The demo empties its folder if its first start was interrupted, or if a new version has other chapters.",
  "Starting the demo on another port cancels the pending applications in its registers.",
];

const missingToolHints = {
  ffmpeg: "With ffmpeg installed, the sample video in a new demo hides the driver, and you can redact videos yourself.",
  geth: "With geth (attestry install geth), the tour also runs a multi-agency blockchain.",
};

/** @param commands the program's commands, which the demo runs to create the county and on the visitor's behalf */
export function createDemoCommand(commands: CommandList): CommandModule {
  return {
    configure(command: Command): void {
      command
        .description(
          "Starts a server with a local blockchain and sample data for a fictional county, pairs it with a fictional partner " +
            "agency, and prints the URL of a tour. Only this machine can connect. Press Ctrl-C to stop, and run it again to continue.",
        )
        .option("--data <dir>", "a new or empty folder, or the folder of an earlier demo (default: ~/.attestry-demo)")
        .option("--port <n>", "port; 0 picks a free one (default: 8090, or a free one if that is taken)")
        .option("--json", "print one JSON object once the tour is ready");
      addExamplesHelp(command, {
        "attestry demo": "the tour is at http://localhost:8090/tour",
        "attestry demo --data county --port 9000": "another county, on another port",
      });
      addNotesHelp(command, notes);
      setAction<Options>(command, (context, options) => runDemo(context, options, commands));
    },
  };
}

async function runDemo(
  { output, untilInterrupted }: CommandContext,
  options: Options,
  commands: CommandList,
): Promise<ExitCode> {
  process.umask(privateUmask);
  const data = resolveDemoFolder(options.data);
  const port = options.port === undefined ? undefined : parseWholeNumber(options.port, "--port", 0, 65_535);
  const interrupted = untilInterrupted();
  const { startDemo } = await import("@attestry/demo");
  const starting = startDemo({
    data,
    port,
    portal: portalFolder,
    // In a new clone, `npm run demo` is still building the portal, and sends a message when the build ends.
    portalBuild: process.env["ATTESTRY_AWAIT_PORTAL"] ? once(process, "message") : undefined,
    program: [process.execPath, ...process.argv.slice(1, 2)],
    run: (args) => runCaptured(commands, args),
    hasGeth: async () => (await import("@attestry/network/internal/geth")).hasGeth(),
    onFilling: () => output.note("Creating Larkspur County: parcels, deeds, court orders and recordings …"),
    onFailure: ({ message }) =>
      output.note(
        `Some of the county's sample data could not be created, so parts of the tour will not work: ${sanitize(message)}`,
      ),
  });
  const runningDemo = await Promise.race([starting, interrupted]);
  if (runningDemo === undefined) {
    output.note("Stopped before the demo was ready.");
    return 0;
  }
  const { url, tour } = runningDemo;
  output.printJson({ tour, url, data });
  output.line(`${output.style(["green", "bold"], "The demo is ready.")} Open the tour:

  ${output.style("bold", tour)}

Its data is in ${sanitize(data)}; delete that folder for a new county.
Press Ctrl-C to stop. Start it again to continue.`);
  for (const tool of await runningDemo.listMissingTools()) output.line(missingToolHints[tool]);
  flushCompileCache(); // After a first start, Node would otherwise hold 20 MB of compiled code in memory until the end
  await interrupted;
  await runningDemo.close();
  output.note("Stopped.");
  return 0;
}

/** The demo's folder. $ATTESTRY_DATA is ignored, since it names a real notary's folder. @throws USAGE */
function resolveDemoFolder(option: string | undefined): string {
  if (option) return resolve(option);
  const home = homeFolder();
  if (home !== undefined) return join(home, ".attestry-demo");
  throw new AttestryError("USAGE", "There is no home folder for the demo ($HOME). Name a folder: --data DIR.");
}

/**
 * The program in the SGX enclave: `attestry record` and little else, so that little code has to be measured. Its command
 * line is measured too. The host chooses only the configuration file and two variables (attestry.manifest.template).
 */
import { dirname, join, sep } from "node:path";
import { diagnoseAttester } from "@attestry/agent";
import { AttestryError } from "@attestry/core";
import { Command } from "commander";
import { configure } from "../../packages/cli/src/commands/record.ts";
import { asAttestryError } from "../../packages/cli/src/file-errors.ts";
import { interrupt } from "../../packages/cli/src/interrupt.ts";
import { enrollDevice } from "../../packages/cli/src/recording/enroll-device.ts";
import {
  isAddress,
  isMqttAddress,
  type RecorderSettings,
  readRecorderSettings,
} from "../../packages/cli/src/recording/recorder-settings.ts";
import { printError } from "../../packages/cli/src/terminal/output.ts";
import { program } from "../../packages/cli/src/terminal/program-output.ts";

interface RecorderCommandOptions {
  readonly config: string;
  readonly data: string;
  readonly attestFrom?: string;
  readonly collateral?: string;
}

/**
 * The host writes the configuration. If it could name any path, it could have the enclave record and upload its own
 * sealed key, or overwrite it. The queue of recordings and uploads names paths too, so it is sealed.
 */
function restrictPaths(settings: RecorderSettings): RecorderSettings {
  const { outFolder, sources } = settings;
  const { config, data } = command.opts<RecorderCommandOptions>();
  const besideConfig = (name: string): string => join(dirname(config), name);
  const isInFolder = (path: string, name: string): boolean => `${path}${sep}`.startsWith(`${besideConfig(name)}${sep}`);
  if (!isInFolder(outFolder, "recordings"))
    throw new AttestryError("USAGE", 'In the enclave, "out" must be "recordings".');
  for (const { name, source = "", pollIntervalMs } of sources)
    if (isAddress(source) ? pollIntervalMs === undefined && !isMqttAddress(source) : !isInFolder(source, "sources"))
      throw new AttestryError(
        "USAGE",
        `${name}: the enclave records feeds, MQTT topics, and what is in the folder "sources". Have ffmpeg write a camera's stream there.`,
      );
  return { ...settings, stateFolder: data };
}

async function runDoctor({ attestFrom: from, collateral }: RecorderCommandOptions): Promise<void> {
  const { steps, entry } = await diagnoseAttester("sgx", { from, collateral });
  program.output.line(JSON.stringify({ ok: entry !== undefined, checks: steps, entry }, null, 2));
  if (entry === undefined) process.exitCode = 1;
}

for (const signal of ["SIGINT", "SIGTERM"] as const) process.on(signal, () => interrupt(signal));
const command = new Command("record");
configure(command, restrictPaths);
const { ATTESTRY_ENROLL: code, ATTESTRY_DOCTOR: isDoctor } = process.env;
try {
  if (isDoctor) command.action((_source, options: RecorderCommandOptions) => runDoctor(options));
  else if (code)
    command.action(async (_source, { config, data }: RecorderCommandOptions) => {
      await enrollDevice({ server: readRecorderSettings(config).server, data }, code, program.output);
    });
  await command.parseAsync(process.argv.slice(2), { from: "user" });
  process.exit();
} catch (thrown) {
  const error = asAttestryError(thrown);
  printError(error, program.output);
  process.exit(error.facts.exit);
}

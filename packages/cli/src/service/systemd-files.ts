/** The steps that write a service's files under systemd: its copy of the program, of its TLS files, and its units. */
import { chmodSync, cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { writeAtomically } from "@attestry/files";
import type { Account } from "@attestry/files/internal/owner";
import manifest from "../../package.json" with { type: "json" };
import { isPacked } from "../settings/program-paths.ts";
import { copyProgram } from "./copy-program.ts";
import {
  createCommandStep,
  createStep,
  type ProgramRunner,
  type Service,
  type ServiceStep,
} from "./service-manager.ts";
import type { HelperSettings } from "./systemd-helper.ts";
import { canCopyNode, helperUnitSuffixes, type SystemdLayout } from "./systemd-layout.ts";
import { listTlsCopies, updateTlsCopies } from "./tls-copies.ts";

const remove = (path: string): void => rmSync(path, { recursive: true, force: true });

/** The steps that prepare the copies while the service may still run, and those that put them in place. */
export function planCopySteps(
  run: ProgramRunner,
  { name, dataDir, passphraseFile, tlsFiles }: Service,
  layout: SystemdLayout,
  accountName: string,
): [prepare: ServiceStep[], replace: ServiceStep[]] {
  const { programFolder, stateFolder, tlsFolder } = layout;
  const stagingFolder = `${programFolder}.new`;
  // The account may not exist before the steps run.
  const readId = (option: string): number => Number(run(["id", option, accountName]).output);
  const readAccount = (): Account => ({ uid: readId("-u"), gid: readId("-g") });
  function stageCopy(): void {
    remove(stagingFolder);
    for (const folder of [dirname(programFolder), dirname(stateFolder), stateFolder, tlsFolder]) {
      mkdirSync(folder, { recursive: true });
      chmodSync(folder, 0o755);
    }
    mkdirSync(stagingFolder, { mode: 0o700 });
    if (isPacked) copyProgram(stagingFolder);
    if (canCopyNode) cpSync(process.execPath, join(stagingFolder, "bin/node"));
    const { version } = manifest;
    const settings: HelperSettings = {
      name,
      version,
      dataDir,
      passphraseFile,
      tlsFiles,
      account: readAccount(),
      stateFolder,
      tlsFolder,
    };
    writeFileSync(join(stagingFolder, "service.json"), `${JSON.stringify(settings, undefined, 2)}\n`);
  }
  const tlsSource = { dataDir, tlsFiles };
  const originals = listTlsCopies(tlsSource, tlsFolder).map(({ original }) => original);
  const copyTls = (): Promise<void> => updateTlsCopies(tlsSource, tlsFolder, readAccount(), "installation");
  return [
    [
      createStep(`Copy Node and Attestry to ${stagingFolder}`, stageCopy),
      createCommandStep(run, ["chown", "-R", "root:", stagingFolder]),
      createCommandStep(run, ["chmod", "-R", "u=rwX,go=rX", stagingFolder]),
      ...(originals.length > 0 ? [createStep(`Copy ${originals.join(" and ")} to ${tlsFolder}`, copyTls)] : []),
    ],
    [
      createStep(`Rename ${stagingFolder} to ${programFolder}`, () => {
        remove(programFolder);
        renameSync(stagingFolder, programFolder);
      }),
    ],
  ];
}

export function planWriteUnit(path: string, text: string): ServiceStep {
  return createStep(
    `Write ${path}`,
    () => writeAtomically(path, text, { mode: 0o644, sync: "content-and-name" }),
    text,
  );
}

export function planDelete(path: string): ServiceStep {
  return createStep(`Delete ${path}`, () => remove(path));
}

/** The names of the helper's units that are installed. */
export function listHelperUnits(name: string, { unitsFolder }: SystemdLayout): string[] {
  return helperUnitSuffixes.map((suffix) => `${name}.${suffix}`).filter((unit) => existsSync(join(unitsFolder, unit)));
}

/** Undefined for a service of a version that made no copy. */
export function readCopyVersion({ programFolder }: SystemdLayout): string | undefined {
  const path = join(programFolder, "service.json");
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as HelperSettings).version : undefined;
}

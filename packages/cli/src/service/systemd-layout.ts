/** Where the parts of a service under systemd are. A service's name has no dot, so they never collide with another's. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isPacked, mainFile } from "../settings/program-paths.ts";
import { pathInCopy } from "./copy-program.ts";

export interface SystemdLayout {
  /** The folder of the administrator's units. */
  readonly unitsFolder: string;
  readonly unitPath: string;
  /** The service's own copy of Node and Attestry. */
  readonly programFolder: string;
  readonly node: string;
  readonly mainFile: string;
  readonly helperFile: string;
  /** What the helper keeps: the copies of TLS files and of the settings for notices, and what it has told. */
  readonly stateFolder: string;
  readonly tlsFolder: string;
}

const helperFile = fileURLToPath(new URL("./systemd-helper.ts", import.meta.url));

/** A distribution's Node is only a small program for its libraries, and a copy would break when they are upgraded. */
export const canCopyNode: boolean = !Object.entries(process.config.variables).some(
  ([name, value]) => name.startsWith("node_shared") && value === true,
);

/** The units beside the service's own, by the ends of their names. */
export const helperUnitSuffixes = ["watch.service", "tls.service", "tls.path", "tls.timer"] as const;

/** @param root "/", except in tests */
export function layoutOf(name: string, root: string): SystemdLayout {
  const unitsFolder = join(root, "etc/systemd/system");
  const programFolder = join(root, "opt/attestry", name);
  const stateFolder = join(root, "var/lib/attestry.services", name);
  // A clone runs from its sources, which Node refuses below node_modules.
  const toServicePath = (file: string): string => (isPacked ? pathInCopy(programFolder, file) : file);
  return {
    unitsFolder,
    unitPath: join(unitsFolder, `${name}.service`),
    programFolder,
    node: canCopyNode ? join(programFolder, "bin/node") : process.execPath,
    mainFile: toServicePath(mainFile),
    helperFile: toServicePath(helperFile),
    stateFolder,
    tlsFolder: join(stateFolder, "tls"),
  };
}

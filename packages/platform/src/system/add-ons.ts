/**
 * Add-ons: libraries that few notaries and recorders need. `attestry install NAME` installs one from the manifest and
 * lock file in its folder.
 */
import { createRequire } from "node:module";
import { AttestryError } from "@attestry/core";

export type AddOnName =
  "access" | "aws" | "azure" | "fabric" | "fonts" | "hsm" | "mqtt" | "mysql" | "postgres" | "windows";

export interface AddOn {
  /** The folder with its manifest and lock file, and its `node_modules` once it is installed. */
  readonly folder: URL;
  readonly about: string;
}

export const addOns: Readonly<Record<AddOnName, AddOn>> = {
  access: {
    folder: new URL("../../../server/add-ons/access/", import.meta.url),
    about: "Access files, for attestry guard",
  },
  aws: { folder: new URL("../../../server/add-ons/aws/", import.meta.url), about: "roles of ECS, EKS and EC2, for S3" },
  azure: { folder: new URL("../../../azure/sdk/", import.meta.url), about: "Azure's storage and keys; SQL Server" },
  fabric: {
    folder: new URL("../../../server/add-ons/fabric/", import.meta.url),
    about: "Hyperledger Fabric, for attestry up --fabric",
  },
  fonts: {
    folder: new URL("../../../server/add-ons/fonts/", import.meta.url),
    about: "further scripts on extracts and certificates",
  },
  hsm: {
    folder: new URL("../../../server/add-ons/hsm/", import.meta.url),
    about: "hardware modules (PKCS#11); needs a C++ compiler",
  },
  mqtt: {
    folder: new URL("../../../server/add-ons/mqtt/", import.meta.url),
    about: "MQTT topics, for attestry record",
  },
  mysql: {
    folder: new URL("../../../server/add-ons/mysql/", import.meta.url),
    about: "MySQL and MariaDB, for attestry guard",
  },
  postgres: { folder: new URL("../../../server/add-ons/postgres/", import.meta.url), about: "PostgreSQL" },
  windows: {
    folder: new URL("../../../server/add-ons/windows/", import.meta.url),
    about: "Windows services; keys in Windows' VBS, for attestry record",
  },
};

/**
 * Finds a library without loading it. A copy that is installed beside the program that uses this package takes
 * precedence.
 * @param dependent the name of another library that depends on `library`; if given, the copy that it would load is found
 */
export function findAddOn(name: AddOnName, library: string, dependent?: string): string | undefined {
  for (const base of [import.meta.url, addOns[name].folder]) {
    try {
      const require = createRequire(base);
      return (dependent === undefined ? require : createRequire(require.resolve(dependent))).resolve(library);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "MODULE_NOT_FOUND") throw error;
    }
  }
  return undefined;
}

/** Loads a library, typed. @throws USAGE when it is not installed, with the command that installs it */
export function loadAddOn<T>(name: AddOnName, library: string, dependent?: string): T {
  const path = findAddOn(name, library, dependent);
  if (path === undefined)
    throw new AttestryError("USAGE", `${library} is not installed. Install it: attestry install ${name}`);
  try {
    return createRequire(import.meta.url)(path) as T;
  } catch (cause) {
    const message = `${library} cannot be loaded from ${path}. Reinstall it: attestry install ${name}`;
    throw new AttestryError("USAGE", message, { cause });
  }
}

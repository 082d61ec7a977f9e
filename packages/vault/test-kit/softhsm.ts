/** SoftHSM with a separate token for tests, and the reason to skip if it is not installed. */
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const library = ["/usr/lib/softhsm/libsofthsm2.so", "/usr/local/lib/softhsm/libsofthsm2.so"].find(existsSync);

/** Folder of the compiled package pkcs11js. */
export const binding: string | undefined = [
  process.env["ATTESTRY_PKCS11JS"] ?? "",
  join(import.meta.dirname, "../../../.tmp/hsm/node_modules/pkcs11js"),
].find((folder) => existsSync(join(folder, "build/Release/pkcs11.node")));

export interface SoftHsm {
  readonly library: string;
  readonly binding: string;
}

export const softHsm: SoftHsm | undefined = library && binding ? { library, binding } : undefined;

const absent = library === undefined ? "SoftHSM (apt install softhsm2)" : "the package pkcs11js";
/** The reason to skip a test if SoftHSM is not installed. */
export const missingHsm: string | undefined =
  softHsm === undefined ? `${absent} is not installed here: .ci/hsm installs what this needs` : undefined;

/** Makes a token that is gone when the scope ends. To be called before the library is loaded, once in a process. */
export function makeToken(scope: { after(clean: () => void): void }, label: string, pin: string): void {
  const folder = mkdtempSync(join(tmpdir(), "attestry-softhsm-"));
  scope.after(() => rmSync(folder, { recursive: true, force: true }));
  process.env["SOFTHSM2_CONF"] = join(folder, "softhsm2.conf"); // read when the library is initialized
  writeFileSync(join(folder, "softhsm2.conf"), `directories.tokendir = ${folder}\nlog.level = ERROR\n`);
  execFileSync("softhsm2-util", ["--init-token", "--free", "--label", label, "--pin", pin, "--so-pin", "5678"]);
}

/**
 * The program's entry point: refuses an old Node, enables the compile cache and the system's certificate authorities,
 * unless `bin/attestry` has, and starts the program. It runs uncached and must load on any Node, so it imports little.
 */
import nodeModule from "node:module";
import { join } from "node:path";
import { homeFolder } from "./settings/home-folder.ts";

// A service starts this file without a launcher, possibly on the machine's Node.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(`attestry: Node ${process.version} is too old. Install the latest Node 26.\n`);
  process.exit(3);
}

// The cache is in the user's own folder, since others could write code into a shared one. If there is no such folder,
// the program starts without a cache, which is only slower.
const home = homeFolder();
const cacheFolder = process.env["XDG_CACHE_HOME"] || (home && join(home, ".cache"));
if (cacheFolder && !process.env["NODE_COMPILE_CACHE"]) {
  const { directory } = nodeModule.enableCompileCache(join(cacheFolder, "attestry"));
  // Worker threads read this variable.
  if (directory !== undefined) process.env["NODE_COMPILE_CACHE"] = join(cacheFolder, "attestry");
}

// The shell launchers and systemd's units set this variable, with which Node loads the certificates only when needed.
if (process.env["NODE_USE_SYSTEM_CA"] === undefined) {
  process.env["NODE_USE_SYSTEM_CA"] = "1"; // for child processes
  const { getCACertificates, setDefaultCACertificates } = process.getBuiltinModule("node:tls");
  const systemCertificates = getCACertificates("system");
  if (systemCertificates.length > 0) setDefaultCACertificates([...getCACertificates("default"), ...systemCertificates]);
}

const { main } = await import("./program.ts");
await main(process.argv.slice(2));

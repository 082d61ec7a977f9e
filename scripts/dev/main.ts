/**
 * `npm run dev [-- OPTIONS OF attestry up]`: a notary that restarts when its sources change, and the portal, which
 * reloads in the browser. The data folder is `.tmp/dev`, unless `--data` names another.
 */
import { globSync, watch } from "node:fs";
import { join } from "node:path";
import { createDevNotary } from "./dev-notary.ts";
import { servePortal } from "./serve-portal.ts";

const root = join(import.meta.dirname, "../..");
/**
 * Milliseconds to wait after the last change before restarting, since saving or rebasing changes many files at once.
 */
const debounceMs = 200;

const notary = createDevNotary(["--data", join(root, ".tmp/dev"), ...process.argv.slice(2)]);
const portal = await servePortal(notary);
const portalUrl = portal.resolvedUrls?.local[0] ?? "";

async function restart(): Promise<void> {
  const startInfo = await notary.restart();
  if (startInfo === undefined) return console.error("The notary did not start. It is tried again at the next change.");
  console.log(`notary  ${startInfo.url}\nportal  ${portalUrl}`);
  if (startInfo.portalLink !== undefined) {
    const { pathname, search } = new URL(startInfo.portalLink);
    console.log(`sign in ${new URL(pathname + search, portalUrl)}`);
  }
  portal.ws.send({ type: "full-reload" });
}

let timer: NodeJS.Timeout | undefined;
const watchers = globSync("{packages,extensions}/*/src", { cwd: root, exclude: ["packages/portal"] }).map((folder) =>
  watch(join(root, folder), { recursive: true }, (_, file) => {
    if (!file?.endsWith(".ts") || file.endsWith(".test.ts")) return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      console.log(`${join(folder, file)} changed; the notary restarts.`);
      void restart();
    }, debounceMs);
  }),
);

async function stop(): Promise<void> {
  clearTimeout(timer);
  for (const watcher of watchers) watcher.close();
  await Promise.all([notary.stop(), portal.close()]);
  process.exit(0);
}

// The IPC channel to scripts/run.mjs closes when that process ends, for whatever reason.
for (const event of ["SIGINT", "SIGTERM", "SIGHUP", "disconnect"]) process.on(event, stop);
await restart();

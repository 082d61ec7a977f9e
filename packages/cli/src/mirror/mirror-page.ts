/** A mirror's web page for verifying files. It comes from this program's own portal, never from the notary. */
import { existsSync, globSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";
import { encodeUtf8, equalBytes } from "@attestry/core";
import type { MirrorStore } from "@attestry/core/mirror";

/**
 * The notary sends the Content Security Policy as a header. A mirror's web server may not, so it goes into the HTML.
 */
const contentSecurityPolicy = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "media-src 'self' blob:",
  "frame-src blob:",
  "connect-src 'self'",
  "font-src 'self'",
  "worker-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
  "trusted-types attestry",
].join("; ");

/** Files that a mirror does not need: compressed variants, and the large readers of imports and of QR codes. */
const unusedAssetPattern = /\.(br|gz)$|^assets\/(import-|sql-wasm|codes-|pdfium|zxing)/;

/**
 * Writes the page unless the mirror has this build already. Earlier builds' assets stay, since open tabs need them.
 * @param portalFolder the folder of the built portal
 * @param force writes the page even if the mirror has this build, since the mirror's files may be damaged
 * @returns false if there is no built portal
 */
export async function copyPage(portalFolder: string, store: MirrorStore, force: boolean): Promise<boolean> {
  if (!existsSync(join(portalFolder, "index.html"))) return false;
  const html = encodeUtf8(toMirrorHtml(readFileSync(join(portalFolder, "index.html"), "utf8")));
  if (!force && equalBytes((await store.get("index.html")) ?? new Uint8Array(), html)) return true;
  const names = globSync(["assets/*", "icon*"], { cwd: portalFolder })
    .map((name) => name.replaceAll(sep, "/"))
    .filter((name) => !unusedAssetPattern.test(name));
  while (names.length > 0)
    await Promise.all(names.splice(0, 16).map((name) => store.put(name, readFileSync(join(portalFolder, name)))));
  await store.put("index.html", html);
  return true;
}

/** Makes the page's URLs relative, so that the mirror can be served under any path. */
function toMirrorHtml(html: string): string {
  const metaTags = `<meta name="mirror"><meta http-equiv="content-security-policy" content="${contentSecurityPolicy}">`;
  return html
    .replace(/<link rel="manifest"[^>]*>/, "")
    .replaceAll(/ (href|src)="\//g, ' $1="./')
    .replace("<title>", () => `${metaTags}<title>`);
}

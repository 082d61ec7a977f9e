/** Builds the page that verifies a package from disk. Browsers load no modules or workers there, so it is one file. */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { builtVerifyPageName } from "@attestry/core/internal/package";
import { build, type InlineConfig } from "vite";
import { addOldBrowserNotice, oldestBrowsers } from "./oldest-browsers.ts";

const source = join(import.meta.dirname, "src/pages/package");

export async function buildPackagePage(config: InlineConfig, outDir: string): Promise<void> {
  const built = await build({
    ...config,
    publicDir: false,
    build: {
      target: oldestBrowsers,
      write: false,
      modulePreload: false,
      chunkSizeWarningLimit: 2000,
      rolldownOptions: {
        input: join(source, "offline.tsx"),
        checks: { pluginTimings: false, ineffectiveDynamicImport: false, emptyImportMeta: false },
        output: { format: "iife", codeSplitting: false },
      },
    },
  });
  const [chunk, ...others] = "output" in built ? built.output : [];
  if (chunk === undefined || others.length > 0) throw new Error("The verifying page must be one file.");
  // HTML §4.12.1.3: these would end the element, or change how it is parsed.
  const script = chunk.code.replaceAll(/<(?=\/?script|!--)/gi, "\\x3C");
  const sheets = ["offline.css", "result.css", "../../polyfills/old-browser.css"];
  const style = sheets.map((name) => readFileSync(join(source, name), "utf8")).join("");
  const hash = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const policy = `default-src 'none'; script-src ${hash(script)} 'wasm-unsafe-eval'; style-src ${hash(style)}`;
  const page = `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>Verify this package</title><style>${style}</style></head>
<body><noscript>This page needs JavaScript. Without it, use the command: attestry verify FOLDER</noscript>
<main></main><script>${script}</script></body></html>
`;
  writeFileSync(join(outDir, builtVerifyPageName), addOldBrowserNotice(page));
}

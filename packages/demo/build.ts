/** Builds the tour's page into `dist/`, in a fraction of a second: `node packages/demo/build.ts`. */
import { globSync, mkdirSync, readFileSync } from "node:fs";
import { basename, isAbsolute, join, relative } from "node:path";
import { writeAtomicallySync } from "@attestry/files";
import { build } from "rolldown";
import { addOldBrowserNotice, oldestBrowsers } from "../portal/oldest-browsers.ts";

const here = import.meta.dirname;
const fonts = join(here, "../../node_modules/@uswds/uswds/dist/fonts/public-sans");
const read = (pattern: string, cwd: string): [string, Buffer][] =>
  globSync(pattern, { cwd })
    .sort()
    .map((name) => [basename(name), readFileSync(join(cwd, name))]);
// Each file is replaced whole, since a running demo may be serving it.
const write = (name: string, content: string | Uint8Array): void =>
  writeAtomicallySync(join(here, "dist", name), content);

const scripts = { "tour.js": "src/page/main.tsx", "portal.js": "src/page/portal/main.tsx" };
const modules = new Set<string>();
mkdirSync(join(here, "dist"), { recursive: true });
for (const [name, input] of Object.entries(scripts)) {
  const { output } = await build({
    input: join(here, input),
    transform: { target: oldestBrowsers },
    output: { minify: true, format: "iife" },
    write: false,
  });
  write(name, output[0].code);
  for (const id of output[0].moduleIds.filter(isAbsolute)) modules.add(id);
}
const sheets = ["style", "chapters"].flatMap((folder) => read(`src/page/${folder}/*.css`, here));
const noticeSheet = read("../portal/src/polyfills/old-browser.css", here);
write("tour.css", Buffer.concat([...sheets, ...noticeSheet].map(([, bytes]) => bytes)));
const fontNames = ["PublicSans-Regular.woff2", "PublicSans-Bold.woff2"];
for (const [name, bytes] of [...read("public/*", here), ...fontNames.flatMap((name) => read(name, fonts))])
  write(name, name === "index.html" ? addOldBrowserNotice(bytes.toString()) : bytes);
// For the package's lists of components and licenses, as in packages/portal/bundle-inputs.ts.
const inputs = [...modules, ...fontNames.map((name) => join(fonts, name))];
write(".inputs.json", JSON.stringify(inputs.map((path) => relative(join(here, "../.."), path))));

/** Builds the tour's page into `dist/`, in a fraction of a second: `node packages/demo/build.ts`. */
import { globSync, mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { writeAtomicallySync } from "@attestry/files";
import { build } from "rolldown";

const here = import.meta.dirname;
const fonts = join(here, "../../node_modules/@uswds/uswds/dist/fonts/public-sans");
const read = (pattern: string, cwd: string): [string, Buffer][] =>
  globSync(pattern, { cwd })
    .sort()
    .map((name) => [basename(name), readFileSync(join(cwd, name))]);
// Each file is replaced whole, since a running demo may be serving it.
const write = (name: string, content: string | Uint8Array): void =>
  writeAtomicallySync(join(here, "dist", name), content);

const { output } = await build({
  input: join(here, "src/page/main.tsx"),
  output: { minify: true },
  write: false,
});
mkdirSync(join(here, "dist"), { recursive: true });
write("tour.js", output[0].code);
const sheets = ["style", "chapters"].flatMap((folder) => read(`src/page/${folder}/*.css`, here));
write("tour.css", Buffer.concat(sheets.map(([, bytes]) => bytes)));
for (const [name, bytes] of [...read("public/*", here), ...read("PublicSans-{Regular,Bold}.woff2", fonts)])
  write(name, bytes);

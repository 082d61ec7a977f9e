/** A small portal in place of the built one, with one file of each kind. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { writePageList } from "../../../portal/page-list.ts";
import type { ServerOptions } from "../../src/app/server.ts";
import { temporaryFolder } from "../notary.ts";

export function smallPortal(t: TestContext): Pick<ServerOptions, "portal" | "agency"> {
  const portal = temporaryFolder(t);
  mkdirSync(join(portal, "assets"));
  for (const name of ["index.html", "verify-package.html", "assets/manual.json", "assets/font.woff2"])
    writeFileSync(join(portal, name), "<head></head>");
  writePageList(portal);
  const bytes = Buffer.from(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg==",
    "base64",
  );
  return { portal, agency: { name: "County Recorder", seal: { type: "image/png", bytes } } };
}

import { readFileSync } from "node:fs";
import { templatesFolder } from "../src/store/state/templates.ts";

/** A template's file as a release shipped it. @param fileName like 0.4.0.rules.json */
export function readReleasedTemplate(name: string, fileName: string): string {
  return readFileSync(new URL(`${name}/released/${fileName}`, templatesFolder), "utf8");
}

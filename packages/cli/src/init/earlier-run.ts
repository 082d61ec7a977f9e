/** What an earlier `attestry init --for` has left in its folder, so that a later one changes only what it is told to. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { AttestryError } from "@attestry/core";
import { fileErrorFactory, parseSettings, recordSchemaOf, v } from "@attestry/core/internal/schema";
import { withFileErrors } from "../file-errors.ts";
import { writeFileAtomic } from "../files/write-file.ts";
import { readText } from "../settings/cli-settings.ts";
import type { CliValues } from "./init-questions.ts";

export interface EarlierRun {
  readonly region?: string;
  readonly answers?: CliValues;
}

const fileName = "answers.json";
const schema = v.object({
  region: v.string(),
  answers: recordSchemaOf(v.union([v.string(), v.boolean(), v.array(v.string())])),
});

/** Undefined for a new or empty folder. @throws CONFLICT_EXISTS if it has something else; USAGE_FILE */
export function readEarlierRun(target: "azure" | "kubernetes", folder: string): EarlierRun | undefined {
  if (!existsSync(folder) || withFileErrors(folder, "read", () => readdirSync(folder)).length === 0) return undefined;
  const has = (name: string): boolean => existsSync(join(folder, name));
  if (target === "kubernetes" && has("values.yaml") && has("chart/templates/notary.yaml")) return {};
  const path = join(folder, fileName);
  if (target === "azure" && has(fileName))
    return parseSettings(readText(path), schema, fileErrorFactory("USAGE_FILE", path));
  const message = `${folder} is not empty, and nothing was changed. Name another folder with --out.`;
  throw new AttestryError("CONFLICT_EXISTS", message);
}

export function saveRun(folder: string, run: Required<EarlierRun>): void {
  writeFileAtomic(join(folder, fileName), Buffer.from(`${JSON.stringify(run, undefined, 2)}\n`), { durable: true });
}

/** The file `reopened.json`: when an administrator last let a restored copy work again (docs/format/backup.md). */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { tryParseJson, v } from "@attestry/core/internal/schema";
import { replacePrivateFile } from "../system/private-file.ts";
import { readUnconfirmedRestores } from "./unconfirmed-restores.ts";

export const reopeningFileName = "reopened.json";

const reopeningSchema = v.object({ restores: v.array(v.string()), time: v.number() });

type Restores = readonly { readonly id: string }[];

/** A missing or damaged file explains no loss, which is the cautious answer. */
function findTime(folder: string, restores: Restores): number | undefined {
  const path = join(folder, reopeningFileName);
  const reopening = existsSync(path) ? tryParseJson(readFileSync(path, "utf8"), reopeningSchema) : undefined;
  return restores.every(({ id }) => reopening?.restores.includes(id)) ? reopening?.time : undefined;
}

/** In whole seconds of Unix time; undefined if the copy was never reopened, or was restored again since. @throws USAGE_FILE */
export function readReopeningTime(folder: string): number | undefined {
  return findTime(folder, readUnconfirmedRestores(folder));
}

/** Keeps the earlier time if these restores are noted already. @throws as `replacePrivateFile` */
export async function saveReopening(folder: string, restores: Restores, time: number): Promise<void> {
  if (findTime(folder, restores) !== undefined) return;
  const reopening = { restores: restores.map(({ id }) => id), time };
  await replacePrivateFile(join(folder, reopeningFileName), `${JSON.stringify(reopening)}\n`);
}

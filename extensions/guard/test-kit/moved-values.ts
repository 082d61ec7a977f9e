/** Leaves a guard as `guard add --vault` of 0.7.0 did: its earlier values are objects in the vault (docs/format/guard.md). */
import { hash, randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeUtf8 } from "@attestry/core";
import { runJson } from "../../../packages/cli/test-kit/program.ts";
import { type GuardState, guardFolderOf, openGuardState } from "../src/scanner/state/guard-state.ts";
import { readScan } from "../src/scanner/state/stored-scans.ts";
import type { SampleGuard } from "./sample-guard.ts";

interface EarlierRow {
  readonly tbl: number;
  readonly name: string;
  readonly key: string;
  readonly text: string;
  readonly since: number;
  readonly until: number;
  readonly kept: string;
}

/** Replaces the earlier values in the state with the hashes of the objects that it returns, oldest first. */
function takeEarlierValues(state: GuardState): { readonly hash: string; readonly content: Uint8Array }[] {
  const select = "SELECT earlier.*, name FROM earlier JOIN tables ON id = tbl WHERE kept GLOB '[[]*' ORDER BY until";
  const update = state.db.prepare("UPDATE earlier SET kept = ? WHERE tbl = ? AND key = ? AND since = ?");
  const rows = state.db.prepare(select).all() as unknown as EarlierRow[];

  return rows.map(({ tbl, name: table, key, text, since, until, kept }) => {
    const header = { format: "attestry-kept-row/1", guard: state.settings().name, table, key: text, since, until };
    const description = readScan(state, since).tables.find(({ name }) => name === table);
    const columns = description?.columns.map(({ name }) => name);
    const document = { ...header, salt: randomBytes(32).toHex(), columns, values: JSON.parse(kept) };
    const content = encodeUtf8(`${JSON.stringify(document)}\n`);
    update.run(JSON.stringify({ vault: hash("sha256", content) }), tbl, key, since);
    return { hash: hash("sha256", content), content };
  });
}

export function moveToMemoryVault({ state, notary: { objects } }: SampleGuard): void {
  for (const object of takeEarlierValues(state)) {
    const about = { id: `object-${objects.length}`, subject: "", recordClass: "general", size: object.content.length };
    objects.push({ ...object, ...about, state: "whole", entryIndex: 0, storedAt: "", holds: [] });
  }
}

export async function moveToServerVault(
  name: string,
  { home, data, url }: { readonly home: string; readonly data: string; readonly url: string },
): Promise<void> {
  const state = openGuardState(guardFolderOf(data, name));
  const objects = takeEarlierValues(state);
  state.close();

  for (const { hash, content } of objects) {
    const file = `${hash}.json`;
    writeFileSync(join(home, file), content);
    const args = ["notarize", file, "--store", "--subject", `guard:${name}/${hash.slice(0, 16)}`];
    const { code, stderr } = await runJson([...args, "--server", url, "--data", data], { home });
    if (code !== 0) throw new Error(stderr);
  }
}

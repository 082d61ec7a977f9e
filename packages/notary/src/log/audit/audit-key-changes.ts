/** Audits the key changes in the keys' folder against the log. Their signatures were checked when they were read. */
import type { KeyChange } from "@attestry/core";
import { hasKeyChange } from "../key-change-files.ts";
import type { LogStore } from "../store/log-store.ts";
import type { AuditFinding } from "./finding.ts";

export async function* auditKeyChanges(store: LogStore, changes: readonly KeyChange[]): AsyncGenerator<AuditFinding> {
  for (const change of changes) {
    if (await hasKeyChange(store, change).catch(() => false)) continue; // harmless: reported
    const message = `The log's keys were replaced in entry ${change.size}, but this copy of the log does not have that change.`;
    yield {
      code: "key-change-missing",
      params: { entry: change.size },
      record: "entry",
      problem: "missing",
      at: { index: change.size },
      message,
    };
  }
}

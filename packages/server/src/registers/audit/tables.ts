/** Checks every table of the registers against the facts in the log: casework, names, indexes and events. */
import { isAttestryError } from "@attestry/core";
import type { DataFolder } from "../../folder/data-folder.ts";
import type { Finding } from "../../log/audit/finding.ts";
import type { OwnState } from "../../log/map/own-state.ts";
import { auditCollections } from "../../log/state/audit.ts";
import { needsAdoption } from "../derive/adopt.ts";
import { registerCollections, sourcesOf } from "../examine/collections.ts";
import { createExaminer } from "../examine/examiner.ts";
import { findLacking, type Lack } from "../examine/lacking.ts";
import { openExistingSecrets } from "../secrets/key.ts";
import { createBlinding } from "../state/blinding.ts";
import { describeItem } from "../state/facts.ts";
import { createRuleFiles } from "../state/rule-files.ts";
import type { RegisterStore } from "../store.ts";
import { cure } from "./records.ts";

export interface TablesAuditParts {
  readonly store: RegisterStore;
  readonly state: OwnState;
  readonly folder: DataFolder;
  readonly passphrase: string | undefined;
  /** The findings of the replay of the log, which are not reported again. */
  readonly found: readonly Finding[];
}

/** Yields the findings. Returns one sentence for each thing that it could not check. */
export async function* auditTables({
  store,
  state,
  folder,
  passphrase,
  found,
}: TablesAuditParts): AsyncGenerator<Finding, string[]> {
  const rules = await createRuleFiles(state, [store])(
    (await store.listRules()).map(({ register }) => String(register)),
  );
  if (await needsAdoption(state, rules))
    return [
      "Applications, orders and names in registers: the log has no facts about them until this version has started once.",
    ];
  const blinding = createBlinding({ store, state, path: folder.registersBlinding, readOnly: true });
  if (!(await blinding.isStored())) {
    const message = `The secret of the registers' facts is missing in ${store.location}. ${cure}`;
    yield { record: "storage", problem: "missing", at: { table: "blinding" }, message };
    if ((await blinding.find().catch(() => undefined)) === undefined) return []; // harmless: reported
  }
  const limits = ["Unsigned applications are not in the log: a deleted one is not noticed."];
  const secrets = await openExistingSecrets({ folder, passphrase }, store).catch((error: unknown) => {
    if (!isAttestryError(error)) throw error;
    return error;
  });
  const isKeyLost = secrets === undefined ? await store.rows.hasAny("secrets") : isDamage(secrets);
  if (isKeyLost && !found.some(({ at }) => at["file"] === "keys/registers.keyring")) {
    const message = `The key of the registers' names is missing or damaged in ${store.location}. ${cure}`;
    yield { record: "storage", problem: "changed", at: { table: "secrets_key" }, message };
  } else if (secrets instanceof Error) limits.push(`The names in registers were not decrypted: ${secrets.message}`);
  const on = createExaminer({ store, state, blinding, secrets: secrets instanceof Error ? undefined : secrets });
  const named = new Set(found.map(({ at }) => `${at["register"]}/${at["record"]}`));
  const entries = new Set(found.map(({ at }) => at["entry"]));
  for (const register of rules.keys())
    for await (const lack of findLacking(on, register, listRecords(store, register)))
      if (!named.has(`${register}/${lack.item.id}`) || lack.item.kind !== "record") yield describeLack(lack);
  const sources = sourcesOf(
    on,
    ({ register, record, entry }) =>
      (record !== undefined && named.has(`${register}/${record}`)) || (entry !== undefined && entries.has(entry)),
  );
  yield* auditCollections(registerCollections, sources);
  return limits;
}

/** Whether the error shows damage. Any other error means that the auditor lacks the keyring or its passphrase. */
function isDamage(opened: unknown): boolean {
  return isAttestryError(opened) && /^(FATAL_CORRUPT|VERIFY_|MALFORMED_)/.test(opened.code);
}

async function* listRecords(store: RegisterStore, register: string): AsyncGenerator<string[]> {
  for (let after = ""; ; ) {
    const numbers = (await store.scanRecords(register, after, 400)).map(({ record }) => record);
    if (numbers.length === 0) return;
    yield numbers;
    after = numbers.at(-1) as string;
  }
}

function describeLack({ item, of }: Lack): Finding {
  const what = describeItem(item);
  const messages = {
    rows: `What is stored of ${what} differs from the log.`,
    index: `Rows that lead to ${what} are missing, so searches or feeds miss it.`,
    values: `A name or value of ${what} is missing.`,
    alerts: `An alert about ${what} is neither queued nor sent.`,
  };
  const record = item.kind === "record" ? "record" : "casework";
  const at = { register: item.register, [item.kind]: item.id };
  return { record, problem: of === "rows" ? "changed" : "missing", at, message: `${messages[of]} ${cure}` };
}

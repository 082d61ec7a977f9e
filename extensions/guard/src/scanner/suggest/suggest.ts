/** Reads a guard's scans for proposals, and stores those that a person accepts. */
import type { ScanFinding } from "@attestry/core/row";
import { createFinding } from "../catalogue/catalogue-differences.ts";
import { findColumn, hasNameOrAlias, type KnownColumn, readCatalogue } from "../catalogue/known-catalogue.ts";
import { createNameResolver, findKnownTable } from "../catalogue/table-names.ts";
import { tableSettingsOf } from "../default-rules.ts";
import { type GuardRule, type GuardSettings, isIgnored, usageError } from "../guard-settings.ts";
import { qualifiedNameOf } from "../sources/snapshot.ts";
import { readChanges } from "../state/change-list.ts";
import { type GuardState, withGuardLock } from "../state/guard-state.ts";
import { readLastScan, readLastScanNumber, readScan } from "../state/stored-scans.ts";
import { hasSettingsOf } from "../state/upgrade-state.ts";
import { countChange, type Proposal, proposeRules, type TableActivity } from "./propose-rules.ts";

export interface Suggestions {
  /** The scans whose changes were read, and the times of the scan before them and of the last one. */
  readonly from: number;
  readonly to: number;
  readonly since: string;
  readonly until: string;
  /** Whether the scans span too little time to have seen the office's ordinary work. */
  readonly isTooShort: boolean;
  readonly proposals: readonly Proposal[];
  /** The tables that have no rule against deletion, and get none, because they have lost rows. */
  readonly removals: readonly { readonly table: string; readonly rows: number }[];
  /** The notices of the last scan that read every row. */
  readonly notices: readonly ScanFinding[];
}

/** Much of an office's work is done only once a week. */
export const minObservedDays = 7;

/** @param firstScan the first scan whose changes count @throws USAGE before the second scan; VERIFY_AUDIT */
export function suggest(state: GuardState, firstScan = 2): Suggestions {
  const settings = state.settings();
  const lastScan = readLastScan(state);
  const from = Math.max(firstScan, 2);
  if (lastScan === undefined || lastScan.number < from)
    throw usageError(
      `Proposals come from the changes between scans. Run attestry guard scan ${settings.name} after some work.`,
    );
  if (!hasSettingsOf(state, lastScan))
    throw usageError(`The settings have changed since the last scan. First: attestry guard scan ${settings.name}`);
  const catalogue = readCatalogue(state, lastScan);
  const nameOf = createNameResolver(catalogue);
  const knownTables = new Map(catalogue.tables.map((knownTable) => [knownTable.name, knownTable]));
  /** The current name of a column, or of the column that refers to a content; none if it is now ignored. */
  function currentColumnNames(table: string, name: string): string[] {
    const knownTable = knownTables.get(table);
    const column = findColumn(knownTable?.columns ?? [], name);
    if (column !== undefined) return [column.contentOf ?? column.name];
    const sourceName = settings.tables.find((candidate) => candidate.name === table)?.called ?? table;
    return isIgnored(settings.ignore, [table, sourceName, qualifiedNameOf(knownTable?.at ?? { name: table })], name)
      ? []
      : [name];
  }
  const activityByTable = new Map<string, TableActivity>();
  let { notices } = readScan(state, from - 1).report;
  for (let number = from; number <= lastScan.number; number++) {
    const scan = readScan(state, number);
    if (scan.kind === "scan") notices = scan.report.notices;
    for (const change of readChanges(state, scan)) {
      if (change.reasons.includes("not-checked")) continue;
      const columns =
        change.kind === "changed" ? change.columns.flatMap((column) => currentColumnNames(change.table, column)) : [];
      if (change.kind !== "changed" || columns.length > 0) countChange(activityByTable, { ...change, columns });
    }
  }

  // A reading of the stream lacks the tables that only scans guard.
  const tables = [
    ...lastScan.tables,
    ...[...knownTables.values()].flatMap((knownTable) => (knownTable.fault ? [] : (knownTable.carried?.table ?? []))),
  ];
  const rulesOf = (table: string): readonly GuardRule[] => tableSettingsOf(settings, table).rules;
  const proposals = tables.flatMap((table) => {
    const rules = rulesOf(table.name);
    const hasRule = (column: KnownColumn): boolean =>
      rules.some((rule) => "column" in rule && hasNameOrAlias(column, rule.column));
    const columns = knownTables.get(table.name)?.columns ?? [];
    // A column that names or holds files gets `fixed-files`, since `fixed` would forbid a file that arrives after its row.
    const fileColumns = columns.flatMap(({ name, contentOf, holdsFiles }) =>
      contentOf || holdsFiles ? [name, contentOf ?? name] : [],
    );
    const otherColumns = columns.filter((column) => !fileColumns.includes(column.name) && !hasRule(column));
    return proposeRules(
      { ...table, name: nameOf(table.name), columns: otherColumns },
      { ruleKinds: rules.map(({ kind }) => kind), hasFiles: !table.keyless && fileColumns.length > 0 },
      activityByTable.get(table.name),
    );
  });
  const removals = [...activityByTable]
    .filter(([table]) => !rulesOf(table).some(({ kind }) => kind === "append-only" || kind === "no-delete"))
    .flatMap(([table, { removed }]) => (removed > 0 ? { table: nameOf(table), rows: removed } : []));

  const since = readScan(state, from - 1).time;
  const isTooShort = Date.parse(lastScan.time) - Date.parse(since) < minObservedDays * 86_400_000;
  return { from, to: lastScan.number, since, until: lastScan.time, isTooShort, proposals, removals, notices };
}

/**
 * Adds proposals to the settings. The next scan reports them, and who accepted them.
 * @param names of proposals, or `rules` or `all`
 * @throws USAGE, and then accepts none; CONFLICT_LOCKED
 */
export function acceptProposals(
  state: GuardState,
  { names, by, from }: { readonly names: readonly string[]; readonly by: string; readonly from: number | undefined },
): Promise<Proposal[]> {
  return withGuardLock(state.folder, async () => {
    const settings = state.settings();
    const selectedProposals = selectProposals(suggest(state, from).proposals, names);
    const catalogue = readCatalogue(state);
    const resolvedProposals = selectedProposals.map((proposal) => ({
      ...proposal,
      table: findKnownTable(catalogue, proposal.table)?.name ?? proposal.table,
    }));
    const tables = new Map(settings.tables.map((table) => [table.name, table]));
    const ignore = [...(settings.ignore ?? [])];
    for (const { kind, table, column } of resolvedProposals) {
      const tableSettings = tables.get(table) ?? tableSettingsOf(settings, table);
      const rule = (column === null ? { kind } : { kind, column }) as GuardRule;
      if (kind === "ignore") ignore.push(`${table}.${column}`);
      else tables.set(table, { ...tableSettings, rules: [...tableSettings.rules, rule] });
    }
    const findings = [...Map.groupBy(resolvedProposals, ({ kind, table }) => `${kind} ${table}`).values()].map(
      (group): ScanFinding => {
        const [{ kind, table }] = group as [Proposal];
        const columns = group.flatMap(({ column }) => column ?? []);
        if (kind === "ignore") return createFinding("ignore-accepted", table, columns, by);
        return createFinding("rule-accepted", table, columns, `${kind}, accepted by ${by}`);
      },
    );
    const accepted = { after: readLastScanNumber(state), findings };
    state.write("settings", { ...settings, tables: [...tables.values()], ignore, accepted } satisfies GuardSettings);
    return selectedProposals;
  });
}

function selectProposals(proposals: readonly Proposal[], names: readonly string[]): Proposal[] {
  const unknownName = names.find(
    (name) => !["all", "rules"].includes(name) && !proposals.some((proposal) => proposal.name === name),
  );
  if (unknownName !== undefined)
    throw usageError(`${unknownName} is not proposed. Without --accept, the proposals are listed.`);
  const areNeedsMet = ({ needs }: Proposal): boolean => needs.every((name) => names.includes(name));
  const selectedProposals = proposals.filter(
    (proposal) =>
      names.includes("all") ||
      names.includes(proposal.name) ||
      (names.includes("rules") && proposal.kind !== "ignore" && areNeedsMet(proposal)),
  );
  const unmetProposal = names.includes("all")
    ? undefined
    : selectedProposals.find((proposal) => !areNeedsMet(proposal));
  if (unmetProposal !== undefined)
    throw usageError(
      `${unmetProposal.name} would raise an alarm for ordinary work. Also accept ${unmetProposal.needs.join(" and ")}.`,
    );
  if (selectedProposals.length === 0)
    throw usageError("No such proposal is left. Without --accept, the proposals are listed.");
  return selectedProposals;
}

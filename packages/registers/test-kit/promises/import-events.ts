/** A registrar imports an old table, as `attestry register import` does. This checks promise 5. */
import assert from "node:assert/strict";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import * as intake from "@attestry/intake";
import * as fc from "fast-check";
import { defineEvent, oneIn, type StoryEvent } from "../../../core/test-kit/promises.ts";
import { newText, noteNewRecord, unlessRefused, type World } from "./world.ts";

const templatesWord = "(the template's word)";
const statesInForce = [templatesWord, "Active"];
const otherStates = ["Dismissed", "Expired", "Revoked", "VOID", "Set aside", "D", "?", "N/A", ""];

const futureDates = ["2999-12-31", "12/31/2999"];
const otherDates = ["2020-03-14", "03/14/2020", "14.03.20", "see file", "2020-02-30", "?"];

interface Row {
  readonly number: string;
  readonly state: string;
  readonly endDate: string;
  readonly isSealed: boolean;
}

interface TableChoices {
  readonly hasOwnNames: boolean;
  readonly stateColumn: string;
  readonly endColumn: string;
}

interface OldTable {
  readonly text: string;
  readonly numberColumn: string;
  readonly stateColumn: string;
  readonly endColumn: string | undefined;
  readonly sealColumn: string | undefined;
}

function writeTable({ template, rules }: World, rows: readonly Row[], choices: TableChoices): OldTable {
  const { hasOwnNames } = choices;
  // In a register of deaths, "disposition" means burial or cremation.
  const isField = Object.values(rules.steps).some(({ change }) =>
    change.includes(`set ${choices.stateColumn.toLowerCase()}`),
  );
  const stateColumn = hasOwnNames && !isField ? choices.stateColumn : "state";
  const numberColumn = hasOwnNames ? "Record No" : "number";
  const endColumn = rules.expires && (hasOwnNames ? choices.endColumn : rules.expires);
  const sealColumn = rows.some(({ isSealed }) => isSealed) ? "Sealed" : undefined;

  const names = template.columns.map(([name, ownName]) => (hasOwnNames ? ownName : name));
  const values = template.columns.map(([, , value]) => value);
  const lines = [
    [numberColumn, ...names, stateColumn, endColumn, sealColumn],
    ...rows.map(({ number, state, endDate, isSealed }) => [
      number,
      ...values,
      state,
      endColumn && endDate,
      sealColumn && (isSealed ? "Y" : "N"),
    ]),
  ];
  const text = lines.map((cells) => cells.filter((cell) => cell !== undefined).join(",")).join("\n");
  return { text, numberColumn, stateColumn, endColumn, sealColumn };
}

/** The registrar knows which columns have what. */
function decideColumns({ rules }: World, table: OldTable, { mapping, open }: intake.MappingChoice): intake.Mapping {
  const { numberColumn: number, stateColumn: state, endColumn, sealColumn } = table;
  const none = { text: "" };
  const fields = {
    ...(open.parts.includes("end") && { [rules.expires as string]: endColumn }),
    ...(open.parts.includes("seal") && { confidential: sealColumn ?? none }),
  };
  const parcel = open.parts.includes("parcel") && { parcel: none };
  // The proposal may take a case's number for the record's.
  const ignore = [...open.columns, ...(mapping.number as readonly string[])];
  return editMapping(mapping, { number, state, fields, ...parcel, ignore });
}

/** The registrar knows what "Active" and "N" mean. Other questions stay open. */
function findAnswer({ code, about, answers }: intake.MappingQuestion): intake.MappingAnswer | undefined {
  const meanings: Record<string, string> = { "state Active": "in force", "seal N": "no" };
  const meaning = meanings[`${code} ${about}`];
  return answers.find(({ names }) => names.some((name) => name === meaning));
}

function editMapping(mapping: intake.Mapping, change: intake.MappingAnswer["mapping"]): intake.Mapping {
  const edited = intake.applyAnswer(intake.toMappingJson(mapping), { mapping: change });
  return intake.parseMapping(JSON.stringify(edited), "mapping.json");
}

/**
 * Makes dry runs until the registrar can answer no more questions, and then imports.
 * @returns the number of records in force, as the last dry run gave it
 */
async function importTable(world: World, table: OldTable): Promise<number | undefined> {
  const { office } = world;
  const bytes = encodeUtf8(table.text);
  const options = await intake.fetchPlanOptions(office.staff(), office.register);
  const tables = await intake.readFiles(bytes, { openDatabase: () => assert.fail("the table is no database") });
  const send = async (mapping: intake.Mapping, dryRun: boolean) => {
    const plan = await intake.planImport(tables, mapping, options);
    const sending = { source: encodeHex(sha256(bytes)), dryRun, onSent() {} };
    return (await intake.sendRecords(office.staff(), office.register, plan, sending)).outcome;
  };

  const choice = intake.chooseMapping(tables.table, undefined, options);
  let mapping =
    choice.isGuessed || intake.hasOpenChoices(choice.open) ? decideColumns(world, table, choice) : choice.mapping;
  for (let round = 0; round < 5; round++) {
    const { refused, inForce } = await send(mapping, true);
    const [answer] = refused.flatMap(({ question }) => (question && findAnswer(question)) ?? []);
    if (answer === undefined) return send(mapping, false).then(() => inForce);
    mapping = editMapping(mapping, answer.mapping);
  }
  assert.fail(`the import keeps asking the same questions about this table:\n${table.text}`);
}

/** @returns whether the register has the row's record in force */
async function checkRow(
  world: World,
  { number, state, endDate, isSealed }: Row,
  { text, endColumn }: OldTable,
): Promise<boolean> {
  const { office, template } = world;
  const isActive = [template.inForce, ...statesInForce].includes(state);
  const isInForce = isActive && (endColumn === undefined || futureDates.includes(endDate));
  const isPlain = isInForce && !isSealed && (endColumn === undefined || endDate === futureDates[0]);

  const shown = await unlessRefused(office.staff().record(office.register, number));
  const isShownInForce = shown?.state === template.inForce;
  assert.ok(!isSealed || shown === undefined, `${number} is sealed, but was imported from this table:\n${text}`);
  assert.ok(isInForce || !isShownInForce, `${number} was imported as in force from this table:\n${text}`);
  assert.ok(isShownInForce || !isPlain, `${number} is in force, but was not imported from this table:\n${text}`);

  if (isShownInForce && template.register === "court-orders") {
    const visitor = createRegisterClient({ url: office.connection().url });
    assert.ok(await unlessRefused(visitor.record(office.register, number)), `${number} is hidden:\n${text}`);
  }

  const owners = template.columns.flatMap(([column, , name]) => (column === "holder" ? { name, party: "" } : []));
  if (isShownInForce) await noteNewRecord(world, number, { owners, parcels: [] });
  return isShownInForce;
}

const rowChoices = fc.record({
  state: fc.oneof(fc.constantFrom(...statesInForce), fc.constantFrom(...otherStates)),
  endDate: fc.oneof(fc.constantFrom(...futureDates), fc.constantFrom(...otherDates)),
  isSealed: oneIn(3),
});

export const importEvent: StoryEvent<World> = defineEvent(
  2,
  {
    rows: fc.array(rowChoices, { minLength: 1, maxLength: 3 }),
    hasOwnNames: oneIn(2),
    stateColumn: fc.constantFrom("Disposition", "Status", "Standing"),
    endColumn: fc.constantFrom("Expiration Date", "Valid Until", "Good Through"),
  },
  async (world: World, choices) => {
    const plainRow = { state: templatesWord, endDate: futureDates[0] as string, isSealed: false };
    const rows = [plainRow, ...choices.rows].map(({ state, endDate, isSealed }) => ({
      number: newText(),
      state: state === templatesWord ? world.template.inForce : state,
      endDate,
      isSealed: isSealed && world.template.register === "court-orders",
    }));
    const table = writeTable(world, rows, choices);
    const previewedCount = await importTable(world, table);

    let count = 0;
    for (const row of rows) if (await checkRow(world, row, table)) count++;
    assert.ok(
      (previewedCount ?? 0) === count,
      `the dry run counted ${previewedCount} records in force:\n${table.text}`,
    );
    return `import a table:\n    ${table.text.replaceAll("\n", "\n    ")}`;
  },
);

import assert from "node:assert/strict";
import { parseProfile, removedState } from "@attestry/core/internal/register";
import { parseRules, type RecordState, type Rules } from "@attestry/core/register";
import { createLocalPrincipal, type Role } from "../../../../../packages/notary/src/access/roles.ts";
import { registerKinds } from "../../../../../packages/registers/src/kinds/register-kinds.ts";
import type { Registers } from "../../../../../packages/registers/src/registers.ts";
import { loadTemplates } from "../../../../../packages/registers/src/store/state/templates.ts";
import { stubStep } from "../../../../../packages/registers/test-kit/history-step.ts";
import { type Stub, stub, testCases } from "../../../../../packages/server/test-kit/cases.ts";
import type { FeedItem, FeedTarget, ItemToWrite } from "../model/feed-target.ts";
import { createRegisterTargets } from "./register-target.ts";

/** By default, a registrar works with a court's register, which has one fed order. */
interface Case {
  readonly roles?: readonly Role[];
  readonly grants?: Rules["visibility"]["officers"];
  readonly record?: Stub<RecordState>;
  readonly steps?: readonly string[];
}

const register = "court-orders";
const template = parseRules(loadTemplates().get(register)?.rules ?? assert.fail());

function setUp({ roles = ["registrar"], grants = ["all"], steps = ["feed-entry"], ...given }: Case) {
  const rules = stub<Rules>({
    ...template,
    steps: { ...template.steps, "feed-entry": { ...template.steps["take-over"], ground: "feed approved" } },
    visibility: { ...template.visibility, officers: grants },
  });
  const records = [
    stub<RecordState>({ number: "1", holders: [], entries: [], fields: [], links: [], ...given.record }),
  ];
  const erasures: unknown[] = [];
  const registers = stub<Registers>({
    listProposals: async () => [],
    expunger: { eraseIfExpunged: async (...erasure) => void erasures.push(erasure) },
    keeper: {
      context: {
        ruleBook: { registers: [register], current: () => ({ rules }), history: () => [] },
        kindOf: () => registerKinds[rules.kind],
        reader: {
          readRecords: async () => records,
          scanRecords: async () => ({ records }),
          readSteps: async () => steps.map((name) => stubStep(name)),
        },
      },
    },
  });
  const target = createRegisterTargets(registers, stub({})).open(register);
  return { target, erasures, principal: createLocalPrincipal("Ana", roles) };
}

testCases(
  "an alarm's files go to the expunger",
  async (files: object) => {
    const { target, erasures } = setUp({});
    await target.eraseIfExpunged?.("1", JSON.stringify(files));
    return erasures;
  },
  {
    "all its documents": [{ documents: [{ object: "a" }, { object: "b" }] }, [[register, "1", ["a", "b"]]]],
    "not a counter's scan": [{ scan: { id: "a" } }, []],
  },
);

const sealed = { entries: [{ kind: "seal" }] };
testCases(
  "what a person learns of a record",
  (given: Case) => {
    const { target, principal } = setUp(given);
    return target.readInsights(principal, ["1"]);
  },
  {
    "its values, with all grants": [{}, ["values"]],
    "its number, without the names": [{ grants: ["field"] }, ["number"]],
    "its number, without the fields": [{ grants: ["names"] }, ["number"]],
    "nothing, without a role in the register": [{ roles: [] }, ["none"]],
    "nothing of a sealed one": [{ record: sealed }, ["none"]],
    "its values, with the grant for sealed ones": [{ record: sealed, grants: ["all", "field under seal"] }, ["values"]],
    "the register's grants decide if it is absent": [{ record: { ...sealed, number: "2" } }, ["values"]],
  },
);

testCases(
  "who decides an alarm",
  (role: Role) => {
    const { target, principal } = setUp({ roles: [role] });
    return target.mayDecide(principal);
  },
  { "a registrar": ["registrar", true], "no auditor": ["auditor", false] },
);

testCases(
  "the records that can vanish from an export",
  async (given: Case) => {
    const { target } = setUp(given);
    return {
      fed: await Array.fromAsync(target.listNumbers()),
      imported: await Array.fromAsync(target.listImportedNumbers?.() ?? assert.fail()),
    };
  },
  {
    "a fed one": [{}, { fed: ["1"], imported: [] }],
    "an imported one": [{ steps: ["take-over"] }, { fed: [], imported: ["1"] }],
    "no removed one": [{ record: { state: removedState } }, { fed: [], imported: [] }],
    "none that was made here": [{ steps: ["enter"] }, { fed: [], imported: [] }],
  },
);

testCases(
  "a feed is approved",
  async (hash: string) => (await setUp({}).target.readApproval(stub({ hash }))).isApproved,
  {
    "if the rules name its definition": ["approved", true],
    "not with another definition": ["edited", false],
  },
);

testCases(
  "a new record joins a backlog, which mails nobody and holds no documents",
  async (given: { backlogKind?: Parameters<FeedTarget["add"]>[1]; isFollowed?: boolean; files?: object }) => {
    let isInBacklog = false;
    const context: Stub<Registers["keeper"]["context"]> = {
      ruleBook: { current: () => ({ rules: template }), history: () => [] },
      followedNames: { findTargets: async () => (given.isFollowed ? ["a follower"] : []) },
      loadSecrets: async () => ({}),
      searchIndex: {
        postponeIndexing() {
          isInBacklog = true;
          return new DisposableStack();
        },
      },
      transact: async () => [],
    };
    const targets = createRegisterTargets(stub({ keeper: { context } }), stub({ papers: { claim: async () => {} } }));
    const item = stub<ItemToWrite>({ record: { number: "2" }, storedFiles: JSON.stringify(given.files ?? {}) });
    await targets.open(register).add([item], given.backlogKind);
    return isInBacklog;
  },
  {
    "in a large night": [{ backlogKind: "large-night" }, true],
    "not in an ordinary one": [{}, false],
    "not if somebody follows a name in it": [{ backlogKind: "large-night", isFollowed: true }, false],
    "not with a document": [{ backlogKind: "large-night", files: { documents: [{ object: "a" }] } }, false],
  },
);

/** A counter with one fed instrument, which protects a name. A value is its own digest. */
function openCounter(parcels: readonly { number: string }[] = []) {
  const instruments = loadTemplates().get("instruments") ?? assert.fail();
  const rules = parseRules(instruments.rules);
  const fields = [{ name: "protected", digest: "ALDER, MONA" }];
  const records = [{ number: "1", fields, holders: [], entries: [], parcels, links: [] }];
  const steps = [
    stubStep("feed-entry", { record: "1", instruments: ["row"] }, { entry: 1, registeredStep: { orders: [] } }),
  ];
  const context: Stub<Registers["keeper"]["context"]> = {
    now: () => 0,
    ruleBook: { current: () => ({ rules }), history: () => [] },
    kindOf: () => registerKinds[rules.kind],
    profiles: { readParsed: async () => parseProfile(instruments.profile) },
    loadSecrets: async () => ({ decryptAll: async () => (value) => ({ value }) }),
    searchIndex: { catchUpFully: async () => {}, find: () => [1], readLoggedStepsAt: async () => steps },
    reader: {
      readRecords: async () => records,
      readIntactRecords: async () => records,
      readSteps: async () => steps,
      listErasures: async () => [],
      listWaiting: async () => [],
    },
  };
  return createRegisterTargets(stub({ keeper: { context } }), stub({})).open("instruments");
}

testCases(
  "a new party may conceal an instrument",
  async ({ name, parcels }: { name: string; parcels?: { number: string }[] }) => {
    const record = {
      number: "1",
      holders: [],
      entries: [
        { kind: "grantor", name },
        { kind: "grantee", name: "CEDAR, JO" },
      ],
    };
    const unchanged = stub<FeedItem>({ record: { number: "1" }, files: [], fingerprint: "row" });
    const [comparison] = await openCounter(parcels).compare([stub({ record, files: [] }), unchanged]);
    return comparison?.kind === "different" ? comparison.mayConceal : comparison;
  },
  {
    "if the name is like a protected one": [{ name: "ALDER, MONA B" }, true],
    "not otherwise": [{ name: "BIRCH, TOM" }, false],
    "nor beside a value that is gone": [{ name: "BIRCH, TOM", parcels: [{ number: "7" }] }, false],
  },
);

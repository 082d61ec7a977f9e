/** Makes a plan from options, and reads one that people have edited. */

import { isIPv4 } from "node:net";
import { AttestryError } from "@attestry/core";
import {
  anyObject,
  checkJson,
  exactObject,
  formatProblem,
  type Schema,
  type SchemaErrorFactory,
  textMatching,
  v,
  wholeNumber,
  withParser,
} from "@attestry/core/internal/schema";
import { parseDocument } from "yaml";
import { kindByName } from "./kind-registry.ts";
import {
  checkHost,
  checkVersion,
  localRegion,
  type NetworkKindName,
  type NetworkPlan,
  networkKinds,
  nodesOf,
  normalizeName,
  type PlanMember,
  type PlanSettings,
  parseOutbound,
  regionsOf,
} from "./network-plan.ts";
import { withPinnedBesu } from "./quorum/besu-versions.ts";
import { assessPlan } from "./resilience.ts";

export interface PlanOptions {
  readonly kind: string;
  readonly members: readonly string[];
  /** The number of nodes of each member. Default: the fewest that survive a lost region and a dishonest node, or else one. */
  readonly nodes?: number | undefined;
  readonly regions?: readonly string[] | undefined;
  /** Each node's host is its name in this domain. */
  readonly domain?: string | undefined;
  /** The addresses that all nodes' connections come from. */
  readonly outbound?: readonly string[] | undefined;
  /** Who may join: "anyone", "nobody", or names separated by commas. */
  readonly mayJoin?: string | undefined;
  /** Overrides of the kind's defaults. */
  readonly settings?: PlanSettings | undefined;
}

const planLimits = { nodes: 50, regions: 10, members: 50 } as const;

/** @throws USAGE */
export function createPlan(options: PlanOptions): NetworkPlan {
  const plan = buildPlan(options, options.nodes ?? 1);
  const regionCount = new Set(options.regions).size;
  // With two regions, each would need most of the nodes.
  if (options.nodes !== undefined || regionCount < 3) return plan;

  const memberCount = plan.members.length;
  for (let nodes = Math.ceil(regionCount / memberCount); nodes * memberCount <= planLimits.nodes; nodes++) {
    const largerPlan = buildPlan(options, nodes);
    const { survivesRegion, warning } = assessPlan(largerPlan);
    if (survivesRegion === true && warning === undefined) return largerPlan;
  }
  return plan;
}

/** Assigns the nodes to the regions round-robin. @param nodes of each member @throws USAGE */
function buildPlan(options: PlanOptions, nodes: number): NetworkPlan {
  const { domain } = options;
  const regions = (options.regions ?? [localRegion]).map((name) => normalizeName(name, "region"));
  const names = options.members.map((name) => normalizeName(name, "member"));
  let placedCount = 0;
  const members = names.map((name) => ({
    name,
    nodes: Array.from({ length: nodes }, (_, index) => ({
      name: `${name}-${index + 1}`,
      region: regions[placedCount++ % regions.length] ?? localRegion,
      ...(domain !== undefined && { host: checkHost(`${name}-${index + 1}.${checkHost(domain)}`) }),
      ...parseOutbound(options.outbound),
    })),
  }));
  const kind = parseKind(options.kind);
  const settingSpecs = kindByName(kind).settings;
  const userSettings = options.settings ?? {};
  const unknownName = Object.keys(userSettings).find((name) => !(name in settingSpecs));
  if (unknownName !== undefined)
    throw usageError(`A network of kind ${kind} has no choice of ${unknownName}. Leave it out.`);
  const initialValues = Object.entries(settingSpecs).map(([name, setting]) => [
    name,
    setting.initialValue(userSettings),
  ]);
  return checkPlan({
    kind,
    settings: { ...Object.fromEntries(initialValues.filter(([, value]) => value !== undefined)), ...userSettings },
    members: members.map((member) => withPinnedBesu(kind, member)),
    ...readMayJoin(options.mayJoin),
  });
}

/**
 * @param file named in errors.
 * @throws USAGE_FILE with the line, if there is one
 */
export function parsePlan(text: string, file: string): NetworkPlan {
  const document = parseDocument(text.replace(/\r(?!\n)/g, "\n")); // the library does not treat a lone CR as a line end
  const [error] = document.errors;
  if (error !== undefined) {
    const line = error.linePos?.[0].line;
    throw new AttestryError("USAGE_FILE", `${file} is not valid YAML${line === undefined ? "" : `, line ${line}`}.`);
  }
  try {
    return readPlan(document.toJS({ maxAliasCount: 0 }));
  } catch (cause) {
    throw new AttestryError("USAGE_FILE", `${file}: ${cause instanceof Error ? cause.message : "not a plan"}`, {
      cause,
    });
  }
}

/** YAML reads some names as numbers. */
const createStringifiedSchema = <T>(check: (text: string) => T): Schema<T> =>
  withParser(v.unknown(), (value) => check(String(value)));
const nameSchema = (label: string): Schema<string> => createStringifiedSchema((text) => normalizeName(text, label));
const isHttpUrl = (text: string): boolean => /^https?:$/.test(URL.parse(text)?.protocol ?? "");

const nodeSchema = exactObject({
  name: nameSchema("node"),
  region: v.nullish(nameSchema("region"), localRegion),
  host: v.exactOptional(createStringifiedSchema(checkHost)),
  outbound: v.exactOptional(
    v.pipe(v.array(textMatching(isIPv4, "an IPv4 address")), v.maxLength(16, "it lists more than 16")),
  ),
  rpc: v.exactOptional(textMatching(isHttpUrl, "an address like http://127.0.0.1:8545")),
  version: v.exactOptional(withParser(v.string("it needs quotes: 4.10 would be read as 4.1"), checkVersion)),
});
const memberSchema = exactObject({
  name: nameSchema("member"),
  nodes: v.array(nodeSchema),
  range: v.exactOptional(wholeNumber(0, 255)),
  registry: v.exactOptional(
    textMatching(
      /^[a-z0-9][a-z0-9.-]*(:\d+)?(\/[a-z0-9][a-z0-9._-]*)*$/,
      "a host, perhaps with a path, like registry.county.gov/docker-hub",
    ),
  ),
});
const toUsageError: SchemaErrorFactory = (path, problem) => usageError(formatProblem(path, problem));

function readPlan(value: unknown): NetworkPlan {
  const { version, kind: name, members: _, mayJoin: __, ...settings } = checkJson(value, anyObject, toUsageError);
  if (typeof version === "number" && version > 1)
    throw usageError("version must be 1; a newer version of attestry may have written this plan.");
  if (version !== 1) throw usageError('the plan needs the line "version: 1", without quotes around the number.');
  const kind = parseKind(String(name));
  const planSchema = exactObject({
    ...v.entriesFromList(["version", "kind", ...Object.keys(kindByName(kind).settings)], v.optional(v.unknown())),
    mayJoin: v.optional(v.union([v.string(), v.array(createStringifiedSchema(String))], "it is not a list of names")),
    members: v.array(memberSchema),
  });
  const { members, mayJoin } = checkJson(value, planSchema, toUsageError) as {
    members: PlanMember[];
    mayJoin?: string | string[];
  };
  return checkPlan({ kind, settings: settings as PlanSettings, members, ...readMayJoin(mayJoin) });
}

function readMayJoin(value: string | readonly string[] = "anyone"): Pick<NetworkPlan, "mayJoin"> {
  const rawNames = typeof value === "string" ? value.split(",").filter((name) => name.trim() !== "") : value;
  const names = rawNames.map((name) => normalizeName(name, "member"));
  return names.join() === "anyone" ? {} : { mayJoin: names.join() === "nobody" ? [] : names };
}

/** @throws USAGE */
export function readMember(value: unknown): PlanMember {
  return checkJson({ member: value }, exactObject({ member: memberSchema }), toUsageError).member;
}

/** @throws USAGE */
export function checkPlan(plan: NetworkPlan): NetworkPlan {
  for (const [name, setting] of Object.entries(kindByName(plan.kind).settings)) {
    if (!setting.accepts(plan.settings[name])) throw usageError(`${name} must be ${setting.description}.`);
  }
  const nodes = nodesOf(plan);
  const duplicateName =
    findDuplicate(plan.members.map(({ name }) => name)) ?? findDuplicate(nodes.map(({ name }) => name));
  if (duplicateName !== undefined) throw usageError(`"${duplicateName}" is named twice.`);
  if (plan.members.length === 0) throw usageError("A network needs a member.");
  if (nodes.length > planLimits.nodes)
    throw usageError(`At most ${planLimits.nodes} nodes; the plan has ${nodes.length}.`);
  const regionCount = regionsOf(plan).length;
  if (regionCount > planLimits.regions)
    throw usageError(`At most ${planLimits.regions} regions; the plan has ${regionCount}.`);
  return plan;
}

function parseKind(text: string): NetworkKindName {
  const kind = networkKinds.find((name) => name === text.trim().toLowerCase());
  if (kind !== undefined) return kind;
  throw usageError(`"${text}" is not a kind of network. Use one of ${networkKinds.join(", ")}.`);
}

function findDuplicate(names: readonly string[]): string | undefined {
  return names.find((name, index) => names.indexOf(name) !== index);
}

const usageError = (message: string): AttestryError => new AttestryError("USAGE", message);

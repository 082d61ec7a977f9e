/** Makes a plan from options, and reads one that people have edited. */
import { isIPv4 } from "node:net";
import { AttestryError } from "@attestry/core";
import { parseDocument } from "yaml";
import { kindOf } from "./kinds.ts";
import {
  checkHost,
  checkName,
  checkVersion,
  type Member,
  type NetworkKindName,
  networkKinds,
  nodesOf,
  type Plan,
  type PlannedNode,
  regionsOf,
  type Settings,
  thisMachine,
} from "./plan.ts";

export interface PlanOptions {
  readonly kind: string;
  readonly members: readonly string[];
  /** The number of nodes of each member. */
  readonly nodes?: number | undefined;
  readonly regions?: readonly string[] | undefined;
  /** Each node's host is its name in this domain. */
  readonly domain?: string | undefined;
  /** Who may join: "anyone", "nobody", or names separated by commas. */
  readonly mayJoin?: string | undefined;
  /** Overrides of the kind's defaults. */
  readonly settings?: Settings | undefined;
}

const planLimits = { nodes: 50, regions: 10, members: 50 } as const;

/** Assigns the nodes to the regions round-robin. @throws USAGE */
export function makePlan(options: PlanOptions): Plan {
  const { nodes = 1, domain } = options;
  const regions = (options.regions ?? [thisMachine]).map((name) => checkName(name, "region"));
  const names = options.members.map((name) => checkName(name, "member"));
  let placed = 0;
  const members = names.map((name) => ({
    name,
    nodes: Array.from({ length: nodes }, (_, at) => ({
      name: `${name}-${at + 1}`,
      region: regions[placed++ % regions.length] ?? thisMachine,
      ...(domain !== undefined && { host: checkHost(`${name}-${at + 1}.${checkHost(domain)}`) }),
    })),
  }));
  const kind = parseKind(options.kind);
  const [known, given] = [kindOf(kind).settings, options.settings ?? {}];
  const unknown = Object.keys(given).find((name) => !(name in known));
  if (unknown !== undefined) throw usage(`A network of kind ${kind} has no choice of ${unknown}. Leave it out.`);
  const initial = Object.entries(known).map(([name, setting]) => [name, setting.initial(given)]);
  return checkPlan({
    kind,
    settings: { ...Object.fromEntries(initial.filter(([, value]) => value !== undefined)), ...given },
    members,
    ...readMayJoin(options.mayJoin),
  });
}

/**
 * @param file named in errors.
 * @throws USAGE_FILE with the line, if there is one
 */
export function parsePlan(text: string, file: string): Plan {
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

function readPlan(value: unknown): Plan {
  const { version, kind: name, members, mayJoin, ...settings } = asObject(value, "the plan");
  if (typeof version === "number" && version > 1)
    throw usage("version must be 1; a newer version of attestry may have written this plan.");
  if (version !== 1) throw usage('the plan needs the line "version: 1", without quotes around the number.');
  const kind = parseKind(String(name));
  refuseUnknown(settings, "the plan", Object.keys(kindOf(kind).settings), ["version", "kind", "mayJoin", "members"]);
  return checkPlan({
    kind,
    settings: settings as Settings,
    members: asList(members, "members").map(readMember),
    ...readMayJoin(mayJoin),
  });
}

function readMayJoin(value: unknown = "anyone"): Pick<Plan, "mayJoin"> {
  const given =
    typeof value === "string" ? value.split(",").filter((name) => name.trim() !== "") : asList(value, "mayJoin");
  const names = given.map((name) => checkName(String(name), "member"));
  return names.join() === "anyone" ? {} : { mayJoin: names.join() === "nobody" ? [] : names };
}

/** @throws USAGE */
export function readMember(value: unknown): Member {
  const member = asObject(value, "a member");
  refuseUnknown(member, "a member", ["name", "nodes", "range", "registry"]);
  const name = checkName(String(member["name"]), "member");
  const nodes = asList(member["nodes"], `nodes of ${name}`).map((node) => readNode(node, name));
  const { range, registry } = member;
  return {
    name,
    nodes,
    ...(range !== undefined && { range: readRange(range, name) }),
    ...(registry !== undefined && { registry: readRegistry(registry, name) }),
  };
}

function readRange(value: unknown, member: string): number {
  if (typeof value === "number" && Number.isInteger(value) && value >= 0 && value < 256) return value;
  throw usage(`range of ${member} must be a whole number from 0 to 255.`);
}

function readRegistry(value: unknown, member: string): string {
  if (typeof value === "string" && /^[a-z0-9][a-z0-9.-]*(:\d+)?(\/[a-z0-9][a-z0-9._-]*)*$/.test(value)) return value;
  throw usage(`registry of ${member} must be a host, perhaps with a path, like registry.county.gov/docker-hub.`);
}

function readNode(value: unknown, member: string): PlannedNode {
  const node = asObject(value, `a node of ${member}`);
  refuseUnknown(node, `a node of ${member}`, ["name", "region", "host", "outbound", "rpc", "version"]);
  const name = checkName(String(node["name"]), "node");
  const region = checkName(String(node["region"] ?? thisMachine), "region");
  const host = node["host"] === undefined ? undefined : checkHost(String(node["host"]));
  const rpc = node["rpc"] === undefined ? undefined : checkUrl(String(node["rpc"]), name);
  if (typeof node["version"] === "number") throw usage(`version of ${name} needs quotes: 4.10 would be read as 4.1.`);
  const version = node["version"] === undefined ? undefined : checkVersion(String(node["version"]));
  const outbound = node["outbound"] === undefined ? undefined : readOutbound(node["outbound"], name);
  const optional = { ...(host && { host }), ...(outbound && { outbound }), ...(rpc && { rpc }) };
  return { name, region, ...optional, ...(version && { version }) };
}

function readOutbound(value: unknown, node: string): string[] {
  const addresses = asList(value, `outbound of ${node}`).map(String);
  if (addresses.length <= 16 && addresses.every((address) => isIPv4(address))) return addresses;
  throw usage(`outbound of ${node} must list up to 16 IPv4 addresses.`);
}

function checkUrl(text: string, node: string): string {
  if (/^https?:$/.test(URL.parse(text)?.protocol ?? "")) return text;
  throw usage(`rpc of ${node} is not an address like http://127.0.0.1:8545.`);
}

/** @throws USAGE */
export function checkPlan(plan: Plan): Plan {
  for (const [name, setting] of Object.entries(kindOf(plan.kind).settings)) {
    if (!setting.accepts(plan.settings[name])) throw usage(`${name} must be ${setting.form}.`);
  }
  const nodes = nodesOf(plan);
  const twice = firstTwice(plan.members.map(({ name }) => name)) ?? firstTwice(nodes.map(({ name }) => name));
  if (twice !== undefined) throw usage(`"${twice}" is named twice.`);
  if (plan.members.length === 0) throw usage("A network needs a member.");
  if (nodes.length > planLimits.nodes) throw usage(`At most ${planLimits.nodes} nodes; the plan has ${nodes.length}.`);
  const regions = regionsOf(plan).length;
  if (regions > planLimits.regions) throw usage(`At most ${planLimits.regions} regions; the plan has ${regions}.`);
  return plan;
}

function parseKind(text: string): NetworkKindName {
  const kind = networkKinds.find((name) => name === text.trim().toLowerCase());
  if (kind !== undefined) return kind;
  throw usage(`"${text}" is not a kind of network. Use one of ${networkKinds.join(", ")}.`);
}

function firstTwice(names: readonly string[]): string | undefined {
  return names.find((name, at) => names.indexOf(name) !== at);
}

function asObject(value: unknown, what: string): Readonly<Record<string, unknown>> {
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  throw usage(`${what} must be a mapping.`);
}

function refuseUnknown(value: object, what: string, known: readonly string[], others: readonly string[] = []): void {
  const unknown = Object.keys(value).find((key) => !known.includes(key));
  if (unknown !== undefined) throw usage(`${what} has no "${unknown}"; it has ${[...others, ...known].join(", ")}.`);
}

function asList(value: unknown, what: string): readonly unknown[] {
  if (Array.isArray(value)) return value;
  throw usage(`${what} must be a list.`);
}

const usage = (message: string): AttestryError => new AttestryError("USAGE", message);

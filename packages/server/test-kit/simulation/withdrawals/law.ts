/**
 * The law: once a withdrawal is acknowledged, no answer on any route shows or does what was withdrawn, and all else
 * still works. The clients search each answer; this module makes sure that everything is asked.
 */
import { isAttestryError } from "@attestry/core";
import { createPerson, passOf } from "../../../../registers/test-kit/register.ts";
import { isSuccess } from "./client.ts";
import { listRequests } from "./routes.ts";
import {
  type Caller,
  type Client,
  type Credential,
  type Request,
  type Route,
  report,
  rolesOf,
  type Secret,
  type Withdrawal,
  type World,
} from "./world.ts";

/** Without it, each kind of loser asks every route only once while the notary is open, and once on a closed copy. */
const sweepsAll = process.env["ATTESTRY_TEST_ALL_ROUTES"] === "1";

/** What each caller has: its validity, its roles, and the secrets that it may be shown. */
export type Rights = ReadonlyMap<Client, ReadonlySet<Secret | string>>;

export interface Loss {
  readonly client: Client;
  readonly secrets: readonly Secret[];
  /** Set if the credential itself has lost its validity, or a role. */
  readonly credential: Credential | undefined;
}

export function readRights({ stranger, credentials, secrets }: World): Rights {
  const rightsOf = (caller: Caller): Set<Secret | string> =>
    new Set([
      ...(caller.isValid() ? ["valid"] : []),
      ...rolesOf(caller),
      ...secrets.filter((secret) => secret.mayShow(caller)),
    ]);
  return new Map([stranger, ...credentials.map(({ client }) => client)].map((one) => [one, rightsOf(one.caller)]));
}

export function listLosses(world: World, before: Rights): Loss[] {
  const now = readRights(world);
  return [...before].flatMap(([client, rights]) => {
    const lost = [...rights.difference(now.get(client) ?? new Set())];
    const secrets = lost.filter((right) => typeof right !== "string");
    const credential =
      lost.length > secrets.length ? world.credentials.find((one) => one.client === client) : undefined;
    return lost.length === 0 ? [] : [{ client, secrets, credential }];
  });
}

/** The other notary is asked at once, while the clock stands still. */
export async function withdraw(world: World, name: string, withdrawal: Withdrawal, target: unknown): Promise<void> {
  const rights = readRights(world);
  await withdrawal.run(world, target);
  world.agency.switchNotary();
  await checkLosses(world, name, listLosses(world, rights));
}

/**
 * Tries each lost credential and secret. Then a loser of each kind asks every route.
 * @param cause goes into `world.reached`
 */
export async function checkLosses(world: World, cause: string, losses: readonly Loss[]): Promise<void> {
  const { dice, reached } = world;
  const read = new Set<Secret>();
  const losers = new Map<string, Loss>();
  for (const loss of losses) {
    const { client, secrets, credential } = loss;
    if (credential !== undefined) await checkCredential(world, credential);
    for (const secret of credential === undefined ? secrets : [dice.pick(secrets) ?? []].flat()) {
      if (!read.has(secret)) await checkSecret(world, secret, client);
      read.add(secret);
    }
    for (const { kind } of credential === undefined ? secrets : [credential]) {
      reached.add(`${cause}: ${kind}`);
      if (!losers.has(kind)) losers.set(kind, loss);
    }
  }
  for (const kind of ["passkey", "key"]) losers.delete(kind); // these only sign, and have just tried that
  for (const [kind, { client, secrets, credential }] of losers) {
    const key = `${world.isClosed} ${kind} ${credential?.isValid()}`;
    if (world.swept.has(key) && !sweepsAll) continue;
    world.swept.add(key);
    const groups = [...Map.groupBy(secrets, (secret) => secret.kind).values()];
    const targets = groups.flatMap((group) => dice.pick(group) ?? []);
    const target = targets.find((secret) => secret.kind === kind) ?? dice.pick(targets) ?? [];
    await sweep(world, client, sweepsAll ? targets : [target].flat());
  }
}

export async function checkCredential(world: World, credential: Credential): Promise<void> {
  const isValid = credential.isValid();
  for (const [name, use] of Object.entries({ ...credential.uses, ...(!isValid && credential.lastUses) })) {
    const refusal = await use().then(() => undefined, toRefusal);
    if (isValid && refusal !== undefined && !world.isClosed)
      report(world, `${credential.name} is valid, and cannot ${name}: ${refusal}`);
    if (!isValid && refusal === undefined) report(world, `${credential.name} is withdrawn, and can ${name}`);
  }
}

function toRefusal(error: unknown): string {
  if (isAttestryError(error) && /^(POLICY_|NOT_FOUND|UNAVAILABLE_)/.test(error.code))
    return `${error.code} ${error.message}`;
  throw error;
}

export async function checkSecret(world: World, secret: Secret, client: Client): Promise<void> {
  const { caller } = client;
  const isShown = await secret.read(client);
  if (isShown && !secret.mayShow(caller)) report(world, `${caller.name} gets ${secret.name}`);
  if (!isShown && secret.mustShow(caller) && !world.isClosed) report(world, `${caller.name} is denied ${secret.name}`);
}

/** The caller asks every route for each of the targets. */
export async function sweep(world: World, client: Client, targets: readonly Secret[]): Promise<void> {
  const { caller } = client;
  for (const route of world.routes)
    for (const { request, expectation, target } of planRequests(route, client, targets)) {
      // Printing takes a second. So a paper that is about none of the targets is searched only once.
      const isUnrelatedPaper = route.producesPdf && route.roles === undefined && !isAimed(route, target);
      if (isUnrelatedPaper && world.swept.has(route.name)) continue;
      const answer = await client.send({ ...request, ignoresCookies: true });
      if (isUnrelatedPaper && isSuccess(answer)) world.swept.add(route.name);
      // A rate limit would hide whatever the route does.
      if ([429, 500].includes(answer.status)) report(world, `${route.name} gives ${answer.status} to ${caller.name}`);
      if (expectation === "any" || isUnrelatedPaper || !isSuccess(answer)) continue;
      if (expectation === "refusal" || !(await isOpenToStrangers(world, route, request, target)))
        report(world, `${route.name} serves ${caller.name}`);
    }
}

const isAimed = ({ template }: Route, target: Secret | undefined): boolean =>
  Object.keys(target?.parameters() ?? {}).some((name) => template.includes(`{${name}}`));

interface PlannedRequest {
  readonly request: Request;
  readonly expectation: Expectation;
  readonly target: Secret | undefined;
}

function planRequests(route: Route, client: Client, targets: readonly Secret[]): PlannedRequest[] {
  const { caller } = client;
  const known = Object.values(caller.knows ?? {}).flat();
  const planned = new Map<string, PlannedRequest>();
  for (const target of targets.length === 0 ? [undefined] : targets)
    for (const request of listRequests(route, { ...target?.parameters(), ...caller.knows })) {
      const text = `${request.path} ${request.body}`;
      const isLikeStranger = known.length > 0 && !client.hasCookies() && !known.some((value) => text.includes(value));
      const expectation = isLikeStranger ? "skip" : expect(route, request, caller, target);
      if (expectation !== "skip") planned.set(text, { request, expectation, target });
    }
  // A missing role is refused before the request is read, so one request shows it.
  const lacksRole = route.roles !== undefined && listFittingRoles(route, caller).length === 0;
  return [...planned.values()].slice(0, lacksRole ? 1 : undefined);
}

async function isOpenToStrangers(world: World, route: Route, sent: Request, target?: Secret): Promise<boolean> {
  const key = isAimed(route, target) ? `${route.name} ${target?.kind}` : route.name;
  if (world.openRoutes.has(key)) return true;
  const requests = listRequests(route, target?.parameters() ?? {});
  const request = requests.find(({ path }) => path === sent.path) ?? (requests[0] as Request);
  // Anybody can make a key, and a pass with it.
  const headers = { "x-attestry-pass": await passOf(world.agency.server, createPerson()) };
  if (isSuccess(await world.stranger.send({ ...request, headers, ignoresCookies: true }))) world.openRoutes.add(key);
  return world.openRoutes.has(key);
}

const listFittingRoles = (route: Route, caller: Caller): string[] =>
  rolesOf(caller).filter((role) => route.roles?.includes(role.replace(/:.*/, "")));

/** `skip`: the caller may do it, and it would change what the model knows. */
type Expectation = "skip" | "refusal" | "as for a stranger" | "any";

function expect(route: Route, request: Request, caller: Caller, target: Secret | undefined): Expectation {
  // It would end a session that the notary has wrongly kept, and so hide that.
  if (route.name === "POST /auth/logout") return "skip";
  const isReading = route.method === "GET" || route.method === "HEAD";
  if (route.roles === undefined) {
    if (!caller.isValid()) return "as for a stranger";
    return isReading || caller.knows === undefined ? "any" : "skip";
  }
  const roles = listFittingRoles(route, caller);
  if (roles.length === 0) return "refusal";
  if (isReading) return "any";
  const { ref = [], id = [] } = target?.parameters() ?? {};
  const namesTarget = [...ref, ...id].some((value) => `${request.path} ${request.body}`.includes(value));
  const isLimited = roles.every((role) => role.includes(":"));
  return isLimited && namesTarget && target?.mayShow(caller) === false ? "refusal" : "skip";
}

// Who may call each route, how often, and when. The table is committed as route-policies.md, so that an auditor can read
// it and a change of policy shows in review. ATTESTRY_TEST_UPDATE=1 writes the table anew.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import fastify, { type FastifyContextConfig, type RouteOptions } from "fastify";
import type { Witness } from "../../../../notary/src/notary/witness/witness.ts";
import { createWitnessApp } from "../../../../notary/src/notary/witness/witness-app.ts";
import { formatByteRate, formatRate, formatSize } from "../../../../platform/src/http/format-limits.ts";
import { commonLimits, type RouteLimit } from "../../../../platform/src/http/route-limit.ts";
import { smallPortal } from "../../../test-kit/http/portal.ts";
import { allRouteLimits } from "../../../test-kit/http/route-limits.ts";
import { withRoutes } from "../../../test-kit/http/routes.ts";
import { startTestServer } from "../../../test-kit/notary.ts";
import { createApp } from "../app.ts";
import type { Networks } from "../networks.ts";
import { addRouteLimits } from "./enforce-route-limits.ts";

const tablePath = join(import.meta.dirname, "route-policies.md");
const updateCommand = "ATTESTRY_TEST_UPDATE=1 npm test -- packages/server/src/app/routes/route-policies.test.ts";

const nameOf = ({ method, url }: RouteOptions): string => `${url} ${method}`;
const sortByAddress = (routes: readonly RouteOptions[]): RouteOptions[] =>
  routes.toSorted((one, other) => (nameOf(one) < nameOf(other) ? -1 : 1));

function formatTable(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const formatRow = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`.replaceAll(/ +/g, " ");
  return [formatRow(headings), `|${"---|".repeat(headings.length)}`, ...rows.map(formatRow)].join("\n");
}

/** The names of all limits that a request to the route counts toward. */
function listLimitNames({ limit, skipsRateLimit, countsStatements }: FastifyContextConfig): string[] {
  const limits = new Set([...(limit ? [limit] : []), ...(skipsRateLimit ? [] : [commonLimits.general])]);
  const names = [...limits].map(
    (wanted) =>
      allRouteLimits.entries().find(([, known]) => known === wanted)?.[0] ??
      assert.fail(`Add the limit of "${wanted.description}" to allRouteLimits.`),
  );
  return countsStatements ? [...names, "statements"] : names;
}

function formatRoutes(routes: readonly RouteOptions[]): string {
  return formatTable(
    ["method", "address", "permission", "limits", "while closed", "while behind", "while starting"],
    sortByAddress(routes).map(({ method, url, config = {} }) => [
      [method].flat().join(", "),
      `\`${url}\``,
      `${config.permission ?? ""}${config.allowsCaseScope ? ", also by case" : ""}`,
      listLimitNames(config).join(", "),
      config.whileClosed ?? "",
      config.whileBehind ?? "",
      config.isServedWhileStarting ? "served" : "",
    ]),
  );
}

function formatLimits(limits: readonly (readonly [name: string, limit: RouteLimit])[]): string {
  return formatTable(
    ["limit", "for", "body", "requests", "bytes", "bytes in flight", "applies"],
    limits.map(([name, limit]) => [
      name,
      limit.description,
      limit.maxBodyBytes === 0 ? "" : formatSize(limit.maxBodyBytes),
      formatRate(limit.requestRate, "request"),
      limit.byteRate === undefined ? "" : formatByteRate(limit.byteRate),
      limit.maxInFlightBytes === undefined ? "" : formatSize(limit.maxInFlightBytes),
      limit.appliesTo === "strangers" ? "to strangers" : (limit.appliesTo ?? ""),
    ]),
  );
}

test("every route has the policy that the committed table states", async (t) => {
  // No request is sent, so the networks and the witness are never asked.
  const [server, routes] = await withRoutes(() => startTestServer(t, { networks: {} as Networks, ...smallPortal(t) }));
  const [bareApp, bareRoutes] = await withRoutes(() => createApp({ notary: server.notary }));
  t.after(() => bareApp.close());
  const witness = { verifierKeys: [] } as unknown as Witness;
  const [witnessApp, witnessRoutes] = await withRoutes(() => createWitnessApp({ witness }));
  t.after(() => witnessApp.close());
  await t.test("a schema of parameters names those of the address", () => {
    for (const route of [...routes, ...witnessRoutes]) {
      const { properties } = (route.schema?.params ?? {}) as { properties?: object };
      if (properties === undefined) continue;
      const declared = Object.keys(properties).filter((name) => name !== "*");
      assert.deepEqual(new Set(declared), new Set(route.url.match(/(?<=:)\w+/g)), nameOf(route));
    }
  });
  const fullRows = new Set(routes.map((route) => formatRoutes([route])));
  const replacingRoutes = bareRoutes.filter((route) => !fullRows.has(formatRoutes([route])));

  const table = `# The policy of every route

A test writes this page from what the routes declare, and fails if the page differs. To write it anew, run
\`${updateCommand}\`.

- **Permission.** Anybody may call a route without one. Such a route may still ask for a signature, a pass or a secret.
- **Limits.** A request counts toward each limit in its row. [The last table](#limits) has their values. "statements" is
  the rate for all statements, which by default is that of notary.batch.
- **While closed.** A [closed copy](../../../../notary/src/notary/restricted-mode/restricted-mode.ts) refuses a route with an empty cell, except to those
  whom it still admits. The type \`WhileClosed\` there explains the other values.
- **While behind.** A notary that may lack entries is closed, and says so in the answer to every read request. The column
  shows [what it does beyond that](../../../../notary/src/notary/routes/behind-hook.ts).
- **While starting.** During [a long start](../startup-progress.ts), a route with an empty cell answers 503.

A route for HEAD is left out if it has the policy of the route for GET.

## A notary with all features

${formatRoutes(routes)}

## In their place, on a notary without registers or without the portal

${formatRoutes(replacingRoutes)}

## A witness server

Anybody may call these routes, and all of them count toward the limit pairing.witness. A witness is never closed.

${formatTable(
  ["method", "address"],
  sortByAddress(witnessRoutes).map(({ method, url }) => [String(method), `\`${url}\``]),
)}

## Limits

If the last cell is empty, the limit applies to every client, unless only its own machine can reach the server.

${formatLimits([...allRouteLimits])}
`;
  if (process.env["ATTESTRY_TEST_UPDATE"] === "1") writeFileSync(tablePath, table);
  const committedLines = new Set(readFileSync(tablePath, "utf8").split(/\r?\n/));
  const lines = new Set(table.split("\n"));
  const changes = { added: [...lines.difference(committedLines)], removed: [...committedLines.difference(lines)] };
  assert.deepEqual(
    changes,
    { added: [], removed: [] },
    `${JSON.stringify(changes, undefined, 2)}\nIf you meant to change these policies, run: ${updateCommand}`,
  );
});

test("a route that anybody could call without a limit cannot be added", () => {
  const app = fastify();
  addRouteLimits(app, true);
  const addRoute = (url: string, config: FastifyContextConfig) => () => app.post(url, { config }, async () => "");
  assert.throws(addRoute("/silent", {}), /POST \/silent needs a permission or a limit/);
  assert.throws(addRoute("/exempt", { limit: commonLimits.general, skipsRateLimit: true }), /POST \/exempt needs/);
  assert.doesNotThrow(addRoute("/limited", { limit: commonLimits.general }));
  assert.doesNotThrow(addRoute("/guarded", { permission: "audit:run" }));
});

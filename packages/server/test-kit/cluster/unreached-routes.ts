/** The routes that no story of `three-notaries.full.test.ts` gets a success from. */

export const unreachedRoutes: readonly { readonly reason: string; readonly routes: readonly string[] }[] = [
  {
    reason: "The command supplies the planner of networks, so the server's stories have none.",
    routes: ["GET /v1/network", "POST /v1/network/files", "POST /v1/network/plan"],
  },
  {
    reason: "Their stories restore a backup into a data folder.",
    routes: [
      "POST /v1/restore/confirmation",
      "POST /v1/restore/decision",
      "POST /v1/restore/numbers",
      "POST /v1/restore/takeover",
    ],
  },
  {
    reason: "It needs the rules of an earlier release, and its story opens that release's data folder.",
    routes: ["POST /v1/registers/:register/rules/update"],
  },
  {
    reason: "Its story replaces the log's keys in a stopped notary's folder, without naming a database.",
    routes: ["POST /witness/key-changes"],
  },
];

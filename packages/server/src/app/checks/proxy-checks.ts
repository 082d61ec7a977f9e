/** The check of the way out of the office. It judges the notary's own last requests, and sends none. */
import type { Attempt, ProxyRouter } from "@attestry/platform/internal/proxy";
import type { CheckResult, Checks } from "./finding.ts";

export const proxyChecks: Checks<ProxyRouter | undefined> = {
  async proxy(router) {
    if (router === undefined) return [];
    if (router.invalidVariable !== undefined) return { code: "proxy-invalid", about: router.invalidVariable };
    const byProxy = Map.groupBy(await router.listAttempts(), ({ proxyHost }) => proxyHost);
    const results = [...byProxy].flatMap(([host, attempts]) =>
      host === undefined ? checkDirect(attempts) : checkProxied(host, attempts),
    );
    return results.length === 0 && router.hasProxy ? { code: "proxy-unused" } : results;
  },
};

/** One outside address that was reached shows that its scheme needs no proxy. */
function checkDirect(attempts: readonly Attempt[]): CheckResult[] {
  return [...Map.groupBy(attempts, ({ url }) => (url.protocol === "https:" ? "HTTPS_PROXY" : "HTTP_PROXY"))]
    .filter(([, group]) => !group.some(({ wasReached }) => wasReached))
    .map(([about, group]) => ({ code: "proxy-missing", about, names: group.map(({ url }) => url.host) }));
}

function checkProxied(about: string, attempts: readonly Attempt[]): CheckResult[] {
  const failures = attempts.filter(({ outcome }) => outcome !== "reached");
  if (failures.length === 0) return [{ code: "proxy-working", about, names: attempts.map(({ url }) => url.host) }];
  return [...Map.groupBy(failures, ({ outcome }) => outcome)].map(([outcome, group]) => ({
    code: outcome === "refused" ? "proxy-refuses" : "proxy-failing",
    about,
    names: group.map(({ url, status }) => (status === undefined ? url.host : `${url.host} (status ${status})`)),
  }));
}

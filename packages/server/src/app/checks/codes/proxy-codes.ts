/** The codes of the check of the proxy for outgoing requests. */
import { afterHalfAnHour, type CodeDefinition, fail, pass, unknown, warn } from "@attestry/notary/internal/feature";

export type ProxyCode = `proxy-${"working" | "unused" | "invalid" | "missing" | "refuses" | "failing"}`;

const directAdvice =
  "Add a host that needs no proxy to NO_PROXY (docs/reference/deployment.md#what-goes-through-the-proxy).";

export const proxyCodes: Readonly<Record<ProxyCode, CodeDefinition>> = {
  "proxy-working": pass(({ about, names = [] }) => `The proxy ${about} has reached ${names.join(", ")}.`),
  "proxy-unused": unknown(() => ["A proxy is set. The server has sent nothing through it in the last hour."]),
  "proxy-invalid": fail("the proxy URL cannot be used", ({ about }) => [
    `${about} is not the URL of an HTTP proxy, so requests go directly.`,
    "Write it like http://proxy.example.gov:3128, and percent-encode a password (docs/reference/deployment.md#outbound-proxy).",
  ]),
  "proxy-missing": warn(
    "a proxy may be missing",
    ({ about, names = [] }) => [
      `The server has not reached ${names.join(", ")} since its start, and has no proxy in ${about}.`,
      "If this network needs a proxy, set that variable for the server. For a service, install it again with the variable set (docs/set-up/deploy.md#reach-the-internet-through-a-proxy).",
    ],
    afterHalfAnHour,
  ),
  "proxy-refuses": fail("the proxy refuses requests", ({ about, names = [] }) => [
    `Requests through the proxy ${about} are refused: ${names.join(", ")}.`,
    `For status 407, check the proxy's user and password. Otherwise ask its administrator to allow these hosts. ${directAdvice}`,
  ]),
  "proxy-failing": warn(
    "requests through the proxy fail",
    ({ about, names = [] }) => [
      `Requests through the proxy ${about} fail: ${names.join(", ")}.`,
      `Check that the proxy and those servers run. ${directAdvice}`,
    ],
    afterHalfAnHour,
  ),
};

/** How HTTP error responses become errors, depending on whether a notary or a gateway sent them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { createNotaryClient, createVaultClient } from "./index.ts";

const problem = "application/problem+json";

function answering(body: string | null, type: string, status = 404) {
  const headers: HeadersInit = type === "" ? {} : { "content-type": type };
  return { url: "http://127.0.0.1:1", fetch: async () => new Response(body, { status, headers }) };
}

test("only a notary's own problem document means not found; a gateway's 404 does not", async () => {
  const said = '{"status":404,"code":"NOT_FOUND","detail":"The log has no entry 1."}';
  for (const [body, type, code] of [
    [said, problem, "NOT_FOUND"],
    [said, `${problem}; charset=utf-8`, "NOT_FOUND"],
    [said, "application/json", "UNAVAILABLE_SERVER"],
    ['{"message":"no Route matched with those values"}', "application/json", "UNAVAILABLE_SERVER"],
    ['{"title":"Not Found","code":404}', problem, "UNAVAILABLE_SERVER"],
    ["null", problem, "UNAVAILABLE_SERVER"],
    ["", "", "UNAVAILABLE_SERVER"],
    ["", "application/json", "UNAVAILABLE_SERVER"],
    ["<html>nothing here", "text/html", "UNAVAILABLE_SERVER"],
  ] as const) {
    await assert.rejects(createNotaryClient(answering(body, type)).proofFile(1), { code }, `${type}: ${body}`);
  }
});

test("a 404 to a HEAD request means not found only if it has the content type of a notary's errors", async () => {
  for (const [type, code] of [
    [problem, "NOT_FOUND"],
    ["text/html", "UNAVAILABLE_SERVER"],
    ["", "UNAVAILABLE_SERVER"],
  ] as const)
    await assert.rejects(createVaultClient(answering(null, type)).upload("x"), { code }, type);
});

test("an error response keeps its code, message and data", async () => {
  const body = '{"code":"POLICY_RETAINED","detail":"A hold.","data":{"holds":["case 8"]}}';
  await assert.rejects(createNotaryClient(answering(body, problem, 409)).status(), {
    code: "POLICY_RETAINED",
    message: "A hold.",
    data: { holds: ["case 8"], status: 409 },
  });
  await assert.rejects(createNotaryClient(answering("busy", "", 503)).status(), { code: "UNAVAILABLE_SERVER" });
});

test("a refused TLS certificate is reported as such, not as an unreachable notary", async () => {
  const failing = (code: string) => ({
    url: "https://notary.example",
    fetch: async (): Promise<Response> => {
      throw new TypeError("fetch failed", { cause: Object.assign(new Error("of TLS"), { code }) });
    },
  });
  for (const [code, words] of [
    ["CERT_HAS_EXPIRED", /was reached, and its certificate is not accepted \(CERT_HAS_EXPIRED\)\. Its dates/],
    ["ERR_SSL_WRONG_VERSION_NUMBER", /TLS failed .* the port/],
    ["ESOCKET", /cannot be reached/],
    ["DEPTH_ZERO_SELF_SIGNED_CERT", /not accepted \(DEPTH_ZERO_SELF_SIGNED_CERT\)\. .*NODE_EXTRA_CA_CERTS/],
    ["UNABLE_TO_VERIFY_LEAF_SIGNATURE", /NODE_EXTRA_CA_CERTS/],
    ["ERR_TLS_CERT_ALTNAME_INVALID", /another host name/],
    ["ECONNREFUSED", /cannot be reached/],
    ["toString", /cannot be reached/],
  ] as const)
    await assert.rejects(createNotaryClient(failing(code)).status(), { code: "UNAVAILABLE_SERVER", message: words });
});

test("an upload that is still being written is locked, although the answer to HEAD has no body that says so", async () => {
  await assert.rejects(createVaultClient(answering(null, problem, 409)).upload("x"), { code: "CONFLICT_LOCKED" });
  await assert.rejects(createVaultClient(answering(null, "text/html", 409)).upload("x"), { code: "MALFORMED_REQUEST" });
});

test("a token of several lines is refused without being repeated, and a final line break does no harm", async () => {
  const ask = (token: string) => createNotaryClient({ ...answering("ready", "", 200), token }).checkReady();
  await assert.rejects(ask("Your token:\n  secret"), { code: "USAGE", message: "The token has several lines." });
  await ask("secret\r\n");
});

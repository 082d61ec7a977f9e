import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { test } from "node:test";
import { createState } from "../../../test-kit/sample-state.ts";
import { openVoucherInbox } from "./voucher-inbox.ts";
import { listenForVouchers } from "./voucher-listener.ts";

const voucherFor = (table: string): string => JSON.stringify({ changes: [{ table, key: 1, removed: true }] });
const maxLength = 4 * 1024 * 1024;
const valid = { method: "POST", path: "/v1/vouchers", authorization: "Bearer s3cret", body: voucherFor("deeds") };

test("a guard's listener", async (t) => {
  const state = createState(t, { vouchToken: hash("sha256", "s3cret"), tables: [{ name: "deeds", rules: [] }] });
  const settings = state.settings();
  const listener = await listenForVouchers(state, { host: "127.0.0.1", port: 0 });
  const inbox = openVoucherInbox(state.folder);
  t.after(() => listener.close().then(inbox.close));

  /** Returns the status, the error's code or the count in the answer, and how many vouchers were stored. */
  async function send(overrides: Partial<typeof valid>, changed: object = {}): Promise<unknown[]> {
    const { method, path, authorization, body } = { ...valid, ...overrides };
    state.write("settings", { ...settings, ...changed });
    inbox.remove([], Number.MAX_SAFE_INTEGER);
    const sent = request(listener.url + path, { method, headers: authorization ? { authorization } : {} });
    const [response] = await once(sent.end(body), "response");
    const { code, vouched } = (await json(response)) as { code?: string; vouched?: number };
    return [
      response.statusCode,
      code ?? vouched,
      ["deeds", "wills"].flatMap((name) => inbox.findForRow(name, "1")).length,
    ];
  }

  const [stored, unauthorized] = [
    [200, 1, 1],
    [401, "POLICY_UNAUTHORISED", 0],
  ];
  for (const [what, overrides, expected, changed] of [
    ["stores a voucher", {}, stored],
    ["takes the scheme in small letters", { authorization: "bearer s3cret" }, stored],
    ["refuses another method", { method: "PUT" }, [404, "NOT_FOUND", 0]],
    ["refuses another path", { path: "/v1/vouchers/1" }, [404, "NOT_FOUND", 0]],
    ["refuses a request without a token", { authorization: "" }, unauthorized],
    ["refuses a wrong token", { authorization: "Bearer s3cre" }, unauthorized],
    ["refuses the token without its scheme", { authorization: "s3cret" }, unauthorized],
    ["refuses the stored hash as a token", { authorization: `Bearer ${settings.vouchToken}` }, unauthorized],
    ["refuses the token as soon as the settings have none", {}, unauthorized, { vouchToken: undefined }],
    ["takes a body of 4 MB", { body: valid.body.padStart(maxLength) }, stored],
    ["refuses a longer one", { body: valid.body.padEnd(maxLength + 1) }, [413, "POLICY_TOO_LARGE", 0]],
    ["refuses a table that is not guarded", { body: voucherFor("wills") }, [400, "MALFORMED_REQUEST", 0]],
    ["takes a new table's voucher if it guards all", { body: voucherFor("wills") }, stored, { all: true }],
    ["tells nothing of its own failures", {}, [503, "UNAVAILABLE_STORAGE", 0], { tables: null }],
  ] satisfies [string, Partial<typeof valid>, unknown[], object?][])
    await t.test(what, async () => assert.deepEqual(await send(overrides, changed), expected));

  await t.test("refuses to start on a port that is taken", async () => {
    const second = listenForVouchers(state, { host: "127.0.0.1", port: Number(new URL(listener.url).port) });
    await assert.rejects(second, { code: "USAGE", message: /cannot listen/ });
  });

  await t.test("does not fall back to plain HTTP if its certificate is unusable", async () => {
    const started = listenForVouchers(state, { host: "127.0.0.1", port: 0, tls: { cert: "no", key: "no" } });
    await assert.rejects(
      started.then((plain) => plain.close()),
      { code: "USAGE" },
    );
  });
});

// Checks what client generators need from every route. `npm run interop` runs real generators.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type CborMap, decodeCbor } from "@attestry/core";
import { startVaultServer } from "../../../test-kit/http/vault.ts";
import { createIssuer } from "../../../test-kit/notary.ts";

interface Body {
  readonly content?: Readonly<Record<string, unknown>>;
}

interface Operation {
  readonly operationId: string;
  readonly description?: string;
  readonly security?: readonly object[];
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: Body;
  readonly responses: Readonly<Record<string, Body>>;
}

test("the OpenAPI document", async (t) => {
  const server = await startVaultServer(t);
  const document = (await (await server.fetch("/openapi.json")).json()) as {
    paths: Record<string, Record<string, Operation>>;
  };
  const { paths } = document;
  const all = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({ path, method, ...operation })),
  );
  const named = (id: string) => all.find(({ operationId }) => operationId === id) ?? assert.fail(id);

  await t.test("each operation has an id of its own, its parameters, an answer and its errors", () => {
    for (const operation of all) {
      const { method, path, operationId, parameters = [], responses } = operation;
      assert.match(operationId, /^[a-z][A-Za-z0-9]+$/);
      assert.ok(
        named(operationId) === operation,
        `${method} ${path}: give it an operationId, since ${operationId} is taken`,
      );
      const declared = parameters.filter((one) => one.in === "path").map(({ name }) => `{${name}}`);
      assert.deepEqual(declared.sort(), (path.match(/{[^}]+}/g) ?? []).sort(), path);
      const hasAnswer = method === "head" || responses["200"] === undefined || responses["200"].content !== undefined;
      assert.ok(hasAnswer && "default" in responses, `${method} ${path}: give it a response, or produces`);
    }
  });

  await t.test("bodies of bytes are described, and roles follow from permissions", () => {
    const bytes = { "application/cose": { schema: { type: "string", format: "binary" } } };
    assert.deepEqual(named("registerStatement").requestBody?.content, bytes);
    assert.equal(named("registerStatement").security, undefined);
    assert.deepEqual(named("getContent").security, [{ token: [] }]);
    assert.match(named("getContent").description ?? "", /Role: reader or custodian\.$/m);
    assert.match(named("postTokensRevoke").description ?? "", /Role: administrator\.$/m);
  });

  await t.test("objects have names, whole numbers 64 bits, and nothing is there that generators cannot make", () => {
    const check = (value: unknown, path: string): void => {
      if (typeof value !== "object" || value === null) return;
      const { type, format, properties, enum: choices } = value as Record<string, unknown>;
      if (type === "integer") assert.equal(format, "int64", path);
      if (type === "boolean") assert.equal(choices, undefined, path);
      if (type === "object" && properties !== undefined) assert.match(path, /^\/components\/schemas\/\w+$/);
      for (const [name, member] of Object.entries(value)) check(member, `${path}/${name}`);
    };
    check(document, "");
    for (const path of Object.keys(paths))
      assert.equal(path.includes("*"), JSON.stringify(paths[path]).includes("x-internal"), path);
    const schema = { $ref: "#/components/schemas/EntrySummary" };
    assert.deepEqual(named("getEntry").responses["200"]?.content, { "application/json": { schema } });
  });

  await t.test("SCRAPI's errors have its titles, and an id of any form may be unknown", async () => {
    const titleOf = async (path: string, init?: RequestInit) => {
      const answer = await server.fetch(path, init);
      return [answer.status, (decodeCbor(new Uint8Array(await answer.arrayBuffer())) as CborMap).get(-1)];
    };
    const headers = { "content-type": "application/cose" };
    const post = (body: Uint8Array) => ({ method: "POST", headers, body: body as BodyInit });
    for (const id of ["99999", "67edbefe"]) assert.deepEqual(await titleOf(`/entries/${id}`), [404, "Not Found"]);
    assert.deepEqual(await titleOf("/.well-known/scitt-keys/x"), [404, "No such key"]);
    assert.deepEqual(await titleOf("/entries", post(Uint8Array.of(1))), [400, "Malformed request"]);
    assert.deepEqual(await titleOf("/entries", post(await createIssuer().statement())), [403, "Rejected"]);
  });

  await t.test("answers have the documented media type", async () => {
    await server.batch([await server.issuer.statement()]);
    for (const id of ["getProof", "getReceipt", "getTile", "getLogCheckpoint", "getWellKnownScittKeys", "getStatus"]) {
      const { path, responses } = named(id);
      const answer = await server.fetch(path.replace("{level}/{index}", "0/000.p%2F1").replace("{index}", "0"));
      assert.deepEqual(
        [answer.headers.get("content-type")?.split(";")[0]],
        Object.keys(responses["200"]?.content ?? {}),
        id,
      );
    }
  });
});

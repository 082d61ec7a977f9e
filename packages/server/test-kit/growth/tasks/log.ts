/** The log, its issuers, and the programs that use it with a token. */
import assert from "node:assert/strict";
import { encodeBase64Url, encodeCoseKey, parseThumbprintUri } from "@attestry/core";
import { createNotaryClient } from "@attestry/core/client";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { addApiClient, randomHash, receive } from "../../http/programs.ts";
import { createIssuer, postCose } from "../../notary.ts";
import { uncounted } from "../count-reads.ts";
import { type GrowingOffice, readSuccess, type Work } from "../growing-office.ts";

export async function prepareLogWork({ t, server, get, post, newNumber }: GrowingOffice): Promise<Work> {
  const programToken = await server.tokenFor("program", "issuer");
  const receiver = await receive(t);
  const postAsProgram = (path: string, body: object) => post(path, body, programToken);
  const notarize = () => postAsProgram("/v1/notarize", { sha256: randomHash() });
  const newStatement = () => server.issuer.statement({ subject: `file ${newNumber()}` });
  const addIssuer = () =>
    post("/v1/issuers", {
      key: encodeBase64Url(encodeCoseKey(createIssuer().signer.publicKey)),
      issuer: `issuer ${newNumber()}`,
    });
  async function addWebhook(): Promise<string> {
    const { token } = await uncounted(() => addApiClient(server, `program ${newNumber()}`));
    await post("/v1/webhook", { url: receiver.url }, token);
    return token;
  }
  return {
    filling: {
      "register a statement": async () => createNotaryClient({ url: server.url }).register([await newStatement()]),
      "enroll an issuer": addIssuer,
      "add a program's webhook": addWebhook,
    },
    others: {
      "register a single statement": async () =>
        readSuccess(await server.fetch("/entries", postCose(await newStatement()))),
      notarize,
      "notarize a batch": () => postAsProgram("/v1/notarize/batch", { files: [{ sha256: randomHash() }] }),
      "certify a PDF": () => postAsProgram("/v1/seal", { pdf: Buffer.from(testPdf(randomHash())).toString("base64") }),
      "revoke an entry": async () => postAsProgram("/v1/revoke", { entry: (await notarize()).entry, reason: "Error" }),
      "supersede an entry": async () =>
        postAsProgram("/v1/supersede", { entry: (await notarize()).entry, sha256: randomHash(), reason: "Corrected" }),
      async "revoke an issuer"() {
        await uncounted(addIssuer);
        await post(`/v1/issuers/${server.notary.issuers.list().at(-1)?.id}/revoke`, { reason: "Lost" });
      },
      async "read and end a program's webhook"() {
        const token = await uncounted(addWebhook);
        await get("/v1/webhook", token);
        await post("/v1/webhook/end", {}, token);
      },
      async "compare a checkpoint"() {
        const body = String(await get("/log/checkpoint"));
        await readSuccess(await server.fetch("/log/checkpoint", { method: "POST", body }));
      },
      async "read tiles"() {
        for (const path of ["0/000.p/4", "0/000.p%2F4", "entries/000.p/4"]) await get(`/log/tile/${path}`);
      },
      "read a receipt key": () =>
        get(
          `/.well-known/scitt-keys/${encodeBase64Url(parseThumbprintUri(server.notary.receiptKeyUri) ?? assert.fail())}`,
        ),
      "load a file of the portal": () => get("/assets/font.woff2"),
      async "open pages of the portal"() {
        for (const path of ["/admin/people", "/entry/0", "/staff/feeds", "/vault/cases"]) await get(path);
      },
    },
  };
}

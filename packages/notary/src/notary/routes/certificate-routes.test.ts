import assert from "node:assert/strict";
import { test } from "node:test";
import { testPdf } from "../../../../core/test-kit/pdf.ts";
import { startTestServer } from "../../../../server/test-kit/notary.ts";

test("with a public address, only those who are signed in get a sealed certificate, even without rate limits", async (t) => {
  for (const [options, anonymous] of [
    [{ publicUrl: "https://notary.example.gov" }, 0],
    [{}, 1],
  ] as const) {
    const server = await startTestServer(t, options);
    await server.notary.register([await server.issuer.statement()]);
    t.mock.method(server.notary, "certificate", async () => testPdf("Certificate"));
    const entriesAdded = async (headers = {}): Promise<number> => {
      const { size } = server.notary.status.head;
      await (await server.fetch("/v1/entries/0/certificate.pdf", { headers })).bytes();
      return server.notary.status.head.size - size;
    };
    assert.equal(await entriesAdded(), anonymous);
    assert.equal(await entriesAdded({ authorization: `Bearer ${server.token}` }), 1);
  }
});

// An application that is interrupted after it was lodged must be finished, not made a second time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { AttestryError } from "@attestry/core";
import { createRegisterClient } from "@attestry/core/client";
import { createIssuer, startTestServer } from "../../../server/test-kit/notary.ts";
import { prepareApplication, submitApplication } from "./apply.ts";

test("if the signature meets a full disk, the error names the application and how to finish it", async (t) => {
  const { url } = await startTestServer(t);
  const approve = () => Promise.reject(new AttestryError("UNAVAILABLE_STORAGE"));
  const client = { ...createRegisterClient({ url }), approve };
  const options = { set: ["name=Ana Diaz"], instrument: [import.meta.filename], store: true };
  const prepared = await prepareApplication(
    ["births", "B17", "declare"],
    client,
    options,
    async () => createIssuer().signer,
  );
  await assert.rejects(submitApplication(client, prepared, options), {
    code: "UNAVAILABLE_STORAGE",
    data: { application: 1 },
    message: /Nothing was lost\. Try again.* Instead of applying again.* approve births 1 .* documents births 1 --add/,
  });
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { keeper, openOffice } from "../../test-kit/content-vectors/office.ts";
import { encodeUtf8 } from "../bytes.ts";
import { sha256 } from "../crypto/index.ts";
import { voidSubject } from "../statement/capacity.ts";
import { parseTrustFile } from "../trust/trust-file.ts";
import { verify } from "./verify.ts";

test("only the notary's word makes a paper void", async () => {
  const office = openOffice();
  const content = encodeUtf8("lien");
  const digest = sha256(content);
  const judge = async (signer: object): Promise<unknown[]> => {
    const entry = await office.register(content, { also: [voidSubject("B:77", digest)], ...signer });
    const { verdict, issuedBy } = await verify({ proof: await office.prove(entry), digest, trust });
    return [verdict, issuedBy?.voidedBy];
  };
  const trust = parseTrustFile(JSON.stringify(office.trustWithKeeper));
  assert.deepEqual(await judge({ by: keeper }), ["revoked", "B:77"]);
  assert.deepEqual(await judge({}), ["untrusted", undefined]);
});

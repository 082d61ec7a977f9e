import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { acceptLink } from "../../test-kit/access/staff.ts";

test("grants, resets and withdrawals are in the security log, without their secrets", async (t) => {
  const { url, token, data } = await startTestServer(t, { registers: [] });
  const [staff, access] = [createStaffClient({ url, token }), createAccessClient({ url, token })];
  const { link, person } = await staff.invite("Ana", ["reader"]);
  await acceptLink(url, link);
  await staff.setRoles(person.id, ["auditor"]);
  const reset = await staff.resetPasskey(person.id);
  await staff.remove(person.id);
  const added = await access.addToken({ name: "Scanner", roles: ["creator"] });
  await access.revokeToken(added.id);

  const text = readFileSync(join(data, "security.log"), "utf8");
  const lines = text.trimEnd().split("\n");
  assert.partialDeepStrictEqual(
    lines.map((line) => JSON.parse(line)),
    [
      { event: "staff-invited", who: "administrator", as: "local", name: "Ana", roles: ["reader"] },
      { event: "staff-joined", who: "Ana", as: "session" },
      { event: "staff-roles-changed", name: "Ana", roles: ["auditor"] },
      { event: "staff-passkey-reset", who: "administrator", name: "Ana" },
      { event: "staff-left", name: "Ana" },
      { event: "token-added", id: added.id, name: "Scanner", roles: ["creator"] },
      { event: "token-revoked", id: added.id },
    ],
  );
  for (const secret of [link, reset.link, String(added.token)]) assert.ok(!text.includes(secret.slice(-20)));
});

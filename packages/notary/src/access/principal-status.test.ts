import assert from "node:assert/strict";
import { test } from "node:test";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { startTestServer } from "../../../server/test-kit/notary.ts";
import { acceptLink } from "../../test-kit/access/staff.ts";

test("an invitation ends when its maker's passkey is reset, and a new passkey does not revive it", async (t) => {
  const { url, token } = await startTestServer(t);
  const staff = createStaffClient({ url, token });
  await acceptLink(url, (await staff.invite("Ana Chief", ["administrator"])).link);
  const { link, person } = await staff.invite("Olga Reyes", ["administrator"]);
  const olga = await acceptLink(url, link);
  const invitation = await olga.staff.invite("Ben Okafor", ["administrator"]);
  async function isInvitationOpen(): Promise<boolean> {
    const body = JSON.stringify({ secret: new URL(invitation.link).hash.slice(1) });
    const headers = { "content-type": "application/json" };
    return (await fetch(`${url}/auth/invitation`, { method: "POST", headers, body })).ok;
  }
  assert.equal(await isInvitationOpen(), true);

  const reset = await staff.resetPasskey(person.id);
  assert.equal(await isInvitationOpen(), false);
  await acceptLink(url, reset.link);
  assert.equal(await isInvitationOpen(), false);
});

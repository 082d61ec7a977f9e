/** Staff, their sessions, tokens and devices, and what administrators do. */
import assert from "node:assert/strict";
import { encodeHex, encodeUtf8, sha256 } from "@attestry/core";
import { createAccessClient, createDeviceClient } from "@attestry/core/client";
import { createStaffClient } from "@attestry/core/internal/staff-client";
import { createBrowser } from "../../../../notary/test-kit/access/browser.ts";
import { acceptLink } from "../../../../notary/test-kit/access/staff.ts";
import { waitUntil } from "../../../../platform/test-kit/postgres/until.ts";
import { createIssuer } from "../../notary.ts";
import { uncounted } from "../count-reads.ts";
import { type GrowingOffice, readSuccess, type Work } from "../growing-office.ts";

export async function prepareAccessWork(office: GrowingOffice): Promise<Work> {
  const { server, contact, signOn, newName, newNumber } = office;
  const { url } = server;
  const staff = createStaffClient(contact);
  const access = createAccessClient(contact);
  const devices = createDeviceClient(contact);
  const newToken = () => ({ name: `program ${newNumber()}`, roles: ["reader"] });
  async function hire(role = "reader") {
    const name = newName();
    const { link, person } = await staff.invite(name, [role]);
    return { ...(await acceptLink(url, link)), id: person.id, name };
  }
  async function enrollDevice(): Promise<string> {
    const name = `camera-${newNumber()}`;
    await devices.enrol((await devices.invite(name)).code, createIssuer().signer.publicKey);
    return name;
  }
  const camera = await devices.enrol((await devices.invite("camera")).code, createIssuer().signer.publicKey);
  const veteran = await hire("administrator");
  const veteransAccess = createAccessClient({ url, fetch: veteran.fetch });
  await access.startAudit();
  await waitUntil(async () => (await access.audit()).last !== undefined);
  return {
    filling: {
      "hire somebody, who signs in": () => hire(),
      "add a token": () => access.addToken(newToken()),
      "enroll a device": enrollDevice,
    },
    others: {
      "sign in with a passkey": () => veteran.staff.signIn(veteran.sign),
      async "read one's session and the key for drafts"() {
        assert.ok("draftKey" in (await veteran.session()));
      },
      async "sign in with a link, and sign out"() {
        const browser = createBrowser();
        await browser.fetch(server.makePortalLink());
        const { csrf } = await (await browser.fetch(`${url}/v1/session`)).json();
        const headers = { origin: url, "x-attestry-csrf": csrf };
        await readSuccess(await browser.fetch(`${url}/auth/logout`, { method: "POST", headers }));
      },
      "sign in at a provider": () => signOn.signIn(`user${newNumber()}@example.gov`),
      async "readmit a provider's user"() {
        const id = await uncounted(async () => {
          const address = `user${newNumber()}@example.gov`;
          await signOn.signIn(address);
          const person = (await staff.list()).find(({ name }) => name.endsWith(address)) ?? assert.fail("Not listed");
          return (await staff.remove(person.id)).id;
        });
        await staff.readmit(id);
      },
      async "read an invitation"() {
        const { link } = await uncounted(() => staff.invite(newName(), ["reader"]));
        await staff.readInvitation(new URL(link).hash.slice(1));
      },
      "change somebody's roles": async () => staff.setRoles((await uncounted(hire)).id, ["auditor"]),
      "reset somebody's passkey": async () => staff.resetPasskey((await uncounted(hire)).id),
      "remove somebody": async () => staff.remove((await uncounted(hire)).id),
      async "end a session"() {
        const session = await uncounted(async () => {
          const { name } = await hire();
          return (await access.listSessions()).find((one) => one.name === name) ?? assert.fail("No session");
        });
        await access.endSession(session.id);
      },
      "revoke a token": async () => access.revokeToken((await uncounted(() => access.addToken(newToken()))).id),
      "take over a token": async () =>
        access.takeOverToken((await uncounted(() => veteransAccess.addToken(newToken()))).id),
      "list a device's erasures": () => createDeviceClient({ url, token: camera.token }).listErasures(),
      "set a device's longest silence": async () => devices.setMaxSilence(await uncounted(enrollDevice), 3600),
      "set a device's record class": async () => devices.setClass(await uncounted(enrollDevice), "general"),
      "print the report of an audit": () => access.auditReport(),
      async "mark the trust file as published"() {
        const { trustFile } = await uncounted(access.checklist);
        await access.markTrustPublished(encodeHex(sha256(encodeUtf8(trustFile))));
      },
    },
  };
}

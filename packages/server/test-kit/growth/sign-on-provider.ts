/** An OpenID provider on loopback, at which the growing office's staff can sign in. */
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createBrowser } from "../../../notary/test-kit/access/browser.ts";
import { startOpenId } from "../../../notary/test-kit/access/open-id.ts";

export interface SignOnProvider {
  /** Registers the notary as the provider's client. */
  admit(notaryUrl: string): void;
  signIn(address: string): Promise<void>;
}

/** @param data the data folder of a notary that has not started yet */
export async function startSignOnProvider(t: TestContext, data: string): Promise<SignOnProvider> {
  const openId = await startOpenId(t);
  const secret = randomUUID();
  const provider = {
    id: "agency",
    label: "Agency account",
    issuer: openId.issuer,
    clientId: "notary",
    clientSecretFile: "agency.secret",
    scope: "openid email groups",
    roleClaim: "groups",
    roles: { Clerks: ["reader"] },
  };
  writeFileSync(join(data, "agency.secret"), `${secret}\n`, { mode: 0o600 });
  writeFileSync(join(data, "portal.json"), JSON.stringify({ providers: [provider] }));
  let url = "";
  return {
    admit(notaryUrl) {
      url = notaryUrl;
      const client = {
        client_id: "notary",
        client_secret: secret,
        token_endpoint_auth_method: "client_secret_post",
        redirect_uris: [`${url}/auth/agency/callback`],
      };
      openId.serve({ clients: [client] });
    },
    async signIn(address) {
      openId.account = { sub: address, email: address, groups: ["Clerks"] };
      const wanted = `${url}/vault`;
      const reached = await createBrowser().follow(`${url}/auth/agency/login?to=/vault`, (next) => next === wanted);
      assert.equal(reached.url, wanted);
    },
  };
}

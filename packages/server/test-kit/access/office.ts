/** A notary whose administrator invites staff. */
import type { TestContext } from "node:test";
import { createStaffClient, type StaffClient } from "@attestry/core/internal/staff-client";
import { acceptLink, type Member } from "../../../notary/test-kit/access/staff.ts";
import type { ServerOptions } from "../../src/app/server.ts";
import { startTestServer, type TestServer } from "../notary.ts";

export interface StaffedOffice {
  readonly server: TestServer;
  /** With the data folder's token. */
  readonly staff: StaffClient;
  /** Invites somebody, who accepts. */
  hire(name: string, ...roles: readonly string[]): Promise<Member & { readonly id: string }>;
}

export async function openOffice(t: TestContext, options: Partial<ServerOptions> = {}): Promise<StaffedOffice> {
  const server = await startTestServer(t, options);
  const staff = createStaffClient({ url: server.url, token: server.token });
  return {
    server,
    staff,
    async hire(name, ...roles) {
      const { link, person } = await staff.invite(name, roles);
      return { ...(await acceptLink(server.url, link)), id: person.id };
    },
  };
}

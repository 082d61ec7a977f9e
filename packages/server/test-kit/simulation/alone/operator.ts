/** The person with the data folder, who stops, starts, backs up and restores the county's notary. It keeps its port. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestContext } from "node:test";
import { createAccessClient } from "@attestry/core/client";
import { createRestoreClient } from "@attestry/core/internal/restore-client";
import { newMember } from "../../../../notary/test-kit/access/staff.ts";
import { type BackupLocation, backUp, type RestoreOptions, restore } from "../../../src/app/backup/index.ts";
import { changePassphrase } from "../../../src/app/keys/replacing.ts";
import type { ServerOptions } from "../../../src/app/server.ts";
import { startTestServer, type TestServer, temporaryFolder } from "../../notary.ts";
import { countySettings } from "./county.ts";

export type Credentials = { readonly token: string } | { readonly fetch: typeof fetch };

export interface Operator {
  /** The present data folder, with its passphrase. */
  readonly folder: { readonly data: string; readonly passphrase?: string };
  /** The present content of `admin.token`. */
  readonly token: string;
  /** That token, except during `withLink`. */
  readonly credentials: Credentials;
  stop(): Promise<void>;
  /** Stops the notary if it runs, and starts it. The operator accepts whatever a start warns of. */
  restart(settings?: Partial<ServerOptions>): Promise<void>;
  /** @param location default: a new one, so that it has no newer snapshot that a restore would notice */
  backUp(options?: { readonly location?: string; readonly isFinal?: boolean }): Promise<BackupLocation>;
  /** Stops the notary, and goes on with a restored folder. */
  restore(options: Omit<RestoreOptions, "data">): Promise<void>;
  /** Confirms a restore in its two stages, and acts before each, while the registers are closed to the public. */
  reopen(act: () => Promise<void>): Promise<void>;
  changePassphrase(): Promise<void>;
  /** Acts in a browser that has opened a one-time link. */
  withLink(act: () => Promise<void>): Promise<void>;
}

export function createOperator(t: TestContext, firstServer: TestServer): Operator {
  const { url } = firstServer;
  let server = firstServer;
  let folder: Operator["folder"] = { data: server.data };
  let session: Credentials | undefined;
  const readToken = (): string => readFileSync(join(folder.data, "admin.token"), "utf8").trim();
  return {
    get folder() {
      return folder;
    },
    get token() {
      return readToken();
    },
    get credentials() {
      return session ?? { token: readToken() };
    },
    stop: () => server.close(),
    async restart(settings) {
      await server.close();
      const accepted = { acceptLockOut: true, endPendingApplications: true, clockIsRight: true };
      const port = Number(new URL(url).port);
      server = await startTestServer(t, { ...folder, ...accepted, ...countySettings, port, ...settings });
    },
    async backUp({ location = temporaryFolder(t), isFinal = false } = {}) {
      await backUp({ ...folder, location, isFinal });
      return { location, passphrase: folder.passphrase };
    },
    async restore(options) {
      await server.close();
      folder = { ...folder, data: temporaryFolder(t) };
      assert.equal((await restore({ ...options, data: folder.data })).registers, true);
    },
    async reopen(act) {
      for (const scope of ["access", "all"] as const) {
        await act();
        await createRestoreClient({ url, token: readToken() }).confirm(scope);
      }
    },
    async changePassphrase() {
      const next = "the operator's own passphrase";
      await changePassphrase(folder.data, { current: folder.passphrase, next });
      folder = { ...folder, passphrase: next };
    },
    async withLink(act) {
      const visitor = newMember(url);
      await visitor.browser.fetch(url + (await createAccessClient({ url, token: readToken() }).makePortalLink()));
      assert.equal((await visitor.session()).signedIn, true);
      session = { fetch: visitor.fetch };
      await act();
      session = undefined;
    },
  };
}

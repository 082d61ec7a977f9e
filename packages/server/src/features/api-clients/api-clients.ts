/** Programs that use the notary with JSON and a token: the notary keeps their keys, signs for them, and calls them. */
import {
  type AccessControl,
  createRequestKeyGuard,
  type RequestKeyGuard,
} from "@attestry/notary/internal/access-store";
import { type ApiClientKeys, createApiClientKeys } from "./api-client-keys.ts";
import { type ApiClientSigning, createApiClientSigning } from "./api-client-signing.ts";
import { type ApiClientWebhooks, createApiClientWebhooks, type WebhooksDeps } from "./api-client-webhooks.ts";

export interface ApiClients {
  readonly keys: ApiClientKeys;
  readonly signing: ApiClientSigning;
  readonly guardRequestKey: RequestKeyGuard;
  readonly webhooks: ApiClientWebhooks;
  /** Call it once no restore awaits its decision. Never rejects; a failure is logged. */
  start(): Promise<void>;
  close(): Promise<void>;
}

export interface ApiClientsDeps extends WebhooksDeps {
  readonly access: AccessControl;
  /** The agency's name, which no program may take. */
  readonly agencyName: string | undefined;
}

export function createApiClients(deps: ApiClientsDeps): ApiClients {
  const { notary, access, agencyName, now, logger } = deps;
  const keys = createApiClientKeys({ access, issuers: notary.issuers, agencyName });
  const webhooks = createApiClientWebhooks(deps);
  notary.nameHeldKeys(keys.holdsKey);
  let starting: Promise<void> | undefined;
  return {
    keys: {
      ...keys,
      getApiClient: (principal) => starting?.then(() => keys.getApiClient(principal)) ?? keys.getApiClient(principal),
      getStoredFileSigner: () => starting?.then(keys.getStoredFileSigner) ?? keys.getStoredFileSigner(),
    },
    signing: createApiClientSigning(notary, now),
    guardRequestKey: createRequestKeyGuard(access, now),
    webhooks,
    async start() {
      if (!notary.gate.mayRun({ activeCopy: true })) return;
      webhooks.wake();
      starting = keys
        .rotateStaleKeys()
        .catch((err: unknown) => logger.error({ err }, "the keys of programs could not be checked"))
        .finally(() => {
          starting = undefined;
        });
      return starting;
    },
    async close() {
      await Promise.all([starting, webhooks.close()]);
    },
  };
}

/** The recovery of registers' offices (docs/operate/keys.md#recover-a-position). No request needs an account. */
import { type RecoveryStatement, recoveryStatementHash } from "../register/recovery-statement.ts";
import type { RegisterRecovery } from "./api-types.ts";
import { createSend, type HttpOptions } from "./http.ts";
import { getList, postJson } from "./json-requests.ts";
import type { SignWithPasskey } from "./staff-client.ts";

export * from "../register/recovery-statement.ts";

export interface RecoveryClient {
  /** One item for each register. */
  list(): Promise<readonly RegisterRecovery[]>;
  /** Signs the statement, and has it logged. Safe to repeat. @throws POLICY_FORBIDDEN, VERIFY_SIGNATURE, NOT_FOUND */
  submit(statement: RecoveryStatement, sign: SignWithPasskey): Promise<RegisterRecovery>;
}

/** @throws USAGE for an invalid address */
export function createRecoveryClient(options: HttpOptions): RecoveryClient {
  const send = createSend(options);
  return {
    list: () => getList(send, "/v1/recoveries", "registers"),
    submit: async (statement, sign) =>
      postJson(send, "/v1/recoveries/statements", {
        ...statement,
        signatures: await sign(recoveryStatementHash(statement)),
      }),
  };
}

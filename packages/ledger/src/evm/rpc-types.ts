/** A client of Ethereum's JSON-RPC, whether it asks one node or several. */

/** The error in a node's answer. */
export interface RpcError {
  readonly code: number;
  readonly message: string;
  /** The contract's revert data: 0x-prefixed hexadecimal. */
  readonly revert?: string;
}

export type RpcResponse = { readonly result: unknown } | { readonly error: RpcError };

export interface Rpc {
  /** The node's address without user name, password, path and query, which often contain a secret. */
  readonly node: string;
  /** @throws UNAVAILABLE_LEDGER when there is no answer; with the reason `rate-limit` if the node asks for fewer calls */
  ask(method: string, parameters: readonly unknown[]): Promise<RpcResponse>;
  /** @throws UNAVAILABLE_LEDGER when there is no answer, or the answer is an error */
  call(method: string, parameters: readonly unknown[]): Promise<unknown>;
  /** Only for several nodes: asks them all, and says why each unusable one is so. */
  listNodeProblems?(): Promise<string[]>;
}

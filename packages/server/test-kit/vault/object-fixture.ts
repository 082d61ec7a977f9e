/** What tests of object stores are given. */
import type { ObjectStore } from "../../src/vault/objects/object-store.ts";
import type { TestProxy } from "./proxy.ts";

/** Where a test's objects are kept: `open` opens the same storage each time. */
export interface ObjectFixture {
  open(): Promise<ObjectStore>;
  /** The proxy that all stores of this fixture connect through, if there is a server; then `hasProxy` is true. */
  readonly proxy?: TestProxy;
}

export interface ContractOptions {
  /** The number of segments of the big object. Default 24. */
  readonly bigSegments?: number;
  /** The number of random histories. Default 12. */
  readonly histories?: number;
  /** Whether fixtures have a proxy that can cut the connection. */
  readonly hasProxy?: boolean;
  /** Why the tests cannot run here; they are skipped with it. */
  readonly skip?: string | undefined;
}

export type TestContext = { after(clean: () => void | Promise<void>): void };

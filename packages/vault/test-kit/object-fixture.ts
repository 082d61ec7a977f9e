/** The fixture for tests of object stores. */
import type { ObjectStore } from "../src/objects/object-store.ts";
import type { TestProxy } from "./proxy.ts";

/** A test's object storage: `open` opens the same one each time. */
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
  /** The reason to skip the tests, if they cannot run here. */
  readonly skip?: string | undefined;
}

export type TestContext = { after(clean: () => void | Promise<void>): void };

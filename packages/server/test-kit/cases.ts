/** For tests that call one function with a table of cases. */
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { isAttestryError } from "@attestry/core";

/** Any member may be left out, at any depth, and in what a function returns. */
export type Stub<T> = T extends (...args: infer Args) => infer Result
  ? (...args: Args) => Stub<Result>
  : T extends Promise<infer Value>
    ? Promise<Stub<Value>>
    : T extends ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> | Uint8Array | Response | Error
      ? T
      : T extends readonly (infer Item)[]
        ? readonly Stub<Item>[]
        : T extends object
          ? { readonly [Key in keyof T]?: Stub<T[Key]> | undefined }
          : T;

/** A value with only the members that the tested code reads. Unlike in a cast, the compiler checks those. */
export const stub = <T>(members: NoInfer<Stub<T>>): T => members as T;

/** Adds a test for each named case. If `run` throws an `AttestryError`, the error's code is its result. */
export function testCases<Input>(
  title: string,
  run: (input: Input, t: TestContext) => unknown,
  cases: Readonly<Record<string, readonly [input: NoInfer<Input>, expected: unknown]>>,
): void {
  const toCode = (error: unknown): unknown => (isAttestryError(error) ? error.code : Promise.reject(error));
  for (const [name, [input, expected]] of Object.entries(cases))
    test(`${title}: ${name}`, async (t) => assert.deepEqual(await Promise.try(run, input, t).catch(toCode), expected));
}

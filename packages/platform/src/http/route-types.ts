/**
 * Fastify's type provider: a route's schemas give the types of its request and its reply. It replaces the default one, so
 * no route can be added without it. `@fastify/type-provider-typebox` would refuse replies with read-only lists.
 */
import type { Static, TNull, TSchema } from "typebox";

/** The serializer changes nothing, and leaves out an optional member that is undefined. */
type Serializable<T> = T extends readonly unknown[]
  ? { readonly [Key in keyof T]: Serializable<T[Key]> }
  : T extends object
    ? { readonly [Key in keyof T]: Serializable<T[Key]> | (undefined extends T[Key] ? undefined : never) }
    : T;

/** What a handler may answer under this schema. */
export type ReplyOf<Schema extends TSchema> = Serializable<Static<Schema>>;

declare module "fastify" {
  interface FastifyTypeProviderDefault {
    readonly validator: this["schema"] extends TSchema ? Static<this["schema"]> : unknown;
    /** `Type.Null()` stands for a reply without a body. */
    readonly serializer: this["schema"] extends TNull
      ? undefined
      : this["schema"] extends TSchema
        ? ReplyOf<this["schema"]>
        : unknown;
  }
}

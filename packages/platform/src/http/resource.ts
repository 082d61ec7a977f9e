/**
 * Schemas that the client has a type for. After changing one, run `npm run api-types`: it writes those types into
 * `core/src/client/api-types.ts`, with the descriptions as their comments.
 */
import { type TObject, type TObjectOptions, type TProperties, type TSchema, Type } from "typebox";

const schemasByTitle = new Map<string, TSchema>();

/** An object of the API. @param title the name of its type in `@attestry/core/client` */
export function defineResource<Properties extends TProperties>(
  title: string,
  description: string,
  properties: Properties,
  options: TObjectOptions = {},
): TObject<Properties> {
  if (schemasByTitle.has(title)) throw new Error(`Two schemas are named ${title}.`);
  const schema = Type.Object(properties, { title, description, ...options });
  schemasByTitle.set(title, schema);
  return schema;
}

/** The resources of the loaded modules, by name. */
export const resourceSchemas: ReadonlyMap<string, TSchema> = schemasByTitle;

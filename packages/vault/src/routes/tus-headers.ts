/** The headers of tus 1.0.0, for the OpenAPI document. The routes check them by tus's own rules. */
import type { FastifySchema } from "fastify";
import { type TProperties, Type } from "typebox";

type ManualSchema = NonNullable<FastifySchema["manual"]>;

const byteCountSchema = Type.Integer({ minimum: 0, description: "Bytes" });
const optionalLengthSchema = Type.Optional(byteCountSchema);
const stateHeaders = {
  "Upload-Offset": byteCountSchema,
  "Upload-Length": byteCountSchema,
  "Upload-Expires": Type.String(),
  "Attestry-Content-Hash": Type.String({ description: "SHA-256 of the complete content, hexadecimal" }),
};

function describeExchange(status: number, headers: TProperties, responseHeaders: Record<string, object>): ManualSchema {
  return {
    statuses: [status],
    headers: Type.Object({ "Tus-Resumable": Type.String({ default: "1.0.0" }), ...headers }),
    responseHeaders,
  };
}

export const tusHeaders: Readonly<Record<"create" | "offset" | "append" | "cancel", ManualSchema>> = {
  create: describeExchange(
    201,
    {
      "Upload-Length": optionalLengthSchema,
      "Upload-Defer-Length": Type.Optional(Type.Integer({ description: "1, instead of Upload-Length" })),
      "Upload-Metadata": Type.Optional(Type.String({ description: "Pairs of a key and base64, separated by commas" })),
    },
    { Location: Type.String({ description: "/v1/uploads/{id}" }), ...stateHeaders },
  ),
  offset: describeExchange(200, {}, stateHeaders),
  append: describeExchange(
    204,
    { "Upload-Offset": byteCountSchema, "Upload-Length": optionalLengthSchema },
    stateHeaders,
  ),
  cancel: describeExchange(204, {}, {}),
};

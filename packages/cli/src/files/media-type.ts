/** The form of a media type. */
import type { NameFormat } from "@attestry/core/client";

const restrictedName = "[A-Za-z0-9][A-Za-z0-9!#$&^_.+-]{0,126}"; // RFC 6838 §4.2
const token = "[A-Za-z0-9!#$%&'*+.^_`|~-]+"; // RFC 9110 §5.6.2

/** A media type as users type it, with or without parameters (RFC 9110 §8.3.1). */
export const mediaTypeForm: NameFormat = {
  pattern: `^${restrictedName}/${restrictedName}(?: *; *${token}=(?:${token}|"[^"\\\\]*"))*$`,
  description: "a media type like application/pdf",
};

/** `@attestry/core/internal/requests`: for a request of our own packages that no client has a method for. */
export { createSend } from "./http.ts";
export { getJson, readJson } from "./json-requests.ts";

/** Creating, starting and stopping an HTTP server. */

export { createHttp, defaultBodyLimit, type HttpOptions } from "../http/create-http.ts";
export { listen, passphraseRequiredError, stopServer } from "../http/listen.ts";

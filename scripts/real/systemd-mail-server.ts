// The mail server and the token endpoint of the guest's county: `systemd-mail-server CERT KEY`. It prints each mail as
// one line. It answers as Microsoft 365 does to the user "retired", and refuses the address gone@kent.test.
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { SMTPServer } from "smtp-server";

const [cert, key] = process.argv.slice(2).map((path) => readFileSync(path));
const refusal = (responseCode: number, message: string): Error => Object.assign(new Error(message), { responseCode });

new SMTPServer({
  cert,
  key,
  authMethods: ["PLAIN", "XOAUTH2"],
  disableReverseLookup: true,
  onAuth({ username, password, accessToken }, _session, done) {
    if (username === "retired") return done(refusal(535, "5.7.139 Basic authentication is disabled"));
    const isValid = password === "mail-secret" || accessToken === "token";
    done(isValid ? undefined : refusal(535, "5.7.3 Authentication unsuccessful"), { user: username });
  },
  onRcptTo: ({ address }, _session, done) =>
    done(address === "gone@kent.test" ? refusal(550, "5.1.1 Unknown") : undefined),
  async onData(stream, _session, done) {
    console.log((await text(stream)).replaceAll("=\r\n", "").replaceAll("=3D", "=").replace(/\s+/g, " "));
    done();
  },
})
  .on("error", () => {}) // a guest that is turned off hangs up
  .listen(587, "127.0.0.1");

createServer(async (request, response) => {
  const isValid = new URLSearchParams(await text(request)).get("client_secret") === "mail-secret";
  response.writeHead(isValid ? 200 : 401, { "content-type": "application/json" });
  response.end(JSON.stringify(isValid ? { access_token: "token", token_type: "Bearer", expires_in: 3600 } : {}));
}).listen(2580, "127.0.0.1");

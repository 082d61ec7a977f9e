// Loaded into every program of a played deployment: it connects only to the loopback, and notes any other attempt.
const { appendFileSync } = require("node:fs");
const { Socket } = require("node:net");

const { connect } = Socket.prototype;
Socket.prototype.connect = function (...args) {
  const [first, second] = args.flat();
  const host = (typeof first === "object" ? first.host : second) ?? "localhost";
  if (typeof host !== "string" || /^(localhost|127\.0\.0\.1|::1)$/.test(host)) return connect.apply(this, args);
  appendFileSync(`${process.env.ROOT}/unexpected`, `connect ${host}\n`);
  process.nextTick(() => this.destroy(new Error(`${host} is not a stand-in`)));
  return this;
};

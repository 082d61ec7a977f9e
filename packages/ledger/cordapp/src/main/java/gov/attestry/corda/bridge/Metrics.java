package gov.attestry.corda.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;

/** Figures for Prometheus, on a port of their own: they need no token, and name no log. */
final class Metrics {
  private Metrics() {}

  static void serve(InetSocketAddress address, Node node, Anchoring anchoring) throws IOException {
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/metrics",
        exchange -> {
          String text = gauge("corda_members", countMembers(node)) + gauge("corda_failing_logs", anchoring.failingLogs());
          byte[] bytes = text.getBytes(UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, bytes.length);
          try (OutputStream stream = exchange.getResponseBody()) {
            stream.write(bytes);
          }
        });
    server.start();
  }

  /** 0 while the node does not answer. */
  private static int countMembers(Node node) {
    try {
      return node.members().size();
    } catch (NodeException | RuntimeException away) {
      return 0;
    }
  }

  private static String gauge(String name, int value) {
    return "# TYPE " + name + " gauge\n" + name + " " + value + "\n";
  }
}

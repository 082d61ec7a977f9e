package gov.attestry.corda.bridge;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import gov.attestry.corda.AnchorState;
import gov.attestry.corda.SignedAnchorState;
import gov.attestry.corda.flows.FindAnchors;
import gov.attestry.corda.flows.FindNewestAnchor;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import net.corda.core.crypto.SecureHash;
import net.corda.core.identity.Party;
import net.corda.core.transactions.SignedTransaction;

/**
 * The bridge's HTTP interface.
 *
 * <pre>
 * GET  /network                          who notarises, and who the members are
 * POST /anchors                          {origin, size, root, key, signature}: begins an anchor
 * GET  /anchors?origin=…&amp;key=…&amp;size=…    its transaction, the log's newest anchor, and what went wrong last
 * </pre>
 *
 * Bytes are in base64. Without a key, the anchors of the CorDapp's version 1 are found.
 */
final class AnchorServer {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final int MAX_BODY = 10_000;

  private final Settings settings;
  private final Node node;
  private final Anchoring anchoring;
  private final ObjectMapper json = new ObjectMapper();

  AnchorServer(Settings settings, Node node, Anchoring anchoring) {
    this.settings = settings;
    this.node = node;
    this.anchoring = anchoring;
  }

  /** @return the address that it listens at */
  String start() throws IOException, GeneralSecurityException {
    HttpServer server = open(settings.listen());
    server.setExecutor(Executors.newFixedThreadPool(8));
    server.createContext("/network", exchange -> answer(exchange, request -> describeNetwork()));
    server.createContext("/anchors", exchange -> answer(exchange, this::anchors));
    server.start();
    InetSocketAddress address = server.getAddress();
    return address.getAddress().getHostAddress() + ":" + address.getPort();
  }

  private HttpServer open(InetSocketAddress address) throws IOException, GeneralSecurityException {
    if (!settings.keystore().isPresent()) {
      if (address.getAddress().isLoopbackAddress()) return HttpServer.create(address, 0);
      throw new IllegalArgumentException("Others than this machine may reach the bridge by TLS only: set keystore.");
    }
    HttpsServer server = HttpsServer.create(address, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls(settings.keystore().get(), settings.keystorePassword())));
    return server;
  }

  private static SSLContext tls(Path file, char[] password) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream stream = Files.newInputStream(file)) {
      store.load(stream, password);
    }
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private interface Route {
    JsonNode answer(HttpExchange exchange) throws IOException, NodeException;
  }

  private void answer(HttpExchange exchange, Route route) throws IOException {
    int status = 200;
    JsonNode body;
    try {
      if (isAuthorized(exchange)) {
        body = route.answer(exchange);
      } else {
        status = 401;
        body = problem("The token is missing, or it is another one than the bridge's settings have.");
      }
    } catch (IllegalArgumentException | IOException invalid) {
      status = 400;
      body = problem(invalid.getMessage());
    } catch (NodeException | RuntimeException failure) {
      status = 503;
      body = problem(failure.getMessage());
    }
    byte[] bytes = json.writeValueAsBytes(body);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, bytes.length);
    try (OutputStream stream = exchange.getResponseBody()) {
      stream.write(bytes);
    }
  }

  private boolean isAuthorized(HttpExchange exchange) {
    String shown = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    return MessageDigest.isEqual(shown.getBytes(UTF_8), ("Bearer " + settings.token()).getBytes(UTF_8));
  }

  private JsonNode problem(String message) {
    return json.createObjectNode().put("problem", message);
  }

  private JsonNode describeNetwork() throws NodeException {
    List<Party> members = node.members();
    ObjectNode network = json.createObjectNode();
    network.put("time", node.calls().currentNodeTime().getEpochSecond());
    network.put("quorum", anchoring.quorum(members.size()));
    network.set("notary", describe(node.notary()));
    ArrayNode list = network.putArray("members");
    for (Party member : members) list.add(describe(member));
    return network;
  }

  private ObjectNode describe(Party party) {
    return json.createObjectNode()
        .put("name", party.getName().toString())
        .put("key", party.getOwningKey().getEncoded());
  }

  private JsonNode anchors(HttpExchange exchange) throws IOException, NodeException {
    return exchange.getRequestMethod().equals("POST") ? begin(exchange) : find(new Query(exchange.getRequestURI()));
  }

  private JsonNode begin(HttpExchange exchange) throws IOException {
    JsonNode body = json.readTree(readBody(exchange.getRequestBody()));
    String origin = body.path("origin").asText();
    long size = body.path("size").asLong();
    byte[] root = body.path("root").binaryValue();
    if (origin.isEmpty() || size < 1 || root == null || root.length != 32) {
      throw new IllegalArgumentException("An anchor has an origin, a size, and a root hash of 32 bytes in base64.");
    }
    byte[] key = body.path("key").binaryValue();
    byte[] signature = body.path("signature").binaryValue();
    if (key == null || signature == null) {
      throw new IllegalArgumentException("An anchor needs its log's key and signature. Upgrade Attestry.");
    }
    anchoring.begin(new SignedAnchorState(origin, key, size, new SecureHash.SHA256(root)), signature);
    return json.createObjectNode();
  }

  private static byte[] readBody(InputStream stream) throws IOException {
    byte[] buffer = new byte[MAX_BODY];
    int length = 0;
    for (int read; (read = stream.read(buffer, length, MAX_BODY - length)) > 0; ) length += read;
    if (length == MAX_BODY) throw new IllegalArgumentException("The request is too long.");
    return Arrays.copyOf(buffer, length);
  }

  private JsonNode find(Query query) throws NodeException {
    String origin = query.text("origin");
    UUID log =
        query.has("key")
            ? SignedAnchorState.idOf(origin, Base64.getDecoder().decode(query.text("key")))
            : AnchorState.idOf(origin);
    ObjectNode found = json.createObjectNode();
    SignedAnchorState newest = node.run(PATIENCE, FindNewestAnchor.class, log);
    if (newest != null) {
      found.putObject("newest").put("size", newest.getSize()).put("root", newest.getRoot().getBytes());
    }
    ArrayNode transactions = found.putArray("transactions");
    if (query.has("size")) {
      long size = Long.parseLong(query.text("size"));
      List<SignedTransaction> anchors = node.run(PATIENCE, FindAnchors.class, log, size);
      for (SignedTransaction anchor : anchors) transactions.add(new TransactionWriter(json).write(anchor));
    }
    anchoring.problem(log).ifPresent(problem -> found.put("problem", problem));
    return found;
  }
}

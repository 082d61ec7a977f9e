package gov.attestry.corda.bridge;

import java.io.IOException;
import java.io.Reader;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import net.corda.core.utilities.NetworkHostAndPort;

/** The bridge's settings, from a properties file that only its user may read. */
final class Settings {
  private final Path file;
  private final Properties values;

  private Settings(Path file, Properties values) {
    this.file = file;
    this.values = values;
  }

  static Settings read(Path file) throws IOException {
    Properties values = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      values.load(reader);
    }
    return new Settings(file, values);
  }

  /** Where the node takes RPC calls. */
  NetworkHostAndPort node() {
    return NetworkHostAndPort.parse(required("node"));
  }

  String user() {
    return required("user");
  }

  String password() {
    return required("password");
  }

  InetSocketAddress listen() {
    return parseAddress(required("listen"));
  }

  /** The address at which Prometheus scrapes the metrics. */
  Optional<InetSocketAddress> metrics() {
    return optional("metrics").map(Settings::parseAddress);
  }

  private static InetSocketAddress parseAddress(String text) {
    NetworkHostAndPort address = NetworkHostAndPort.parse(text);
    return new InetSocketAddress(address.getHost(), address.getPort());
  }

  /** The access token that callers must present. */
  String token() {
    return required("token");
  }

  /** PKCS #12, with the certificate and key for TLS; without one, nobody but this machine may reach the bridge. */
  Optional<Path> keystore() {
    return optional("keystore").map(name -> file.resolveSibling(name));
  }

  char[] keystorePassword() {
    return required("keystorePassword").toCharArray();
  }

  /** How many members must sign an anchor, this one included. Without it: more than half. */
  Optional<Integer> quorum() {
    return optional("quorum").map(Integer::valueOf);
  }

  private String required(String name) {
    return optional(name).orElseThrow(() -> new IllegalArgumentException(file + " has no " + name));
  }

  private Optional<String> optional(String name) {
    return Optional.ofNullable(values.getProperty(name)).filter(value -> !value.isEmpty());
  }
}

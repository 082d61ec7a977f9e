package gov.attestry.corda.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import net.corda.core.crypto.Crypto;
import net.corda.core.crypto.SecureHash;

/** A node's key file: a key and a certificate for each use, its member's authority, and the secrets of RPC and the bridge. */
final class NodeKeys {
  private final JsonNode file;

  NodeKeys(JsonNode file) {
    this.file = file;
  }

  PrivateKey key(String use) throws IOException, GeneralSecurityException {
    return Crypto.decodePrivateKey(file.get(use).get("key").binaryValue());
  }

  X509Certificate certificate(String use) throws IOException, GeneralSecurityException {
    return parseCertificate(file.get(use).get("certificate"));
  }

  /** Of the node's identity, from the file's own bytes: Java encodes one Ed25519 key in two ways, by the providers loaded so far. */
  byte[] fingerprint() throws IOException {
    return SecureHash.sha256(file.get("identity").get("key").binaryValue()).getBytes();
  }

  static X509Certificate parseCertificate(JsonNode base64) throws IOException, GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(base64.binaryValue()));
  }

  /** Writes them as the node and the bridge read them. @param authorities of all members */
  void write(Path folder, JsonNode authorities) throws IOException, GeneralSecurityException {
    Path stores = Files.createDirectories(folder.resolve("certificates"));
    save(storeOf("JKS", "identity", "identity-private-key"), stores.resolve("nodekeystore.jks"));
    save(storeOf("JKS", "tls", "cordaclienttls"), stores.resolve("sslkeystore.jks"));
    save(storeOf("PKCS12", "bridge", "bridge"), stores.resolve("bridge.p12"));
    // The node trusts every alias with this prefix.
    KeyStore trusted = emptyStore("JKS");
    for (int at = 0; at < authorities.size(); at++) {
      trusted.setCertificateEntry("cordarootca" + (at == 0 ? "" : "-" + at), parseCertificate(authorities.get(at)));
    }
    save(trusted, stores.resolve("truststore.jks"));
    String forNode =
        "keyStorePassword = \"%1$s\"%ntrustStorePassword = \"%1$s\"%n"
            + "rpcUsers = [{ username = bridge, password = \"%1$s\", permissions = [ ALL ] }]%n";
    Files.write(folder.resolve("secrets.conf"), String.format(forNode, password()).getBytes(UTF_8));
    String forBridge = "user=bridge%npassword=%1$s%nkeystorePassword=%1$s%ntoken=%2$s%n";
    String token = file.get("token").asText();
    Files.write(folder.resolve("secrets.properties"), String.format(forBridge, password(), token).getBytes(UTF_8));
  }

  private String password() {
    return file.get("password").asText();
  }

  private KeyStore storeOf(String type, String use, String alias) throws IOException, GeneralSecurityException {
    KeyStore store = emptyStore(type);
    Certificate[] chain = {certificate(use), parseCertificate(file.get("authority"))};
    store.setKeyEntry(alias, key(use), password().toCharArray(), chain);
    return store;
  }

  private static KeyStore emptyStore(String type) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    return store;
  }

  private void save(KeyStore store, Path path) throws IOException, GeneralSecurityException {
    try (OutputStream stream = Files.newOutputStream(path)) {
      store.store(stream, password().toCharArray());
    }
  }
}

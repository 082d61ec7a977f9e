// java OwnKey.java FILE RECORD KEY.pem NAME: signs with a key that the notary never sees, and keeps the proof.
// It reads ATTESTRY_SERVER. KEY.pem has a P-256 key and its public half, and is enrolled under NAME.
// The statement's bytes are specified in docs/format/README.md.
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

public class OwnKey {
  public static void main(String[] args) throws Exception {
    String file = args[0], record = args[1], pem = Files.readString(Path.of(args[2])), name = args[3];
    byte[] point = block(pem, "PUBLIC KEY"); // it ends with x and y
    byte[] x = Arrays.copyOfRange(point, point.length - 64, point.length - 32);
    byte[] y = Arrays.copyOfRange(point, point.length - 32, point.length);
    byte[] thumbprint = sha256(join(hex("a401022001"), hex("21"), bytes(x), hex("22"), bytes(y))); // RFC 9679
    byte[] header = join(hex("a4"),
        hex("0126"), // algorithm: ES256
        hex("04"), bytes(thumbprint), // key
        hex("0fa2"), hex("01"), text(name), hex("02"), text(record), // issuer and subject
        hex("1901022f")); // the payload is a SHA-256 hash
    byte[] digest = sha256(Files.readAllBytes(Path.of(file)));
    var signer = Signature.getInstance("SHA256withECDSAinP1363Format");
    signer.initSign(KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(block(pem, "PRIVATE KEY"))));
    signer.update(join(hex("84"), text("Signature1"), bytes(header), bytes(new byte[0]), bytes(digest))); // RFC 9052 §4.4
    byte[] statement = join(hex("d284"), bytes(header), hex("a0"), bytes(digest), bytes(signer.sign()));

    String server = System.getenv("ATTESTRY_SERVER");
    var registered = send(HttpRequest.newBuilder(URI.create(server + "/entries"))
        .header("Content-Type", "application/cose").POST(HttpRequest.BodyPublishers.ofByteArray(statement)));
    String entry = registered.headers().firstValue("Location").orElseThrow().replaceAll(".*/", "");
    Files.write(Path.of(file + ".proof"), send(HttpRequest.newBuilder(URI.create(server + "/v1/entries/" + entry + "/proof"))).body());
    System.out.println("entry " + entry);
  }

  static HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
    var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() >= 300) { // the problem is in CBOR, whose texts can be read as they are
      System.err.println("refused: " + new String(response.body(), UTF_8).replaceAll("[^ -~]+", " "));
      System.exit(1);
    }
    return response;
  }

  static byte[] block(String pem, String label) {
    return Base64.getMimeDecoder().decode(pem.split("-----BEGIN " + label + "-----")[1].split("-----END")[0]);
  }

  static byte[] bytes(byte[] value) {
    return string(0x40, value);
  }

  static byte[] text(String value) {
    return string(0x60, value.getBytes(UTF_8));
  }

  /** A CBOR string, with its length in the shortest form (RFC 8949 §3). */
  static byte[] string(int type, byte[] value) {
    int length = value.length;
    if (length < 24) return join(new byte[] {(byte) (type + length)}, value);
    if (length < 256) return join(new byte[] {(byte) (type + 24), (byte) length}, value);
    return join(ByteBuffer.allocate(3).put((byte) (type + 25)).putShort((short) length).array(), value);
  }

  static byte[] join(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    for (byte[] part : parts) all.writeBytes(part);
    return all.toByteArray();
  }

  static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }

  static byte[] sha256(byte[] data) throws Exception {
    return MessageDigest.getInstance("SHA-256").digest(data);
  }
}

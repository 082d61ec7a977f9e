// java Notarize.java FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.
// It reads ATTESTRY_SERVER and ATTESTRY_TOKEN. Java has no JSON library: in your program, use the one that you have.
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

public class Notarize {
  static final HttpClient http = HttpClient.newHttpClient();

  public static void main(String[] args) throws Exception {
    String file = args[0], record = args[1].replace("\\", "\\\\").replace("\"", "\\\"");
    byte[] content = Files.readAllBytes(Path.of(file));
    String sha256 = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    String notarized = post(request("/v1/notarize")
        .header("Authorization", "Bearer " + System.getenv("ATTESTRY_TOKEN"))
        .header("Idempotency-Key", sha256 + "-" + record),
        "{\"sha256\":\"%s\",\"subject\":\"%s\"}".formatted(sha256, record));
    String proof = member(notarized, "proof");
    Files.write(Path.of(file + ".proof"), Base64.getDecoder().decode(proof));
    System.out.println("entry " + member(notarized, "entry"));

    // A PDF may hold a proof that was revoked, so the server must see the PDF itself.
    boolean isPdf = new String(Arrays.copyOf(content, 4)).equals("%PDF");
    String answer = isPdf
        ? post(request("/v1/verify/pdf"),
            "{\"pdf\":\"%s\",\"proof\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(content), proof))
        : post(request("/v1/verify"),
            "{\"sha256\":\"%s\",\"proof\":\"%s\",\"hasNoProofInside\":true}".formatted(sha256, proof));
    boolean isReliable = Boolean.parseBoolean(member(answer, "isReliable"));
    System.out.println("reliable: " + isReliable);
    System.exit(isReliable ? 0 : 1);
  }

  static HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(System.getenv("ATTESTRY_SERVER") + path)).header("Content-Type", "application/json");
  }

  static String post(HttpRequest.Builder request, String json) throws Exception {
    var response = http.send(request.POST(HttpRequest.BodyPublishers.ofString(json)).build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) { // after a 429 or a 503, send the same request again later
      System.err.println("refused: " + response.body());
      System.exit(1);
    }
    return response.body();
  }

  /** The first member of that name, if it is a number, a boolean or a text without escapes. */
  static String member(String json, String name) {
    return Pattern.compile("\"" + name + "\":\"?([^\",}]*)").matcher(json).results().findFirst().orElseThrow().group(1);
  }
}

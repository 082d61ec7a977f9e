// Client FILE RECORD: uses the client that OpenAPI Generator writes for Java, and saves the file's proof.
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.*;
import org.openapitools.client.model.*;

public class Client {
  public static void main(String[] args) throws Exception {
    var client = new ApiClient().setBasePath(System.getenv("ATTESTRY_SERVER"));
    client.setBearerToken(System.getenv("ATTESTRY_TOKEN"));
    var programs = new ProgramsApi(client);
    var entries = new EntriesApi(client);
    String sha256 = hashOf(Files.readAllBytes(Path.of(args[0]))), draft = hashOf(sha256.getBytes());

    long first = programs.notarize(new NotarizeRequest().sha256(draft).subject(args[1]), draft).getEntry();
    var last = programs.supersede(new SupersedeRequest().entry(first).sha256(sha256).reason("final"), null);
    Files.write(Path.of(args[0] + ".proof"), Base64.getDecoder().decode(last.getProof()));
    expect(Verdict.VerdictEnum.VERIFIED, programs.verify(new VerifyRequest().sha256(sha256).proof(last.getProof())).getVerdict());
    expect(false, entries.getEntry(first).getInForce());
    programs.revoke(new RevokeRequest().entry(first).reason("error"), null);
    expect(Verdict.VerdictEnum.REVOKED, programs.verify(new VerifyRequest().sha256(draft)).getVerdict());
    var files = new NotarizeBatchRequest().addFilesItem(new NotarizeRequest().sha256(draft).subject("guard:x"));
    expect("POLICY_AUTHORITY", programs.notarizeBatch(files, null).getResults().get(0).getError().getCode());
    expect((byte) 0xd2, Files.readAllBytes(entries.getProof(first, null).toPath())[0]);
    expect(true, new StatusApi(client).getStatus().getTreeSize() > first);
    expect(false, new RegistersApi(client).getRegisters().getRegisters().isEmpty());
    expect(false, new IssuersApi(client).getIssuers().getIssuers().isEmpty());
    try {
      entries.getEntry(1L << 40);
      throw new AssertionError("an entry that does not exist was found");
    } catch (ApiException error) {
      expect("NOT_FOUND", Problem.fromJson(error.getResponseBody()).getCode());
    }
    System.out.println("entry " + last.getEntry());
    System.exit(0); // the client's idle connections would keep the program running
  }

  static String hashOf(byte[] content) throws Exception {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
  }

  static void expect(Object wanted, Object got) {
    if (!wanted.equals(got)) throw new AssertionError("expected " + wanted + ", not " + got);
  }
}

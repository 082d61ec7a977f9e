package gov.attestry.corda.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.corda.core.identity.Party;

/**
 * Makes the folders of stopped nodes ready for a start: key stores, network map, network parameters and database. It stands in for the
 * doorman and the network map service, which Corda's open source edition lacks.
 *
 * <p>{@code java -cp … PrepareNodes network.json (KEY_FILE FOLDER)… -- COMMAND…}, where the command starts a node. {@code attestry
 * network} writes the two kinds of files. The notary comes first: its database has more tables, and the others get a copy.
 */
public final class PrepareNodes {
  private static final String DATABASE = "persistence.mv.db";

  private final JsonNode network;
  private final List<String> command;
  private Path emptyDatabase;

  private PrepareNodes(JsonNode network, List<String> command) {
    this.network = network;
    this.command = command;
  }

  public static void main(String[] arguments) throws IOException, GeneralSecurityException, InterruptedException {
    List<String> all = Arrays.asList(arguments);
    int end = all.indexOf("--");
    ObjectMapper json = new ObjectMapper();
    PrepareNodes tool = new PrepareNodes(json.readTree(new File(all.get(0))), all.subList(end + 1, all.size()));
    for (int at = 1; at < end; at += 2) {
      tool.prepare(new NodeKeys(json.readTree(new File(all.get(at)))), Paths.get(all.get(at + 1)));
    }
  }

  private void prepare(NodeKeys keys, Path folder) throws IOException, GeneralSecurityException, InterruptedException {
    keys.write(folder, network.get("authorities"));
    NetworkMap map = new NetworkMap(network);
    map.writeParameters(folder, keys);
    setAsideOthersData(folder, keys);
    boolean hasRun = Files.exists(folder.resolve(DATABASE));
    migrate(folder, hasRun);
    // A node remembers those whose files were deleted while it was stopped.
    if (hasRun && !map.outdated(folder).isEmpty()) run(folder, "clear-network-cache");
    map.writeNodes(folder);
  }

  /** A node with a new key is a new party. It gets the anchors from the other members. */
  private static void setAsideOthersData(Path folder, NodeKeys keys) throws IOException {
    Path mark = folder.resolve("identity.sha256");
    byte[] identity = keys.fingerprint();
    if (Files.exists(mark) && !holds(mark, identity)) {
      Path aside = Files.createTempDirectory(folder, "replaced-");
      for (String name : Arrays.asList(DATABASE, "artemis")) {
        if (Files.exists(folder.resolve(name))) Files.move(folder.resolve(name), aside.resolve(name));
      }
    }
    if (!holds(mark, identity)) {
      Files.move(Files.write(folder.resolve("identity.tmp"), identity), mark, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  /** Once for each version of Corda. An empty database takes long to make. */
  private void migrate(Path folder, boolean hasRun) throws IOException, InterruptedException {
    Path mark = folder.resolve("migrated");
    String library = Party.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    byte[] version = new File(library).getName().getBytes(UTF_8);
    if (hasRun && holds(mark, version)) return;
    // A half-created database holds a lock that is never released. No node has started on it, since it has no queues.
    if (!Files.exists(mark) && !Files.exists(folder.resolve("artemis"))) Files.deleteIfExists(folder.resolve(DATABASE));
    if (!hasRun) Files.deleteIfExists(mark);
    if (!hasRun && emptyDatabase != null) Files.copy(emptyDatabase, folder.resolve(DATABASE));
    else run(folder, "run-migration-scripts", "--core-schemas", "--app-schemas");
    if (!hasRun) emptyDatabase = folder.resolve(DATABASE);
    Files.write(mark, version);
  }

  private static boolean holds(Path file, byte[] content) throws IOException {
    return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content);
  }

  private void run(Path folder, String... arguments) throws IOException, InterruptedException {
    List<String> whole = new ArrayList<>(command);
    whole.addAll(Arrays.asList(arguments));
    File log = folder.resolve(arguments[0] + ".log").toFile();
    Process process =
        new ProcessBuilder(whole).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log).start();
    if (process.waitFor() != 0) throw new IOException(log + " says why the node could not be prepared.");
  }
}

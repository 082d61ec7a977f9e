package gov.attestry.corda.bridge;

import java.io.IOException;
import java.nio.file.Paths;
import java.security.GeneralSecurityException;

/** Lets programs without a Java virtual machine anchor through a Corda node: {@code java -cp … Bridge bridge.properties}. */
public final class Bridge {
  private Bridge() {}

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    if (arguments.length != 1) {
      System.err.println("Name the file with the settings: Bridge bridge.properties");
      System.exit(2);
    }
    Settings settings = Settings.read(Paths.get(arguments[0]));
    Node node = new Node(settings);
    node.resume();
    Anchoring anchoring = new Anchoring(node, settings.quorum());
    String address = new AnchorServer(settings, node, anchoring).start();
    if (settings.metrics().isPresent()) Metrics.serve(settings.metrics().get(), node, anchoring);
    System.out.println("Listening on " + address);
  }
}

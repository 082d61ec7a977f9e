package gov.attestry.corda.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.GregorianCalendar;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Packs compiled classes as the CorDapp's two jars, where there is no Maven: {@code PackCordapp CLASSES FOLDER}. The same classes give
 * the same bytes on every machine, since anchors name their contract by its hash.
 */
public final class PackCordapp {
  private PackCordapp() {}

  public static void main(String[] arguments) throws IOException {
    Path classes = Paths.get(arguments[0]);
    pack(classes, "gov/attestry/corda/", "Contract", Paths.get(arguments[1], "attestry-contracts.jar"));
    pack(classes, "gov/attestry/corda/flows/", "Workflow", Paths.get(arguments[1], "attestry-flows.jar"));
  }

  private static void pack(Path classes, String folder, String part, Path jar) throws IOException {
    String manifest =
        "Manifest-Version: 1.0\nTarget-Platform-Version: 12\nMin-Platform-Version: 4\n"
            + "Cordapp-%1$s-Name: Attestry anchors\nCordapp-%1$s-Version: 2\n"
            + "Cordapp-%1$s-Vendor: Attestry\nCordapp-%1$s-Licence: Apache-2.0\n";
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.list(classes.resolve(folder))) {
      add(zip, "META-INF/MANIFEST.MF", String.format(manifest, part).getBytes(UTF_8));
      for (Path file : files.filter(Files::isRegularFile).sorted().collect(toList())) {
        add(zip, folder + file.getFileName(), Files.readAllBytes(file));
      }
    }
  }

  /** Uncompressed, and with a fixed local time: compressors and time zones differ. */
  private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
    CRC32 checksum = new CRC32();
    checksum.update(content);
    ZipEntry entry = new ZipEntry(name);
    entry.setMethod(ZipEntry.STORED);
    entry.setSize(content.length);
    entry.setCrc(checksum.getValue());
    entry.setTime(new GregorianCalendar(2026, 0, 1).getTimeInMillis());
    zip.putNextEntry(entry);
    zip.write(content);
  }
}

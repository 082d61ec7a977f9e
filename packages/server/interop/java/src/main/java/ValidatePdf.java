import java.io.FileInputStream;
import java.io.InputStream;
import java.util.List;
import org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider;
import org.verapdf.pdfa.Foundries;
import org.verapdf.pdfa.PDFAParser;
import org.verapdf.pdfa.PDFAValidator;
import org.verapdf.pdfa.flavours.PDFAFlavour;
import org.verapdf.pdfa.results.TestAssertion;
import org.verapdf.pdfa.results.ValidationResult;

/**
 * Prints veraPDF's verdicts on each file in one line: PDF/A-1b (ISO 19005-1) for files from LibreOffice, and for other
 * files PDF/A-2a (ISO 19005-2) and PDF/UA-1 (ISO 14289-1).
 */
public final class ValidatePdf {
  private static final List<PDFAFlavour> TAGGED = List.of(PDFAFlavour.PDFA_2_A, PDFAFlavour.PDFUA_1);

  public static void main(String[] files) throws Exception {
    VeraGreenfieldFoundryProvider.initialise();
    for (String file : files) {
      StringBuilder line = new StringBuilder(file + ":");
      for (PDFAFlavour flavour : file.endsWith("libreoffice.pdf") ? List.of(PDFAFlavour.PDFA_1_B) : TAGGED) {
        ValidationResult result = validate(file, flavour);
        line.append(" " + flavour.getId() + (result.isCompliant() ? "" : " fails"));
        for (TestAssertion failed : result.getTestAssertions()) line.append(" " + failed.getRuleId().getClause());
      }
      System.out.println(line);
    }
  }

  private static ValidationResult validate(String file, PDFAFlavour flavour) throws Exception {
    try (InputStream input = new FileInputStream(file);
        PDFAParser parser = Foundries.defaultInstance().createParser(input, flavour);
        PDFAValidator validator = Foundries.defaultInstance().createValidator(flavour, false)) {
      return validator.validate(parser);
    }
  }
}

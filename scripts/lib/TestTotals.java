import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Adds up the Surefire reports of all modules below the directory that is its first argument: prints each
 * test that was skipped with its reason, each that failed, and as the last line the totals. Exits with 1 when a
 * test failed or none ran. A second argument is the list of allowed skips; any other skip then counts as a failure.
 * It also writes the time of each test class to a file, the longest first.
 */
final class TestTotals {
    private static final int MODULE_DEPTH = 2;
    private static final String TIMES = "target/test/times.txt";
    /** The reason that {@code Campaign.Only} gives. Such a skip needs no entry in the list. */
    private static final String CAMPAIGN_ONLY = "runs only in its campaign";

    private final Optional<AllowedSkips> allowedSkips;
    private final List<ClassTime> times = new ArrayList<>();
    private int tests;
    private int failed;
    private int skipped;
    private String suite = "";
    private String testClass = "";
    private String testName = "";

    /** The folder of the report names the module and the tier. */
    private record ClassTime(double seconds, String testClass, Path folder) {
        String line(Path root) {
            return String.format(Locale.ROOT, "%7.1f s  %-40s %s", seconds,
                    testClass.substring(testClass.lastIndexOf('.') + 1), root.relativize(folder));
        }
    }

    /** A file with lines of {@code Class | reason} or {@code Class#method | reason}, where {@code *} is any text. */
    private record AllowedSkips(Path file, List<Pattern> tests) {
        static AllowedSkips read(Path file) throws IOException {
            return new AllowedSkips(file, Files.readAllLines(file).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(AllowedSkips::parse)
                    .toList());
        }

        private static Pattern parse(String line) {
            String[] parts = line.split("\\|", 2);
            if (parts.length < 2 || parts[1].isBlank())
                throw new IllegalArgumentException("Expected 'test | reason', got: " + line);
            String test = parts[0].contains("#") ? parts[0].strip() : parts[0].strip() + "#*";
            // The reports add the package before a name, and parameters after it.
            return Pattern.compile("(.*\\.)?" + Pattern.quote(test).replace("*", "\\E.*\\Q") + "([(\\[].*)?");
        }

        boolean allows(String testClass, String testName) {
            return tests.stream().anyMatch(test -> test.matcher(testClass + "#" + testName).matches());
        }
    }

    private TestTotals(Optional<AllowedSkips> allowedSkips) {
        this.allowedSkips = allowedSkips;
    }

    public static void main(String[] args) throws IOException, XMLStreamException {
        TestTotals totals = new TestTotals(
                args.length > 1 ? Optional.of(AllowedSkips.read(Path.of(args[1]))) : Optional.empty());
        Path root = Path.of(args[0]);
        for (Path report : reports(root))
            totals.add(report);
        totals.writeTimes(root);
        int passed = totals.tests - totals.failed - totals.skipped;
        System.out.printf("%d passed, %d failed, %d skipped%n", passed, totals.failed, totals.skipped);
        System.exit(totals.failed > 0 || totals.tests == 0 ? 1 : 0);
    }

    private void writeTimes(Path root) throws IOException {
        Path file = root.resolve(TIMES);
        Files.createDirectories(file.getParent());
        times.sort(Comparator.comparingDouble(ClassTime::seconds).reversed());
        Files.write(file, times.stream().map(time -> time.line(root)).toList());
    }

    private static List<Path> reports(Path root) throws IOException {
        try (Stream<Path> modules = Files.walk(root, MODULE_DEPTH)) {
            return modules.map(module -> module.resolve("target/surefire-reports"))
                    .filter(Files::isDirectory)
                    .flatMap(TestTotals::reportsIn)
                    .sorted()
                    .toList();
        }
    }

    private static Stream<Path> reportsIn(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("TEST-.*\\.xml")).toList().stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private void add(Path report) throws IOException, XMLStreamException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (InputStream in = Files.newInputStream(report)) {
            XMLStreamReader xml = factory.createXMLStreamReader(in);
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamReader.START_ELEMENT)
                    take(xml, report);
            }
        }
    }

    private void take(XMLStreamReader xml, Path report) throws XMLStreamException {
        switch (xml.getLocalName()) {
            case "testsuite" -> {
                suite = xml.getAttributeValue(null, "name");
                times.add(new ClassTime(Double.parseDouble(xml.getAttributeValue(null, "time")), suite,
                        report.getParent()));
                tests += number(xml, "tests");
                failed += number(xml, "failures") + number(xml, "errors");
                skipped += number(xml, "skipped");
            }
            case "testcase" -> {
                testClass = xml.getAttributeValue(null, "classname");
                testName = xml.getAttributeValue(null, "name");
            }
            case "skipped" -> skip(reason(xml));
            case "failure", "error" -> print("FAILED ", reason(xml));
            default -> {
            }
        }
    }

    /** A test case may lack its class, or name a nested one; the suite is the top-level class. */
    private void skip(String reason) {
        Optional<AllowedSkips> refusing = allowedSkips
                .filter(list -> !list.allows(testClass, testName) && !list.allows(suite, testName));
        if (refusing.isEmpty() || reason.contains(CAMPAIGN_ONLY)) {
            print("skipped", reason);
            return;
        }
        print("FAILED ", "skipped, but not listed in " + refusing.get().file() + ": " + reason);
        skipped--;
        failed++;
    }

    private void print(String result, String reason) {
        System.out.println(result + " " + testClass + "." + testName + ": " + reason);
    }

    private static int number(XMLStreamReader xml, String attribute) {
        String value = xml.getAttributeValue(null, attribute);
        return value == null ? 0 : Integer.parseInt(value);
    }

    /** The message; where a test ended itself, that is within the text of its exception. */
    private static String reason(XMLStreamReader xml) throws XMLStreamException {
        String message = xml.getAttributeValue(null, "message");
        if (message == null || message.isBlank())
            message = xml.getElementText().replaceFirst("^.*?TestAbortedException: (Assumption failed: )?", "");
        return message.isBlank() ? "no reason given" : message.strip().lines().findFirst().get();
    }
}

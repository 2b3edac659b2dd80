package dev.fencing.report;

import dev.fencing.finding.Rule;
import java.io.StringWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes JUnit XML for CI servers: a test case for each finding, because some show only the first failure of a case,
 * and one for each file whose writes have none.
 */
public final class JUnitReport {

    private JUnitReport() {}

    private record Failure(String path, Rule rule, String position, String message) {}

    public static String of(Report report) {
        return of(BuildReport.of(report, ""));
    }

    public static String of(BuildReport report) {
        Map<String, List<Failure>> files = report.findings().stream()
                .filter(row -> !row.baselined())
                .flatMap(JUnitReport::failures)
                .collect(Collectors.groupingBy(Failure::path, TreeMap::new, Collectors.toList()));
        report.writes().forEach(group -> files.putIfAbsent(group.path(), List.of()));
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "fencing");
            int failures = files.values().stream().mapToInt(List::size).sum();
            long passed = files.values().stream().filter(List::isEmpty).count();
            xml.writeAttribute(
                    "tests",
                    Long.toString(failures + passed + report.unchecked().size()));
            xml.writeAttribute("failures", Integer.toString(failures));
            for (Map.Entry<String, List<Failure>> file : files.entrySet()) {
                file(xml, file.getKey(), file.getValue());
            }
            for (ModuleReport module : report.unchecked()) {
                startTestCase(xml, module.name());
                xml.writeEmptyElement(module.state() == ModuleReport.State.FAILED ? "error" : "skipped");
                xml.writeAttribute("message", module.description());
                xml.writeEndElement();
            }
            xml.writeEndElement();
            xml.writeEndDocument();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("XML can be written to a string", impossible);
        }
        return text + "\n";
    }

    /** This format has no related places, and a file with an unproved write must not pass. */
    private static Stream<Failure> failures(FindingRow row) {
        return Stream.concat(
                Stream.of(new Failure(row.path(), row.rule(), row.position(), row.message())),
                row.followers().stream()
                        .filter(each -> !each.path().equals(row.path()))
                        .map(each -> new Failure(
                                each.path(),
                                each.rule(),
                                Printable.clean(each.path()) + ":" + each.line(),
                                "This follows from the finding at " + row.position() + ".")));
    }

    private static void file(XMLStreamWriter xml, String path, List<Failure> findings) throws XMLStreamException {
        if (findings.isEmpty()) {
            startTestCase(xml, path);
            xml.writeEndElement();
        }
        // Servers merge cases of the same name, and follow a name from build to build. So it has a number and no line.
        Map<Rule, Integer> counts = new EnumMap<>(Rule.class);
        for (Failure finding : findings) {
            startTestCase(xml, path + " " + finding.rule().id() + " #" + counts.merge(finding.rule(), 1, Integer::sum));
            xml.writeStartElement("failure");
            xml.writeAttribute("type", finding.rule().id());
            xml.writeAttribute("message", finding.message());
            xml.writeCharacters(finding.position() + ": " + finding.message());
            xml.writeEndElement();
            xml.writeEndElement();
        }
    }

    private static void startTestCase(XMLStreamWriter xml, String name) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "fencing");
        xml.writeAttribute("name", Printable.clean(name));
    }
}

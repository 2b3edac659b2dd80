package dev.fencing.report;

import dev.fencing.rule.Rule;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes JUnit XML for CI servers: one test case per file, one failure per finding. */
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
            xml.writeAttribute(
                    "tests", Integer.toString(files.size() + report.unchecked().size()));
            xml.writeAttribute(
                    "failures",
                    Long.toString(
                            files.values().stream().filter(f -> !f.isEmpty()).count()));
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
        startTestCase(xml, path);
        for (Failure finding : findings) {
            xml.writeStartElement("failure");
            xml.writeAttribute("type", finding.rule().id());
            xml.writeAttribute("message", finding.message());
            xml.writeCharacters(finding.position() + ": " + finding.message());
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }

    private static void startTestCase(XMLStreamWriter xml, String name) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "fencing");
        xml.writeAttribute("name", Printable.clean(name));
    }
}

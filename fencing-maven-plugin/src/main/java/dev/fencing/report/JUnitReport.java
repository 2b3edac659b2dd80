package dev.fencing.report;

import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes JUnit XML for CI servers: one test case per file, one failure per finding. */
public final class JUnitReport {

    private JUnitReport() {}

    public static String of(Report report) {
        return of(BuildReport.of(report, ""));
    }

    public static String of(BuildReport report) {
        Map<String, List<FindingRow>> files = report.findings().stream()
                .filter(row -> !row.baselined())
                .collect(Collectors.groupingBy(FindingRow::path, TreeMap::new, Collectors.toList()));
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
            for (Map.Entry<String, List<FindingRow>> file : files.entrySet()) {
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

    private static void file(XMLStreamWriter xml, String path, List<FindingRow> findings) throws XMLStreamException {
        startTestCase(xml, path);
        for (FindingRow finding : findings) {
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

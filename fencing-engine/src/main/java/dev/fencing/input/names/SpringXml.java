package dev.fencing.input.names;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.sql.xml.XmlNode.Element;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** Finds the connection pools that a module declares in Spring's XML files. */
final class SpringXml {

    private SpringXml() {}

    /** Returns the names of their beans. */
    static List<String> pools(InputLedger ledger) {
        InputLedger unreported = ledger.separate();
        List<Element> beans = ledger.project().resources().stream()
                .filter(folder -> Files.isDirectory(folder.path()))
                .flatMap(folder -> FileTree.of(new Location(folder.path(), false), unreported).stream())
                .filter(path -> path.toString().endsWith(".xml"))
                .flatMap(path -> unreported.load(path).stream())
                .filter(file -> file.text().contains("springframework.org/schema/beans"))
                .flatMap(file -> unreported.xml(file).stream())
                .flatMap(SpringXml::beans)
                .toList();
        List<String> parents =
                beans.stream().filter(SpringXml::isPool).map(SpringXml::name).toList();
        return beans.stream()
                .filter(bean ->
                        isPool(bean) || bean.attribute("parent").stream().anyMatch(parents::contains))
                .filter(bean -> !bean.attribute("abstract").orElse("").equals("true"))
                .map(SpringXml::name)
                .toList();
    }

    /** Each profile has its own inner {@code <beans>}. */
    private static Stream<Element> beans(Element element) {
        return element.name().endsWith("beans")
                ? element.elements().stream().flatMap(SpringXml::beans)
                : Stream.of(element);
    }

    private static boolean isPool(Element bean) {
        return bean.attribute("class").orElse("").endsWith("DataSource");
    }

    private static String name(Element bean) {
        return bean.attribute("id").or(() -> bean.attribute("name")).orElse("");
    }
}

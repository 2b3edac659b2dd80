package dev.fencing.maven;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.XmlStreamReader;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.codehaus.plexus.util.xml.Xpp3DomBuilder;
import org.codehaus.plexus.util.xml.pull.EntityReplacementMap;
import org.codehaus.plexus.util.xml.pull.MXParser;
import org.codehaus.plexus.util.xml.pull.XmlPullParser;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/** Finds the POM at which the whole build starts when Maven was started somewhere inside it. */
final class Aggregators {

    private Aggregators() {}

    /** The outermost POM that lists the project as a module, directly or not; the project's own if none does. */
    static Path outermost(MavenProject project) {
        Path root = project.getFile().toPath().toAbsolutePath().normalize();
        Set<Path> candidates = new LinkedHashSet<>();
        for (MavenProject at = project; at != null && at.getFile() != null; at = at.getParent()) {
            Path pom = at.getFile().toPath().toAbsolutePath().normalize();
            candidates.add(pom);
            for (Path folder = pom.getParent(); folder != null; folder = folder.getParent()) {
                candidates.add(folder.resolve("pom.xml"));
            }
        }
        for (Path candidate : candidates) {
            if (lists(candidate, root, new HashSet<>())) {
                root = candidate;
            }
        }
        return root;
    }

    /** Reads raw POMs, so that an unrelated project in an enclosing folder is never resolved. */
    private static boolean lists(Path pom, Path wanted, Set<Path> seen) {
        if (pom.equals(wanted)) {
            return true;
        }
        if (!Files.isRegularFile(pom) || !seen.add(pom)) {
            return false;
        }
        return modules(pom).stream()
                .map(name -> pom.resolveSibling(name.replace('\\', '/')).normalize())
                .anyMatch(
                        module -> lists(Files.isDirectory(module) ? module.resolve("pom.xml") : module, wanted, seen));
    }

    /** Reads the XML itself, because Maven 3's model lacks the subprojects of Maven 4. */
    private static List<String> modules(Path pom) {
        try (InputStream in = Files.newInputStream(pom)) {
            Xpp3Dom project = Xpp3DomBuilder.build(parser(in));
            List<Xpp3Dom> lists = Stream.concat(Stream.of(project), children(project, "profiles"))
                    .flatMap(part ->
                            Stream.of("modules", "subprojects").flatMap(name -> Stream.ofNullable(part.getChild(name))))
                    .toList();
            if (lists.isEmpty()
                    && value(project, "packaging").equals("pom")
                    && !value(project, "modelVersion").equals("4.0.0")) {
                // Maven 4 then takes every folder that has a POM.
                try (Stream<Path> entries = Files.list(pom.resolveSibling(""))) {
                    return entries.filter(Files::isDirectory)
                            .map(folder -> String.valueOf(folder.getFileName()))
                            .toList();
                }
            }
            return lists.stream()
                    .flatMap(list -> Stream.of(list.getChildren()))
                    .flatMap(each -> Stream.ofNullable(each.getValue()))
                    .toList();
        } catch (IOException | XmlPullParserException e) {
            throw Reactor.unreadable(pom, e);
        }
    }

    /** Like Maven, it accepts HTML's entities. */
    private static XmlPullParser parser(InputStream in) throws IOException, XmlPullParserException {
        XmlPullParser parser = new MXParser(EntityReplacementMap.defaultEntityReplacementMap);
        parser.setInput(new XmlStreamReader(in));
        return parser;
    }

    private static Stream<Xpp3Dom> children(Xpp3Dom parent, String name) {
        return Stream.ofNullable(parent.getChild(name)).flatMap(list -> Stream.of(list.getChildren()));
    }

    private static String value(Xpp3Dom parent, String name) {
        return Optional.ofNullable(parent.getChild(name)).map(Xpp3Dom::getValue).orElse("");
    }
}

package dev.fencing.maven;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/** Finds the POM at which the whole build starts when Maven was started somewhere inside it. */
final class Aggregators {

    private Aggregators() {}

    /** The outermost POM that lists the project as a module, directly or not; the project's own if none does. */
    static Path outermost(MavenProject project) {
        Path root = new ModulePom(project).file();
        Set<Path> candidates = new LinkedHashSet<>();
        for (MavenProject at = project; at != null && at.getFile() != null; at = at.getParent()) {
            Path pom = new ModulePom(at).file();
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

    private static List<String> modules(Path pom) {
        try {
            Model model = read(pom);
            List<String> listed = Stream.concat(Stream.of(model), model.getProfiles().stream())
                    .flatMap(part -> part.getModules().stream())
                    .toList();
            boolean discovers =
                    listed.isEmpty() && model.getPackaging().equals("pom") && !"4.0.0".equals(model.getModelVersion());
            return discovers ? folders(pom.resolveSibling("")) : listed;
        } catch (IOException | XmlPullParserException e) {
            throw Reactor.unreadable(pom, e);
        }
    }

    /** The reader of Maven 3 skips the subprojects of Maven 4, so they are renamed to modules first. */
    private static Model read(Path pom) throws IOException, XmlPullParserException {
        // This charset maps each byte to itself, which leaves the real encoding to the reader.
        String xml =
                Files.readString(pom, StandardCharsets.ISO_8859_1).replaceAll("(</?)subproject(s?>)", "$1module$2");
        return new MavenXpp3Reader().read(new ByteArrayInputStream(xml.getBytes(StandardCharsets.ISO_8859_1)), false);
    }

    /** Without a list of subprojects, Maven 4 takes every folder that has a POM. */
    private static List<String> folders(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory)
                    .map(folder -> String.valueOf(folder.getFileName()))
                    .toList();
        }
    }
}

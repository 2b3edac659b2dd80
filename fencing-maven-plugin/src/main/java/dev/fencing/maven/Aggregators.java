package dev.fencing.maven;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashSet;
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
        Model model = read(pom);
        return Stream.concat(Stream.of(model), model.getProfiles().stream())
                .flatMap(part -> part.getModules().stream())
                .map(name -> pom.resolveSibling(name.replace('\\', '/')).normalize())
                .anyMatch(
                        module -> lists(Files.isDirectory(module) ? module.resolve("pom.xml") : module, wanted, seen));
    }

    private static Model read(Path pom) {
        try (InputStream in = Files.newInputStream(pom)) {
            return new MavenXpp3Reader().read(in, false);
        } catch (IOException | XmlPullParserException e) {
            throw Reactor.unreadable(pom, e);
        }
    }
}

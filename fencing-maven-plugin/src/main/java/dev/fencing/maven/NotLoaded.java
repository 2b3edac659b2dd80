package dev.fencing.maven;

import dev.fencing.process.RequestRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Profile;
import org.apache.maven.project.MavenProject;

/** Names the parts of a build that are not in Maven's model of this run, most of them in inactive profiles. */
final class NotLoaded {

    /** The options that declare tables or add sources, as elements of a configuration and as arguments of javac. */
    private static final Pattern OPTION =
            Pattern.compile("<(?:tables|claimTables|sources|compileSourceRoots)\\b|Fencing:(?:Claim)?Tables=");

    private static final Pattern VALUE = Pattern.compile(
            "(?s)<((?:fencing\\.)?(?:tables|claimTables))\\b.*?</\\1>|Fencing:(?:Claim)?Tables=[^\\s<]++");

    private static final Pattern SKIPS = Pattern.compile("<fencing\\.skip>\\s*true");

    private static final Pattern CODE_ELSEWHERE = Pattern.compile("<(?:module|sourceDirectory|sources)>|[tT]ables>");

    private NotLoaded() {}

    /** Returns those that may declare tables. */
    static List<String> declarations(Reactor reactor, MavenSession session, boolean searched) {
        List<String> parts = new ArrayList<>(declarations(reactor, session.getUserProperties()));
        String options = tableOptions(reactor);
        session.getRequest().getProfiles().stream()
                .filter(profile -> !isActive(profile, session.getTopLevelProject()) && mayDeclare(profile, options))
                .forEach(profile -> parts.add("the inactive profile " + profile.getId() + " of settings.xml"));
        if (!searched) {
            parts.add("the modules that fencing.searchModules=false leaves out");
        }
        return parts;
    }

    static List<String> declarations(Reactor reactor, Properties commandLine) {
        List<String> parts = new ArrayList<>();
        String options = tableOptions(reactor);
        for (MavenProject module : reactor.modules()) {
            // The effective POM does not inherit the inactive profiles of its parents.
            Stream.iterate(module, Objects::nonNull, MavenProject::getParent)
                    .forEach(pom -> inactive(pom)
                            .filter(each -> mayDeclare(each, options))
                            .forEach(profile -> parts.add(
                                    "the inactive profile " + profile.getId() + " of " + pom.getArtifactId())));
            ModulePom pom = new ModulePom(module);
            if (Stream.concat(pom.pluginTables(commandLine).stream(), pom.compilerTables().stream())
                    .anyMatch(ModulePom.Tables::isUnresolved)) {
                parts.add("a property in the table option of " + module.getArtifactId());
            }
            if (pom.generatedRoots().stream().anyMatch(Files::notExists)) {
                parts.add("the sources that " + module.getArtifactId() + " has yet to generate");
            }
            reactor.annotated(module, RequestRunner.inThisJvm())
                    .unknownConstants()
                    .forEach(name -> parts.add("the constant " + name));
        }
        return parts;
    }

    /** Returns the modules that only inactive profiles list, apart from those that opt out or have only tests. */
    static List<String> modules(List<MavenProject> loaded) {
        return modules(loaded, NotLoaded::needsCheck);
    }

    /** Whether such a module may declare a table or call a write. One that opts out can still do both. */
    static boolean mayHaveCode(List<MavenProject> loaded) {
        return !modules(
                        loaded,
                        pom -> needsCheck(pom)
                                || Files.exists(pom.resolveSibling("src/main"))
                                || CODE_ELSEWHERE.matcher(text(pom)).find())
                .isEmpty();
    }

    private static List<String> modules(List<MavenProject> loaded, Predicate<Path> wanted) {
        List<Path> known =
                loaded.stream().map(each -> new ModulePom(each).folder()).toList();
        List<String> names = new ArrayList<>();
        for (MavenProject parent : loaded) {
            inactive(parent).forEach(profile -> {
                for (String name : profile.getModules()) {
                    Path listed = new ModulePom(parent)
                            .folder()
                            .resolve(name.replace('\\', '/'))
                            .normalize();
                    Path pom = Files.isDirectory(listed) ? listed.resolve("pom.xml") : listed;
                    if (!known.contains(pom.getParent()) && wanted.test(pom)) {
                        names.add(name + " (-P" + profile.getId() + ")");
                    }
                }
            });
        }
        return names;
    }

    private static boolean needsCheck(Path pom) {
        boolean hasOnlyTests =
                Files.exists(pom.resolveSibling("src/test")) && !Files.exists(pom.resolveSibling("src/main"));
        return !hasOnlyTests && !SKIPS.matcher(text(pom)).find();
    }

    private static Stream<Profile> inactive(MavenProject pom) {
        return pom.getModel().getProfiles().stream().filter(profile -> !isActive(profile, pom));
    }

    private static boolean isActive(Profile profile, MavenProject pom) {
        return pom.getActiveProfiles().stream()
                .anyMatch(each ->
                        each.getId().equals(profile.getId()) && each.getSource().equals(profile.getSource()));
    }

    /** Returns the table options as the POMs spell them, before their properties are replaced. */
    private static String tableOptions(Reactor reactor) {
        return reactor.modules().stream()
                .flatMap(module -> Stream.iterate(module, Objects::nonNull, MavenProject::getParent))
                .filter(pom -> pom.getFile() != null)
                .map(pom -> new ModulePom(pom).file())
                .distinct()
                .flatMap(file -> VALUE.matcher(text(file)).results())
                .map(MatchResult::group)
                .collect(Collectors.joining());
    }

    private static String text(Path pom) {
        try {
            return Files.readString(pom, StandardCharsets.ISO_8859_1);
        } catch (IOException notCheckedOut) {
            return "";
        }
    }

    /** A library declares tables in its index, and a table option can take its value from any property. */
    private static boolean mayDeclare(Profile profile, String options) {
        return !profile.getModules().isEmpty()
                || profile.getDependencies().stream().anyMatch(each -> !"test".equals(each.getScope()))
                || profile.getProperties().stringPropertyNames().stream()
                        .anyMatch(name -> name.matches("fencing\\.(?:tables|claimTables|sources)")
                                || options.contains("${" + name + "}"))
                || Stream.ofNullable(profile.getBuild())
                        .flatMap(build ->
                                Stream.concat(Stream.of(build), Stream.ofNullable(build.getPluginManagement())))
                        .flatMap(container -> container.getPlugins().stream())
                        .flatMap(plugin -> Stream.concat(Stream.of(plugin), plugin.getExecutions().stream()))
                        .anyMatch(each -> OPTION.matcher(String.valueOf(each.getConfiguration()))
                                .find());
    }
}

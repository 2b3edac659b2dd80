package dev.fencing.maven;

import dev.fencing.input.java.SourceDeclarations;
import dev.fencing.process.RequestRunner;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.maven.project.MavenProject;

/**
 * Collects the tables that the POMs of the build declare for one module, and makes sure that its annotations can be
 * read and agree. Only sources and POMs are read, so the result does not depend on which modules have been built.
 */
record BuildDeclarations(
        Reactor reactor,
        RequestRunner analysis,
        MavenProject project,
        String group,
        Properties commandLine,
        Consumer<String> warnings) {

    private static final String SEPARATE =
            " If the modules use different databases, give them different values of fencing.tableGroup.";

    /**
     * Adds the build's declarations to those of the class path.
     *
     * @param own the table options of the running goal
     */
    ExternalDeclarations addTo(ExternalDeclarations classPath, ModulePom.Tables own) {
        if (project.getFile() == null) {
            return classPath;
        }
        List<MavenProject> visible = visible();
        Declarations annotated = Declarations.none();
        List<Path> indexes = new ArrayList<>(classPath.built());
        for (MavenProject module : visible) {
            Declarations tables = annotated(module);
            try {
                annotated = annotated.and(tables);
            } catch (DeclarationException conflict) {
                throw new ConfigurationException(in(module) + conflict.getMessage() + SEPARATE);
            }
            indexes.addAll(new ModulePom(module).checkedInFolders());
        }
        return new ExternalDeclarations(
                indexes,
                classPath.others(),
                configured(own, annotated, visible),
                classPath.unresolved(),
                classPath.drivers());
    }

    private List<MavenProject> visible() {
        UsedModules used = UsedModules.of(project, reactor.modules());
        return reactor.modules().stream()
                .filter(each -> used.areRead(each)
                        || new ModulePom(each).tableGroup(commandLine).equals(group))
                .toList();
    }

    private Declarations annotated(MavenProject module) {
        SourceDeclarations found = reading(module, () -> reactor.annotated(module, analysis));
        // In the module itself, an unparsable file is a finding.
        if (!module.equals(project) && !found.unparsable().isEmpty()) {
            throw new ConfigurationException(found.unparsable().get(0) + ". This file may declare tables that apply to "
                    + project.getArtifactId() + ": fix its syntax.");
        }
        if (!found.unknownConstants().isEmpty()) {
            warnings.accept(in(module) + "A table declaration uses " + String.join(", ", found.unknownConstants())
                    + ", which no source of this build defines, so the table may be unchecked: use a string literal.");
        }
        return found.tables();
    }

    /** A module's own options win, because modules and executions may configure one table name differently. */
    private Declarations configured(ModulePom.Tables own, Declarations annotated, List<MavenProject> visible) {
        ModulePom pom = new ModulePom(project);
        Declarations compiler = merged(Declarations.none(), project, pom.compilerTables(), annotated);
        Declarations settled = annotated.and(compiler.without(annotated));
        if (!own.isEmpty()) {
            for (ModulePom.Tables tables : pom.pluginTables(commandLine)) {
                Declarations parsed = reading(project, tables.isUnresolved() ? own::parse : tables::parse);
                settled = settled.and(parsed.without(settled));
            }
        }
        Declarations all = own.isEmpty() ? merged(compiler, project, pom.pluginTables(commandLine), settled) : compiler;
        for (MavenProject module : visible) {
            if (!module.equals(project)) {
                all = merged(all, module, new ModulePom(module).compilerTables(), settled);
                all = merged(all, module, new ModulePom(module).pluginTables(commandLine), settled);
            }
        }
        return all;
    }

    private Declarations merged(
            Declarations known, MavenProject module, List<ModulePom.Tables> options, Declarations settled) {
        Declarations all = known;
        for (ModulePom.Tables option : options) {
            if (option.isUnresolved()) {
                warnings.accept(
                        in(module)
                                + "A table option uses a property that the POM does not define, so its tables are not shared: define the property in the POM.");
                continue;
            }
            Declarations tables = reading(module, option::parse).without(settled);
            try {
                all = all.and(tables);
            } catch (DeclarationException conflict) {
                warnings.accept(in(module) + conflict.getMessage() + " The first applies here." + SEPARATE);
                all = all.and(tables.without(all));
            }
        }
        return all;
    }

    private static <T> T reading(MavenProject module, Supplier<T> work) {
        try {
            return work.get();
        } catch (DeclarationException wrong) {
            throw new ConfigurationException(in(module) + wrong.getMessage());
        }
    }

    private static String in(MavenProject module) {
        return "Module " + module.getArtifactId() + ": ";
    }
}

package dev.fencing.run.check.complete;

import dev.fencing.database.guards.check.BrokenGuards;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FaultKind;
import dev.fencing.input.Inputs;
import dev.fencing.input.java.JavaSources;
import dev.fencing.report.Coverage;
import dev.fencing.report.OtherLanguages;
import dev.fencing.report.Report;
import dev.fencing.run.check.find.ProgramCheck;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.check.sources.MappingFileChecks;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.check.UnreadPartCheck;
import dev.fencing.sqlrules.parse.DialectChooser;
import dev.fencing.sqlrules.result.ResultFilters;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Completes what the check of a program has found in a module: what was not read, and what the guards will refuse. */
public final class ReportCompletion {

    private final Build build;
    private final Program program;
    private final JavaSources sources;
    private final Declarations declarations;
    private final LocalDate today;

    /** A path may lead through the files of any module. */
    private final Map<String, String> texts = new HashMap<>();

    public ReportCompletion(Build build, Program program, LocalDate today) {
        this.build = build;
        this.program = program;
        this.sources = program.sources();
        this.declarations = build.declarations(program);
        this.today = today;
        for (LoadedModule module : program.read()) {
            module.inputs().sources().forEach(file -> texts.put(program.path(module, file), module.text(file)));
        }
    }

    /**
     * Returns a module's report, without a baseline.
     *
     * @throws ConfigurationException if no table is declared, or the build has no input
     */
    public Report of(LoadedModule module, ProgramCheck.Found found) {
        CheckConfig config = module.config();
        Inputs inputs = module.inputs().withoutScripts(module.overrides().excludedPaths());
        // The findings of old writes only serve to match a baseline.
        CheckResult current = ResultFilters.filter(found.result(), each -> each.faultKind() != FaultKind.OLD_WRITE);
        CheckResult old =
                ResultFilters.filter(found.result(), each -> each.faultKind() == FaultKind.OLD_WRITE, site -> false);
        InputAccount account = new InputAccount(
                inputs,
                current,
                new MappingFileChecks(sources).ofUnknownEntities(inputs.entityWrites(), declarations, today),
                new DialectChooser(config.dialect(), program.drivers()).of(SqlText.of("")));
        BrokenGuards guards = BrokenGuards.in(inputs, declarations);
        CheckResult foreign = ForeignDeclarations.in(inputs, declarations, config.frontEnd());
        RefusedWrites refused = RefusedWrites.in(config, inputs, others(module), declarations, current);
        CheckResult result = ForeignDeclarations.withoutRepeats(
                        UnreadPartCheck.addTo(refused.completeFixes(current), account.toReport(), declarations, today),
                        foreign)
                .and(refused.result())
                .and(foreign)
                .and(guards.result());
        Set<String> own = module.sourcePaths();
        Coverage coverage = account.coverage(
                result,
                DeclaredNames.sorted(declarations),
                MissingEpochColumns.in(
                        result, declarations, found.schema(), module.inputs().scripts()),
                sources.unreadable().stream().filter(own::contains).toList(),
                notes(module, found),
                module.overrides(),
                guards.status(),
                !own.isEmpty() && sources.lacksClassPath());
        if (module.module().checked() && !config.allowEmpty()) {
            requireSomething(module, coverage, foreign);
        }
        texts.putAll(refused.texts());
        return Report.of(result.and(old), texts, module.inputs().settingsFiles(), coverage)
                .withEntryPoints(found.entryPoints(), texts);
    }

    private List<Inputs> others(LoadedModule module) {
        return build.inGroup(program.tableGroup()).stream()
                .filter(each -> !each.equals(module))
                .map(LoadedModule::inputs)
                .toList();
    }

    private List<String> notes(LoadedModule module, ProgramCheck.Found found) {
        CheckConfig config = module.config();
        DeclaredNames names = build.names(program.tableGroup());
        List<String> notes = new ArrayList<>(names.warnings(module.inputs(), declarations));
        OtherLanguages.warning(
                        module.name(),
                        module.inputs().unread().stream()
                                .map(UnreadPart::path)
                                .filter(path ->
                                        !module.overrides().excludedPaths().contains(path))
                                .toList())
                .ifPresent(notes::add);
        if (!module.inputs().analysed().isEmpty()) {
            uncompiledNeighbours().ifPresent(notes::add);
            notes.addAll(program.libraryWarnings());
        }
        config.declaring().warning().ifPresent(notes::add);
        notes.addAll(module.inputs().names().warnings());
        module.inputs().sources().stream()
                .filter(file -> file.malformed().isPresent())
                .forEach(file -> notes.add(file.path() + " is not valid " + file.encoding() + ": set its encoding with "
                        + config.frontEnd().argument(Option.ENCODING) + "."));
        if (config.complete()) {
            Declarations declared = names.of(module.options().and(program.annotated()));
            notes.addAll(sources.doubts());
            notes.addAll(UnseenTables.in(
                    declared,
                    table -> names.exists(
                            declared,
                            table,
                            () -> sources.mappedTables().map(TableName::name).collect(Collectors.toSet())),
                    declarations,
                    sources.fencedWrites(),
                    module.inputs().texts(),
                    config.frontEnd()));
        }
        namesakes(module).ifPresent(notes::add);
        notes.addAll(ClaimColumns.unknown(declarations, found.schema(), config.frontEnd()));
        return notes;
    }

    /** A module that is not checked has no report in which to say that its Kotlin code is unread. */
    private Optional<String> uncompiledNeighbours() {
        return build.inGroup(program.tableGroup()).stream()
                .filter(each -> !each.module().checked()
                        && each.inputs().unread().stream().anyMatch(part -> KotlinFiles.isKotlin(part.path())))
                .map(LoadedModule::name)
                .reduce((one, other) -> one + ", " + other)
                .map(names -> "The Kotlin code in " + names + " is not read, so its tables and callers are unknown."
                        + " Compile the whole build first.");
    }

    /** The build plugins keep such classes apart, but the command line takes all of its paths for one application. */
    private Optional<String> namesakes(LoadedModule module) {
        if (declarations.fenced().stream().allMatch(FencedTable::hasEpochColumn)) {
            return Optional.empty();
        }
        Set<String> own = module.sourcePaths();
        return sources.namesakes().stream()
                .filter(own::containsAll)
                .findFirst()
                .map(paths -> paths.get(0) + " and " + paths.get(1) + " declare the same class, so a job that calls it"
                        + " can be missed: check each application on its own.");
    }

    private void requireSomething(LoadedModule module, Coverage coverage, CheckResult foreign) {
        if (declarations.isEmpty()) {
            String unread = foreign.findings().stream()
                    .map(finding -> " The declaration in " + finding.path()
                            + (KotlinFiles.isKotlin(finding.path())
                                    ? " is not read. "
                                            + KotlinFiles.howToCompile(
                                                    module.config().frontEnd())
                                    : " is not read, because it is not in Java."))
                    .findFirst()
                    .or(() -> uncompiledNeighbours().map(warning -> " " + warning))
                    .orElse("");
            throw new ConfigurationException(frontEnd -> noTable(frontEnd) + unread);
        }
        // A module that only packages others, for example, has nothing to check.
        if (coverage.nothing()
                && build.modules().stream()
                        .allMatch(each ->
                                each.equals(module) || each.inputs().analysed().isEmpty())) {
            throw new ConfigurationException(ReportCompletion::noInput);
        }
    }

    public static String noTable(FrontEnd frontEnd) {
        return DeclaredNames.nothingDeclared(frontEnd) + orAllowEmpty(frontEnd);
    }

    public static String noInput(FrontEnd frontEnd) {
        return "No SQL, mapper or Java file was found: correct or add paths with " + frontEnd.pathArguments()
                + orAllowEmpty(frontEnd);
    }

    private static String orAllowEmpty(FrontEnd frontEnd) {
        return frontEnd.choose(" (or set -Dfencing.allowEmpty=true).", ".", ".");
    }
}

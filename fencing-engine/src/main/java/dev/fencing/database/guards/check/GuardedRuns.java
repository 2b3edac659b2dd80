package dev.fencing.database.guards.check;

import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.check.GuardRefusal.Runner;
import dev.fencing.database.histories.MigrationCheck;
import dev.fencing.finding.Migration;
import dev.fencing.finding.WriteSite;
import dev.fencing.input.DialectByPath;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.TableNamePrefilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows the migrations and scripts of a module on a database with guards, each in a session of its own. */
public final class GuardedRuns {

    private static final Pattern CALLBACK = Pattern.compile("(?:.*/)?(?:before|after)[A-Z][^/]*");
    private static final Pattern BEFORE_EACH = Pattern.compile("(?:.*/)?beforeEachMigrate(?:__[^/]*)?\\.\\w+");
    private static final Pattern MARKED_IN_JAVA =
            Pattern.compile("NonJobWrite|PresentedEpoch|fencing[._](?:non_job|epoch)");

    private final Inputs inputs;
    private final List<WriteSite> javaWrites;
    private final GuardedSession.Tables tables;
    private final TableNamePrefilter relevant;
    private final IdentityHashMap<SqlSource, Optional<ParsedScript>> parsed = new IdentityHashMap<>();

    /** @param javaWrites the writes that Java sources are allowed to make */
    public GuardedRuns(Inputs inputs, Declarations declarations, List<WriteSite> javaWrites) {
        Schema schema = new MigrationCheck(inputs, new SqlRules(declarations)).schema();
        Set<String> names = new HashSet<>(TableResolver.relevantNames(new DeclaredTables(declarations), schema));
        names.addAll(SessionMarks.WORDS);
        names.addAll(List.of("trigger", "function", "commit"));
        this.inputs = inputs;
        this.javaWrites = javaWrites;
        this.tables = GuardedSession.Tables.of(declarations, schema);
        names.addAll(tables.indirect().names());
        this.relevant = TableNamePrefilter.forNames(names);
    }

    /** Runs a migration, and returns the session at its end. */
    public GuardedSession migration(MigrationStep step, GuardState guards) {
        GuardedSession session = run(step, step.texts(), guards);
        javaWrites.stream()
                .filter(site -> step.javaFiles().contains(site.path())
                        && !MARKED_IN_JAVA
                                .matcher(inputs.texts().getOrDefault(site.path(), ""))
                                .find())
                .forEach(session::run);
        return session;
    }

    /** Runs the undo migration or the rollback of a migration. */
    public List<GuardRefusal> undo(MigrationStep step, GuardState guards) {
        return run(step, step.undoing(), guards).refused();
    }

    /** Runs what can run again in a later deployment, wherever it stands in the history. */
    public List<GuardRefusal> repeated(List<MigrationStep> history, GuardState guards) {
        return history.stream()
                .filter(this::repeats)
                .flatMap(step -> migration(step, guards).refused().stream())
                .filter(this::keepsGuards)
                .toList();
    }

    public boolean repeats(MigrationStep step) {
        return step.timing() == Migration.Timing.REPEATED;
    }

    /** Runs callbacks, seed data and other scripts, except those whose path names another database. */
    public List<GuardRefusal> scripts(List<SqlSource> scripts, GuardState guards) {
        List<GuardRefusal> refused = new ArrayList<>();
        for (SqlSource script : scripts) {
            Runner runner = CALLBACK.matcher(script.path()).matches() ? Runner.FLYWAY : Runner.SCRIPT;
            GuardedSession session = new GuardedSession(tables, guards, runner);
            parse(script).ifPresent(session::run);
            session.refused().stream()
                    .filter(each -> isFor(each.postgreSql(), script.path()) && keepsGuards(each))
                    .forEach(refused::add);
        }
        return refused;
    }

    /** Guards that must be removed stop only a migration that runs before their removal. */
    public boolean keepsGuards(GuardRefusal write) {
        return tables.written(write.table()).stream().noneMatch(GuardedTable::requestsMayWrite);
    }

    private GuardedSession run(MigrationStep step, List<SqlSource> texts, GuardState guards) {
        boolean liquibase = step.isChangeSet();
        Runner runner = step.transactional()
                ? (liquibase ? Runner.LIQUIBASE : Runner.FLYWAY)
                : (liquibase ? Runner.LIQUIBASE_WITHOUT_TRANSACTION : Runner.FLYWAY_WITHOUT_TRANSACTION);
        GuardedSession session = new GuardedSession(tables, guards, runner);
        List<ParsedScript> scripts =
                texts.stream().flatMap(text -> parse(text).stream()).toList();
        if (!liquibase && (!scripts.isEmpty() || !step.javaFiles().isEmpty())) {
            inputs.scripts().stream()
                    .filter(script -> BEFORE_EACH.matcher(script.path()).matches())
                    .forEach(script -> parse(script).ifPresent(session::prepare));
        }
        scripts.forEach(session::run);
        return session;
    }

    private Optional<ParsedScript> parse(SqlSource source) {
        return parsed.computeIfAbsent(
                source,
                any -> Optional.of(source)
                        .filter(each -> relevant.mayBeRelevant(each.text().text()))
                        .map(each -> ParsedScript.of(each, 0)));
    }

    private static boolean isFor(boolean postgreSql, String path) {
        return DialectByPath.named(path)
                .map(name -> postgreSql
                        ? name.equals("postgresql")
                        : Set.of("mysql", "mariadb", "h2").contains(name))
                .orElse(true);
    }
}

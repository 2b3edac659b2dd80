package dev.fencing.rule;

import dev.fencing.rule.check.SqlChecker;
import dev.fencing.rule.context.CommentStyle;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.parse.ParsedSql;
import dev.fencing.rule.result.Results;
import dev.fencing.schema.Schema;
import dev.fencing.sql.SqlSource;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableName;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Checks SQL against the declared tables, and returns the findings and all write sites.
 *
 * <p>It reads no files and depends on no build tool. Immutable and thread-safe.
 */
public final class FenceChecker {

    private final SqlChecker engine;

    /** Creates a checker that uses the current date to expire allowances. */
    public FenceChecker(Declarations declarations) {
        this(declarations, LocalDate.now(ZoneId.systemDefault()));
    }

    /**
     * Creates a checker for these tables.
     *
     * @param today the date used to expire allowances
     */
    public FenceChecker(Declarations declarations, LocalDate today) {
        this(new SqlChecker(declarations, today));
    }

    FenceChecker(SqlChecker engine) {
        this.engine = engine;
    }

    /**
     * Runs several checks whose SQL belongs to one program, so that their statements are checked together. For example,
     * a DELETE from a claim table is an {@link Rule#EpochReset} if a claim elsewhere inserts a constant epoch.
     * {@code checks} must use the checker that it is given, and may be run twice.
     */
    public <T> T acrossStatements(Function<FenceChecker, T> checks) {
        return engine.acrossStatements(shared -> checks.apply(new FenceChecker(shared)));
    }

    /**
     * Returns a copy that resolves views, synonyms, partitions, former table names and column lists with this schema.
     *
     * @param schema the result of {@link #schemaAfter}
     */
    public FenceChecker knowing(Schema schema) {
        return new FenceChecker(engine.withSchema(schema));
    }

    /** Checks a standalone script. It has no migration history, so every write is checked. */
    public CheckResult script(SqlSource source) {
        return engine.script(source, new SqlOrigin.Script(CommentStyle.SQL));
    }

    /** Checks SQL that a shell script passes to a database client. Shell variables are not bind parameters. */
    public CheckResult command(SqlSource source) {
        return engine.script(source, new SqlOrigin.Command(CommentStyle.SQL));
    }

    /**
     * Checks migrations, given in execution order with repeatable ones last.
     *
     * <p>A table is protected from the end of the migration that adds its epoch column. Routines, triggers, rules,
     * cascades and nullability are checked in their final state. An undo script is checked as if it ran directly after
     * its migration.
     */
    public CheckResult history(List<Migration> migrations) {
        return Results.filter(
                engine.history(migrations, Optional.empty()),
                finding -> true,
                site -> site.status() != WriteSite.Status.OLD);
    }

    /**
     * Returns, for each migration in the list, the declared tables that may already be protected when it runs. See
     * {@link #history} for when protection starts.
     */
    public List<Set<TableName>> protectedTables(List<Migration> migrations) {
        return engine.protectedTables(migrations, Optional.empty());
    }

    /** Returns the schema after these migrations, for {@link #knowing}. */
    public Schema schemaAfter(List<Migration> migrations) {
        return engine.schemaAfter(migrations);
    }

    /** Checks SQL from Java source. Allowance comments are ignored, because Java uses an annotation. */
    public CheckResult java(SqlSource source, JavaPlace place) {
        return java(source, place, Notation.SQL);
    }

    /** Checks SQL from Java source in the given notation. */
    public CheckResult java(SqlSource source, JavaPlace place, Notation notation) {
        return engine.java(source.path(), ParsedSql.ofString(source), place, notation);
    }

    /**
     * Checks a statement from a mapper file.
     *
     * @param method the mapper method, if its source is available. Without it only the SQL is checked, and an INSERT
     *     must still store the epoch.
     */
    public CheckResult mapper(SqlSource source, Optional<JavaPlace> method, Notation notation) {
        return engine.mapper(source.path(), ParsedSql.ofString(source), method, notation);
    }

    SqlChecker engine() {
        return engine;
    }
}

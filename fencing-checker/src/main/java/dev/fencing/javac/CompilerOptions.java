package dev.fencing.javac;

import com.google.errorprone.ErrorProneFlags;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.dialect.Drivers;
import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.parse.SqlParser;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The compiler options that start with {@code -XepOpt:Fencing:}. */
final class CompilerOptions {

    static final String BASELINE = "Fencing:Baseline";
    static final String ROOT = "Fencing:Root";

    static final String CHECK_TESTS = "Fencing:CheckTests";

    private static final String OURS = "fencing:";
    private static final String TABLES = "Fencing:Tables";
    private static final String CLAIM_TABLES = "Fencing:ClaimTables";
    private static final String DIALECT = "Fencing:Dialect";

    private CompilerOptions() {}

    /** Whether test code is checked too. */
    static boolean checksTests(ErrorProneFlags flags) {
        String value = flags.get(CHECK_TESTS).orElse("false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new DeclarationException("-XepOpt:" + CHECK_TESTS + " is " + value + ". Use true or false.");
        }
        return value.equals("true");
    }

    /**
     * Returns the tables that the options declare.
     *
     * @throws DeclarationException if an option is malformed or misspelt; Error Prone itself ignores unknown options
     */
    static Declarations declared(ErrorProneFlags flags) {
        Set<String> unknown = new TreeSet<>(flags.getFlagsMap().keySet());
        unknown.removeIf(flag -> !flag.toLowerCase(Locale.ROOT).startsWith(OURS));
        unknown.removeAll(Set.of(TABLES, CLAIM_TABLES, DIALECT, BASELINE, ROOT, CHECK_TESTS));
        if (!unknown.isEmpty()) {
            throw new DeclarationException("There is no option -XepOpt:" + String.join(", -XepOpt:", unknown) + ". Use "
                    + TABLES + ", " + CLAIM_TABLES + ", " + DIALECT + ", " + BASELINE + ", " + ROOT + " or "
                    + CHECK_TESTS + ".");
        }
        return TableOptions.parse(
                flags.get(TABLES).orElse(""), flags.get(CLAIM_TABLES).orElse(""));
    }

    /**
     * Returns the parser for SQL strings, if the database is known. Without the option, a driver on the class path
     * decides, unless that may be the class path of tests.
     *
     * @throws DeclarationException if the option names no dialect
     */
    static Optional<SqlParser> sqlParser(ErrorProneFlags flags, Set<Path> classPath) {
        List<String> drivers = checksTests(flags)
                ? List.of()
                : Drivers.among(classPath.stream().map(Path::toString));
        String option = flags.get(DIALECT).orElse("auto");
        try {
            // H2 alone proves nothing, because the production driver may be in runtime scope.
            boolean isUnknown = DialectNames.named(option).id().equals("auto")
                    && drivers.stream().allMatch("h2"::equals);
            return isUnknown ? Optional.empty() : Optional.of(SqlParser.forDialect(option, drivers));
        } catch (IllegalArgumentException unknown) {
            throw new DeclarationException("The option -XepOpt:" + DIALECT + " is invalid. " + unknown.getMessage());
        }
    }
}

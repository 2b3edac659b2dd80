package dev.fencing.sql;

import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * How one text is read: the dialect of a database, adjusted for the tool that runs the text and for the session's
 * settings. For example, MySQL reads {@code 5--1} as a subtraction, but Spring removes {@code --1} as a comment.
 *
 * @param others the databases that may run the text instead
 * @param stored returns the dialect in which baselines hash the text
 * @param earlierHashes returns the other hashes that the write at a source offset may have in stored baselines
 */
public record Reading(
        Dialect database,
        Basis basis,
        List<Dialect> others,
        ScriptRunner runner,
        boolean backslashEscapes,
        Supplier<Dialect> stored,
        IntFunction<List<String>> earlierHashes)
        implements Dialect {

    /** What decided the database. */
    public enum Basis {
        OPTION,
        PATH,
        DRIVER,
        SYNTAX,
        UNKNOWN
    }

    public Reading on(Dialect other) {
        return new Reading(other, basis, others, runner, other.backslashEscapes(), stored, earlierHashes);
    }

    public Reading withBackslashEscapes(boolean escapes) {
        return new Reading(database, basis, others, runner, escapes, stored, earlierHashes);
    }

    public Reading withEarlierHashes(IntFunction<List<String>> hashes) {
        return new Reading(database, basis, others, runner, backslashEscapes, stored, hashes);
    }

    /** Returns a phrase for reports, such as "as mysql, from the driver". */
    public String description() {
        return basis == Basis.UNKNOWN
                ? "in each possible dialect"
                : "as " + id() + ", from the " + basis.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean hasCorrections() {
        return true;
    }

    @Override
    public boolean nestsComments() {
        return database.nestsComments() && !runner.stripsComments();
    }

    @Override
    public boolean dashesNeedSpace() {
        return database.dashesNeedSpace() && !runner.stripsComments();
    }

    @Override
    public boolean selectIntoCreatesTable(boolean inRoutine) {
        // A script with this syntax is meant for another database than the driver's, and must not lose its write.
        return database.selectIntoCreatesTable(inRoutine) || (basis == Basis.DRIVER && !inRoutine);
    }

    @Override
    public boolean updatesThroughQueries() {
        // As with SELECT INTO.
        return database.updatesThroughQueries() || basis == Basis.DRIVER;
    }

    // The remaining questions are answered by the database alone.

    @Override
    public String id() {
        return database.id();
    }

    @Override
    public boolean hashBeginsComment() {
        return database.hashBeginsComment();
    }

    @Override
    public boolean runsExecutableComments() {
        return database.runsExecutableComments();
    }

    @Override
    public boolean escapeStrings() {
        return database.escapeStrings();
    }

    @Override
    public boolean doubleQuotesAreStrings() {
        return database.doubleQuotesAreStrings();
    }

    @Override
    public boolean stringsMayBeNames() {
        return database.stringsMayBeNames();
    }

    @Override
    public DollarQuotes dollarQuotes() {
        return database.dollarQuotes();
    }

    @Override
    public boolean alternativeQuotes() {
        return database.alternativeQuotes();
    }

    @Override
    public boolean backtickNames() {
        return database.backtickNames();
    }

    @Override
    public Brackets brackets() {
        return database.brackets();
    }

    @Override
    public boolean hashInNames() {
        return database.hashInNames();
    }

    @Override
    public boolean hashBeginsName() {
        return database.hashBeginsName();
    }

    @Override
    public boolean customOperators() {
        return database.customOperators();
    }

    @Override
    public boolean ampersandVariables() {
        return database.ampersandVariables();
    }

    @Override
    public boolean colonTriggerRows() {
        return database.colonTriggerRows();
    }

    @Override
    public ClientCommands clientCommands() {
        return database.clientCommands();
    }

    @Override
    public Bodies bodies() {
        return database.bodies();
    }

    @Override
    public boolean semicolonsAreOptional() {
        return database.semicolonsAreOptional();
    }

    @Override
    public boolean anonymousBlocks() {
        return database.anonymousBlocks();
    }

    @Override
    public boolean writesTakeTurns() {
        return database.writesTakeTurns();
    }

    @Override
    public boolean fromExplainsTarget() {
        return database.fromExplainsTarget();
    }

    @Override
    public boolean updatesThroughSubqueriesOfViews() {
        return database.updatesThroughSubqueriesOfViews();
    }

    @Override
    public boolean updatesThroughUnions() {
        return database.updatesThroughUnions();
    }

    @Override
    public boolean queriesHideTables() {
        return database.queriesHideTables();
    }

    @Override
    public boolean mergeConditionsStandBehind() {
        return database.mergeConditionsStandBehind();
    }

    @Override
    public boolean atNamesAreVariables() {
        return database.atNamesAreVariables();
    }

    @Override
    public String parameter(String name) {
        return database.parameter(name);
    }

    @Override
    public String nextEpoch(String column) {
        return database.nextEpoch(column);
    }

    @Override
    public boolean redefiningForgetsNotNull() {
        return database.redefiningForgetsNotNull();
    }
}

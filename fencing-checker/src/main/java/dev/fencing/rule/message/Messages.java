package dev.fencing.rule.message;

import dev.fencing.rule.JavaPlace.InterfaceMethod;
import dev.fencing.rule.Notation;
import dev.fencing.rule.Rule;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.SqlOrigin;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import dev.fencing.write.Write;
import java.util.List;
import java.util.Optional;

/** The wording of diagnostics: the problem in one sentence, then the fix. */
public final class Messages {

    /** How advice writes the claim's token. */
    public static final String TOKEN = ":epoch";

    /** How a method in Java is given the claim's token. */
    private static final String TAKEN = "a FencingToken or @FencingEpoch long parameter";

    private Messages() {}

    public static Diagnostic unparsable(String kind, TableName table, String why) {
        return Diagnostic.of(
                Rule.UnparsableSql,
                "This " + kind + " may write " + table + " and cannot be parsed: " + why + ".",
                "Correct the statement, or allow it: " + allow(table));
    }

    public static Diagnostic unverifiable(String kind, List<TableName> tables, SqlOrigin place) {
        boolean few = tables.size() <= 3;
        String names =
                String.join(", ", tables.stream().map(TableName::toString).toList());
        String which =
                tables.size() == 1 ? names : few ? "one of " + names : "any of " + tables.size() + " declared tables";
        boolean inJava = place instanceof SqlOrigin.Code code && code.notation() == Notation.SQL;
        return Diagnostic.of(
                Rule.UnverifiableWrite,
                "The target table of this " + kind + " is computed at run time and may be " + which + ".",
                "Use a constant table name"
                        + (inJava
                                ? ", or declare it with @ConfiguredTable(\"" + (tables.size() == 1 ? names : "<table>")
                                        + "\")"
                                : "")
                        + ". If the name can never be a protected table, add: "
                        + (inJava
                                ? "@SuppressWarnings(\"" + Rule.UnverifiableWrite + "\")"
                                : allow(few ? names : "<table>, …")));
    }

    public static Diagnostic unknownText() {
        return Diagnostic.of(
                Rule.UnverifiableSql,
                "The SQL executed here cannot be determined and may write a fenced table.",
                "Use constant SQL with bind parameters, or at least a constant verb and table name.");
    }

    public static Diagnostic outside(String kind, FencedTable table, SqlOrigin.Code place) {
        return Diagnostic.of(
                Rule.UnfencedWrite,
                "This " + kind + " writes " + table.name() + " outside a @FencedWrite method.",
                place.java()
                        .method()
                        .filter(method -> table.repository().isEmpty())
                        .map(method -> annotate(method, "FencedWrite(\"" + table.name() + "\")", place.notation()))
                        .orElse("Move it into a method annotated @FencedWrite(\"" + table.name() + "\")"
                                + table.repository().map(r -> " of " + r).orElse("") + " that takes " + TAKEN
                                + (kind.equals("INSERT") ? "." : " and returns the update count.")));
    }

    /** What to do where a library runs the statement of a method without code: there is nothing to move. */
    private static String annotate(InterfaceMethod method, String annotation, Notation notation) {
        String parameter = switch (notation) {
            case SQL, ENTITIES, SQL_MAP -> "";
            case MAPPER, DYNAMIC_MAPPER -> "@Param(\"epoch\") ";
        };
        return "Annotate " + method.name() + " with @" + annotation
                + (method.takesEpoch() ? "." : ", and add the parameter " + parameter + "@FencingEpoch long epoch.");
    }

    public static Diagnostic otherTables(String kind, FencedTable table, SqlOrigin.Code place) {
        return Diagnostic.of(
                Rule.UnfencedWrite,
                "This " + kind + " writes " + table.name() + ", which the method's @FencedWrite does not name.",
                "Add \"" + table.name() + "\" to the @FencedWrite of "
                        + place.java().method().map(InterfaceMethod::name).orElse("the method") + ".");
    }

    public static Diagnostic otherClass(String kind, FencedTable table, String repository) {
        return Diagnostic.of(
                Rule.UnfencedWrite,
                "This " + kind + " writes " + table.name() + " outside its declared repository, " + repository + ".",
                "Call a @FencedWrite method of " + repository + " instead.");
    }

    public static Diagnostic neverFenced(String kind, FencedTable table) {
        String instead = switch (kind) {
            case "TRUNCATE", "DROP PARTITION", "DISCARD TABLESPACE" ->
                "DELETE FROM " + table.name() + " WHERE " + predicate(table) + ".";
            case "REPLACE", "INSERT OR REPLACE", "MERGE … KEY" ->
                "Use an upsert whose update compares " + table.epochColumn() + " with the incoming epoch.";
            case "WHERE CURRENT OF" -> "Select the row by its key, and add: AND " + predicate(table) + ".";
            default ->
                "Load into a staging table, then INSERT … SELECT from it with the claim's epoch in "
                        + table.epochColumn() + ".";
        };
        return Diagnostic.of(
                Rule.UnfencedWrite,
                kind + " cannot have an epoch predicate, so a stale worker can overwrite " + table.name() + ".",
                instead);
    }

    /** @param epoch how the trigger can read the session's epoch, if it can */
    public static Diagnostic trigger(
            String kind, FencedTable table, Optional<TableName> firesOn, String why, Optional<String> epoch) {
        return Diagnostic.of(
                Rule.IndirectWrite,
                "A trigger or rule" + firesOn.map(t -> " on " + t).orElse("") + " writes " + table.name() + ", and its "
                        + kind + " is not fenced because " + why + ".",
                epoch.map(session -> "Compare and store the session's epoch: " + table.epochColumn() + " < " + session
                                        + ", or write ")
                                .orElse("Write ")
                        + table.name() + " from the code that holds the claim.");
    }

    /**
     * A mapper usually sets only the epoch to stamp a row. The text is the same for all variants of a statement,
     * because the way that equal findings are merged affects their fingerprint.
     */
    public static Diagnostic resetInMapper(FencedTable table, String token) {
        return Diagnostic.of(
                Rule.EpochReset,
                "This UPDATE sets only " + table.name() + "." + table.epochColumn() + " and is not fenced.",
                "To stamp the row, store " + token + " and require "
                        + predicate(table).replace(TOKEN, token)
                        + " outside any <if> or <choose>. To reset epochs, set the claim counter too.");
    }

    public static Diagnostic reset(DeclaredTable table) {
        String column = table.epochColumn();
        String other = table instanceof DeclaredTable.Claims ? "the epochs of the fenced rows" : "the claim counter";
        return Diagnostic.of(
                Rule.EpochReset,
                table.name() + "." + column + " is reset without " + other
                        + ", which can reject valid writes or admit stale ones.",
                "Set both in one transaction, and lower neither. To backfill missing epochs, add WHERE " + column
                        + " IS NULL.");
    }

    public static Diagnostic missingPredicate(String kind, FencedTable table, String why) {
        return Diagnostic.of(
                Rule.MissingEpochPredicate,
                "This " + kind + preposition(kind) + table.name() + " is not fenced because " + why + ".",
                "Add to its condition: " + predicate(table));
    }

    /** What to do about a write through a view in which the epoch cannot be named. */
    public static String throughView(FencedTable table, TableName view) {
        return "Write to " + table.name() + " directly, or make " + view + " expose " + table.epochColumn() + ".";
    }

    public static Diagnostic notFromClaim(String kind, FencedTable table, String why, SqlOrigin place) {
        return Diagnostic.of(
                Rule.EpochNotFromClaim,
                "The epoch in this " + kind + preposition(kind) + table.name() + " does not come from the claim: " + why
                        + ".",
                "Bind the claim's token" + (place instanceof SqlOrigin.Code ? " (" + TAKEN + ")" : "") + ": "
                        + predicate(table));
    }

    public static Diagnostic boundToOther(String kind, TableName table, String what) {
        return Diagnostic.of(
                Rule.EpochNotFromClaim,
                "The epoch in this " + kind + preposition(kind) + table + " is bound to " + what
                        + ", which is not the claim's token.",
                "Bind the claim's token: " + TAKEN + ".");
    }

    public static Diagnostic notAdvanced(String kind, FencedTable table, String why) {
        return Diagnostic.of(
                Rule.EpochNotAdvanced,
                "This " + kind + preposition(kind) + table.name() + " does not store the claim's epoch: " + why + ".",
                kind.equals("UPDATE")
                        ? "Add to its SET list: " + table.epochColumn() + " = :epoch"
                        : "Add " + table.epochColumn() + " to its columns and :epoch to its values");
    }

    public static Diagnostic cascade(FencedTable table, TableName parent, String actions) {
        return Diagnostic.of(
                Rule.IndirectWrite,
                "A foreign key to " + parent + " (" + actions + ") writes " + table.name() + " without a fence.",
                "Remove the referential action, and write " + table.name()
                        + (table.hasEpochColumn()
                                ? " with the epoch predicate first."
                                : " in a fenced transaction first."));
    }

    public static Diagnostic truncateCascade(TableName truncated, FencedTable table) {
        return Diagnostic.of(
                Rule.IndirectWrite,
                "TRUNCATE " + truncated + " CASCADE also empties " + table.name() + " without a fence.",
                "Truncate without CASCADE, after DELETE FROM " + table.name()
                        + (table.hasEpochColumn() ? " WHERE " + predicate(table) : " in a fenced transaction") + ".");
    }

    public static Diagnostic columnChanged(TableName table, String column, String what, String remedy) {
        return Diagnostic.of(
                Rule.EpochColumnChanged, "The epoch column " + table + "." + column + " " + what + ".", remedy);
    }

    public static Diagnostic tableDropped(DeclaredTable table) {
        if (!table.hasEpochColumn()) {
            return Diagnostic.of(
                    Rule.EpochColumnChanged,
                    "The fenced table " + table.name() + " is dropped.",
                    "Create it again in the same script, or delete its declaration.");
        }
        return Diagnostic.of(
                Rule.EpochColumnChanged,
                "The fenced table " + table.name() + " is dropped, so its stored epochs are lost.",
                "Create it again in the same script, with " + table.epochColumn()
                        + " bigint NOT NULL DEFAULT 0, or delete its declaration.");
    }

    public static Diagnostic tableReplaced(FencedTable table) {
        return Diagnostic.of(
                Rule.EpochColumnChanged,
                "The fenced table " + table.name() + " is replaced by a table without " + table.epochColumn() + ".",
                "Give the new table " + table.epochColumn() + " bigint NOT NULL, and copy the epochs into it.");
    }

    public static Diagnostic columnMissing(DeclaredTable table) {
        String what = table instanceof DeclaredTable.Fenced ? "fenced" : "claim";
        String why =
                table instanceof DeclaredTable.Fenced ? "so no write to it can be fenced" : "so no claim has an epoch";
        return Diagnostic.of(
                Rule.EpochColumnMissing,
                "The migrations create the " + what + " table " + table.name() + " but never add " + table.epochColumn()
                        + ", " + why + ".",
                "In a new migration: ALTER TABLE " + table.name() + " ADD COLUMN " + table.epochColumn()
                        + " bigint NOT NULL DEFAULT 0;");
    }

    public static Diagnostic columnNullable(FencedTable table) {
        return Diagnostic.of(
                Rule.EpochColumnNullable,
                table.name() + "." + table.epochColumn()
                        + " may be NULL, and a row with a NULL epoch rejects every fenced write.",
                "Declare it as " + table.epochColumn() + " bigint NOT NULL DEFAULT 0");
    }

    /**
     * Returns the fix for a write that runs without a claim.
     *
     * @param what the kind of file that contains it
     */
    public static String withoutClaim(String what, TableName table, Write write) {
        String copied = write instanceof Write.Insert insert && insert.source() instanceof Write.Source.Query
                ? "Copy the source rows' epochs too, or stop"
                : "Stop";
        return "A " + what + " has no fencing token. " + copied + " the workers that write " + table
                + " while it runs, and add this comment directly before the statement: " + allow(table);
    }

    /**
     * The fault of a statement in a routine that has no parameter for the epoch yet.
     *
     * @param parameter what the routine would call it
     */
    public static Diagnostic asParameter(Diagnostic fault, String parameter) {
        return fault.remedy()
                .filter(advice -> advice.contains(TOKEN))
                .map(advice -> advice.endsWith(".") ? advice.substring(0, advice.length() - 1) : advice)
                .map(advice -> fault.advising(advice.replace(TOKEN, parameter) + ", where " + parameter
                        + " is a routine parameter that receives the claim's epoch"))
                .orElse(fault);
    }

    private static String preposition(String kind) {
        return switch (kind) {
            case "INSERT", "UPSERT", "MERGE" -> " into ";
            case "DELETE" -> " from ";
            default -> " of ";
        };
    }

    public static String predicate(FencedTable table) {
        return switch (table.comparison()) {
            case STRICT -> table.epochColumn() + " < :epoch";
            case REENTRANT -> table.epochColumn() + " <= :epoch";
        };
    }

    private static String allow(TableName table) {
        return allow(table.toString());
    }

    private static String allow(String tables) {
        return "-- fencing:allow " + tables + " because <reason>";
    }
}

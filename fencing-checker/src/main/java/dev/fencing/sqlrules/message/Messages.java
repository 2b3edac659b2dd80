package dev.fencing.sqlrules.message;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.JavaPlace.InterfaceMethod;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.Reason;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.SqlOrigin;
import java.util.List;
import java.util.Optional;

/** The messages about writes to fenced tables: the problem in one sentence, then the fix. */
public final class Messages {

    /** The two ways in which a Java method receives the claim's epoch. */
    private static final Advice EPOCH_PARAMETER = Advice.of("a FencingToken or ")
            .appendCode(Language::epochType)
            .append(" parameter")
            .as(FixKind.TAKE_EPOCH);

    /** The part of a fix for a {@link Fix.Caller#REPEATING_JOB}. */
    public static final String REENTRANT =
            "A job may write a row again, so compare with <= and declare comparison = EpochComparison.REENTRANT.";

    private Messages() {}

    /** Names the fence for a write that the predicate does not suit. It follows the verb "declare". */
    public static String otherFence(String table) {
        return table + " with fence = Fence.TRANSACTION";
    }

    /** The fix for a trigger or a cascade. Neither has an epoch, and requests set them off too. */
    public static String keepIndirectWrite(String table) {
        return "Keep it, and declare " + otherFence(table)
                + ". It then commits only with the transaction that sets it off.";
    }

    /** Adds the declaration that a fix with {@code <=} needs. */
    public static Diagnostic orReentrant(Diagnostic diagnostic) {
        return diagnostic.withAlternative(Fix.Caller.REPEATING_JOB, Advice.of(REENTRANT));
    }

    public static Diagnostic unparsable(String kind, TableName table, Write.Unreadable write, Wording wording) {
        return Diagnostic.of(
                        Rule.UnparsableSql,
                        "This " + kind + " may write " + wording.table(table) + " and cannot be parsed: "
                                + write.why().text() + ".",
                        "Correct the statement.")
                .ofKind(write.isIncomplete() ? FaultKind.INCOMPLETE_STATEMENT : FaultKind.OTHER)
                .keyed("unparsable", kind, write.why());
    }

    /** Whether a finding of {@link #unparsable} is about a statement that every database rejects. */
    public static boolean isIncomplete(Finding finding) {
        return finding.rule() == Rule.UnparsableSql && finding.faultKind() == FaultKind.INCOMPLETE_STATEMENT;
    }

    public static Diagnostic unverifiable(String kind, List<TableName> tables, SqlOrigin origin) {
        boolean few = tables.size() <= 3;
        String names = String.join(
                ", ",
                tables.stream().map(table -> origin.wording(table).table(table)).toList());
        String which =
                tables.size() == 1 ? names : few ? "one of " + names : "any of " + tables.size() + " declared tables";

        return Diagnostic.of(
                        Rule.UnverifiableWrite,
                        "The target table of this " + kind + " is computed at run time and may be " + which + ".",
                        "Use a constant table name.")
                .keyed(kind, few ? names : tables.size());
    }

    public static Diagnostic unknownSql() {
        return Diagnostic.of(
                Rule.UnverifiableSql,
                "The SQL executed here cannot be determined and may write a fenced table.",
                "Use constant SQL with bind parameters.");
    }

    public static Diagnostic outsideFencedWrite(String kind, FencedTable table, SqlOrigin.Code origin) {
        String name = origin.wording(table.name()).table(table.name());
        String annotation = "FencedWrite(\"" + name + "\")";
        String ofRepository =
                table.repository().map(repository -> " of " + repository).orElse("");
        Optional<InterfaceMethod> method = origin.java().method();
        Advice advice;
        if (method.isPresent() && table.repository().isEmpty()) {
            advice = annotate(method.get(), annotation, origin.notation());
        } else if (method.isEmpty() && !table.hasEpochColumn()) {
            advice = Advice.of(
                    table.repository().isEmpty()
                            ? "Move it into a @FencedJob method."
                            : "Move it into a @" + annotation + " method" + ofRepository
                                    + " that takes a FencedTransaction.");
        } else {
            advice = Advice.of("Move it into a method annotated @" + annotation + ofRepository + " that takes ")
                    .append(EPOCH_PARAMETER)
                    .append(kind.equals("INSERT") ? "." : " and returns the update count.");
        }
        return Diagnostic.of(
                        Rule.UnfencedWrite,
                        "This " + kind + " writes " + name + " outside a @FencedWrite method.",
                        advice)
                .keyed("unmarked", kind);
    }

    /** A mapper or repository method has no body to move, so the advice is to annotate it. */
    private static Advice annotate(InterfaceMethod method, String annotation, Notation notation) {
        String parameter = switch (notation) {
            case SQL, ENTITIES, SQL_MAP -> "";
            case MAPPER, DYNAMIC_MAPPER -> "@Param(\"epoch\") ";
        };
        Advice annotate = Advice.of("Annotate " + method.name() + " with @" + annotation);
        return method.takesEpoch()
                ? annotate.append(".")
                : annotate.append(", and add the parameter " + parameter)
                        .appendCode(Language::epochParameter)
                        .append(".")
                        .as(FixKind.TAKE_EPOCH);
    }

    public static Diagnostic tableNotPermitted(String kind, FencedTable table, SqlOrigin.Code origin) {
        String name = origin.wording(table.name()).table(table.name());
        return Diagnostic.of(
                        Rule.UnfencedWrite,
                        "This " + kind + " writes " + name + ", which the method's @FencedWrite does not name.",
                        "Add \"" + name + "\" to the @FencedWrite of "
                                + origin.java()
                                        .method()
                                        .map(InterfaceMethod::name)
                                        .orElse("the method") + ".")
                .keyed("not named", kind);
    }

    public static Diagnostic outsideRepository(String kind, FencedTable table, String repository, Wording wording) {
        return Diagnostic.of(
                        Rule.UnfencedWrite,
                        "This " + kind + " writes " + wording.table(table.name()) + " outside its declared repository, "
                                + repository + ".",
                        "Call a @FencedWrite method of " + repository + " instead.")
                .keyed("repository", kind);
    }

    public static Diagnostic neverFenced(String kind, FencedTable table, Wording wording) {
        Advice instead = switch (kind) {
            case "TRUNCATE", "DROP PARTITION", "DISCARD TABLESPACE" ->
                withPredicate("DELETE FROM " + table.name() + " WHERE ", table, wording);
            case "REPLACE", "INSERT OR REPLACE", "MERGE … KEY" ->
                Advice.of("Use an upsert whose update compares " + wording.column(table.epochColumn())
                        + " with the incoming epoch"
                        + (table.comparison() == FencedTable.Comparison.STRICT
                                        && table.sequenceColumn().isEmpty()
                                ? ". If a key may repeat, compare with <= and declare comparison = EpochComparison.REENTRANT"
                                : ""));
            case "WHERE CURRENT OF" -> withPredicate("Select the row by its key, and add: AND ", table, wording);
            default ->
                Advice.of("Load into a staging table, then INSERT … SELECT from it with the claim's epoch in "
                        + wording.column(table.epochColumn())
                        + (kind.startsWith("LOAD")
                                ? ". LOCAL and IGNORE need INSERT IGNORE, and REPLACE needs an upsert"
                                : ""));
        };
        return Diagnostic.of(
                        Rule.UnfencedWrite,
                        kind + " cannot have an epoch predicate, so a stale worker can overwrite "
                                + wording.table(table.name()) + ".",
                        instead.withFullStop(true))
                .keyed("never fenced", kind);
    }

    /** Reports an unfenced write in the body of a trigger. */
    public static Diagnostic trigger(String kind, FencedTable table, Optional<TableName> firesOn, Reason reason) {
        return Diagnostic.of(
                        Rule.IndirectWrite,
                        "A trigger or rule" + firesOn.map(name -> " on " + name).orElse("") + " writes " + table.name()
                                + ", and its " + kind + " is not fenced because " + reason.text() + ".",
                        keepIndirectWrite(table.name().toString()))
                .keyed("trigger", kind, firesOn, reason.key());
    }

    /**
     * Reports a mapper UPDATE that sets only the epoch column. Its usual purpose is to mark the row with the claim's
     * epoch, not to reset epochs.
     */
    public static Diagnostic resetInMapper(FencedTable table, SqlOrigin origin) {
        return Diagnostic.of(
                        Rule.EpochReset,
                        "This UPDATE sets only " + table.name() + "." + table.epochColumn() + " and is not fenced.",
                        "To stamp the row, store " + origin.placeholder() + " and require "
                                + predicate(table, origin.placeholder(), origin.wording(table.name())) + " outside any "
                                + dynamicElement(origin.notation())
                                + ". To reset epochs, set the claim counter too.")
                .keyed("only epoch");
    }

    public static Diagnostic reset(DeclaredTable table) {
        String column = table.epochColumn();
        String other = table instanceof DeclaredTable.Claims ? "the epochs of the fenced rows" : "the claim counter";
        return Diagnostic.of(
                        Rule.EpochReset,
                        table.name() + "." + column + " is reset without " + other
                                + ", which can reject valid writes or admit stale ones.",
                        "Set both in one transaction, and lower neither. To backfill missing epochs, add WHERE "
                                + column + " IS NULL.")
                .keyed("reset");
    }

    public static Diagnostic missingPredicate(String kind, FencedTable table, Reason reason, Wording wording) {
        return Diagnostic.of(
                        Rule.MissingEpochPredicate,
                        "This " + kind + preposition(kind) + wording.table(table.name()) + " is not fenced because "
                                + reason.text() + ".",
                        withPredicate("Add to its condition: ", table, wording).keyed("add predicate"))
                .keyed(kind, reason.key());
    }

    /**
     * The strict comparison refuses the second write of a claim, which a condition with an equal epoch may be meant
     * for.
     */
    public static Diagnostic orSecondWrite(Diagnostic strict, FencedTable table) {
        if (table.sequenceColumn().isPresent()) {
            return strict;
        }
        return strict.withAlternative(
                Fix.Caller.REPEATING_JOB,
                Advice.of(
                        "If a job writes a row twice, keep the SQL. Declare comparison = EpochComparison.REENTRANT, or the column that numbers its writes as sequenceColumn."));
    }

    /** Returns the advice for a write through a view that hides the epoch column. */
    public static Advice throughView(FencedTable table, TableName view) {
        return Advice.of("Write to " + table.name() + " directly, because " + view + " does not expose "
                        + table.epochColumn() + ".")
                .keyed("view", view);
    }

    public static Diagnostic notFromClaim(String kind, FencedTable table, Reason reason, SqlOrigin origin) {
        Wording wording = origin.wording(table.name());
        return Diagnostic.of(
                        Rule.EpochNotFromClaim,
                        "The epoch in this " + kind + preposition(kind) + wording.table(table.name())
                                + " does not come from the claim: " + reason.text() + ".",
                        Advice.of("Bind the claim's token")
                                .append(
                                        origin instanceof SqlOrigin.Code
                                                ? Advice.of(" (")
                                                        .append(EPOCH_PARAMETER)
                                                        .append(")")
                                                : Advice.of(""))
                                .append(withPredicate(": ", table, wording))
                                .keyed("bind and compare"))
                .ofKind(origin instanceof SqlOrigin.Code ? FaultKind.OTHER_EPOCH : FaultKind.OTHER)
                .keyed(kind, reason.key());
    }

    public static Diagnostic boundToOther(String kind, TableName table, Provenance.Other value, Wording wording) {
        // No Java expression starts with a colon: this is a parameter that nothing is bound to.
        if (value.code().startsWith(":")) {
            return Diagnostic.of(
                            Rule.EpochNotFromClaim,
                            "The epoch in this " + kind + preposition(kind) + wording.table(table) + " is "
                                    + value.what() + ", which MyBatis does not bind.",
                            Advice.of("Write it as #{" + value.code().substring(1) + "}, or in iBATIS as #"
                                            + value.code().substring(1) + "#.")
                                    .keyed("respell", value))
                    .keyed("bound", kind, value);
        }
        return Diagnostic.of(
                        Rule.EpochNotFromClaim,
                        "The epoch in this " + kind + preposition(kind) + wording.table(table) + " is bound to "
                                + value.what() + ", which is not the claim's token.",
                        Advice.of("Bind the claim's token: ")
                                .append(EPOCH_PARAMETER)
                                .append(".")
                                .keyed("bind"))
                .ofKind(FaultKind.OTHER_EPOCH)
                .keyed("bound", kind, value);
    }

    public static Diagnostic notAdvanced(String kind, FencedTable table, Reason reason, Wording wording) {
        return Diagnostic.of(
                        Rule.EpochNotAdvanced,
                        "This " + kind + preposition(kind) + wording.table(table.name())
                                + " does not store the claim's epoch: " + reason.text() + ".",
                        kind.equals("UPDATE")
                                ? Advice.of("Add to its SET list: " + wording.column(table.epochColumn()) + " = ")
                                        .appendEpoch()
                                        .keyed("store")
                                : Advice.of("Add " + wording.column(table.epochColumn()) + " to its columns and ")
                                        .appendEpoch()
                                        .append(" to its values")
                                        .keyed("insert"))
                .keyed(kind, reason.key());
    }

    /** PostgreSQL truncates no referenced table without CASCADE, even if the tables that refer to it are empty. */
    public static Diagnostic truncateCascade(TableName truncated, FencedTable table) {
        Advice advice = Advice.of(
                (table.hasEpochColumn() ? "Declare " + otherFence(table.name().toString()) + ". " : "")
                        + "Use DELETE in a fenced transaction instead: first from " + table.name()
                        + " and any other table that refers to it or to " + truncated + ", and then from " + truncated);
        return Diagnostic.of(
                        Rule.IndirectWrite,
                        "TRUNCATE " + truncated + " CASCADE also empties " + table.name() + " without a fence.",
                        advice.withFullStop(true))
                .keyed("cascade", truncated);
    }

    /**
     * Returns the advice for a write in a script or migration, whose caller has no claim.
     *
     * @param copiesEpochs whether the write would be correct if it took each row's epoch from its source
     */
    public static Advice withoutClaim(SqlOrigin origin, TableName table, boolean copiesEpochs) {
        String reason = copiesEpochs
                ? "If the source rows have epochs, copy those too. Otherwise stop"
                : "A " + (origin instanceof SqlOrigin.Migration ? "migration" : "script")
                        + " has no fencing token. Stop";
        return allowing(reason + " the workers that write " + table + " while it runs", origin, table);
    }

    /** Returns the advice for a stored routine in an application without a claim table, which it could check. */
    public static Advice ofRoutine(SqlOrigin origin, TableName table) {
        return allowing("Let no job call this routine without its lease", origin, table);
    }

    private static Advice allowing(String precaution, SqlOrigin origin, TableName table) {
        return Advice.of(precaution + ", and add this comment "
                        + AllowanceSyntax.withPosition(origin.commentStyle(), table))
                .appendLine(Advice.of(
                        origin instanceof SqlOrigin.Migration
                                ? "If the migration is already applied, leave it unchanged and add the finding to the baseline."
                                : SwitchedOff.EVERY_CALLER))
                .as(FixKind.ALLOW_WRITE);
    }

    /**
     * Adapts advice to a stored routine that has no epoch parameter yet, and suggests {@code parameter} as its name.
     */
    public static Advice inRoutine(Advice advice, String parameter) {
        return advice.mentionsEpoch()
                ? advice.withEpoch(parameter)
                        .append(", where " + parameter + " is a routine parameter that receives the claim's epoch")
                        .withFullStop(false)
                : advice;
    }

    /** Returns the sentence to add to a finding that affects only some variants of a dynamic statement. */
    public static String onlySomeVariants(Notation notation) {
        return "Only some variants are affected, depending on " + (notation == Notation.SQL_MAP ? "a " : "an ")
                + dynamicElement(notation) + ".";
    }

    /**
     * Returns what messages call the conditional XML elements of a mapper. iBATIS 2 has too many to list, so it gets a
     * general term.
     */
    public static String dynamicElement(Notation notation) {
        return notation == Notation.SQL_MAP ? "dynamic element" : "<if> or <choose>";
    }

    private static String preposition(String kind) {
        return switch (kind) {
            case "INSERT", "UPSERT", "MERGE" -> " into ";
            case "DELETE" -> " from ";
            default -> " of ";
        };
    }

    /** Returns the condition that fences a write, with {@code epoch} as the parameter. */
    public static String predicate(FencedTable table, String epoch, Wording wording) {
        return comparison(table, wording) + epoch;
    }

    private static Advice withPredicate(String text, FencedTable table, Wording wording) {
        return Advice.of(text + comparison(table, wording)).appendEpoch();
    }

    private static String comparison(FencedTable table, Wording wording) {
        String operator = switch (table.comparison()) {
            case STRICT -> " < ";
            case REENTRANT -> " <= ";
        };
        return wording.column(table.epochColumn()) + wording.escaped(operator);
    }
}

package dev.fencing.sqlrules.message;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.writes.Assignment;
import dev.fencing.sql.writes.Condition;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the form and the likely purpose of a write to a claim table, so that a finding can give fitting advice. */
public final class ClaimWrites {

    // These patterns guess a statement's purpose from its names and values. They affect only the wording of a finding,
    // never whether it is reported.
    private static final Pattern CANCELS = Pattern.compile("(?i)cancel|abort|revok|kill|pause|suspend|terminat");
    private static final Pattern OWNER =
            Pattern.compile("(?i)worker|owner|holder|keeper|^who$|_by$|token|ticket|uuid|nonce|receipt|rand|newid");
    private static final Pattern ATTEMPTS = Pattern.compile("(?i)attempt|tries|retry");

    private ClaimWrites() {}

    /**
     * Whether an UPDATE or DELETE has no condition. Adding only an epoch comparison would not fix it, because other
     * workers' jobs can have the same epoch.
     */
    public static boolean hasNoCondition(Write write) {
        return write instanceof Write.UpdateOrDelete && Condition.partsOf(write).isEmpty();
    }

    /** Whether the write is a TRUNCATE or REPLACE, which discards rows together with their epochs. */
    public static boolean discardsRows(Write write) {
        return write instanceof Write.NeverFenced never
                && (never.kind().contains("TRUNCATE") || never.kind().contains("REPLACE"));
    }

    /**
     * Whether the statement appears to cancel a job or to release expired leases. The caller of such a statement holds
     * no claim, and so has no epoch.
     */
    public static boolean isByNonHolder(ClaimTable table, Write write) {
        List<Tokens> condition = Condition.partsOf(write);
        return !mentionsOwner(condition)
                && (cancels(write) || condition.stream().anyMatch(part -> testsExpiry(table, part)));
    }

    /** Whether an update extends the lease, and keeps the status, of the jobs that have a worker's name. */
    public static boolean renewsByOwner(ClaimTable table, Write write) {
        return mentionsOwner(Condition.partsOf(write))
                && assignedValues(write, table.leaseColumn()).anyMatch(value -> !value.hasAny("NULL"))
                && assignedValues(write, table.statusColumn()).findAny().isEmpty();
    }

    /** Whether its condition leaves out a column of the declared key. */
    public static boolean omitsKey(ClaimTable table, Write write) {
        return table.declaredKey().stream().anyMatch(column -> !mentions(write, column));
    }

    /** Whether it selects jobs by their state alone, as a reaper does. No parameter says which job it means. */
    public static boolean sweeps(ClaimTable table, Write write) {
        return (hasLimit(write) || mentions(write, table.statusColumn()))
                && hasNoSignOfHolder(table, write)
                && table.keyColumns().stream().noneMatch(column -> mentions(write, column))
                && Condition.conjunctsOf(write)
                        .allMatch(test ->
                                !test.has(TokenKind.PARAMETER) || isRange(test) || test.mentions(table.statusColumn()));
    }

    public static boolean hasNoSignOfHolder(ClaimTable table, Write write) {
        return !mentions(write, table.epochColumn()) && !mentionsOwner(Condition.partsOf(write));
    }

    /** Whether its whole condition requires a column to equal a parameter. */
    public static boolean requiresValue(Write write, String column) {
        return Condition.conjunctsOf(write)
                .anyMatch(test -> BooleanExpression.of(test, true) instanceof BooleanExpression.Comparison comparison
                        && comparison.operator() == BooleanExpression.Operator.EQUAL
                        && test.mentions(column)
                        && test.has(TokenKind.PARAMETER));
    }

    /**
     * Returns the columns of the claim that it overwrites although it compares the epoch, as a save of the whole row
     * does.
     */
    public static List<String> writtenBack(ClaimTable table, Write write) {
        if (!requiresValue(write, table.epochColumn()) || increments(table, write)) {
            return List.of();
        }
        return Stream.concat(Stream.of(table.epochColumn()), table.holderColumn().stream())
                .filter(column -> assignedValues(write, column)
                        .anyMatch(value -> value.size() == 1 && !value.get(0).isName() && !value.is(0, "NULL")))
                .toList();
    }

    /**
     * Whether its jobs come from rows that it joins, as from {@code unnest(?)}, and no parameter of its condition names
     * one.
     */
    public static boolean joinsBoundKeys(ClaimTable table, Write write) {
        return (write instanceof Write.Merge merge
                        && merge.branches().stream().noneMatch(Write.Branch.Inserts.class::isInstance))
                || (write instanceof Write.UpdateOrDelete change
                        && !change.others().isEmpty()
                        && write.at().has(TokenKind.PARAMETER)
                        && !isByNonHolder(table, write)
                        && change.condition().parts().stream().noneMatch(part -> part.has(TokenKind.PARAMETER)));
    }

    /** Whether its condition has a limit, as on the time since a job has started. */
    public static boolean hasLimit(Write write) {
        return Condition.partsOf(write).stream().anyMatch(ClaimWrites::isRange);
    }

    /** Whether each such limit is a test of the lease alone. */
    public static boolean limitsOnlyLease(ClaimTable table, Write write) {
        return Condition.conjunctsOf(write)
                .filter(ClaimWrites::isRange)
                .allMatch(test -> test.mentions(table.leaseColumn()) && !test.hasAny("OR"));
    }

    /** Whether it compares the epoch, but beside an OR. One more comparison would leave the key optional. */
    public static boolean comparesBesideOr(ClaimTable table, Write write) {
        return new MisplacedOr(table.epochColumn()).isIn(write)
                || Condition.partsOf(write).stream()
                        .anyMatch(part -> part.mentions(table.epochColumn())
                                && BooleanExpression.of(part, false) instanceof BooleanExpression.Or);
    }

    /** Whether it takes its job in any state, which no claim does. */
    public static boolean ignoresState(ClaimTable table, Write write) {
        return write instanceof Write.Update
                && Stream.of(table.statusColumn(), table.leaseColumn(), table.epochColumn())
                        .noneMatch(column -> mentions(write, column));
    }

    private static boolean isRange(Tokens test) {
        return test.hasAny("<", "<=", ">", ">=");
    }

    private static boolean mentions(Write write, String column) {
        return Condition.partsOf(write).stream().anyMatch(part -> part.mentions(column));
    }

    /** Whether the statement may be meant to take a job from a worker that has stopped. */
    public static boolean mayRelease(ClaimTable table, Write write) {
        return Condition.partsOf(write).stream().anyMatch(part -> testsExpiry(table, part))
                || (!cancels(write)
                        && assignedValues(write, table.statusColumn()).findAny().isPresent());
    }

    public static boolean cancels(Write write) {
        return write instanceof Write.Update update
                && update.assignments().stream()
                        .anyMatch(each -> CANCELS.matcher(
                                        each.column() + " " + each.value().asWritten())
                                .find());
    }

    /** Whether a condition has the lease column directly before {@code <}, as in {@code lease_until < now()}. */
    private static boolean testsExpiry(ClaimTable table, Tokens condition) {
        return IntStream.range(1, condition.size())
                .anyMatch(i -> isWord(condition.get(i - 1), table.leaseColumn())
                        && condition.get(i).kind() == TokenKind.SYMBOL
                        && condition.get(i).value().startsWith("<"));
    }

    /** Whether an UPDATE adds a positive number to the epoch, as in {@code SET lease_epoch = j.lease_epoch + 1}. */
    public static boolean increments(ClaimTable table, Write write) {
        return assignedValues(write, table.epochColumn()).anyMatch(value -> {
            int name = value.is(1, ".") ? 2 : 0;
            return value.size() == name + 3
                    && isWord(value.get(name), table.epochColumn())
                    && value.is(name + 1, "+")
                    && value.part(name + 2, name + 3).asWritten().matches("[1-9]\\d*");
        });
    }

    /** Whether the condition has a subquery without {@code FOR UPDATE} or SQL Server's {@code UPDLOCK} hint. */
    static boolean hasUnlockedQuery(Write write) {
        return Condition.partsOf(write).stream()
                .anyMatch(part -> part.hasAny("SELECT") && !part.hasAny("UPDATE", "UPDLOCK"));
    }

    /**
     * Whether an UPDATE sets the status to something other than a string literal, such as a parameter. The statement
     * may then be meant to finish a job rather than to claim it.
     */
    static boolean mayEndClaim(ClaimTable table, Write write) {
        return assignedValues(write, table.statusColumn()).anyMatch(value -> !value.has(TokenKind.STRING));
    }

    /** Whether an UPDATE sets the epoch back to 0, as in {@code SET attempts = 0}. */
    public static boolean resetsEpoch(ClaimTable table, Write write) {
        return assignedValues(write, table.epochColumn())
                .anyMatch(value -> value.asWritten().equals("0"));
    }

    /** Whether it deletes its job or changes the status, and its condition does not mention the status. */
    public static boolean endsInAnyStatus(ClaimTable table, Write write) {
        return table.hasStatus()
                && (write instanceof Write.Delete
                        || assignedValues(write, table.statusColumn()).findAny().isPresent())
                && !mentions(write, table.statusColumn());
    }

    public static boolean bindsStatus(ClaimTable table, Write write) {
        return assignedValues(write, table.statusColumn()).anyMatch(value -> value.has(TokenKind.PARAMETER));
    }

    public static boolean clearsLease(ClaimTable table, Write write) {
        return assignedValues(write, table.leaseColumn()).anyMatch(value -> value.is(0, "NULL"));
    }

    static boolean setsNumericStatus(ClaimTable table, Write write) {
        return assignedValues(write, table.statusColumn())
                .anyMatch(value -> value.asWritten().matches("-?\\d+"));
    }

    /**
     * Whether the clauses seem to identify the claim's holder by name or by a random value, as {@code locked_by} does.
     */
    static boolean mentionsOwner(List<Tokens> clauses) {
        return clauses.stream()
                .anyMatch(clause -> IntStream.range(0, clause.size())
                        .anyMatch(i -> clause.get(i).isName()
                                && OWNER.matcher(clause.get(i).value()).find()
                                && (clause.is(i + 1, "=") || clause.is(i - 1, "="))));
    }

    static boolean mentionsAttempts(List<Tokens> clauses) {
        return clauses.stream()
                .flatMap(clause -> clause.list().stream())
                .anyMatch(token -> ATTEMPTS.matcher(token.value()).find());
    }

    private static Stream<Tokens> assignedValues(Write write, String column) {
        return write instanceof Write.Update update
                ? update.assignments().stream()
                        .filter(each -> each.column().equals(column))
                        .map(Assignment::value)
                : Stream.empty();
    }

    private static boolean isWord(Token token, String name) {
        return token.kind() == TokenKind.WORD && token.value().equalsIgnoreCase(name);
    }
}

package dev.fencing.sqlrules.context;

import dev.fencing.finding.Rule;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.Protocol;
import dev.fencing.sql.proof.claim.SeenEpochs;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;

/**
 * Collects the statements of each claim table, so that they can be judged together. A first pass over a program adds
 * them, and assumes that they fit. Only if {@link #settle} finds that they do not, a second pass reports why.
 */
public final class ProtocolCollector {

    private static final Set<Rule> OF_UNREAD_SQL =
            Set.of(Rule.UnverifiableSql, Rule.UnverifiableWrite, Rule.UnparsableSql, Rule.UnreadInput);

    /**
     * A statement at one place. The line is 0 if it is unknown.
     *
     * @param literals the literals in it, and the constants that are bound to it
     */
    public record Statement(String path, int line, StatementDigest sql, List<String> literals) {}

    private final Declarations declarations;
    private final boolean isOfOneModule;
    private final Map<String, Map<Statement, List<Move>>> statements = new HashMap<>();
    private final Map<Move, Statement> places = new HashMap<>();
    private final Map<String, Protocol> settled = new HashMap<>();
    private final Map<String, Set<String>> polled = new HashMap<>();
    private final Map<String, DeletedKeys> keys = new HashMap<>();

    /** Scripts add to this in parallel if their own module has no claim table. */
    private final Map<String, String> unread = new ConcurrentHashMap<>();

    private final AtomicInteger contributions = new AtomicInteger();
    private ToIntBiFunction<String, Integer> lines = (path, offset) -> 0;
    private boolean isSettled;
    private Optional<Consumer<SeenUpdate>> watcher = Optional.empty();

    /** @param isOfOneModule whether mapper files and other modules are out of view, as they are under javac */
    public ProtocolCollector(Declarations declarations, boolean isOfOneModule) {
        this.declarations = declarations;
        this.isOfOneModule = isOfOneModule;
    }

    /** Sets how the line of an offset in a file is found, for the statements that follow. */
    public void locateBy(ToIntBiFunction<String, Integer> lineOfOffset) {
        lines = lineOfOffset;
    }

    public int line(String path, int offset) {
        return lines.applyAsInt(path, offset);
    }

    /** Adds a statement. If it is checked again, the later result counts, because more was known for it. */
    public void add(TableName table, Statement statement, List<Move> moves) {
        contributions.incrementAndGet();
        moves.forEach(move -> places.put(move, statement));
        if (!isSettled) {
            statements
                    .computeIfAbsent(table.toString(), name -> new LinkedHashMap<>())
                    .put(statement, moves);
        }
    }

    /** Notes the literals that a query of the table's epoch asks for. */
    public void addPoll(TableName table, List<String> literals) {
        contributions.incrementAndGet();
        polled.computeIfAbsent(table.toString(), name -> new HashSet<>()).addAll(literals);
    }

    /** Returns what is known about the deleted rows of a table. */
    public DeletedKeys keysOf(TableName table) {
        contributions.incrementAndGet();
        return keys.computeIfAbsent(table.toString(), name -> new DeletedKeys());
    }

    /** Notes that a file may have a statement that was not read: on one table, or else on any. */
    public void addUnread(Optional<String> table, String path) {
        contributions.incrementAndGet();
        if (!isSettled) {
            unread.putIfAbsent(table.orElse(""), path);
        }
    }

    /** Notes the SQL that a finding is about, if its rule says that it could not be read. */
    public void addIfUnread(Rule rule, Optional<String> table, String path) {
        if (OF_UNREAD_SQL.contains(rule)) {
            addUnread(table, path);
        }
    }

    /** Returns a number that grows whenever something is noted, so that a caller can tell which files have a part. */
    public int contributions() {
        return contributions.get();
    }

    /** Ends the first pass, and returns whether a second one would give another result. */
    public boolean settle() {
        isSettled = true;
        boolean hasCheckedWrites = declarations.fenced().stream().anyMatch(table -> !table.hasEpochColumn());
        boolean differs = keys.values().stream().anyMatch(DeletedKeys::hasOutdatedAnswer);
        for (Map.Entry<String, Map<Statement, List<Move>>> table : statements.entrySet()) {
            List<Move> moves =
                    table.getValue().values().stream().flatMap(List::stream).toList();
            List<String> literals = moves.stream()
                    .filter(move -> move.role() == Move.Role.CLAIM)
                    .flatMap(claim -> statementOf(claim).literals().stream())
                    .toList();
            Protocol protocol = new Protocol(
                    moves,
                    literals,
                    hasCheckedWrites,
                    new SeenEpochs(
                            moves,
                            table.getValue().keySet().stream()
                                    .flatMap(each -> each.literals().stream())
                                    .toList(),
                            polled.getOrDefault(table.getKey(), Set.of())));
            settled.put(table.getKey(), protocol);
            boolean isWhole = protocol.hasWorker() && unreadFile(table.getKey()).isEmpty();
            differs |= moves.stream()
                    .anyMatch(move -> (move.role().needsWholeProtocol() && !isWhole)
                            || protocol.faultOf(move).isPresent()
                            || protocol.mistakes().undeclaredBefore(move).isPresent()
                            || protocol.mistakes()
                                    .misspeltBy(move, each -> statementOf(each).literals())
                                    .isPresent());
        }
        return differs;
    }

    /** Returns the protocol of a table; empty during the first pass. */
    public Optional<Protocol> of(TableName table) {
        return isSettled
                ? Optional.of(settled.computeIfAbsent(
                        table.toString(),
                        name -> new Protocol(
                                List.of(), List.of(), false, new SeenEpochs(List.of(), List.of(), List.of()))))
                : Optional.empty();
    }

    Map<Statement, List<Move>> statementsOf(TableName table) {
        return statements.getOrDefault(table.toString(), Map.of());
    }

    public Statement statementOf(Move move) {
        return Objects.requireNonNull(places.get(move));
    }

    /** Whether the code of a move is rejected by itself, at least on one of its paths. */
    public boolean isRejected(Move move) {
        Statement at = statementOf(move);
        return move.role() == Move.Role.UNFENCED
                || places.entrySet().stream()
                        .anyMatch(each -> each.getKey().role() == Move.Role.UNFENCED
                                && at.line() > 0
                                && each.getValue().line() == at.line()
                                && each.getValue().path().equals(at.path()));
    }

    /** Returns a file that may have a statement on the table which was not read. */
    public Optional<String> unreadFile(String table) {
        return Optional.ofNullable(unread.getOrDefault(table, unread.get("")));
    }

    public boolean isOfOneModule() {
        return isOfOneModule;
    }

    /** Passes the updates of other tables to the survey, which looks for claim tables that are not declared. */
    public void watch(Consumer<SeenUpdate> survey) {
        watcher = Optional.of(survey);
    }

    public Optional<Consumer<SeenUpdate>> watcher() {
        return watcher;
    }
}

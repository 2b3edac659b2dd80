package dev.fencing.sqlrules.check;

import dev.fencing.finding.FaultKind;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.proof.claim.ClaimSetting;
import dev.fencing.sql.proof.claim.Move;
import dev.fencing.sql.proof.claim.Protocol;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.syntax.clauses.BooleanExpression;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sqlrules.context.ProtocolCollector;
import dev.fencing.sqlrules.fix.FixAdvisor;
import dev.fencing.sqlrules.message.ClaimMessages;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.ProtocolMessages;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes one statement a step of its claim table's protocol, and reports if it does not fit the others.
 *
 * @param table the table as it is declared
 */
record ProtocolRules(ProtocolCollector protocols, ClaimTable table, Wording wording) {

    /** Adds the moves of a statement, or of a query in it. */
    void add(ParsedScript script, Tokens at, ClaimSetting setting, List<Move> moves) {
        if (moves.isEmpty()) {
            return;
        }
        List<String> literals = literals(at, setting);
        StatementDigest sql = script.sql().storedDigest(at);
        int line = protocols.line(script.path(), ParsedScript.start(at));
        protocols.add(name(), new ProtocolCollector.Statement(script.path(), line, sql, literals), moves);
    }

    /** Notes the statuses that a query asks for, if it reads the epochs of the table. */
    void addPoll(Select query, ClaimSetting setting) {
        boolean readsTable = query.from().sources().stream()
                .flatMap(each -> each.table().stream())
                .anyMatch(each -> each.name().equals(table.name().name()));
        Tokens where = query.where();
        // A holder's query compares the epoch, and a negation names the statuses that do not wait.
        if (readsTable
                && !where.isEmpty()
                && !where.hasAny("<>", "!=", "NOT")
                && where.names().noneMatch(table.epochColumn()::equals)) {
            // Tracing a bound value is expensive, so only those beside the status are asked for.
            protocols.addPoll(
                    name(),
                    BooleanExpression.conjuncts(where).stream()
                            .filter(part -> part.names().anyMatch(table.statusColumn()::equals))
                            .flatMap(part -> literals(part, setting).stream())
                            .toList());
        }
    }

    static List<String> literals(Tokens at, ClaimSetting setting) {
        return at.list().stream()
                .flatMap(token -> token.kind() == TokenKind.PARAMETER
                        ? setting.bound().apply(token).stream()
                                .flatMap(value -> Stream.concat(value.constant().stream(), value.choices().stream()))
                                .map(BoundValue.Constant::value)
                        : Stream.of(token.value())
                                .filter(any -> token.kind() == TokenKind.STRING || token.kind() == TokenKind.NUMBER))
                .toList();
    }

    /** Reports the first fault of moves that are correct by themselves. A query has no {@code advisor}. */
    Optional<Diagnostic> check(List<Move> moves, Optional<FixAdvisor> advisor) {
        return protocols
                .of(name())
                .flatMap(protocol -> moves.stream()
                        .filter(move -> !move.role().needsWholeProtocol())
                        .flatMap(move -> protocol.faultOf(move).stream().map(fault -> {
                            Diagnostic found = messages().of(move, fault, statusTest(protocol, List.of()));
                            // The whole condition of a claim must go on admitting the jobs that wait.
                            List<String> waiting = move.role() == Move.Role.CLAIM
                                    ? protocols.statementOf(move).literals().stream()
                                            .filter(protocol::claimsFrom)
                                            .toList()
                                    : List.of();
                            Diagnostic fixed = advisor.filter(
                                            any -> move.role() != Move.Role.CLAIM || !waiting.isEmpty())
                                    .map(each -> each.withCondition(found, statusTest(protocol, waiting)))
                                    .orElse(found);
                            boolean lacksStatus = fixed.rule() == Rule.UnfencedAcknowledgement && table.hasStatus();
                            return lacksStatus ? fixed.fixedBy(FixKind.TEST_STATUS) : fixed;
                        }))
                        .findFirst());
    }

    /**
     * Returns {@code alone}, the verdict on a move that overrules a holder, unless all statements are seen to notice
     * it.
     */
    Optional<Diagnostic> checkOverruling(List<Move> moves, Diagnostic alone) {
        List<Move> overruling =
                moves.stream().filter(move -> move.role().needsWholeProtocol()).toList();
        return protocols
                .of(name())
                .filter(any -> !overruling.isEmpty())
                .flatMap(protocol -> overruling.stream()
                        .flatMap(move -> protocol.faultOf(move).stream())
                        .findFirst()
                        .map(fault -> messages().unnoticed(alone, fault))
                        .or(() -> protocols
                                .unreadFile(name().toString())
                                .map(path -> ProtocolMessages.besideUnread(alone, path)))
                        .or(() -> protocol.hasWorker() ? Optional.empty() : Optional.of(withoutWorker(alone))));
    }

    private Diagnostic withoutWorker(Diagnostic alone) {
        return protocols.isOfOneModule()
                ? messages().outOfView(alone)
                : alone.fixedBy(FixKind.MEND_WORKER).ofKind(FaultKind.OTHER_STATEMENT);
    }

    /**
     * Reports a statement that a worker may run without its epoch, on a job that is held under an undeclared status.
     */
    Optional<Diagnostic> checkHeldStatuses(List<Move> moves) {
        return protocols.of(name()).stream()
                .flatMap(
                        protocol -> moves.stream().flatMap(move -> protocol.mistakes().undeclaredBefore(move).stream()))
                .findFirst()
                .map(messages()::undeclaredStatus);
    }

    /**
     * Reports a status that is excluded in another letter case than it is stored in, unless the database usually
     * ignores that.
     */
    Optional<Diagnostic> checkSpelling(List<Move> moves, Dialect dialect) {
        if (Set.of("mysql", "sqlserver").contains(dialect.id())) {
            return Optional.empty();
        }
        return protocols.of(name()).stream()
                .flatMap(protocol -> moves.stream()
                        .flatMap(move -> protocol
                                .mistakes()
                                .misspeltBy(
                                        move,
                                        each -> protocols.statementOf(each).literals())
                                .map(storing -> messages().misspelt(move, storing))
                                .stream()))
                .findFirst();
    }

    boolean undoesCancel(List<Move> moves) {
        return protocols
                .of(name())
                .filter(protocol -> moves.stream().anyMatch(protocol::undoesCancel))
                .isPresent();
    }

    /** Returns the test that a statement without the epoch needs as well, if the epoch alone would not do. */
    Optional<String> missingTest(List<Move> moves) {
        return protocols
                .of(name())
                .flatMap(protocol -> moves.stream()
                        .filter(move ->
                                protocol.faultOf(move.by(Move.Role.HOLDER)).isPresent())
                        .map(move -> statusTest(protocol, List.of()))
                        .findFirst());
    }

    /** Returns the test that a job is held. */
    String heldTest() {
        return protocols
                .of(name())
                .map(protocol -> statusTest(protocol, List.of()))
                .orElseGet(() -> ClaimMessages.statusIn(table, table.claimedStatuses(), wording));
    }

    private String statusTest(Protocol protocol, List<String> waiting) {
        Stream<String> held = table.claimedStatuses().stream().map(protocol::spelling);
        return ClaimMessages.statusIn(
                table, Stream.concat(waiting.stream(), held).distinct().toList(), wording);
    }

    /** A query on an entity belongs to the protocol of the entity's table. */
    private TableName name() {
        return wording.mappedTable().orElse(table.name());
    }

    private ProtocolMessages messages() {
        return new ProtocolMessages(protocols, table, wording);
    }
}

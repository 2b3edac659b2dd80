package dev.fencing.java.checks.jobs;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.jobs.entities.ObjectChange;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.entities.SavingCalls;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.MethodWrites;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a member itself writes, whichever entity is asked for. Services call each other, so the same members are below
 * the jobs and writers of most entities, and each is read only once.
 */
final class WritingCode {

    /**
     * The writes of one member.
     *
     * @param saves the calls that save or delete an entity
     * @param writesUnknown whether it has a statement that cannot be read
     * @param detaches whether it clears the persistence context
     */
    record Writes(
            Member member,
            List<ObjectChange> changes,
            List<Expression.Call> saves,
            List<MethodWrites.Found> statements,
            boolean writesUnknown,
            boolean detaches) {}

    private final OrmAnalysis orm;
    private final MethodWrites writes;
    private final Map<Member, Writes> byMember = new HashMap<>();
    private @Nullable Map<String, List<Member>> writersByTable;

    WritingCode(OrmAnalysis orm, MethodWrites writes) {
        this.orm = orm;
        this.writes = writes;
    }

    /** Returns the writes of some members and of all that they reach. */
    List<Writes> below(List<Member> members) {
        return Links.of(orm.graph()).below(members).stream().map(this::of).toList();
    }

    /** Returns the members whose {@code @NonJobWriter} lists a table. */
    List<Member> nonJobWriters(TableName table) {
        if (writersByTable == null) {
            Map<String, List<Member>> found = new HashMap<>();
            for (Member member : orm.graph().inFilesWith("NonJobWriter").toList()) {
                for (TableName listed : new MemberRoles(orm.graph().module())
                        .nonJobTables(member)
                        .keySet()) {
                    found.computeIfAbsent(listed.name(), key -> new ArrayList<>())
                            .add(member);
                }
            }
            writersByTable = found;
        }
        return writersByTable.getOrDefault(table.name(), List.of());
    }

    private Writes of(Member member) {
        return byMember.computeIfAbsent(
                member,
                key -> Budget.separately(() -> read(orm.graph().body(member)))
                        .orElseGet(() -> new Writes(member, List.of(), List.of(), List.of(), true, true)));
    }

    private Writes read(TypedBody body) {
        Member member = body.member();
        List<ObjectChange> changes = orm.changes().in(member).stream()
                .filter(site -> site.origin().source() != ObjectChange.Source.SAVED
                        && !orm.changes().isLeftToCallers(member, site))
                .map(site -> site.origin().change())
                .toList();
        List<Expression.Call> saves = new ArrayList<>();
        List<MethodWrites.Found> statements = new ArrayList<>();
        boolean writesUnknown = false;
        for (Expression.Call call : body.syntax().calls()) {
            if (SavingCalls.saves(body, call)) {
                saves.add(call);
            } else if (isStatement(body, call)) {
                Optional<List<MethodWrites.Found>> sent = sentBy(body, call);
                sent.ifPresent(statements::addAll);
                writesUnknown |= sent.isEmpty();
            }
        }
        boolean detaches =
                body.syntax().calls().stream().anyMatch(call -> PersistenceContextCalls.isClearedBy(body, call));
        return new Writes(member, changes, saves, statements, writesUnknown, detaches);
    }

    private static boolean isStatement(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                ? body.operations(call).stream().anyMatch(Operation::isSink)
                : body.targetsWithBody(call).isEmpty();
    }

    /** Returns the writing statements of a call, or nothing if they are not known. */
    private Optional<List<MethodWrites.Found>> sentBy(TypedBody body, Expression.Call call) {
        List<Member> targets = body.targets(call);
        Callee sender = orm.graph().module().methods().callee(targets.isEmpty() ? body.member() : targets.get(0));
        if (writes.uses(sender)
                .anyMatch(
                        use -> use.isRun() && Expansion.of(use.text()).stream().anyMatch(Alternative::isUnknown))) {
            return Optional.empty();
        }
        List<MethodWrites.Found> found = writes.in(sender).toList();
        return found.isEmpty() && !QueryResults.isQuery(call.name()) ? Optional.empty() : Optional.of(found);
    }
}

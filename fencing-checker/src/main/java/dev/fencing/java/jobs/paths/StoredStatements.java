package dev.fencing.java.jobs.paths;

import dev.fencing.finding.CallPaths.Place;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.finding.NamedWrite;
import dev.fencing.finding.NamedWrite.Kind;
import dev.fencing.finding.NamedWrite.Name;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.BatchParts;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves each write of a {@code Fence.TRANSACTION} table from where its statement is set up to the calls that execute
 * it. Otherwise a correct job would be reported, and accepting that finding would accept every later job too.
 */
public final class StoredStatements {

    /** A write by its position, because javac may convert a file twice. */
    private record Key(Member member, Span at, FencedTable table) {
        Key(Member member, PathWrite write) {
            this(member, write.at().span(), write.reach().table());
        }
    }

    private final CallGraph graph;
    private final Paths.Allowances allows;
    private final Set<Key> moved = new HashSet<>();
    private final Set<Key> withoutRunner = new HashSet<>();
    private final Map<Member, Map<Key, PathWrite>> carried = new HashMap<>();
    private final Set<Finding> followed = new HashSet<>();
    private final Set<String> storing = new HashSet<>();

    /** {@code writes} holds the writes of the sources as they were found. */
    public StoredStatements(
            OrmAnalysis orm, Map<Member, List<PathWrite>> writes, List<NamedWrite> named, Paths.Allowances allows) {
        this.graph = orm.graph();
        this.allows = allows;
        writes.forEach((member, own) -> own.forEach(write -> follow(member, write, writes)));
        for (NamedWrite each : named) {
            each.finding()
                    .table()
                    .map(Names::table)
                    .flatMap(orm.declarations()::fenced)
                    .ifPresent(table -> ofFile(each, table));
        }
    }

    /** Returns the writes that a member executes, given those that were found in it. */
    public List<PathWrite> in(Member member, List<PathWrite> found) {
        Map<Key, PathWrite> executed = carried.getOrDefault(member, Map.of());
        List<PathWrite> all = new ArrayList<>();
        for (PathWrite write : found) {
            Key key = new Key(member, write);
            // The statement explains the call that runs it.
            boolean isExplained = write.rule() == Rule.UnverifiableWrite && executed.containsKey(key);
            if (!moved.contains(key) && !isExplained) {
                boolean lacksRunner =
                        withoutRunner.contains(key) && write.indirection().isEmpty();
                all.add(lacksRunner ? write.through(Optional.of(new Indirection.WithoutRunner())) : write);
            }
        }
        executed.values().forEach(each -> all.add(each.in(graph.body(member).syntax())));
        return List.copyOf(all);
    }

    /** Returns the places in a member whose SQL has turned out to be such a statement. */
    public Stream<Span> executedIn(Member member) {
        return carried.getOrDefault(member, Map.of()).keySet().stream().map(Key::at);
    }

    /** Returns the findings of other files whose statements are reported where they run instead. */
    public Set<Finding> followed() {
        return followed;
    }

    /** Returns the files with a statement that other code may run without calling them. */
    public Set<String> storingFiles() {
        return storing;
    }

    private void follow(Member member, PathWrite write, Map<Member, List<PathWrite>> writes) {
        if (write.reach().table().hasEpochColumn()) {
            return;
        }
        boolean hasStatement = write.ofStatement().isPresent() || write.sql().isPresent();
        boolean isUnknown =
                write.rule() == Rule.UnverifiableWrite && write.reach().open().isEmpty();
        if (!member.hasBody()) {
            storing.add(member.in().file().path());
            ofMapperMethod(member, write, writes);
        } else if (hasStatement || isUnknown || write.site().isEmpty()) {
            ofCode(member, write);
        }
    }

    private void ofCode(Member member, PathWrite write) {
        StatementFollower runners = new StatementFollower(graph, new Mention(member, write.at()), false);
        if (!runners.runsOnlyInPlace()) {
            storing.add(member.in().file().path());
        }
        // The bean of a step's writer already counts as a part of the step.
        List<Mention> calls = runners.calls().stream()
                .filter(each ->
                        !new BatchParts(graph).isBean(member) || !BatchSteps.takesCallback(Trees.methodOf(each.at())))
                .toList();
        FencedTable table = write.reach().table();
        boolean allowed = !calls.isEmpty()
                && Links.of(graph).above(Stream.of(member)).stream()
                        .anyMatch(each -> allows.test(each, table, write.rule()));
        // The write leaves this place only if every call that runs it is known.
        if (runners.areAll() && calls.size() == runners.calls().size() && !allowed) {
            (calls.isEmpty() ? withoutRunner : moved).add(new Key(member, write));
        } else if (!calls.isEmpty() || (runners.isStored() && runners.isLost())) {
            withoutRunner.add(new Key(member, write));
        }
        for (Mention call : calls) {
            Indirection how =
                    Indirection.IndirectWrite.ofStored(place(member, write), write.sql(), write.indirection(), allowed);
            boolean onJobConnection = write.reach().onJobConnection() && runners.usesJobPool();
            carry(call, new Reach(table, onJobConnection, write.reach().managed()), Optional.of(how), List.of());
        }
    }

    private Place place(Member member, PathWrite write) {
        Optional<String> table = Optional.of(write.reach().table().name().toString());
        Problem blank = new Problem(write.rule(), write.at().span(), table, "", Optional.empty());
        Finding at = write.ofStatement().orElseGet(() -> blank.in(member.in().file()));
        return new Place(
                member.className(),
                member.in().type().name(),
                member.in().file().text(),
                at.in(CodeSummaryBuilder.of(graph).of(member, write, List.of())));
    }

    /** The statement of a mapper's method can also be run by its id. */
    private void ofMapperMethod(Member method, PathWrite write, Map<Member, List<PathWrite>> writes) {
        if (write.reach().managed()) {
            return;
        }
        String id = method.className() + "." + method.method().name();
        names().values(new Name(Kind.MAPPER_STATEMENT, id)).forEach(use -> {
            StatementFollower runners = new StatementFollower(graph, use, true);
            for (Mention call : runners.calls()) {
                List<PathWrite> known = writes.getOrDefault(call.member(), List.of());
                if (known.stream()
                        .noneMatch(each -> each.at().span().equals(call.at().span()))) {
                    Reach reach = new Reach(write.reach().table(), runners.usesJobPool(), false);
                    carry(call, reach, write.indirection(), write.statements());
                }
            }
        });
    }

    private void ofFile(NamedWrite write, FencedTable table) {
        Finding finding = write.finding();
        Optional<Indirection> how = Optional.of(Indirection.IndirectWrite.ofStored(
                new Place("", finding.path(), write.text(), finding),
                Optional.empty(),
                finding.evidence().indirection(),
                write.allowed()));
        List<StatementFollower> searches = write.names().stream()
                .flatMap(names()::values)
                .map(each -> new StatementFollower(graph, each, true))
                .toList();
        List<Mention> calls = write.names().stream().flatMap(names()::calls).toList();
        calls.forEach(call -> carry(call, new Reach(table, true, false), how, List.of()));
        searches.forEach(each ->
                each.calls().forEach(call -> carry(call, new Reach(table, each.usesJobPool(), false), how, List.of())));
        boolean isRun = !calls.isEmpty()
                || searches.stream().anyMatch(each -> !each.calls().isEmpty());
        // The file keeps its finding if an unknown call may run the statement too.
        if (isRun
                && searches.stream().noneMatch(StatementFollower::isLost)
                && write.names().stream().noneMatch(names()::isComputed)) {
            followed.add(finding);
        }
    }

    private void carry(Mention call, Reach reach, Optional<Indirection> how, List<StatementDigest> statements) {
        Member member = call.member();
        PoolTracer pools = PoolTracer.of(graph);
        boolean staysInJob = pools.isOfJob(member, call.at()) && !pools.passesOtherPool(call);
        WriteSite site = new WriteSite(
                reach.table().name().toString(),
                "CALL",
                member.in().file().path(),
                call.at().span().start(),
                WriteSite.Status.FENCED,
                "",
                how);
        PathWrite write = new PathWrite(
                        call.at(),
                        staysInJob ? reach : reach.offJobConnection(),
                        Rule.UnfencedWrite,
                        "This call runs a statement that writes",
                        Optional.of(site))
                .running(statements);
        carried.computeIfAbsent(member, key -> new LinkedHashMap<>())
                .merge(
                        new Key(member, write),
                        write,
                        (one, other) -> one.reach().onJobConnection() ? other.or(one) : one.or(other));
    }

    private NameUses names() {
        return graph.module().shared(NameUses.class, "", () -> new NameUses(graph));
    }
}

package dev.fencing.java.reporting.file;

import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MemberPositions;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.tables.FencedTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the writes of a file that are judged by the paths that lead to them. */
public final class FileWrites {

    private record Added(Key key, Optional<StatementDigest> sql) {}

    private record Key(Span at, FencedTable table, String subject) {}

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final MemberPositions members;
    private final Map<Span, Optional<Mention>> places = new HashMap<>();
    private final IdentityHashMap<Expression, Reach> reaches = new IdentityHashMap<>();
    private final Set<Member> indexed = new HashSet<>();
    private final Map<Span, Expression> expressions = new HashMap<>();
    private final Map<Member, Map<Key, PathWrite>> writes = new HashMap<>();
    private final Set<Added> added = new HashSet<>();

    public FileWrites(OrmAnalysis orm, SourceFile file) {
        this.orm = orm;
        this.graph = orm.graph();
        this.members = graph.positions(file);
    }

    public boolean isEmpty() {
        return writes.isEmpty();
    }

    public List<PathWrite> in(Member member) {
        return List.copyOf(writes.getOrDefault(member, Map.of()).values());
    }

    /** Returns the member at a position with its innermost expression there. A class's annotations are in none. */
    public Optional<Mention> at(Span span) {
        return places.computeIfAbsent(
                span, key -> members.lastOfNearest(span).map(member -> new Mention(member, innermost(member, span))));
    }

    /** Returns how the member of a write sees it. */
    public Reach reach(Mention write, FencedTable table) {
        Reach any = reaches.computeIfAbsent(write.at(), at -> find(write, table));
        return new Reach(table, any.onJobConnection(), any.managed());
    }

    private Reach find(Mention write, FencedTable table) {
        Member member = write.member();
        boolean managed = !member.hasBody()
                ? orm.isRepository(member.className())
                : graph.body(member)
                        .syntax()
                        .chain(write.at())
                        .anyMatch(each ->
                                each instanceof Expression.Call call && orm.isManaged(graph.body(member), call));
        return new Reach(table, PoolTracer.of(graph).isOfJob(member, write.at()), managed);
    }

    /** Adds a write. All values of one string are one write. */
    public void add(Member member, PathWrite write) {
        Key key = new Key(write.at().span(), write.reach().table(), write.subject());
        if (added.add(new Added(key, write.sql()))) {
            writes.computeIfAbsent(member, any -> new LinkedHashMap<>()).merge(key, write, PathWrite::or);
        } else if (write.sql().isEmpty()) {
            // One call can change several attributes of an entity.
            writes.computeIfAbsent(member, any -> new LinkedHashMap<>())
                    .computeIfPresent(
                            key,
                            (any, first) -> first.running(
                                    Stream.concat(first.statements().stream(), write.statements().stream())
                                            .distinct()
                                            .toList()));
        }
    }

    private Expression innermost(Member member, Span span) {
        BodySyntax syntax = graph.body(member).syntax();
        if (indexed.add(member)) {
            // Calls come first, so that a method reference is found as the call that it makes.
            Stream.concat(syntax.calls().stream(), syntax.expressions().stream())
                    .forEach(each -> expressions.putIfAbsent(each.span(), each));
        }
        Expression exact = expressions.get(span);
        return exact != null
                ? exact
                : Stream.concat(syntax.calls().stream(), syntax.expressions().stream())
                        .filter(each -> each.span().contains(span))
                        .min(Comparator.comparingInt(
                                each -> each.span().end() - each.span().start()))
                        .orElse(new Expression.Value(span, ""));
    }
}

package dev.fencing.java.jobs.paths;

import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a {@code @NonJobWriter} covers a write. On a class, it also covers the methods that it inherits. */
final class NonJobCoverage {

    private final CallGraph graph;
    private final MemberRoles roles;
    private final TypeArguments types;
    private final Map<String, Boolean> withWriters = new HashMap<>();

    NonJobCoverage(CallGraph graph, TypeArguments types) {
        this.graph = graph;
        this.roles = new MemberRoles(graph.module());
        this.types = types;
    }

    /** Returns a write as the callers of a member see it, which may be a non-job writer for its table. */
    Reach cover(Member member, Reach reach) {
        if (!names(roles.nonJobTables(member), reach)) {
            return coverEveryHeir(member, reach) ? reach.coveredByOwnObject() : reach;
        }
        return roles.isBackgroundWriter(member, reach.table().name()::matches)
                ? reach.coveredByOwnObject().inBackground()
                : reach.coveredByOwnObject();
    }

    /**
     * Whether a task runs after its only non-job writer has returned, so that the guards refuse its write. A class that
     * calls {@code NonJobWrite} itself needs no proxy.
     */
    boolean areLeftBehind(Member member, Expression at, Reach reach) {
        return reach.byOwnObject()
                && !reach.table().hasEpochColumn()
                && !usesNonJobWrite(member.in().file())
                && new HandOffs(graph).isCertain(member, at);
    }

    private static boolean usesNonJobWrite(SourceFile file) {
        return file.types().stream().anyMatch(type -> SourceText.names(file, type.span(), "NonJobWrite"))
                || file.imports().stream()
                        .anyMatch(each -> each.isStatic() && (each.name() + ".").contains(".NonJobWrite."));
    }

    /** Whether a method is inherited, and every subclass that may write the table with it is a non-job writer. */
    boolean coverEveryHeir(Member member, Reach reach) {
        return hasWriterBelow(member.className())
                && !reach.table().hasEpochColumn()
                && !roles.isJob(member)
                && (reach.open().isPresent() || member.in().isAbstract())
                && areWriters(
                        graph.module().implementations().named(member.className()).stream()
                                .filter(heir -> types.mayWrite(heir, reach))
                                .toList(),
                        reach);
    }

    /** Covers a write by a method that the receiver's class, a non-job writer, inherits. */
    Reach ofReceiver(Member member, Expression at, Optional<Member> callee, Reach reach) {
        TypedBody body = graph.body(member);
        if (!(at instanceof Expression.Call call)
                || reach.table().hasEpochColumn()
                || Trees.isItself(body.receiver(call))
                || callee.filter(roles::isJob).isPresent()) {
            return reach;
        }
        String type = body.type(body.receiver(call)).name();
        if (!hasWriterBelow(type) || !graph.isApplication(type)) {
            return reach;
        }
        Optional<Known> receiver = graph.module().signature(type);
        boolean declared = receiver.filter(in -> isWriter(in, reach)).isPresent();
        boolean isAbstract = receiver.filter(Known::isAbstract).isPresent();
        // A callee of the application decides for itself which of its parts the annotation of its class covers.
        boolean inherited = callee.filter(each -> isWriter(each.in(), reach)).isEmpty();
        List<Known> classes = declared
                ? receiver.stream().toList()
                : isAbstract ? graph.module().implementations().named(type) : List.of();
        if (!inherited || !(declared || areWriters(classes, reach))) {
            return reach;
        }
        return classes.stream()
                        .allMatch(
                                in -> roles.isBackgroundWriter(in, reach.table().name()::matches))
                ? reach.covered().inBackground()
                : reach.covered();
    }

    /** Whether a type or a subclass is a non-job writer at all. A base repository has a subclass for each table. */
    private boolean hasWriterBelow(String type) {
        return withWriters.computeIfAbsent(
                type,
                key -> Stream.concat(
                                graph.module().signature(type).stream(),
                                graph.module().implementations().named(type).stream())
                        .anyMatch(each ->
                                !roles.nonJobTables(each, Optional.empty()).isEmpty()));
    }

    private boolean areWriters(List<Known> types, Reach reach) {
        List<Known> concrete = types.stream().filter(each -> !each.isAbstract()).toList();
        return !concrete.isEmpty() && concrete.stream().allMatch(each -> isWriter(each, reach));
    }

    private boolean isWriter(Known type, Reach reach) {
        return names(roles.nonJobTables(type, Optional.empty()), reach);
    }

    private static boolean names(Map<TableName, String> tables, Reach reach) {
        return tables.keySet().stream()
                .anyMatch(each -> each.matches(reach.table().name()));
    }
}

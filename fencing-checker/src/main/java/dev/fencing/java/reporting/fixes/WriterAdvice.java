package dev.fencing.java.reporting.fixes;

import dev.fencing.java.jobs.execution.Components;
import dev.fencing.java.jobs.execution.HandOffs;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.jobs.paths.Reach.Cover;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sqlrules.message.Language;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the method for a {@code @NonJobWriter} that a fix suggests. The annotation works only where a bean's proxy
 * sees the call, and on a method that starts jobs it would hide a job that loses its lease.
 */
public final class WriterAdvice {

    private final CallGraph graph;
    private final Components beans;
    private final Language language;

    public WriterAdvice(CallGraph graph, Language language) {
        this.language = language;
        this.graph = graph;
        this.beans = Components.of(graph);
    }

    /** Returns the advice for a method that must itself be the writer, without its capital letter and full stop. */
    public String inPlace(Member member, FencedTable table) {
        List<String> tables = List.of(table.name().toString());
        return isWriter(member)
                ? extend(member, tables)
                : "annotate " + (member.method().isPrivate() ? "its class" : member.sourceName()) + " with "
                        + language.nonJobWriter(tables);
    }

    /** Whether the annotation may be suggested for a method. */
    boolean fits(Member member) {
        return beans.mayIntercept(member) && !new HandOffs(graph).startsWork(member);
    }

    /**
     * Returns the advice for a write that lacks a writer, without its capital letter.
     *
     * @param chain the steps from the entry point to the write
     * @param reported the position in the chain of the step that has the finding
     */
    String declare(List<PathStep> chain, int reported, List<String> tables) {
        Reach reach = chain.get(reported).reach();
        // The method of the finding is best, then those that call it, and then those that it calls.
        List<Member> candidates = IntStream.concat(
                        IntStream.iterate(reported, i -> i >= 0, i -> i - 1),
                        IntStream.range(reported + 1, chain.size()))
                .filter(i -> chain.get(i).reach().cover() == Cover.NONE && isEntered(chain, i))
                // Generic code below the finding serves other tables too.
                .filter(i -> i <= reported || chain.get(i).reach().open().isEmpty())
                .filter(i -> !isGeneric(chain.get(i)))
                .mapToObj(i -> chain.get(i).member())
                .filter(this::fits)
                .toList();
        if (candidates.isEmpty()
                && !reach.isCovered()
                && isWriter(chain.get(reported).member())) {
            return extend(chain.get(reported).member(), tables) + ".";
        }
        return candidates.isEmpty()
                ? "move the write to a public method of another bean, and annotate that with "
                        + language.nonJobWriter(tables) + "."
                : on(candidates.get(0), reach, tables);
    }

    /** Returns the advice for one method, without its capital letter. */
    String on(Member member, Reach reach, List<String> tables) {
        return isWriter(member) && !reach.isCovered()
                ? extend(member, tables) + "."
                : "annotate " + member.sourceName() + " with " + language.nonJobWriter(tables) + ".";
    }

    /** Whether the table depends on a type argument, so that the method serves other tables too. */
    public static boolean isGeneric(PathStep step) {
        return step.reach().open().filter(open -> !open.variable().isEmpty()).isPresent();
    }

    private boolean isWriter(Member member) {
        return !new MemberRoles(graph.module()).nonJobTables(member).isEmpty();
    }

    private static String extend(Member member, List<String> tables) {
        return "add \"" + String.join("\", \"", tables) + "\" to the tables of the @NonJobWriter on "
                + member.sourceName();
    }

    /** A call that an object makes on itself passes no proxy. */
    private boolean isEntered(List<PathStep> chain, int position) {
        return position == 0
                || !beans.areUsed()
                || !(chain.get(position - 1).at() instanceof Expression.Call call)
                || !Trees.isItself(graph.body(chain.get(position - 1).member()).receiver(call));
    }
}

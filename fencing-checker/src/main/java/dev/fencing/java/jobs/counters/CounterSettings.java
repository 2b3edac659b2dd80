package dev.fencing.java.jobs.counters;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the sources tell the runtime about counters, in the chains that build a {@code JobTable} or {@code FencedRows}.
 */
public record CounterSettings(List<Chain> jobTables, List<Chain> rows) {

    /** Stands for a name that is not a constant. */
    static final String UNKNOWN = "?";

    /**
     * One chain of calls.
     *
     * @param start the call that names the table
     * @param isBound whether all of it is known, and a statement or a read takes the object
     */
    public record Chain(
            Member member,
            Expression.Call start,
            String table,
            Optional<String> counter,
            boolean isOfOneJob,
            boolean isBound) {}

    private static final Pattern JOB_PARAMETER = Pattern.compile(":job\\b");

    public static CounterSettings of(CallGraph graph) {
        return graph.module()
                .shared(
                        CounterSettings.class,
                        "",
                        () -> new CounterSettings(chains(graph, "JobTable"), chains(graph, "FencedRows")));
    }

    public Stream<Chain> rowsOf(TableName table) {
        return rows.stream().filter(each -> table.matches(Names.table(each.table())));
    }

    private static List<Chain> chains(CallGraph graph, String type) {
        return graph.module().files().stream()
                .filter(file -> file.text().contains(type) && file.text().contains("dev.fencing.runtime"))
                .flatMap(file -> graph.members(file).stream())
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> call.arguments().size() == 1
                                && Set.of("of", "newBuilder").contains(call.name()))
                        .filter(call -> Trees.nameOf(body.receiver(call)).equals(type)
                                || Names.simple(body.owner(call)).equals(type))
                        .map(call -> chain(graph, new Mention(body.member(), call))))
                .toList();
    }

    /** Follows the object through the calls on it, and through the variables and fields that it initialises. */
    private static Chain chain(CallGraph graph, Mention start) {
        Optional<String> counter = Optional.empty();
        boolean isOfOneJob = false;
        boolean isKnown = true;
        boolean isBound = false;
        Worklist<Mention> pending = Worklist.byIdentity(start, Mention::at);
        for (Mention next : pending) {
            if (next.at() instanceof Expression.Call call) {
                String argument = argument(graph, next.member(), call);
                counter = call.name().equals(FencingRuntime.SHARED_COUNTER) ? Optional.of(argument) : counter;
                isOfOneJob |= call.name().equals("ofOneJob")
                        || (call.name().equals("where")
                                && JOB_PARAMETER.matcher(argument).find());
                isKnown &= !call.name().equals("where") || !argument.equals(UNKNOWN);
            }
            TypedBody body = graph.body(next.member());
            isBound |= body.syntax()
                    .consumer(next.at())
                    .map(body::owner)
                    .filter(Set.of(FencingRuntime.STATEMENT, FencingRuntime.READ)::contains)
                    .isPresent();
            uses(graph, next).forEach(pending::add);
        }
        Expression.Call first = (Expression.Call) start.at();
        return new Chain(
                start.member(),
                first,
                argument(graph, start.member(), first),
                counter,
                isOfOneJob && counter.isEmpty(),
                isKnown && isBound);
    }

    private static Stream<Mention> uses(CallGraph graph, Mention value) {
        Member member = value.member();
        BodySyntax syntax = graph.body(member).syntax();
        Stream<Expression> local = Stream.concat(
                syntax.calledOn(value.at()).stream(),
                syntax.initialized(value.at()).stream().flatMap(variable -> syntax.uses(variable).stream()));
        return Stream.concat(
                local.map(use -> new Mention(member, use)),
                member.in().type().fields().stream()
                        .filter(field -> field.initializer()
                                .filter(each -> each.span().equals(value.at().span()))
                                .isPresent())
                        .flatMap(field ->
                                new Usages(graph.module()).reads(new ProgramIndex.KnownField(member.in(), field))));
    }

    private static String argument(CallGraph graph, Member member, Expression.Call call) {
        return call.arguments().stream()
                .flatMap(each -> graph.module().strings(each, member.in()).stream())
                .filter(text -> text.indexOf(SqlText.HOLE) < 0)
                .findFirst()
                .orElse(UNKNOWN);
    }
}

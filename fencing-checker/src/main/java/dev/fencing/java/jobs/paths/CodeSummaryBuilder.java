package dev.fencing.java.jobs.paths;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.CodeSummary;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sqlrules.result.ResultFilters;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a baseline what the code at a finding or a write does. That is its SQL, with the code that computes any part of
 * it. If a library generates the SQL, it is the call of that library.
 */
public final class CodeSummaryBuilder {

    private final CallGraph graph;
    private final IdentityHashMap<BodySyntax, NavigableMap<Integer, List<Expression>>> expressions =
            new IdentityHashMap<>();

    private CodeSummaryBuilder(CallGraph graph) {
        this.graph = graph;
    }

    public static CodeSummaryBuilder of(CallGraph graph) {
        return graph.module().shared(CodeSummaryBuilder.class, "", () -> new CodeSummaryBuilder(graph));
    }

    /** Adds a summary to each finding in a member. A finding about paths has those of its writes instead. */
    public CheckResult addTo(CheckResult result, SourceFile file) {
        return ResultFilters.map(result, each -> each.evidence().paths().isPresent() ? each : summarised(each, file));
    }

    /** Summarises a write. The calls that lead to it may pass parts of its statement. */
    public CodeSummary of(Member member, PathWrite write, List<PathStep> callers) {
        Span at = write.at().span();
        boolean opaque = member.isCompiled()
                || (write.sql().isEmpty()
                        && (at.equals(member.method().span())
                                || write.rule() == Rule.UnverifiableWrite
                                // It may be a derived query, or a setter whose attributes bytecode does not show.
                                || callsCompiledCode(member, write)));
        return member.isCompiled()
                ? new CodeSummary(name(member), name(member), "", opaque)
                : of(member, at, write.statements(), callers, opaque);
    }

    private boolean callsCompiledCode(Member member, PathWrite write) {
        return write.at() instanceof Expression.Call call
                && graph.body(member).targets(call).stream()
                        .anyMatch(each -> each.isCompiled() && graph.isApplication(each.className()));
    }

    public static boolean hasComputedPart(PathWrite write) {
        return write.statements().stream().anyMatch(each -> !each.holes().isEmpty());
    }

    /** Returns the name by which baselines know a member. That of a Kotlin function includes the compiler's hash. */
    public static String name(Member member) {
        return member.in().file().isKotlin()
                ? member.fullName().replace(KotlinLibrary.MANGLED, "_")
                : member.fullName();
    }

    /** Adds the summary of the code at a finding. */
    public Finding summarised(Finding finding, SourceFile file) {
        Span at = new Span(finding.start(), finding.end());
        String origin = finding.identity().code().map(CodeSummary::epochOrigin).orElse("");
        return member(file, at.start())
                .map(member ->
                        of(member, at, finding.identity().statement().stream().toList(), List.of(), false))
                .map(summary -> finding.in(summary.ofEpoch(origin)))
                .orElse(finding);
    }

    /** Returns the expression that has exactly this range. */
    public Optional<Mention> expression(SourceFile file, Span at) {
        return member(file, at.start())
                .flatMap(member -> expressions(member).getOrDefault(at.start(), List.of()).stream()
                        .filter(each -> each.span().equals(at))
                        .reduce((outer, inner) -> inner)
                        .map(each -> new Mention(member, each)));
    }

    private CodeSummary of(
            Member member, Span at, List<StatementDigest> statements, List<PathStep> callers, boolean opaque) {
        List<StatementDigest> sql = statements.stream()
                .filter(each -> !each.text().isEmpty())
                .sorted(Comparator.comparing(StatementDigest::hash))
                .toList();
        Stream<String> code = sql.isEmpty()
                ? Stream.of(operation(member, at))
                : sql.stream()
                        .flatMap(each -> each.holes().stream())
                        .distinct()
                        .map(hole ->
                                computed(member.in().file(), hole, callers).orElseGet(() -> operation(member, at)));
        List<String> computed = code.toList();
        Stream<String> hashes = Stream.concat(sql.stream().map(StatementDigest::hash), computed.stream());
        String hash = StatementDigest.of(hashes.distinct()).hash();
        String longest = sql.stream()
                .map(StatementDigest::text)
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        return new CodeSummary(
                name(member), hash, longest, opaque, "", Optional.empty(), List.of(), "", List.of(), computed);
    }

    /** Hashes the expression that supplies the part of a statement at a position. */
    private Optional<String> computed(SourceFile file, int position, List<PathStep> callers) {
        return member(file, position)
                .flatMap(member -> expressions(member).getOrDefault(position, List.of()).stream()
                        .filter(each -> !(each instanceof Expression.Concatenation))
                        .findFirst()
                        .map(part -> CodeTokens.ofSql(graph, member, withConversions(member, part), callers)));
    }

    /**
     * The analysis puts the unknown part of {@code String.join(" OR ", rows)} at its argument, without the separator.
     */
    private Expression withConversions(Member member, Expression part) {
        return graph.body(member)
                .syntax()
                .consumer(part)
                .filter(call -> call.receiver().map(Trees::nameOf).orElse("").equals("String")
                        && !call.name().equals("format"))
                .map(call -> withConversions(member, call))
                .orElse(part);
    }

    /** Hashes the call, the assignment or the statement at a range, or else the whole member. */
    private String operation(Member member, Span at) {
        BodySyntax syntax = graph.body(member).syntax();
        Optional<Expression> innermost = Stream.ofNullable(expressions(member).floorEntry(at.start()))
                .flatMap(last -> Stream.<Object>iterate(
                        last.getValue().get(last.getValue().size() - 1),
                        Expression.class::isInstance,
                        each -> syntax.container(each).orElse(member)))
                .map(Expression.class::cast)
                .filter(each -> each.span().contains(at))
                .findFirst();
        if (innermost.isPresent()) {
            Expression whole = innermost.get();
            while (!(whole instanceof Expression.Call
                            || whole instanceof Expression.Reference
                            || whole instanceof Expression.Assignment)
                    && syntax.container(whole).orElse(null) instanceof Expression parent) {
                whole = parent;
            }
            // A later call of the chain may add a condition. One without arguments only runs it or reads its result.
            for (Expression step = whole;
                    syntax.consumer(step).isEmpty() && syntax.parent(step).orElse(null) instanceof Expression.Call next;
                    step = next) {
                whole = next.arguments().isEmpty() ? whole : next;
            }
            return CodeTokens.of(graph, member, List.of(whole));
        }
        Object node = Stream.concat(
                        syntax.nodes(Statement.class)
                                .filter(each -> span(member, each).contains(at)),
                        syntax.nodes(Statement.Catch.class)
                                .filter(each -> each.span().start() == at.start()))
                .map(Object.class::cast)
                .reduce((outer, inner) -> inner)
                .orElse(member.method());
        // The name of a derived query, such as deleteByState, is its statement.
        return (!member.hasBody() ? member.method().name() : "") + CodeTokens.of(graph, member, List.of(node));
    }

    /** Only javac counts the semicolon as a part of a local variable's declaration. */
    private static Span span(Member member, Statement statement) {
        Span span = statement.span();
        return statement instanceof Statement.Local && member.in().file().text().startsWith(";", span.end() - 1)
                ? new Span(span.start(), span.end() - 1)
                : span;
    }

    /** Returns the expressions of a member by their start, the outermost first. */
    private NavigableMap<Integer, List<Expression>> expressions(Member member) {
        return expressions.computeIfAbsent(
                graph.body(member).syntax(),
                syntax -> syntax.expressions().stream()
                        .collect(
                                Collectors.groupingBy(each -> each.span().start(), TreeMap::new, Collectors.toList())));
    }

    private Optional<Member> member(SourceFile file, int position) {
        return graph.positions(file).firstOfNearest(new Span(position, position));
    }
}

package dev.fencing.java.jobs.counters;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.counters.CounterSettings.Chain;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.LinkOrigins;
import dev.fencing.java.jobs.execution.LinkOrigins.Origin;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.MemberRoles;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sqlrules.context.EpochCounters;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the claims under which a method runs, and the counter from which each takes its epoch. */
public final class EpochSources {

    /**
     * The counter of a claim.
     *
     * @param name equal for the same counter, and fit for a message
     * @param isMany whether it stands for a counter for each of many names or rows
     * @param advice how to make the claim use the shared counter
     */
    public record Counter(String name, boolean isMany, String advice) {

        static Optional<Counter> shared(String name) {
            return Optional.of(name)
                    .filter(known -> !known.equals(CounterSettings.UNKNOWN) && !known.contains("${"))
                    .map(known -> new Counter(
                            "the counter " + Names.table(known).name(), false, "use the same name everywhere"));
        }
    }

    /** A method that holds a claim. */
    public record Source(Member worker, Counter counter) {}

    private static final String IN_BOOT = "set fencing.runtime.shared-counter=job_epoch";
    private static final String IN_CODE = "build the JobTable with sharedCounter(\"job_epoch\")";

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Declarations declarations;
    private final CounterSettings settings;
    private final Optional<String> leaseCounter;
    private final Map<String, String> mapperSql;
    private final Fixpoint<Member, Counter> returned = new Fixpoint<>(this::returnedBy);

    /**
     * Creates the analysis.
     *
     * @param leaseCounter the counter that the application's properties name
     * @param mapperSql the statements of mapper files, by the qualified name of their method
     */
    public EpochSources(
            CallGraph graph, Declarations declarations, Optional<String> leaseCounter, Map<String, String> mapperSql) {
        this.graph = graph;
        this.module = graph.module();
        this.declarations = declarations;
        this.settings = CounterSettings.of(graph);
        this.leaseCounter = leaseCounter;
        this.mapperSql = mapperSql;
    }

    /** Returns the nearest claim on each path that leads to some methods. */
    public Set<Source> above(List<Member> writers) {
        Set<Source> sources = new HashSet<>();
        Set<LinkOrigins> followed = new HashSet<>();
        Worklist<Member> pending = Worklist.of(writers);
        for (Member member : pending) {
            Set<Counter> own = new MemberRoles(module).takesEpoch(member) ? Set.of() : takenBy(member);
            Optional<Annotation> job = new FencedJobMethods(graph).annotation(member);
            own.forEach(counter -> sources.add(new Source(member, counter)));
            if (job.isPresent() && (own.isEmpty() || asksForJobToken(member))) {
                ofJob(member, job.get()).ifPresent(counter -> sources.add(new Source(member, counter)));
            } else if (own.isEmpty()) {
                List<Origin> calls = Links.of(graph).origins(member).stream()
                        .filter(followed::add)
                        .flatMap(each -> each.all().stream())
                        .toList();
                for (Origin origin : calls) {
                    TypedBody caller = graph.body(origin.caller());
                    Optional<Expression.Call> lease = leaseAround(caller, origin.call());
                    if (lease.isPresent()) {
                        ofRuntime(caller, lease.get())
                                .ifPresent(counter -> sources.add(new Source(origin.caller(), counter)));
                    } else {
                        pending.add(origin.caller());
                    }
                }
            }
        }
        return sources;
    }

    private boolean asksForJobToken(Member job) {
        TypedBody body = graph.body(job);
        return body.syntax().calls().stream()
                .anyMatch(
                        call -> call.name().equals("token") && body.owner(call).equals(FencingRuntime.EXECUTION));
    }

    private static Optional<Expression.Call> leaseAround(TypedBody body, Expression code) {
        if (code instanceof Expression.Call call && takesLease(body, call)) {
            return Optional.of(call);
        }
        return body.syntax()
                .enclosingClosure(code)
                .flatMap(closure -> leaseAround(
                        body,
                        body.syntax()
                                .consumer(closure)
                                .map(Expression.class::cast)
                                .orElse(closure)));
    }

    private static boolean takesLease(TypedBody body, Expression.Call call) {
        return body.operations(call).stream().anyMatch(Operation.TakesLease.class::isInstance);
    }

    private Set<Counter> takenBy(Member member) {
        TypedBody body = graph.body(member);
        Set<Counter> counters = new HashSet<>();
        for (Expression.Call call : body.syntax().calls()) {
            if (FencingRuntime.issuesClaim(body.owner(call), call.name())) {
                ofRuntime(body, call).ifPresent(counters::add);
            }
            for (Member callee : body.targets(call)) {
                module.names(callee.in().file())
                        .ours(callee.method().annotations(), "ClaimStatement")
                        .ifPresentOrElse(
                                claim ->
                                        ofStatement(member, call, callee, claim).ifPresent(counters::add),
                                () -> counters.addAll(returned.get(callee)));
            }
        }
        return counters;
    }

    private Set<Counter> returnedBy(Member helper) {
        return helper.isCompiled()
                        || helper.method().isVoid()
                        || Set.of("boolean", "int").contains(helper.method().result())
                ? Set.of()
                : takenBy(helper);
    }

    private Optional<Counter> ofJob(Member member, Annotation job) {
        String name = module.string(job, "value", member.in());
        return ofLeases()
                .map(Counter::shared)
                .orElseGet(() -> Optional.of(name)
                        .filter(known -> !known.isEmpty())
                        .map(known -> lease('"' + known + '"', known.contains("#{"), IN_BOOT)));
    }

    private static Counter lease(String name, boolean varies, String advice) {
        return new Counter((varies ? "a counter for each name " : "the counter of the job ") + name, varies, advice);
    }

    /** Without Boot, the application builds the lease table itself, and may give it any name. */
    private Optional<String> ofLeases() {
        return leaseCounter.or(() -> settings.jobTables().stream()
                .filter(each -> Names.table(each.table()).name().equals("fencing_lease")
                        || graph.inFilesWith("NamedLeases")
                                .map(graph::body)
                                .anyMatch(body -> body.syntax().calls().stream()
                                        .anyMatch(call -> call.name().startsWith("of")
                                                && body.owner(call).endsWith("NamedLeases"))))
                .flatMap(each -> each.counter().stream())
                .findFirst());
    }

    private Optional<Counter> ofRuntime(TypedBody body, Expression.Call call) {
        boolean isLease = takesLease(body, call);
        List<Expression> receiver = definition(body.member(), body.receiver(call));
        Optional<Chain> table = settings.jobTables().stream()
                .filter(each -> BodySyntax.position(receiver, each.start()) >= 0)
                .findFirst();
        Optional<String> shared = table.isPresent() ? table.get().counter() : isLease ? ofLeases() : ofInjectedQueue();
        if (shared.isPresent() || call.arguments().isEmpty()) {
            return shared.flatMap(Counter::shared);
        }
        Expression job = call.arguments().get(0);
        Optional<String> constant = constant(body.member(), job)
                .filter(any -> isLease || call.name().equals("claim"));
        if (isLease) {
            String advice = settings.jobTables().isEmpty() ? IN_BOOT : IN_CODE;
            // A name that is only passed in may be the same each time.
            return constant.map(name -> lease(name, false, advice))
                    .or(() ->
                            definition(body.member(), job).stream().anyMatch(Expression.Concatenation.class::isInstance)
                                    ? Optional.of(lease("that it computes", true, advice))
                                    : Optional.empty());
        }
        return Optional.of(ofRows(table.map(Chain::table).orElse("its job table"), constant, IN_CODE));
    }

    /** An arbiter that is passed in may be for any of the job tables, or for one that other code builds. */
    private Optional<String> ofInjectedQueue() {
        List<Optional<String>> counters =
                settings.jobTables().stream().map(Chain::counter).distinct().toList();
        return counters.size() == 1 ? counters.get(0) : Optional.of(CounterSettings.UNKNOWN);
    }

    private Optional<Counter> ofStatement(Member caller, Expression.Call call, Member claim, Annotation annotation) {
        Optional<String> arbiter = module.methods().externalArbiter(claim);
        if (arbiter.isPresent()) {
            // Two methods may describe one sequence in different words.
            Optional<Counter> sequence = EpochCounters.drawnIn(sql(claim)).flatMap(Counter::shared);
            String name = sequence.map(Counter::name).orElse('"' + arbiter.get() + '"');
            return Optional.of(new Counter(name, false, "draw every token from one sequence"));
        }
        List<String> named = module.strings(annotation, "value", claim.in());
        String sql = sql(claim);
        Optional<String> sequence =
                EpochCounters.ofClaims(List.of(sql), declarations).stream().min(Comparator.naturalOrder());
        if (sequence.isPresent() || sql.toLowerCase(Locale.ROOT).contains("nextval")) {
            return sequence.flatMap(Counter::shared);
        }
        return declarations.claims().stream()
                .filter(table -> named.isEmpty()
                        ? declarations.claims().size() == 1
                                || sql.contains(table.name().name())
                        : table.name().matches(Names.table(named.get(0))))
                .filter(table -> !claim.isCompiled())
                .findFirst()
                .map(table -> ofRows(
                        table.name().toString(),
                        onlyRow(table, sql)
                                .or(() -> key(table, caller, call, claim))
                                // A table without statuses holds locks, and may have a single row.
                                .or(() -> Optional.of("")
                                        .filter(any -> table.statusColumn().equals(ClaimTable.NONE))),
                        "claim with " + table.epochColumn() + " = nextval('job_epoch')"));
    }

    private static Counter ofRows(String table, Optional<String> only, String advice) {
        return new Counter(
                only.map(row -> ("the counter of " + table + " " + row).strip())
                        .orElse("a counter for each row of " + table),
                only.isEmpty(),
                advice);
    }

    private static Optional<String> onlyRow(ClaimTable table, String sql) {
        if (table.keyColumns().size() != 1) {
            return Optional.empty();
        }
        return Pattern.compile(
                        "(?i)\\b" + Pattern.quote(table.keyColumns().get(0)) + "\\s*+=\\s*+(\\d++|'[\\w .:-]*+')")
                .matcher(sql)
                .results()
                .map(found -> found.group(1))
                .findFirst();
    }

    /** Returns the constant that a call passes for the parameter that is named after the table's key. */
    private Optional<String> key(ClaimTable table, Member caller, Expression.Call call, Member claim) {
        List<Parameter> parameters = claim.method().parameters();
        return IntStream.range(0, Math.min(parameters.size(), call.arguments().size()))
                .filter(i -> table.keyColumns()
                        .equals(List.of(
                                Names.snakeCase(parameters.get(i).name()).replaceFirst("^job_", ""))))
                .mapToObj(i -> constant(caller, call.arguments().get(i)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the text of a claim method, with the constants that it uses and its statement in a mapper file. */
    private String sql(Member claim) {
        Stream<Expression> code = Stream.concat(
                graph.body(claim).syntax().expressions().stream(),
                claim.method().annotations().stream().flatMap(each -> each.values().values().stream()));
        return SourceText.compact(claim.in().file(), claim.method().span())
                + mapperSql.getOrDefault(
                        claim.className() + "." + claim.method().name(), "")
                + code.filter(each -> each instanceof Expression.Name
                                || each instanceof Expression.Select
                                || each instanceof Expression.Concatenation)
                        .flatMap(each -> module.strings(each, claim.in()).stream())
                        .collect(Collectors.joining(" ", " ", ""));
    }

    /** Returns a string or number, also from within {@code JobId.of(…)} or a variable. */
    private Optional<String> constant(Member member, Expression value) {
        Set<Expression> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (List<Expression> next = List.of(value); next.size() == 1 && seen.add(next.get(0)); ) {
            Expression at = next.get(0);
            List<String> texts = module.strings(at, member.in());
            if (at instanceof Expression.Value literal) {
                return Optional.of(literal.asWritten());
            } else if (texts.size() == 1 && texts.get(0).indexOf(SqlText.HOLE) < 0) {
                return Optional.of('"' + texts.get(0) + '"');
            }
            next = at instanceof Expression.Call call && call.name().equals("of")
                    ? call.arguments()
                    : new Usages(module)
                            .definitions(new Mention(member, at))
                            .map(Mention::at)
                            .toList();
        }
        return Optional.empty();
    }

    private List<Expression> definition(Member member, Expression value) {
        return Usages.slice(Stream.of(new Mention(member, value)), new Usages(module)::definitions);
    }
}

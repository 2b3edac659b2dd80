package dev.fencing.java.jobs.spring;

import dev.fencing.java.jobs.execution.BeanMethods;
import dev.fencing.java.jobs.execution.ProxyTracer;
import dev.fencing.java.jobs.execution.TemplateSettings;
import dev.fencing.java.jobs.execution.TransactionalAnnotation;
import dev.fencing.java.jobs.paths.PoolTracer;
import dev.fencing.java.libraries.DataSources;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.SpringTransactions;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which objects take part in Spring's transactions on the application's own pool. What Boot configures by
 * default does, unless the sources replace it.
 *
 * <pre>{@code
 * jdbc.update(COMPLETE, id, epoch);                 // on the transaction's connection
 * new JdbcTemplate(reportingPool).update(INSERT);   // commits by itself
 * }</pre>
 *
 * <p>A check protects only the writes on its own connection. So an object counts only if it takes that from Spring, and
 * can be traced to the application's pool. Any other gets an unknown connection, on which no transaction is ever known.
 */
public final class TransactionWiring {

    private record Question(String name, Object subject) {}

    private final CallGraph graph;
    private final ProgramIndex module;
    private final LibraryImplementations declared;
    private final TemplateSettings templates;
    private final BeanMethods beans;

    private final boolean mayBatch;
    private final Map<Question, Boolean> answers = new HashMap<>();

    TransactionWiring(CallGraph graph, LibraryImplementations declared) {
        this.graph = graph;
        this.module = graph.module();
        this.declared = declared;
        this.templates = TemplateSettings.of(graph);
        this.beans = BeanMethods.of(graph);
        this.mayBatch = mentions(StatementApis.BATCH_EXECUTOR);
    }

    public boolean mentions(String code) {
        return module.files().stream().anyMatch(file -> SourceText.contains(file, code));
    }

    /** Whether a mapper may return no real update count. */
    public boolean mayBatch(Member method) {
        return mayBatch && !declared.isRepository(method.className());
    }

    /** Whether a call may run a lambda, or a method of a local or anonymous class. Those are not among its targets. */
    public boolean hasUnlistedTarget(TypedBody body, Expression.Call call) {
        return ask(
                "unlisted",
                body.member(),
                call,
                () -> !Trees.nameOf(body.receiver(call)).equals("super")
                        && !call.name().equals(BodySyntax.CONSTRUCTOR)
                        && body.targets(call).stream()
                                .filter(each -> !declared.isDeclaration(each))
                                .anyMatch(each -> isOverriddenLocally(each)
                                        || (!each.hasBody() && mayBeLambda(body, call, each.className()))));
    }

    private boolean isOverriddenLocally(Member method) {
        String type = method.className();
        return (!method.method().isFinal() || method.in().isEnum())
                && module.implementations().subclasses(type).stream()
                        .filter(each ->
                                module.implementations().named(type).stream().noneMatch(each::isSame))
                        .flatMap(each -> each.type().methods().stream())
                        .anyMatch(each -> each.name().equals(method.method().name()));
    }

    /** Spring can inject a lambda only if a bean method returns one. */
    private boolean mayBeLambda(TypedBody body, Expression.Call call, String type) {
        boolean isComponent = ProxyTracer.of(graph).isOnInjectedBean(body.member(), call)
                && beans.ofType(each -> module.isSubtype(each, type)).isEmpty();
        return !isComponent && !Lambdas.of(module).implementing(type).isEmpty();
    }

    /** Whether a statement runs on the connection that Spring has bound to the thread. */
    public boolean joinsThread(Member member, Expression.Call call, boolean trusted) {
        return ask("joins " + trusted, member, call, () -> {
            TypedBody body = graph.body(member);
            Expression receiver = body.receiver(call);
            Optional<List<Mention>> origins = PoolTracer.of(graph).origins(new Mention(member, receiver));
            List<Mention> known = origins.orElseGet(() -> body.syntax()
                    .chain(receiver)
                    .map(each -> new Mention(member, each))
                    .toList());
            List<String> types = known.stream()
                    .flatMap(each -> module.withSupertypes(typeOf(each)).stream())
                    .toList();
            boolean looksUp = !body.targets(call).isEmpty()
                    || types.stream()
                            .anyMatch(type -> TransactionApis.joins(type)
                                    || declared.isRepository(type)
                                    || declared.isMapper(type));
            if (!looksUp || types.stream().anyMatch(StatementApis::hasOwnConnections)) {
                return false;
            }
            if (leavesTransaction(body.owner(call), body.targets(call))) {
                return false;
            }
            boolean isOnOwnPool = trusted || (origins.isPresent() && !isPoolReplaced());
            boolean needsAwarePool = types.stream().anyMatch(SpringTransactions::needsAwarePool);
            return isOnOwnPool && isUnwrapped(known) && (!needsAwarePool || isAware(known));
        });
    }

    /** The annotation of a repository also applies to the methods that it inherits from the library. */
    private boolean leavesTransaction(String type, List<Member> targets) {
        return targets.stream().noneMatch(each -> each.className().equals(type))
                && module.withSupertypes(type).stream()
                        .flatMap(each -> module.type(each).stream())
                        .flatMap(in -> graph.withMetaAnnotations(in, in.type().annotations()))
                        .flatMap(each -> TransactionalAnnotation.of(each).stream())
                        .anyMatch(TransactionalAnnotation::mayLeaveCaller);
    }

    /** jOOQ joins only through Spring's proxy of the pool, which Boot gives it. */
    private boolean isAware(List<Mention> origins) {
        Predicate<Mention> isProxy = each -> SpringTransactions.isAwarePool(typeOf(each));
        return origins.stream()
                        .anyMatch(each -> (each.at() instanceof Expression.New || each.at() instanceof Expression.Call)
                                && createsContext(graph.body(each.member()), each.at()))
                ? origins.stream().anyMatch(isProxy)
                : beans.ofType(SpringTransactions::configuresContext).stream()
                        .allMatch(each -> graph.body(each).syntax().expressions().stream()
                                .map(code -> new Mention(each, code))
                                .anyMatch(isProxy));
    }

    private static boolean createsContext(TypedBody body, Expression code) {
        Expression.Call call = body.syntax().asCall(code);
        return SpringTransactions.createsContext(body.owner(call), call.name());
    }

    public boolean isOwnPool(Member member, Expression value) {
        return PoolTracer.of(graph)
                .origins(new Mention(member, value))
                .filter(this::isUnwrapped)
                .isPresent();
    }

    /** Spring binds a connection to one {@code DataSource} object, so a wrapper of the pool has other transactions. */
    private boolean isUnwrapped(List<Mention> origins) {
        for (Mention each : origins) {
            TypedBody body = graph.body(each.member());
            List<String> made = each.at() instanceof Expression.New created
                    ? module.withSupertypes(
                            module.qualified(created.type(), each.member().in()))
                    : List.of();
            boolean isOwn = each.at() instanceof Expression.Call call
                    && body.targets(call).isEmpty()
                    && (StatementApis.opensConnection(body.owner(call), call.name())
                            || SpringTransactions.buildsPool(body.owner(call), call.name()));
            boolean isWrapper = made.stream().anyMatch(SpringTransactions::wrapsPool)
                    && made.stream().noneMatch(SpringTransactions::isAwarePool);
            if (isOwn || isWrapper || isUnknownManager(made)) {
                return false;
            }
        }
        return true;
    }

    private boolean isUnknownManager(List<String> hierarchy) {
        return hierarchy.stream().anyMatch(SpringTransactions::isManager)
                && !SpringTransactions.isKnownManager(
                        hierarchy.get(0), !Entities.of(module).all().isEmpty());
    }

    /** Whether a setter gives a template, a manager or the factory of some sessions another pool. */
    private boolean isPoolReplaced() {
        return ask(
                "pool",
                "",
                () -> graph.calling(SpringTransactions::setsPool)
                        .map(graph::body)
                        .anyMatch(body -> body.syntax().calls().stream()
                                .filter(call -> SpringTransactions.setsPool(call.name())
                                        && body.syntax()
                                                .chain(call)
                                                .anyMatch(step -> SpringTransactions.takesPool(
                                                        body.type(step).name())))
                                .anyMatch(call ->
                                        !call.arguments().stream().allMatch(pool -> isOwnPool(body.member(), pool)))));
    }

    /** Whether a transaction manager, which is the default one if its name is empty, manages the application's pool. */
    public boolean isOwnManager(String name) {
        return ask("manager", name, () -> {
            List<Member> all = beans.ofType(SpringTransactions::isManager);
            List<Member> chosen = all.size() == 1
                    ? all
                    : all.stream().filter(beans::isPrimary).toList();
            boolean isDefault = name.isEmpty()
                    || (all.isEmpty()
                            ? name.equals(SpringTransactions.DEFAULT_MANAGER)
                            : chosen.stream().allMatch(each -> beans.hasName(each, name)));
            boolean isAmbiguous = !all.isEmpty() && chosen.size() != 1;
            if (!isDefault || isAmbiguous) {
                return false;
            }
            return chosen.stream().flatMap(graph::results).allMatch(this::isCreatedOnOwnPool)
                    && !isPoolReplaced()
                    && SpringTransactions.MANAGER_SETTINGS.stream().noneMatch(this::mentions);
        });
    }

    /** Whether the sources show that the manager of a name is created on a second pool. */
    public boolean isSecondManager(String name) {
        return ask(
                "second manager",
                name,
                () -> beans.ofType(type -> true).stream()
                        .filter(each -> beans.hasName(each, name))
                        .flatMap(graph::results)
                        .anyMatch(each -> PoolTracer.of(graph).origins(each).isEmpty()));
    }

    /**
     * Whether the sources show no manager on another pool or of an unfit kind, so that an untraced one may be assumed
     * to be right.
     */
    public boolean mayHaveOnlyOwnManagers() {
        return ask(
                "only own managers",
                "",
                () -> !isPoolReplaced()
                        && SpringTransactions.MANAGER_SETTINGS.stream().noneMatch(this::mentions)
                        && beans.ofType(SpringTransactions::isManager).stream()
                                .flatMap(graph::results)
                                .allMatch(each -> isOwnPool(each.member(), each.at())));
    }

    /** The same for a template. */
    public boolean mayBeOwnTemplate(Member member, Expression template) {
        TemplateSettings.Settings settings = templates.of(member, template);
        return !settings.isReadOnly()
                && mayHaveOnlyOwnManagers()
                && settings.managers().stream().allMatch(each -> isOwnPool(each.member(), each.at()));
    }

    /** Whether a statement gets its pool from a named bean that the sources do not declare. */
    public boolean hasUntracedPool(Member member, Expression.Call call) {
        return joinsThread(member, call, true)
                && !isPoolReplaced()
                && PoolTracer.of(graph)
                        .otherPool(member, call)
                        .filter(name -> !name.isEmpty()
                                && !beans.isDeclared(name)
                                && beans.ofType(DataSources::isPool).isEmpty())
                        .isPresent();
    }

    private boolean isCreatedOnOwnPool(Mention manager) {
        return isOwnPool(manager.member(), manager.at())
                && graph.body(manager.member()).syntax().sources().ends(manager.at()).stream()
                        .allMatch(Expression.New.class::isInstance);
    }

    public boolean isTemplateCall(TypedBody body, Expression.Call call) {
        return module.hasSupertype(
                body.owner(call),
                type -> module.type(type).isEmpty() && TransactionApis.bindsToThread(type, call.name()));
    }

    /** Returns the propagations that a template may have. */
    public Set<Propagation> propagations(Member member, Expression template, boolean trusted) {
        TemplateSettings.Settings settings = templates.of(member, template);
        return trusted || canWriteOwnPool(settings)
                ? settings.propagations().stream().map(Propagation::named).collect(Collectors.toSet())
                : Set.of(Propagation.UNKNOWN);
    }

    private boolean canWriteOwnPool(TemplateSettings.Settings settings) {
        return settings.isTraced()
                && !settings.isReadOnly()
                && isOwnManager("")
                && settings.managers().stream().allMatch(each -> isOwnPool(each.member(), each.at()));
    }

    private String typeOf(Mention use) {
        return graph.body(use.member()).type(use.at()).name();
    }

    private boolean ask(String question, Member member, Expression code, Supplier<Boolean> answer) {
        return ask(question, new Position(member, code.span()), answer);
    }

    /** One question may ask another, which {@code computeIfAbsent} does not allow. */
    private boolean ask(String question, Object subject, Supplier<Boolean> answer) {
        Question key = new Question(question, subject);
        if (!answers.containsKey(key)) {
            answers.put(key, answer.get());
        }
        return Boolean.TRUE.equals(answers.get(key));
    }
}

package dev.fencing.java.jobs.execution;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which code a stale worker may run. Where that is inferred, only a {@code @NonJobWriter} on the entry point
 * itself opts out, so that one on the class cannot cover a job that is added later, unless it says {@code background}.
 */
public final class JobCode {

    /** Why code is job code. */
    public enum Kind {
        /** It has one of Fencing's annotations or types, or is a callback of the runtime. */
        DECLARED,
        CLAIM_HOLDER,
        SCHEDULED,
        LISTENER,
        /** A part of a Spring Batch step. */
        STEP,
        LOOP
    }

    private final CallGraph graph;
    private final ProgramIndex module;
    private final MemberRoles roles;
    private final boolean mayHoldClaims;
    private final Map<Member, Optional<Kind>> entries = new HashMap<>();
    private final IdentityHashMap<Expression, Optional<Kind>> parts = new IdentityHashMap<>();
    private final Map<Member, List<Statement.Loop>> loops = new HashMap<>();
    private final Map<Member, Boolean> withClaim = new HashMap<>();
    private final Map<Member, Integer> firstClaims = new HashMap<>();
    private final Map<Member, Boolean> onOwnThread = new HashMap<>();
    private final Fixpoint<Member, Boolean> claiming = new Fixpoint<>(this::returnsNewClaim);

    private @Nullable Boolean schedulesBeans;

    private JobCode(ProgramIndex module) {
        this.module = module;
        this.graph = CallGraph.of(module);
        this.roles = new MemberRoles(module);
        this.mayHoldClaims = module.hasClaims()
                || module.files().stream()
                        .anyMatch(file -> SourceText.contains(file, "FencingEpoch")
                                || SourceText.contains(file, "dev.fencing.runtime."));
    }

    public static JobCode of(ProgramIndex module) {
        return module.shared(JobCode.class, "", () -> new JobCode(module));
    }

    /** Returns why all of a member is job code, if it is. */
    public Optional<Kind> of(Member member) {
        return entries.computeIfAbsent(member, this::kind);
    }

    /** Returns why a part of a member is job code, whatever the rest is. */
    public Optional<Kind> at(TypedBody body, Expression code) {
        Optional<Kind> known = parts.get(code);
        if (known == null) {
            known = find(body, code);
            parts.put(code, known);
        }
        return known;
    }

    /** Whether a part of a member is job code, whatever the rest is. */
    public static boolean covers(CallGraph graph, Member member, Expression code) {
        return of(graph.module()).at(graph.body(member), code).isPresent();
    }

    private Optional<Kind> find(TypedBody body, Expression code) {
        Member member = body.member();
        if (roles.isInExecution(body, code)) {
            return Optional.of(Kind.DECLARED);
        } else if (optsOut(member)) {
            return Optional.empty();
        } else if (mayHoldClaims
                && !member.isCompiled()
                && code.span().end() > firstClaims.computeIfAbsent(member, this::firstClaim)) {
            return Optional.of(Kind.CLAIM_HOLDER);
        } else if ((code instanceof Expression.Call call && schedules(body, call))
                || body.syntax()
                        .enclosingClosures(code)
                        .anyMatch(closure -> isPassedTo(body, closure, call -> schedules(body, call)))) {
            return Optional.of(Kind.SCHEDULED);
        } else if (body.syntax().enclosingClosures(code).anyMatch(closure -> isListener(body, closure))) {
            return Optional.of(Kind.LISTENER);
        }
        // Bytecode is converted without its loops.
        return loops.computeIfAbsent(member, key -> new EndlessLoops(body).all()).stream()
                .filter(loop -> loop.span().contains(code.span()))
                .filter(loop -> hasOwnThread(body, code, loop))
                .findAny()
                .map(loop -> Kind.LOOP);
    }

    /** Returns the calls that hand some code of a member to a scheduler or a broker. */
    public List<Expression.Call> registrations(TypedBody body, Expression code) {
        return body.syntax().calls().stream()
                .filter(call -> schedules(body, call)
                        || (BackgroundWork.subscribes(call.name())
                                && body.targets(call).isEmpty()))
                .filter(call -> call.span().equals(code.span())
                        || call.arguments().stream()
                                .flatMap(body.syntax()::ingredients)
                                .anyMatch(each -> each.span().equals(code.span())))
                .toList();
    }

    /** Whether a method works under a claim: it takes or holds one, or handles a claimed job. */
    public boolean hasClaim(Member member) {
        return withClaim.computeIfAbsent(
                member, key -> declaresClaim(member) || (!optsOut(member) && holdsClaim(member)));
    }

    /** Whether some code of a method works under a claim, which the method has or has taken before. */
    public boolean holdsClaimAt(Member member, Expression code) {
        return hasClaim(member) || at(graph.body(member), code).equals(Optional.of(Kind.CLAIM_HOLDER));
    }

    /** Returns the kind of job as which a framework calls a method, whatever else makes it job code. */
    public Optional<Kind> calledAs(Member member) {
        List<String> parameters = module.methods().callee(member).parameterTypes();
        if (optsOut(member)) {
            return Optional.empty();
        } else if (graph.methodAnnotations(member).anyMatch(BackgroundWork::isSchedule)
                || parameters.stream().anyMatch(BackgroundWork::isJobContext)
                || (isTaskOfBean(member) && schedulesBeans())
                || module.withSupertypes(member.className()).stream()
                        .skip(1)
                        .anyMatch(type -> BackgroundWork.isJobMethod(
                                Names.simple(type), member.method().name()))) {
            return Optional.of(Kind.SCHEDULED);
        } else if (new BatchParts(graph).isPart(member)) {
            return Optional.of(Kind.STEP);
        } else if (graph.methodAnnotations(member).anyMatch(BackgroundWork::isListener)
                || (BackgroundWork.delivers(member.method().name())
                        && module.hasSupertype(member.className(), BackgroundWork::isListenerType))) {
            return Optional.of(Kind.LISTENER);
        }
        return Optional.empty();
    }

    /** Whether a method is the {@code run()} or {@code call()} of a bean, which any scheduler may be given. */
    boolean isTaskOfBean(Member member) {
        return isTask(member) && Components.of(graph).contains(member.className());
    }

    /** Whether a method is the {@code run()} or {@code call()} of a task. */
    public boolean isTask(Member member) {
        return member.method().parameters().isEmpty()
                && module.withSupertypes(member.className()).stream()
                        .anyMatch(type -> BackgroundWork.isTask(
                                Names.simple(type), member.method().name()));
    }

    /** Whether a method schedules tasks that it gets from Spring, and whose classes it does not name. */
    private boolean schedulesBeans() {
        if (schedulesBeans == null) {
            schedulesBeans = graph.calling(BackgroundWork::maySchedule)
                    .map(graph::body)
                    .anyMatch(body -> body.syntax().calls().stream().anyMatch(call -> schedules(body, call))
                            && body.syntax().expressions().stream().anyMatch(each -> givesTaskBeans(body, each)));
        }
        return schedulesBeans;
    }

    private boolean givesTaskBeans(TypedBody body, Expression value) {
        if (value instanceof Expression.Call call) {
            return BackgroundWork.looksUpBeans(call.name())
                    && call.arguments().stream()
                            .anyMatch(each -> each instanceof Expression.ClassLiteral literal
                                    && BackgroundWork.isTask(Names.simple(literal.type()), "run"));
        }
        return body.types()
                .ownField(value)
                .map(ProgramIndex.KnownField::field)
                .filter(field -> field.initializer().isEmpty()
                        && Components.of(graph).contains(body.member().className())
                        && field.arguments().stream()
                                .anyMatch(type -> BackgroundWork.isTask(Names.simple(type), "run")))
                .isPresent();
    }

    private Optional<Kind> kind(Member member) {
        if (new FencedJobMethods(graph).annotation(member).isPresent()
                || Permissions.of(module).rights(member).permission() instanceof Permission.FencedWrite
                || declaresClaim(member)) {
            return Optional.of(Kind.DECLARED);
        }
        return calledAs(member).or(() -> hasClaim(member) ? Optional.of(Kind.CLAIM_HOLDER) : Optional.empty());
    }

    private boolean declaresClaim(Member member) {
        return Permissions.of(module).handles(member)
                || roles.takesEpoch(member)
                || MemberRoles.CLAIMS.stream().anyMatch(type -> roles.takes(member, type));
    }

    /** Whether a method takes the application's own lease object, or belongs to an object that has one. */
    private boolean holdsClaim(Member member) {
        TypedBody body = graph.body(member);
        return mayHoldClaims
                && (member.method().parameters().stream()
                                .map(each -> body.types().type(body.syntax().declaredBy(each)))
                                .anyMatch(type -> isLease(type.content().name()))
                        || isLease(member.className())
                        || body.syntax().expressions().stream()
                                .anyMatch(each -> body.types().ownField(each).isPresent()
                                        && isLease(body.type(each).name())));
    }

    private boolean isLease(String type) {
        return EpochFields.of(module).holdsClaim(type);
    }

    /** Returns the position after the first call that takes a claim. */
    private int firstClaim(Member member) {
        return claims(graph.body(member))
                .mapToInt(call -> call.span().end())
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private Stream<Expression.Call> claims(TypedBody body) {
        return body.syntax().calls().stream()
                .filter(call -> FencingRuntime.issuesClaim(body.owner(call), call.name())
                        || body.targets(call).stream()
                                .map(claiming::get)
                                .toList()
                                .contains(Set.of(true)));
    }

    private Set<Boolean> returnsNewClaim(Member member) {
        TypedBody body = graph.body(member);
        Callee callee = module.methods().callee(member);
        boolean claims = callee.claims()
                || new EpochResults(module).returnsClaim(callee)
                || (body.syntax().results(member.method()).stream()
                                .anyMatch(each ->
                                        isLease(body.type(each).content().name()))
                        && claims(body).count() > 0);
        return claims ? Set.of(true) : Set.of();
    }

    /** Whether the loop around some code may run on a thread that the application starts. */
    private boolean hasOwnThread(TypedBody body, Expression code, Statement.Loop loop) {
        return body.syntax()
                        .enclosingClosures(code)
                        .filter(closure -> closure.span().contains(loop.span()))
                        .anyMatch(closure -> Placements.of(graph)
                                .ofCallback(body.member(), closure)
                                .contains(Placement.ELSEWHERE))
                || onOwnThread.computeIfAbsent(body.member(), this::hasOwnThread);
    }

    private boolean hasOwnThread(Member member) {
        Worklist<Member> onThread = Worklist.of(optsOut(member) ? List.of() : List.of(member));
        for (Member next : onThread) {
            if (graph.methodAnnotations(next).anyMatch(BackgroundWork::isAsynchronous) || isTask(next)) {
                return true;
            }
            for (CallGraph.Site site : graph.callers(next)) {
                if (!optsOut(site.caller())) {
                    if (Placements.of(graph).of(site.caller(), site.call()).contains(Placement.ELSEWHERE)) {
                        return true;
                    }
                    onThread.add(site.caller());
                }
            }
        }
        return false;
    }

    private boolean isListener(TypedBody body, Expression closure) {
        Stream<String> types = closure instanceof Expression.New created
                ? Stream.of(created.type())
                : Stream.concat(
                        body.syntax().initialized(closure).map(Statement.Local::type).stream(),
                        body.syntax().parent(closure).orElse(null) instanceof Expression.Cast cast
                                ? Stream.of(cast.type())
                                : Stream.of(body.member().method().result())
                                        .filter(any -> body.syntax()
                                                .results(body.member().method())
                                                .contains(closure)));
        return types.map(type -> module.qualified(type, body.member().in())).anyMatch(BackgroundWork::isListenerType)
                || isPassedTo(
                        body,
                        closure,
                        call -> BackgroundWork.subscribes(call.name())
                                && body.targets(call).isEmpty());
    }

    private static boolean isPassedTo(TypedBody body, Expression closure, Predicate<Expression.Call> consumer) {
        return body.syntax()
                .withUses(closure)
                .flatMap(each -> body.syntax().container(each).stream())
                .anyMatch(user -> user instanceof Expression.Call call
                        ? consumer.test(call)
                        : (user instanceof Expression.Cast || user instanceof Expression.New)
                                && isPassedTo(body, (Expression) user, consumer));
    }

    private static boolean schedules(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                && body.syntax()
                        .chain(call)
                        .anyMatch(each -> each instanceof Expression.Call step
                                && BackgroundWork.schedules(body.owner(step), step.name()));
    }

    /** Whether a method is no job code, because it has a {@code @NonJobWriter} or is in a background writer. */
    boolean optsOut(Member member) {
        return isNonJobWriter(member) || roles.isBackgroundWriter(member.in(), table -> true);
    }

    /** Whether the method itself, and not only its class, is a {@code @NonJobWriter}. */
    public static boolean isNonJobWriter(Member member) {
        return Trees.hasAnnotation(member.method().annotations(), "NonJobWriter");
    }
}

package dev.fencing.java.jobs.execution;

import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.BatchSteps;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.RequestHandlers;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.SqlProviders;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides where paths of calls begin. A method that nothing is known to call is an entry point too, so a framework that
 * is missing from the lists gives an unknown entry point rather than none.
 */
public final class EntryPoints {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final MemberRoles roles;
    private final FencedJobMethods jobs;
    private final Links links;
    private final FrameworkCalls frameworks;
    private final boolean stepsLeaveThread;
    private final Map<Member, Boolean> areJobs = new HashMap<>();
    private final Map<Member, Optional<Start>> starts = new HashMap<>();

    private EntryPoints(CallGraph graph) {
        this.graph = graph;
        this.module = graph.module();
        this.roles = new MemberRoles(module);
        this.jobs = new FencedJobMethods(graph);
        this.links = Links.of(graph);
        this.frameworks = FrameworkCalls.of(graph);
        this.stepsLeaveThread = module.files().stream()
                .filter(file -> SourceText.contains(file, BatchSteps.PACKAGE))
                .anyMatch(file -> file.types().stream()
                        .anyMatch(type -> BatchSteps.mayUseOtherThreads(SourceText.code(file, type.span()))));
    }

    public static EntryPoints of(CallGraph graph) {
        return graph.module().shared(EntryPoints.class, "", () -> new EntryPoints(graph));
    }

    /** Returns how a member is entered, unless its known callers are its only ones. */
    public Optional<Start> of(Member member) {
        return starts.computeIfAbsent(member, this::find);
    }

    /** Returns the start of code in a callback whose place does not depend on the member's callers. */
    public Optional<Start> at(Member member, Expression code, Placement place) {
        return switch (place) {
            case FENCED, LEASED -> Optional.of(Start.JOB);
            case UNFENCED -> Optional.of(Start.UNFENCED);
            case CLAIMED -> Optional.of(Start.CLAIMED);
            case ELSEWHERE ->
                Placements.of(graph).isInJobCallback(member, code) ? Optional.of(Start.ESCAPED) : Optional.empty();
            case INLINE, SEPARATE, SUSPENDED, CARRIED -> Optional.empty();
        };
    }

    /** Returns how to treat a member that no path from an entry point reaches. */
    public Start ofUncalled(Member member) {
        boolean marked = roles.fencedWrite(member).isPresent();
        if (marked && roles.takes(member, FencingRuntime.TRANSACTION)) {
            return Start.ASSUMED;
        } else if (JobCode.of(module).hasClaim(member)) {
            return Start.CLAIMED;
        } else if (hasUnknownAnnotation(member)) {
            return isInHandlerClass(member) ? Start.REQUEST : Start.UNKNOWN;
        }
        return marked ? Start.UNCALLED : unlessDeclared(member, Start.UNKNOWN);
    }

    /** Whether there is a sign that a framework calls an unknown entry point, other than that nothing else does. */
    public boolean mayBeJob(Member member) {
        return isCalledByFramework(member) || hasUnknownAnnotation(member);
    }

    /**
     * Whether a method is an entry point only because no call of it is in view. javac does not see the calls and events
     * of later modules, so it cannot take an unknown annotation or a listener for a sign of a job.
     */
    public boolean isUncalled(Member member) {
        if (isCalled(member)
                || JobCode.of(module).calledAs(member).isPresent()
                || module.names(member.in().file()).has(member.method().annotations(), "FencedHandler")) {
            return false;
        } else if (BuildVisibility.of(module) == BuildVisibility.WHOLE_BUILD) {
            return !mayBeJob(member);
        }
        return frameworks.isListener(member)
                ? frameworks.events(member).allMatch(graph::isApplication)
                : !isCalledByFramework(member);
    }

    /** Whether a method runs in a job of its own. */
    public boolean isJob(Member member) {
        return areJobs.computeIfAbsent(member, jobs::isJob);
    }

    /** Whether a method only declares SQL, which does nothing until a mapper or repository is called. */
    public boolean isDeclaration(Member member) {
        // A later module cannot tell from bytecode what a provider or a default method writes.
        boolean seesCallers = BuildVisibility.of(module) == BuildVisibility.WHOLE_BUILD;
        List<Member> mappers = SqlProviders.of(module).usersOf(member.in(), member.method());
        boolean isLeftToCallers = !member.hasBody() || (seesCallers && isDefaultOfMapper(member));
        return isLeftToCallers
                ? !JobCode.of(module).hasClaim(member)
                : !mappers.isEmpty()
                        && mappers.stream()
                                .allMatch(each ->
                                        (seesCallers || roles.fencedWrite(each).isPresent()) && isDeclaration(each));
    }

    /** MyBatis Generator writes a default method for every kind of statement, and most of them are never called. */
    private boolean isDefaultOfMapper(Member member) {
        return member.in().isInterface()
                && new MapperInterfaces(module).isMapper(member.in())
                && !JobCode.isNonJobWriter(member)
                && !mayBeJob(member);
    }

    /** Whether the declaration of a method shows that a framework or library may call it. */
    public boolean isCalledByFramework(Member member) {
        return jobs.annotation(member).isPresent()
                || graph.methodAnnotations(member)
                        .anyMatch(each -> RequestHandlers.isHandler(each)
                                || BackgroundWork.isSchedule(each)
                                || BackgroundWork.isListener(each)
                                || BackgroundWork.suggestsEntryPoint(each))
                || isCallback(member);
    }

    /**
     * Whether a library may call a method in a way that no edge shows, as it does with a fallback or a {@code close()}.
     */
    public boolean mayHaveUnseenCaller(Member member) {
        Method method = member.method();
        if (method.body().isEmpty()) {
            return false;
        }
        return graph.methodAnnotations(member).anyMatch(BackgroundWork::isFallback)
                || (!method.isPrivate()
                        && !links.overridesLibrary(member)
                        && SourceText.hasModifier(member.in().file(), method.span(), "public")
                        && module.withSupertypes(member.className()).stream()
                                .filter(type -> !graph.isApplication(type))
                                .anyMatch(type -> mayDeclare(type, method)))
                || (links.overridesLibrary(member) && links.origins(member).isEmpty());
    }

    private boolean mayDeclare(String type, Method method) {
        return module.classPath().exists(type)
                ? !module.classPath()
                        .methods(type, method.name(), method.parameters().size())
                        .isEmpty()
                : !Set.of("Object", "Record", "Enum", "Serializable").contains(Names.simple(type));
    }

    private Optional<Start> find(Member member) {
        Optional<JobCode.Kind> kind = JobCode.of(module).calledAs(member);
        boolean isInvoked = NamedMethods.of(graph).isInvoked(member);
        if (isInvoked && isDeclaration(member)) {
            return Optional.of(Start.UNKNOWN);
        } else if (!member.hasBody()) {
            // A declaration that takes a claim must check it, unless a job is known to call it.
            return isDeclaration(member) || isCalled(member) ? Optional.empty() : Optional.of(Start.CLAIMED);
        } else if (isDeclaration(member)) {
            return Optional.empty();
        } else if (jobs.annotation(member).isPresent()) {
            return Optional.of(jobs.canBeProxied(member) ? Start.JOB : Start.UNPROXIED);
        } else if (module.names(member.in().file()).has(member.method().annotations(), "FencedHandler")) {
            return Optional.of(Start.CLAIMED);
        } else if (kind.isPresent()) {
            boolean launched = kind.get() == JobCode.Kind.STEP && !stepsLeaveThread && isCalled(member);
            return launched ? Optional.empty() : kind.map(Start::of);
        }
        Optional<Start> start = isInvoked
                ? Optional.of(Start.UNKNOWN)
                : frameworks.isListener(member) ? ofListener(member) : byFramework(member);
        return start.or(() -> isCalled(member) ? Optional.empty() : Optional.of(ofUncalled(member)))
                .map(each -> JobCode.of(module).optsOut(member) && !roles.isJob(member) ? Start.NON_JOB : each);
    }

    private Optional<Start> byFramework(Member member) {
        List<String> annotations = graph.methodAnnotations(member).toList();
        if (annotations.stream().anyMatch(RequestHandlers::isHandler)) {
            return Optional.of(Start.REQUEST);
        } else if (annotations.stream().anyMatch(BackgroundWork::isShutdown)) {
            return Optional.of(unlessDeclared(member, Start.SHUTDOWN));
        } else if (annotations.stream().anyMatch(ThreadTransactions::isLifecycleCallback)) {
            return Optional.of(
                    RequestHandlers.isPartOfRequest(module.resultOf(member))
                            ? Start.REQUEST
                            : roles.nonJobTables(member).isEmpty() ? Start.UNKNOWN : Start.NON_JOB);
        } else if (annotations.stream().anyMatch(BackgroundWork::suggestsEntryPoint)
                && (hasLikelyTrigger(member) || !isCalled(member))) {
            return Optional.of(Start.UNKNOWN);
        }
        // A framework can find a bean, but a plain task runs only where the sources hand it over.
        boolean handedOver =
                links.isTask(member) && member.in().type().annotations().isEmpty();
        return isCallback(member) && !handedOver
                ? Optional.of(unlessDeclared(member, Start.UNKNOWN))
                : Optional.empty();
    }

    private Optional<Start> ofListener(Member listener) {
        List<String> foreign = frameworks
                .events(listener)
                .filter(event -> !graph.isApplication(event))
                .toList();
        if (!foreign.isEmpty()) {
            return Optional.of(
                    foreign.stream().allMatch(RequestHandlers::isPartOfRequest)
                            ? Start.REQUEST
                            : unlessDeclared(listener, Start.UNKNOWN));
        }
        boolean deferred = links.to(listener).stream()
                .anyMatch(link ->
                        ThreadTransactions.DEFERRED_EVENTS.contains(link.call().name()));
        boolean published = links.to(listener).stream()
                .anyMatch(link -> ThreadTransactions.publishesEvent(link.call().name()));
        if (deferred) {
            return Optional.of(Start.EVENT);
        } else if (!published || frameworks.receivesResults(listener)) {
            return Optional.of(unlessDeclared(listener, Start.UNKNOWN));
        }
        return frameworks.isRerouted() ? Optional.of(Start.EVENT) : Optional.empty();
    }

    /** Returns what the class of an entry point says about it, or else the fallback. */
    private Start unlessDeclared(Member member, Start fallback) {
        // The annotation of a class was not written for whatever runs its bean as a task.
        if (!roles.nonJobTables(member).isEmpty() && !JobCode.of(module).isTaskOfBean(member)) {
            return Start.NON_JOB;
        }
        boolean inRequest = isInHandlerClass(member)
                || module.withSupertypes(member.className()).stream()
                        .anyMatch(type -> !graph.isApplication(type)
                                && (RequestHandlers.isPartOfRequest(type) || RequestHandlers.bindsRequest(type)));
        return inRequest && fallback == Start.UNKNOWN ? Start.REQUEST : fallback;
    }

    private boolean isInHandlerClass(Member member) {
        return graph.withMetaAnnotations(member.in(), member.in().type().annotations())
                .anyMatch(each -> RequestHandlers.isHandlerClass(Names.simple(each.type())));
    }

    /** An annotation of a library may be that of a scheduler, which the annotation of the class does not cover. */
    private boolean hasUnknownAnnotation(Member member) {
        return unknownAnnotations(member).findAny().isPresent();
    }

    /** Whether a method has such an annotation, and a framework can read it. */
    boolean hasPossibleTrigger(Member member) {
        return unknownAnnotations(member).anyMatch(each -> existsAtRunTime(member.in(), each));
    }

    private Stream<Annotation> unknownAnnotations(Member member) {
        return member.method().annotations().stream()
                .filter(each -> !BackgroundWork.isInert(Names.simple(each.type()))
                        && !graph.isApplication(module.qualified(each.type(), member.in())));
    }

    private boolean hasLikelyTrigger(Member member) {
        return graph.withOverridden(member)
                .flatMap(method -> method.method().annotations().stream()
                        .filter(each -> existsAtRunTime(method.in(), each))
                        .flatMap(each -> graph.withMetaAnnotations(method.in(), each)))
                .anyMatch(each -> BackgroundWork.suggestsEntryPoint(Names.simple(each.type())));
    }

    /** An annotation whose declaration is out of view may exist, and so does one of Kotlin by default. */
    private boolean existsAtRunTime(Known in, Annotation annotation) {
        String type = module.qualified(annotation.type(), in);
        if (type.startsWith("dev.fencing.")) {
            // The runtime reads these from the class files.
            return true;
        }
        return module.signature(type)
                .map(declared -> declared.type().annotations().stream()
                        .filter(each -> each.is("Retention"))
                        .findFirst()
                        .map(each -> Attribute.constants(each, "value").contains("RUNTIME"))
                        .orElse(declared.file().isKotlin()))
                .orElse(!LibraryTypes.isOfLombok(type));
    }

    /** The methods of an entity or a repository are called by the application, even if a library declares them. */
    public boolean isCallback(Member member) {
        return links.overridesLibrary(member)
                && !isOnlyCalledAsDelegate(member)
                && Entities.of(module).below(member.className()).isEmpty()
                && graph.body(member).stored(StaticType.of(member.className())).isEmpty();
    }

    /** A call through the delegate's interface has no known target, so any such call may reach the method. */
    private boolean isOnlyCalledAsDelegate(Member member) {
        String name = member.method().name();
        List<String> foreign = new SecondCallers(graph).libraryTypes(member).toList();
        return !foreign.isEmpty()
                && foreign.stream().allMatch(KotlinLibrary::isDelegate)
                && graph.calling(name)
                        .map(graph::body)
                        .noneMatch(body -> body.syntax().calls().stream()
                                .anyMatch(call ->
                                        call.name().equals(name) && KotlinLibrary.isDelegate(body.owner(call))));
    }

    private boolean isCalled(Member member) {
        return links.origins(member).stream()
                        .flatMap(each -> each.all().stream())
                        .anyMatch(origin -> origin.certain() && !origin.caller().equals(member))
                || module.isCalledElsewhere(member);
    }
}

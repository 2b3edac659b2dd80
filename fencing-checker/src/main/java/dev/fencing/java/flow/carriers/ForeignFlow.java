package dev.fencing.java.flow.carriers;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** One search: from an expression with an object to a member that presents its epoch, or to all calls that get it. */
public final class ForeignFlow {

    final ProgramIndex module;
    final CallGraph graph;
    final SearchFrames frames;
    final SeenHolders holders;
    final ObjectStores stores;
    final FenceQuestions fences;

    private final SearchPlace start;
    private final Predicate<Span> judged;
    private final Set<Map.Entry<SearchPlace, Integer>> operands = new LinkedHashSet<>();
    private final Set<SearchPlace> seen = new HashSet<>();
    private final Set<Map.Entry<SearchPlace, Integer>> inputs = new HashSet<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private Optional<Member> presenter = Optional.empty();
    private Predicate<Mention> ends = any -> false;

    /**
     * Prepares a search. It ends at the expressions of the same member for which {@code judged} holds, because they
     * have a finding or a search of their own.
     */
    public ForeignFlow(ProgramIndex module, FenceQuestions fences, Mention start, Predicate<Span> judged) {
        this.module = module;
        this.graph = CallGraph.of(module);
        this.frames = new SearchFrames(graph);
        this.holders = new SeenHolders(module);
        this.fences = fences;
        this.start = frames.open(start);
        this.judged = judged;
        this.stores = new ObjectStores(this);
    }

    /**
     * Returns the calls that may be given an object or a closure, or nothing if the search runs out of steps.
     *
     * @param type the class of the object, unless it is a closure
     * @param ends selects the expressions that are known to have another object
     */
    public static Optional<List<CallOperand>> calls(
            ProgramIndex module, Mention start, Optional<String> type, Predicate<Mention> ends, Budget budget) {
        ForeignFlow flow = new ForeignFlow(module, FenceQuestions.NONE, start, any -> false);
        flow.ends = ends;
        type.ifPresent(flow.holders::add);
        return budget.run(() -> {
            flow.search();
            return flow.operands.stream()
                    .filter(each -> type.isEmpty() || flow.mayHaveClass(each.getKey(), each.getValue(), type.get()))
                    .map(each -> new CallOperand(
                            each.getKey().frame().member(),
                            each.getKey().call(),
                            each.getValue(),
                            new Arrival(flow.frames, each.getKey().frame())))
                    .toList();
        });
    }

    /** The search also follows the objects that only hold ours, such as a decorator with the same interface. */
    private boolean mayHaveClass(SearchPlace call, int position, String type) {
        for (Expression operand : call.frame().body().operands(call.call(), position, false)) {
            PossibleImplementations.Found found = new PossibleImplementations(this).of(call.to(operand));
            if (!found.isComplete() || found.classes().contains(type)) {
                return true;
            }
        }
        return false;
    }

    /** Returns a member that presents the epoch of the object, which has this type. */
    public Optional<Member> presenter(StaticType type) {
        holders.addForeign(type);
        search();
        return presenter;
    }

    private void search() {
        // A field or call that is found late may matter at a place that was visited early.
        for (int known = -1; presenter.isEmpty() && known < holders.size() + frames.size(); ) {
            known = holders.size() + frames.size();
            seen.clear();
            inputs.clear();
            stores.clear();
            seen.add(start);
            new ForwardSteps(this).from(start);
            while (presenter.isEmpty() && !pending.isEmpty()) {
                pending.remove().run();
            }
        }
    }

    void givenTo(SearchPlace call, int position) {
        operands.add(Map.entry(call, position));
    }

    /** Notes that the value of an expression may be the object, or lead to it. */
    void reach(SearchPlace place) {
        Budget.spend(50);
        if ((Lambdas.isClosure(place.at()) || isCreation(place) || holders.mayHold(place.type())) && isNew(place)) {
            later(() -> {
                judge(place);
                new ForwardSteps(this).from(place);
            });
        }
    }

    /** Queues a step, so that a long way needs no deep stack. */
    void later(Runnable step) {
        pending.add(step);
    }

    /** A method reference may lead back to itself, as in {@code next = next::accept}. */
    boolean isFirstInput(SearchPlace reference, int input) {
        return inputs.add(Map.entry(reference, input)) && !isJudged(reference);
    }

    void presentedIn(Member member) {
        presenter = presenter.or(() -> Optional.of(member));
    }

    /** A claim method turns the candidates that it has read into claims. Other checks judge what it returns. */
    boolean isClaimMethod(Member member) {
        return Permissions.of(module).rights(member).claims();
    }

    private boolean isNew(SearchPlace place) {
        return seen.add(place)
                && !isClaimMethod(place.frame().member())
                && !isJudged(place)
                && !ends.test(new Mention(place.frame().member(), place.at()));
    }

    private boolean isJudged(SearchPlace place) {
        return isAtStart(place) && judged.test(place.at().span());
    }

    private boolean isAtStart(SearchPlace place) {
        return place.frame().member().equals(start.frame().member());
    }

    private static boolean isCreation(SearchPlace place) {
        return place.at() instanceof Expression.Call call && call.name().equals(BodySyntax.CONSTRUCTOR);
    }

    private void judge(SearchPlace place) {
        if (!Lambdas.isClosure(place.at()) && holders.mayBeObject(place.type())) {
            if (onlyReadsData(place)) {
                holders.addForeign(place.type());
            } else {
                evaluate(place);
            }
        }
    }

    /** Most uses are like {@code job.id()}, and each would cost an evaluation of the whole member. */
    private boolean onlyReadsData(SearchPlace place) {
        TypedBody body = place.frame().body();
        EpochObjects objects = new EpochObjects(module);
        if (!(body.syntax().parent(place.at()).orElse(null) instanceof Expression.Call call)
                || !call.arguments().isEmpty()
                || !objects.carries(place.type())) {
            return false;
        }
        return body.returnedField(call)
                .filter(field -> graph.subtypes(place.type().name()).findAny().isEmpty()
                        && Containers.isValue(body.type(call).name())
                        && !EpochTypes.of(module).isEpochColumn(field.field())
                        && !objects.epochFields(place.type().name())
                                .contains(field.field().name()))
                .isPresent();
    }

    private void evaluate(SearchPlace place) {
        SearchFrame frame = place.frame();
        FenceQuestions.Use use = fences.given(frame.body(), place.at().span());
        if (use.presented().stream().anyMatch(at -> !(isAtStart(place) && judged.test(at)))) {
            presentedIn(frame.member());
        }
        for (Expression each : use.derived()) {
            Budget.spend(5);
            StaticType type = frame.body().type(each);
            if (new EpochObjects(module).carries(type)) {
                holders.addForeign(type);
                reach(frame.at(each));
            } else if (EpochTypes.of(module).holdsEpoch(type.name())
                    && BodySyntax.position(frame.syntax().results(frame.member().method()), each) >= 0) {
                // The callers believe "long epoch() { return job.epoch(); }".
                frames.callers(frame).stream().filter(this::isNew).forEach(this::evaluate);
            }
        }
    }
}

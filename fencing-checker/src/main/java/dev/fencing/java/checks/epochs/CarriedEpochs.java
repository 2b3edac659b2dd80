package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.carriers.FenceQuestions;
import dev.fencing.java.flow.carriers.ForeignFlow;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports a foreign object that carriers take to where its epoch is presented. The finding is where it enters them.
 *
 * <pre>{@code
 * Job job = jobs.findById(id);   // not the result of a claim
 * queue.add(job);
 * ...
 * jobs.complete(queue.take());   // compares the epoch of that job
 * }</pre>
 *
 * <p>A <em>carrier</em> is a queue, event, task or field, and an object is <em>foreign</em> if no claim has returned
 * it. A carrier does not change where an epoch came from, so the rule of {@link PresentedEpochs} applies at its other
 * end. A search that runs out of steps yields an unknown epoch, and never the claim's.
 */
public final class CarriedEpochs implements FenceQuestions {

    private record Assumption(TypedBody body, Span foreign) {}

    private final ProgramIndex module;
    private final PresentedEpochs presented;
    private final Map<Assumption, Use> uses = new HashMap<>();

    private CarriedEpochs(ProgramIndex module, PresentedEpochs presented) {
        this.module = module;
        this.presented = presented;
    }

    public static CarriedEpochs of(ProgramIndex module, PresentedEpochs presented) {
        return module.shared(CarriedEpochs.class, "", () -> new CarriedEpochs(module, presented));
    }

    /** Returns the epochs that a member passes to a fence, directly or through carriers. */
    public List<MethodState.Passed> passedIn(Member member, MethodState body) {
        List<MethodState.Passed> direct = presented.passedIn(body);
        if (!EpochTypes.of(module).areInUse() || body.place().claims()) {
            return direct;
        }
        List<MethodState.Passed> all = new ArrayList<>(direct);
        List<Span> reported = direct.stream()
                .filter(each -> each.source() instanceof Provenance.Other)
                .map(MethodState.Passed::at)
                .toList();
        all.addAll(search(member, body, reported));
        inHelpers(member, body, reported, all);
        return all;
    }

    /** A private helper may make the object from a number that only its caller knows. */
    private void inHelpers(Member caller, MethodState body, List<Span> reported, List<MethodState.Passed> found) {
        for (Expression call : body.callsInOrder()) {
            MethodState helper = body.inlined().get(call);
            Optional<Member> member = Optional.ofNullable(helper)
                    .flatMap(each -> each.place().member())
                    .filter(each -> each.method().isPrivate());
            if (helper == null
                    || member.isEmpty()
                    || new EpochObjects(module).carries(body.types().type(call))) {
                continue;
            }
            helper.handed().stream()
                    .filter(each -> each.to().name().equals(BodySyntax.CONSTRUCTOR)
                            && caller.method().span().contains(each.at())
                            && !reported.contains(each.at()))
                    .findFirst()
                    .ifPresent(number -> search(member.get(), helper, reported).stream()
                            .limit(1)
                            .forEach(each -> found.add(new MethodState.Passed(each.to(), number.at(), each.source()))));
            inHelpers(caller, helper, reported, found);
        }
    }

    private List<MethodState.Passed> search(Member member, MethodState body, List<Span> reported) {
        List<MethodState.Passed> found = new ArrayList<>();
        List<Expression> foreign = body.foreignInOrder().stream()
                .filter(each -> !Lambdas.isClosure(each) && typeOf(body, each).isPresent())
                .toList();
        Set<Span> starts = foreign.stream()
                .filter(each -> body.foreign().get(each) instanceof Provenance.Other)
                .map(Expression::span)
                .collect(Collectors.toSet());
        Predicate<Span> isReported = each -> reported.stream().anyMatch(at -> at.contains(each));
        for (Expression start : foreign) {
            if (isReported.test(start.span()) || reported.stream().anyMatch(start.span()::contains)) {
                continue;
            }
            ForeignFlow flow =
                    new ForeignFlow(module, this, new Mention(member, start), isReported.or(starts::contains));
            Provenance origin = Objects.requireNonNull(body.foreign().get(start));
            Budget.separately(() -> flow.presenter(typeOf(body, start).orElseThrow())
                            .map(to -> new MethodState.Passed(name(to), start.span(), origin)))
                    .orElse(Optional.of(new MethodState.Passed(name(member), start.span(), new Provenance.Unknown())))
                    .ifPresent(found::add);
        }
        return found;
    }

    @Override
    public Use given(TypedBody body, Span expression) {
        return uses.computeIfAbsent(
                new Assumption(body, expression),
                key -> Budget.separately(() -> evaluate(key)).orElse(new Use(List.of(expression), List.of())));
    }

    @Override
    public boolean presents(Callee callee, int position) {
        return presented.presents(callee, position);
    }

    /** Without a class path, only its row mapper may tell the type of a query's result. */
    private Optional<StaticType> typeOf(MethodState body, Expression value) {
        BodyTypes types = body.types();
        StaticType own = types.type(value);
        Stream<StaticType> mapped = (own.content().isKnown() && !own.content().isAny())
                        || body.executedBy(value).isEmpty()
                ? Stream.empty()
                : Trees.expressionsIn(value).stream()
                        .flatMap(each -> Stream.concat(Stream.of(each), types.syntax().results(each).stream()))
                        .filter(each -> !types.syntax().isQualifier(each))
                        .map(types::type);
        return Stream.concat(Stream.of(own), mapped)
                .filter(new EpochObjects(module)::carries)
                .findFirst();
    }

    private Use evaluate(Assumption key) {
        MethodState body = new EpochResults(module).evaluate(key.body().member(), key.foreign());
        return new Use(
                presented.places(body).toList(),
                body.foreignInOrder().stream()
                        .filter(each -> EpochResults.isGiven(
                                Objects.requireNonNull(body.foreign().get(each))))
                        .toList());
    }

    private static String name(Member member) {
        String type = member.in().type().name();
        return member.isConstructor() ? type : type + "." + member.method().name();
    }
}

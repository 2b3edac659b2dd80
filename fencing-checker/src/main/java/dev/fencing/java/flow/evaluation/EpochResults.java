package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarises whether a method returns the result of a claim, or a foreign object. That depends on which of its
 * arguments are foreign, so there is one summary for each set of them.
 */
public record EpochResults(ProgramIndex module) {

    /** The position of the object on which a method is called. */
    public static final int RECEIVER = -1;

    private static final String CLAIM = "claim";
    private static final String FOREIGN = "foreign";
    private static final Value GIVEN = new Value.Plain(Provenance.Other.GIVEN);

    /** Whether a method only hands on what a claim has returned. */
    public boolean returnsClaim(Callee callee) {
        return MethodsLeadingToClaims.of(module).has(callee.name())
                && callee.parameterTypes().stream().noneMatch(new EpochObjects(module)::carries)
                && callee.epochs().isEmpty()
                && !callee.isVoid()
                && isClaim(callee, Set.of());
    }

    boolean isClaim(Callee callee, Set<Integer> foreign) {
        return summary(callee, foreign).equals(Set.of(CLAIM));
    }

    /** For a constructor, this is about the object that it makes. */
    public boolean isForeign(Callee callee, Set<Integer> foreign) {
        return summary(callee, foreign).contains(FOREIGN);
    }

    /** Whether a method has {@code @ClaimStatement}, or overrides one that has. */
    public boolean isClaimMethod(Member member) {
        return module.methods().callee(member).claims()
                || module.methods()
                        .declared(member.in(), member.method())
                        .filter(Callee::claims)
                        .isPresent();
    }

    /** Whether a claim method returns an {@code int} that is an update count, and so no epoch. */
    boolean isCount(Callee claim) {
        return Names.unboxed(claim.result()).equals("int")
                && !EpochFields.of(module)
                        .solve("counts " + claim, () -> counts(claim) ? Set.of(CLAIM) : Set.of())
                        .isEmpty();
    }

    /** Evaluates a method with foreign objects at some positions. */
    public EvaluatedBody evaluate(Member member, Set<Integer> foreign) {
        return evaluate(member, foreign, Optional.empty());
    }

    /** Evaluates a member in which one expression has such an object as its value. */
    public MethodState evaluate(Member member, Span foreign) {
        return evaluate(member, Set.of(), Optional.of(foreign)).body();
    }

    private EvaluatedBody evaluate(Member member, Set<Integer> foreign, Optional<Span> expression) {
        Callee callee = module.methods().callee(member);
        Set<Integer> epochs = new HashSet<>(callee.epochs());
        module.methods().declared(member.in(), member.method()).ifPresent(each -> epochs.addAll(each.epochs()));
        EnclosingMember place = EnclosingMember.unchecked(member.in(), Optional.of(member.method()), epochs);
        List<Value> arguments = new ArrayList<>(EvaluatedBody.parameters(module, place));
        foreign.stream()
                .filter(index -> index != RECEIVER && index < arguments.size())
                .forEach(index -> arguments.set(index, GIVEN));
        Receiver receiver = foreign.contains(RECEIVER) ? Receiver.foreign(GIVEN) : new Receiver(Optional.empty());
        MethodState body = new MethodState(module, place, receiver, false);
        expression.ifPresent(at -> body.assumed().put(at, GIVEN));
        return EvaluatedBody.of(body, new FieldValues(module), arguments);
    }

    /** Whether a value in such an evaluation comes from one of those objects. */
    public static boolean isGiven(Provenance source) {
        return source.equals(Provenance.Other.GIVEN);
    }

    private Set<String> summary(Callee callee, Set<Integer> foreign) {
        return EpochFields.of(module).solve("returns " + callee + new TreeSet<>(foreign), () -> {
            Map<Boolean, List<Member>> bodies = module.methods().namedBodies(callee).stream()
                    .collect(Collectors.partitioningBy(this::isClaimMethod));
            List<EvaluatedBody> runs = bodies.getOrDefault(false, List.of()).stream()
                    .map(each -> evaluate(each, foreign))
                    .toList();
            List<Value> results = Stream.concat(
                            bodies.getOrDefault(true, List.of()).stream()
                                    .map(each -> module.methods().callee(each))
                                    .map(each -> isCount(each) ? Value.unknown() : Value.claim()),
                            runs.stream()
                                    .flatMap(each -> each.results().stream())
                                    .filter(each -> !each.isNull()))
                    .toList();
            if (results.stream()
                            .anyMatch(each ->
                                    new EpochObjects(module).foreign(each).isPresent())
                    || runs.stream().anyMatch(EpochResults::delegatesOtherEpoch)) {
                return Set.of(FOREIGN);
            }
            return !results.isEmpty()
                            && results.stream().allMatch(EpochResults::isClaimed)
                            && !Lambdas.of(module).allBodies(callee).isEmpty()
                    ? Set.of(CLAIM)
                    : Set.of();
        });
    }

    /** An empty list holds no other epoch. */
    static boolean isClaimed(Value value) {
        return value.isClaim()
                || (Sequences.isList(value) && Sequences.of(value).any() instanceof Provenance.Claim)
                || (value instanceof Value.Row row && row.elements().stream().allMatch(EpochResults::isClaimed));
    }

    /** {@code this(id, 0)} */
    private static boolean delegatesOtherEpoch(EvaluatedBody constructor) {
        return constructor.body().delegations().entrySet().stream()
                .anyMatch(call -> call.getKey().epochs().stream()
                        .filter(index -> index < call.getValue().size())
                        .anyMatch(index -> EpochObjects.asForeign(
                                        call.getValue().get(index).origin(""), "")
                                .isPresent()));
    }

    private boolean counts(Callee claim) {
        List<Member> bodies = module.methods().bodies(claim);
        if (bodies.isEmpty()) {
            return module.methods()
                    .signature(claim)
                    .filter(member -> SqlAnnotations.returnsRows(
                            member.method().annotations().stream()
                                    .map(each -> module.qualified(each.type(), member.in()))
                                    .toList(),
                            claim.result().equals("int")))
                    .isEmpty();
        }
        return bodies.stream().map(each -> evaluate(each, Set.of()).body()).anyMatch(body -> {
            BodySyntax syntax = body.syntax();
            return syntax.results(body.place().method().orElseThrow()).stream()
                    .flatMap(result -> syntax.sources().ends(result).stream())
                    .anyMatch(end ->
                            body.executedBy(end).stream().anyMatch(each -> each.outcome() == Operation.Outcome.COUNT)
                                    || (end instanceof Expression.Call
                                            && body.callees().calls(end, each -> each.claims() && isCount(each))));
        });
    }
}

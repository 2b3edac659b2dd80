package dev.fencing.java.program.calls;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the code that may assign one field of an existing object, whatever its methods are called.
 *
 * <pre>{@code
 * job.leaseEpoch = stored;
 * job.syncFrom(fresh);     // its body has "leaseEpoch = other.leaseEpoch"
 * entities.refresh(job);
 * }</pre>
 *
 * <p>An unknown library is assumed to assign nothing. Claim methods are left out, because other checks judge them.
 */
public final class FieldStores {

    /**
     * One possible assignment.
     *
     * @param object has the field, or holds an object that has it
     * @param source the assigned value, or the object from which that is read; empty if it is neither
     * @param sourceField the field of {@code source} that is read
     */
    public record Store(Expression object, Optional<Expression> source, Optional<String> sourceField) {}

    /** The same for the callers of a method, with positions of operands. */
    private record Effect(int object, Optional<Integer> source, Optional<String> sourceField) {}

    private final CallGraph graph;
    private final KnownField field;
    private final Fixpoint<Member, Effect> effects = new Fixpoint<>(this::effectsOf);

    private FieldStores(CallGraph graph, KnownField field) {
        this.graph = graph;
        this.field = field;
    }

    public static FieldStores of(CallGraph graph, KnownField field) {
        return graph.module().shared(FieldStores.class, field.qualifiedName(), () -> new FieldStores(graph, field));
    }

    /** Returns what an assignment, an increment, a call or a method reference may store. */
    public List<Store> at(TypedBody body, Expression code) {
        if (field.field().isFinal()) {
            return List.of();
        } else if (code instanceof Expression.Call
                || code instanceof Expression.Reference
                || code instanceof Expression.New) {
            return ofCall(body, body.syntax().asCall(code));
        }
        Expression target = Trees.changedBy(code).orElse(null);
        if (target == null || !isField(body, target)) {
            return List.of();
        }
        Optional<Expression> value =
                body.syntax().sources().operands(code).stream().findFirst();
        return List.of(new Store(body.receiver(target), value, Optional.empty()));
    }

    /** Lombok's {@code withEpoch} returns a copy. The name decides, so ask only about a method without a body. */
    static boolean isGeneratedWither(Expression.Call call) {
        return call.name().startsWith("with");
    }

    private boolean isField(TypedBody body, Expression access) {
        return body.field(access)
                .filter(each -> each.qualifiedName().equals(field.qualifiedName()))
                .isPresent();
    }

    private List<Store> ofCall(TypedBody body, Expression.Call call) {
        List<Store> stores = new ArrayList<>();
        List<Effect> all = new ArrayList<>(body.targetsWithBody(call).isEmpty() ? ofLibrary(body, call) : List.of());
        body.targets(call).forEach(target -> all.addAll(effects.get(target)));
        for (Effect effect : all) {
            // A method reference shows only one of its operands.
            Optional<Expression> source = body.syntax().isReference(call)
                    ? Optional.empty()
                    : effect.source()
                            .flatMap(position -> body.operands(call, position, false).stream()
                                    .findFirst());
            body.operands(call, effect.object(), false)
                    .forEach(object -> stores.add(new Store(object, source, effect.sourceField())));
        }
        return stores;
    }

    private List<Effect> ofLibrary(TypedBody body, Expression.Call call) {
        if (body.types().passesValue(call) && isField(body, call) && !isGeneratedWither(call)) {
            return List.of(new Effect(TypedBody.RECEIVER, Optional.of(0), Optional.empty()));
        } else if (ManagedEntities.reloads(call.name())
                && (body.targets(call).isEmpty()
                        || body.stored(body.type(body.receiver(call))).isPresent())) {
            int entity = call.arguments().isEmpty() ? TypedBody.RECEIVER : 0;
            return overwritten(body, call, entity);
        }
        Optional<Integer> filled = ManagedEntities.copiesInto(body.owner(call), call.name())
                .or(() -> body.targets(call).stream()
                        .flatMap(FieldStores::mappingTargets)
                        .findFirst());
        return filled.isPresent() && mayCopyField(body, call, filled.get())
                ? overwritten(body, call, filled.get())
                : List.of();
    }

    private List<Effect> overwritten(TypedBody body, Expression.Call call, int position) {
        boolean mayHaveField = body.operands(call, position, false).stream()
                .map(body::type)
                .anyMatch(type -> !type.isKnown()
                        || type.isAny()
                        || type.isVariable()
                        || graph.mayBe(type.name(), field.in().type().qualifiedName())
                        || graph.module()
                                .areRelated(type.name(), field.in().type().qualifiedName()));
        return mayHaveField ? List.of(new Effect(position, Optional.empty(), Optional.empty())) : List.of();
    }

    private static Stream<Integer> mappingTargets(Member method) {
        List<Parameter> parameters = method.method().parameters();
        return IntStream.range(0, parameters.size())
                .filter(i -> Trees.hasAnnotation(parameters.get(i).annotations(), ManagedEntities.MAPPING_TARGET))
                .boxed();
    }

    /** A copier leaves the field alone if it is told to ignore it, or if its source has none of that name. */
    private boolean mayCopyField(TypedBody body, Expression.Call call, int filled) {
        if (ManagedEntities.wrapsBean(call.name())) {
            return body.syntax().calls().stream()
                    .anyMatch(each ->
                            body.targets(each).isEmpty() && each.arguments().size() == 2 && namesField(body, each));
        } else if (namesField(body, call) || body.targets(call).stream().anyMatch(this::ignoresField)) {
            return false;
        } else if (call.arguments().size() < 2) {
            return true;
        }
        String source = body.type(call.arguments().get(filled == 0 ? 1 : 0)).name();
        return graph.module().type(source).isEmpty()
                || graph.withSubtypes(source)
                        .anyMatch(type -> graph.module()
                                .fieldSignature(type, field.field().name())
                                .isPresent());
    }

    private boolean namesField(TypedBody body, Expression.Call call) {
        return call.arguments().stream()
                .anyMatch(each -> graph.module()
                        .strings(each, body.member().in())
                        .contains(field.field().name()));
    }

    private boolean ignoresField(Member mapper) {
        return mapper.method().annotations().stream()
                .flatMap(each -> Trees.find(each, Annotation.class))
                .anyMatch(each -> each.value("ignore")
                                .filter(value -> Trees.isLiteral(value, "true"))
                                .isPresent()
                        && graph.module()
                                .strings(each, "target", mapper.in())
                                .contains(field.field().name()));
    }

    private Set<Effect> effectsOf(Member method) {
        if (!method.hasBody() || isClaim(method)) {
            return Set.of();
        }
        // Without an answer, each operand counts as changed.
        return Budget.separately(() -> effectsIn(graph.body(method)))
                .orElseGet(() -> IntStream.range(
                                TypedBody.RECEIVER, method.method().parameters().size())
                        .mapToObj(position -> new Effect(position, Optional.empty(), Optional.empty()))
                        .collect(Collectors.toSet()));
    }

    private Set<Effect> effectsIn(TypedBody body) {
        Set<Effect> found = new LinkedHashSet<>();
        for (Expression code : body.syntax().expressions()) {
            for (Store store : at(body, code)) {
                for (int object : SharedObjects.of(graph).operandsBehind(body, store.object())) {
                    if (object != TypedBody.RECEIVER || !body.member().isConstructor()) {
                        found.addAll(forCallers(body, object, store));
                    }
                }
            }
        }
        return found;
    }

    private List<Effect> forCallers(TypedBody body, int object, Store store) {
        if (store.source().isEmpty()) {
            return List.of(new Effect(object, Optional.empty(), Optional.empty()));
        }
        List<Effect> found = new ArrayList<>();
        for (Expression value : body.syntax().sources().ends(store.source().get())) {
            Optional<KnownField> read = store.sourceField().isPresent() ? Optional.empty() : readBy(body, value);
            Expression source = read.isPresent() ? body.receiver(value) : value;
            // A null matches no row, and the result of a claim is as good as the value that it replaces.
            if (!Trees.isLiteral(value, "null") && !isClaimed(body, source)) {
                found.add(new Effect(
                        object,
                        body.syntax().isReassigned(source) ? Optional.empty() : SharedObjects.position(body, source),
                        read.map(each -> each.field().name()).or(store::sourceField)));
            }
        }
        return found;
    }

    private static Optional<KnownField> readBy(TypedBody body, Expression value) {
        if (value instanceof Expression.Call getter) {
            return getter.arguments().isEmpty() ? body.returnedField(getter) : Optional.empty();
        }
        return Trees.nameOf(value).isEmpty() ? Optional.empty() : body.field(value);
    }

    private boolean isClaimed(TypedBody body, Expression value) {
        return body.syntax().sources().ends(value).stream()
                .allMatch(end -> end instanceof Expression.Call call
                        && body.targets(call).stream().anyMatch(this::isClaim));
    }

    private boolean isClaim(Member method) {
        return graph.withOverridden(method)
                .anyMatch(each -> graph.module().methods().callee(each).claims());
    }
}

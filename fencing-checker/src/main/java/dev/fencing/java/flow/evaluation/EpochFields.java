package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.MethodState.Assigned;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the fields and getters that hold an epoch for the lifetime of their object. */
public final class EpochFields {

    private static final Set<String> CLAIMS =
            Set.of(FencingRuntime.CLAIM, FencingRuntime.EXECUTION, FencingRuntime.TRANSACTION);

    private final ProgramIndex module;
    private final Map<String, Supplier<Set<String>>> equations = new HashMap<>();
    private final Fixpoint<String, String> answers = new Fixpoint<>(
            key -> Budget.separately(equations.getOrDefault(key, Set::of)).orElse(Set.of()));

    private final Function<String, Boolean> claimFields = answers.remembering(this::declaresClaimField);

    private EpochFields(ProgramIndex module) {
        this.module = module;
    }

    public static EpochFields of(ProgramIndex module) {
        return module.shared(EpochFields.class, EpochFields::new);
    }

    /** Whether instances of a type are a claim or hold one. */
    public boolean holdsClaim(String type) {
        return Names.isToken(type) || CLAIMS.contains(type) || holds(type, () -> hasClaimField(type));
    }

    /** Whether a type declares a field for an epoch or token, as a claimed job does. */
    public boolean hasClaimField(String type) {
        return claimFields.apply(type);
    }

    private boolean declaresClaimField(String type) {
        if (module.type(type).isEmpty()
                && (type.startsWith("java.") || !module.classPath().mayHoldEpoch(type))) {
            return false;
        }
        return module.signature(type)
                .filter(in -> in.type().fields().stream()
                        .anyMatch(field -> Names.isToken(module.qualified(field.type(), in))
                                || holdsEpoch(new KnownField(in, field))))
                .isPresent();
    }

    /** Whether a getter, and each override of it among the sources, returns the claim's epoch. */
    boolean returnsEpoch(Callee getter) {
        if (getter.parameters() > 0 || !isEpochType(getter.result(), getter.owner())) {
            return false;
        }
        return holds(
                getter.owner() + "#" + getter.name(),
                () -> module.type(getter.owner())
                        .map(in -> returnsEpoch(in, getter.name()))
                        .orElseGet(() -> holdsEpoch(getter.owner(), Names.property(getter.name()))));
    }

    private boolean returnsEpoch(Known in, String getter) {
        Optional<Boolean> own = implementation(in, getter);
        // A lambda may implement an interface that has one method.
        if (!own.orElseGet(
                () -> Lambdas.of(module).implementing(in.type().qualifiedName()).isEmpty())) {
            return false;
        }
        List<Boolean> all = Stream.concat(
                        own.stream(),
                        module.implementations().subclasses(in.type().qualifiedName()).stream()
                                .flatMap(subclass -> implementation(subclass, getter).stream()))
                .toList();
        return !all.isEmpty() && !all.contains(false);
    }

    /** Returns whether a type's own getter, declared or generated, returns the epoch; nothing if it has none. */
    private Optional<Boolean> implementation(Known in, String getter) {
        return in.type().methods().stream()
                .filter(each -> each.name().equals(getter)
                        && each.parameters().isEmpty()
                        && each.body().isPresent())
                .findFirst()
                .map(method -> EvaluatedBody.of(module, in, method).result().isClaim())
                .or(() -> in.type().fields().stream()
                        .filter(field -> field.name().equals(in.isRecord() ? getter : Names.property(getter)))
                        .findFirst()
                        .map(field -> holdsEpoch(new KnownField(in, field))));
    }

    /** Whether a claim can be read from a type, also through a nested record or the getter of an interface. */
    public boolean leadsToClaim(String type) {
        return holdsClaim(type)
                || holds(
                        type + "#",
                        () -> module.type(type).filter(this::leadsToClaim).isPresent());
    }

    private boolean leadsToClaim(Known in) {
        return in.isRecord()
                ? in.type().fields().stream().anyMatch(field -> leadsToClaim(module.qualified(field.type(), in)))
                : in.type().methods().stream()
                        .anyMatch(method -> method.body().isEmpty()
                                && returnsEpoch(module.methods().callee(in, method)));
    }

    boolean holdsEpoch(String type, String property) {
        return module.fieldSignature(type, property).filter(this::holdsEpoch).isPresent();
    }

    boolean holdsEpoch(KnownField field) {
        return solve(field.in().type().qualifiedName() + "#*", () -> fields(field.in()))
                .contains(field.field().name());
    }

    /** A compiled class may mark an {@code int}, although no source does. */
    private boolean isEpochType(String type, String owner) {
        return EpochTypes.of(module).holdsEpoch(type)
                || (Names.unboxed(type).equals("int")
                        && module.type(owner).isEmpty()
                        && !owner.startsWith("java.")
                        && module.classPath().mayHoldEpoch(owner));
    }

    /** Fields, getters and types can depend on each other in cycles. A cycle alone proves nothing. */
    Set<String> solve(String question, Supplier<Set<String>> equation) {
        equations.putIfAbsent(question, equation);
        return answers.get(question);
    }

    /** See {@link Fixpoint#remembering}. */
    <R> Function<String, R> remembering(Function<String, R> ofType) {
        return answers.remembering(ofType);
    }

    private boolean holds(String question, BooleanSupplier equation) {
        return !solve(question, () -> equation.getAsBoolean() ? Set.of(question) : Set.of())
                .isEmpty();
    }

    private Set<String> fields(Known in) {
        List<Field> candidates = in.type().fields().stream()
                .filter(field -> (TrackedBeans.isFinal(in, field) || field.isPrivate())
                        && !(field.initializer().orElse(null) instanceof Expression.Value)
                        && isEpochType(
                                module.qualified(field.type(), in), in.type().qualifiedName()))
                .toList();
        if (candidates.isEmpty()) {
            return Set.of();
        }
        List<Method> constructors = module.methods().of(in, "<init>");
        return candidates.stream()
                .filter(
                        module.type(in.type().qualifiedName()).isPresent()
                                ? inSource(in, constructors)
                                : inClassFile(in, constructors))
                .map(Field::name)
                .collect(Collectors.toSet());
    }

    private Predicate<Field> inSource(Known in, List<Method> constructors) {
        List<Assigned> assigned = new ArrayList<>(EvaluatedBody.inInitializers(module, in));
        constructors.forEach(each ->
                assigned.addAll(EvaluatedBody.of(module, in, each).body().assigned()));
        Map<String, List<Assigned>> byName = assigned.stream()
                .collect(Collectors.groupingBy(each -> Trees.nameOf(each.at().target())));
        return field -> {
            // A compact constructor changes a component by assigning to its parameter.
            boolean component = in.isRecord() && isMarked(in, field.annotations());
            List<Value> values = Stream.concat(
                            field.initializer().map(new FieldValues(module).evaluator(in)::read).stream(),
                            byName.getOrDefault(field.name(), List.of()).stream()
                                    .filter(each -> component || each.field().isPresent())
                                    .map(Assigned::value))
                    .toList();
            return (component || !values.isEmpty())
                    && values.stream().allMatch(Value::isClaim)
                    && (field.isFinal()
                            || new Usages(module)
                                    .writes(new KnownField(in, field)).stream()
                                            .allMatch(write -> constructors.stream()
                                                    .anyMatch(each -> each.span()
                                                            .contains(write.at().span()))));
        };
    }

    /**
     * A class file shows no code, so a marked constructor parameter is matched to a final field by name, or else by
     * position.
     */
    private Predicate<Field> inClassFile(Known in, List<Method> constructors) {
        Set<String> marked = new HashSet<>();
        List<Field> fields = in.type().fields();
        for (Method constructor : constructors) {
            List<Parameter> parameters = constructor.parameters();
            boolean canonical = parameters.stream()
                    .map(Parameter::type)
                    .toList()
                    .equals(fields.stream().map(Field::type).toList());
            for (int i = 0; i < parameters.size(); i++) {
                String name = parameters.get(i).name();
                if (isMarked(in, parameters.get(i).annotations())) {
                    marked.add(
                            canonical && name.equals("arg" + i) ? fields.get(i).name() : name);
                }
            }
        }
        return field -> field.isFinal() && marked.contains(field.name());
    }

    private boolean isMarked(Known in, List<Annotation> annotations) {
        return module.names(in.file()).has(annotations, "FencingEpoch");
    }
}

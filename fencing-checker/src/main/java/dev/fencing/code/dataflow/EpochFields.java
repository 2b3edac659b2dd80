package dev.fencing.code.dataflow;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Finds the fields and getters that hold an epoch for the lifetime of their object. */
public final class EpochFields {

    private static final Set<String> NUMBERS = Set.of("long", "java.lang.Long");
    private static final String CONSTRUCTOR = "<init>";
    private static final Set<String> CLAIMS =
            Set.of(FencingRuntime.CLAIM, FencingRuntime.EXECUTION, FencingRuntime.TRANSACTION);
    private static final int DEEP = 8;

    private final ProgramIndex module;
    private final Map<String, Boolean> answers = new HashMap<>();
    /** By type, the fields that keep one. */
    private final Map<String, Set<String>> kept = new HashMap<>();
    /** By file, how often it changes what is called by a name. */
    private final Map<String, Map<String, Integer>> changes = new HashMap<>();

    private int open;

    public static EpochFields of(ProgramIndex module) {
        return module.shared(EpochFields.class, "", () -> new EpochFields(module));
    }

    private EpochFields(ProgramIndex module) {
        this.module = module;
    }

    /** Whether a method gives a claim's epoch, whoever calls it. */
    boolean isGivenBy(Callee callee) {
        if (callee.parameters() > 0 || !NUMBERS.contains(callee.result())) {
            return false;
        }
        return known(
                callee.owner() + "#" + callee.name(),
                () -> module.type(callee.owner())
                        .map(in -> gives(in, callee.name()))
                        .orElseGet(() -> isKept(callee.owner(), Names.property(callee.name()))));
    }

    /** The answer to a question, asked once; while it is being answered, and too far from the first one, it is no. */
    private boolean known(String about, BooleanSupplier question) {
        Boolean answer = answers.get(about);
        if (answer != null || open >= DEEP) {
            return Boolean.TRUE.equals(answer);
        }
        answers.put(about, false);
        open++;
        boolean found = question.getAsBoolean();
        open--;
        answers.put(about, found);
        return found;
    }

    private boolean gives(Known in, String name) {
        Optional<Method> method = module.methods().of(in, name).stream()
                .filter(each -> each.parameters().isEmpty())
                .findFirst();
        if (method.isEmpty()) {
            return in.type().fields().stream()
                    .filter(field -> field.name().equals(name))
                    .anyMatch(field -> isKept(new KnownField(in, field)));
        }
        return Lattice.joinAll(
                        evaluator(in, method).code().method(method.get(), List.of()),
                        method.get().span())
                .isClaim();
    }

    /** Whether an object of a type holds its claim's epoch or token, as a job does that was claimed. */
    public boolean areIn(String type) {
        if (module.type(type).isEmpty()
                && (type.startsWith("java.") || !module.outside().mayHoldEpoch(type))) {
            return false;
        }
        return module.signature(type)
                .filter(in -> in.type().fields().stream()
                        .anyMatch(field -> isToken(in, field) || isKept(new KnownField(in, field))))
                .isPresent();
    }

    private boolean isToken(Known in, Field field) {
        return Names.isToken(module.qualified(field.type(), in));
    }

    /** Whether a field holds a claim's epoch from the beginning, and nothing else ever. */
    boolean isKept(KnownField field) {
        String type = field.in().type().qualifiedName();
        Set<String> known = kept.get(type);
        if (known == null && open < DEEP) {
            kept.put(type, Set.of());
            open++;
            known = keptIn(field.in());
            open--;
            kept.put(type, known);
        }
        return known != null && known.contains(field.field().name());
    }

    /** All that makes an object of a type is read once, however many fields it has. */
    private Set<String> keptIn(Known in) {
        List<Field> numbers = in.type().fields().stream()
                .filter(field -> (field.isFinal() || field.isPrivate())
                        && !(field.initializer().orElse(null) instanceof Expression.Value)
                        && isNumber(in, field))
                .toList();
        if (numbers.isEmpty()) {
            return Set.of();
        }
        if (module.type(in.type().qualifiedName()).isEmpty()) {
            return keptInCompiled(in, numbers);
        }
        Map<String, List<Value>> given = given(in);
        if (given.values().stream().flatMap(List::stream).noneMatch(Value::isClaim)
                && numbers.stream().noneMatch(field -> isMarkedComponent(in, field))) {
            return Set.of();
        }
        Map<String, Integer> anywhere = changes.computeIfAbsent(in.file().path(), path -> changesIn(in.file()));
        Map<String, Integer> inConstructors = new HashMap<>();
        Set<String> changedParameters = new HashSet<>();
        constructors(in)
                .forEach(constructor -> Trees.forEachExpression(constructor, each -> {
                    changed(each).forEach(name -> inConstructors.merge(name, 1, Integer::sum));
                    changedByName(each).ifPresent(changedParameters::add);
                }));

        Set<String> found = new HashSet<>();
        for (Field field : numbers) {
            String name = field.name();
            List<Value> values = given.getOrDefault(name, List.of());
            boolean forLife = field.isFinal()
                    || (field.isPrivate() && Objects.equals(inConstructors.get(name), anywhere.get(name)));
            boolean marked = isMarkedComponent(in, field) && !changedParameters.contains(name);
            if (forLife && (marked || !values.isEmpty()) && values.stream().allMatch(Value::isClaim)) {
                found.add(name);
            }
        }
        return Set.copyOf(found);
    }

    private boolean isNumber(Known in, Field field) {
        return NUMBERS.contains(module.qualified(field.type(), in));
    }

    /** What the fields of a type are given by the code that makes an object. */
    private Map<String, List<Value>> given(Known in) {
        Map<String, List<Value>> values = new HashMap<>();
        for (Field field : in.type().fields()) {
            if (isNumber(in, field)) {
                field.initializer()
                        .map(evaluator(in, Optional.empty())::read)
                        .ifPresent(value -> give(values, field.name(), value));
            }
        }
        for (Statement.Block block : in.type().initializers()) {
            ExpressionEvaluator evaluator = evaluator(in, Optional.empty());
            evaluator.code().initializer(block);
            assigned(in, evaluator, values);
        }
        for (Method constructor : constructors(in)) {
            ExpressionEvaluator evaluator = evaluator(in, Optional.of(constructor));
            evaluator
                    .code()
                    .method(
                            constructor,
                            StringTemplates.parameters(
                                    module, in, constructor, evaluator.body().place()));
            assigned(in, evaluator, values);
        }
        return values;
    }

    private static void assigned(Known in, ExpressionEvaluator evaluator, Map<String, List<Value>> values) {
        for (MethodState.Assigned each : evaluator.body().assigned()) {
            each.field()
                    .filter(field ->
                            field.in().type().qualifiedName().equals(in.type().qualifiedName()))
                    .ifPresent(field -> give(values, field.field().name(), each.value()));
        }
    }

    private static void give(Map<String, List<Value>> values, String field, Value value) {
        values.computeIfAbsent(field, key -> new ArrayList<>()).add(value);
    }

    private static List<Method> constructors(Known in) {
        return in.type().methods().stream()
                .filter(method -> method.name().equals(CONSTRUCTOR))
                .toList();
    }

    /** Whether it is a record's component that is marked. */
    private boolean isMarkedComponent(Known in, Field field) {
        return in.type().kind() == TypeDeclaration.Kind.RECORD
                && module.names(in.file()).has(field.annotations(), "FencingEpoch");
    }

    /** How often a file changes what is called by a name. */
    private static Map<String, Integer> changesIn(SourceFile file) {
        Map<String, Integer> found = new HashMap<>();
        Trees.forEachExpression(file, each -> changed(each).forEach(name -> found.merge(name, 1, Integer::sum)));
        return found;
    }

    /** What an assignment, or a count up or down, changes. */
    private static List<String> changed(Expression expression) {
        if (expression instanceof Expression.Assignment assignment) {
            return name(assignment.target()).stream().toList();
        }
        boolean counts = expression instanceof Expression.Operation operation
                && (operation.operator().contains("++") || operation.operator().contains("--"));
        return counts
                ? ((Expression.Operation) expression)
                        .operands().stream()
                                .flatMap(each -> name(each).stream())
                                .toList()
                : List.of();
    }

    private static Optional<String> changedByName(Expression expression) {
        return expression instanceof Expression.Assignment assignment
                        && assignment.target() instanceof Expression.Name name
                ? Optional.of(name.name())
                : Optional.empty();
    }

    private static Optional<String> name(Expression target) {
        if (target instanceof Expression.Name name) {
            return Optional.of(name.name());
        }
        return target instanceof Expression.Select select ? Optional.of(select.name()) : Optional.empty();
    }

    private ExpressionEvaluator evaluator(Known in, Optional<Method> method) {
        Set<Integer> epochs =
                method.map(each -> module.methods().callee(in, each).epochs()).orElse(Set.of());
        return new ExpressionEvaluator(
                new MethodState(module, EnclosingMember.toRead(in, method, epochs)), new FieldValues(module));
    }

    public boolean holdsClaim(String type) {
        return Names.isToken(type) || CLAIMS.contains(type) || known(type, () -> areIn(type));
    }

    boolean isKept(String type, String property) {
        return module.fieldSignature(type, property).filter(this::isKept).isPresent();
    }

    /**
     * A class file shows no code, so a marked constructor parameter is matched to a final field by name, or else by
     * position.
     */
    private Set<String> keptInCompiled(Known in, List<Field> numbers) {
        Set<String> marked = new HashSet<>();
        List<Field> fields = in.type().fields();
        for (Method constructor : constructors(in)) {
            List<Parameter> parameters = constructor.parameters();
            boolean canonical = parameters.stream()
                    .map(Parameter::type)
                    .toList()
                    .equals(fields.stream().map(Field::type).toList());
            for (int i = 0; i < parameters.size(); i++) {
                if (module.names(in.file()).has(parameters.get(i).annotations(), "FencingEpoch")) {
                    marked.add(
                            canonical && parameters.get(i).name().equals("arg" + i)
                                    ? fields.get(i).name()
                                    : parameters.get(i).name());
                }
            }
        }
        return numbers.stream()
                .filter(Field::isFinal)
                .map(Field::name)
                .filter(marked::contains)
                .collect(Collectors.toSet());
    }
}

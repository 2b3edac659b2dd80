package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds methods by type, name and arity, and describes their signatures. */
public final class MethodLookup {

    /** {@link ClasspathLookup} finds methods only by arity. */
    private static final int MAX_COMPILED_PARAMETERS = 8;

    private final ProgramIndex module;
    private final Map<Callee, Optional<Member>> signatures = new HashMap<>();
    private final IdentityHashMap<Method, List<StaticType>> parameters = new IdentityHashMap<>();
    private final IdentityHashMap<Method, Callee> described = new IdentityHashMap<>();
    private final Map<String, Map<String, Map<Integer, List<Callee>>>> callees = new HashMap<>();
    private final Map<String, Map<String, List<Method>>> declared = new HashMap<>();

    MethodLookup(ProgramIndex module) {
        this.module = module;
    }

    /** Returns the method with this name and arity. */
    public Optional<Callee> method(String type, String name, int arguments) {
        return first(named(module.withSupertypes(type), name, arguments));
    }

    /** Returns the method that a method overrides. */
    public Optional<Callee> declared(Known in, Method method) {
        List<String> types = module.withSupertypes(in.type().qualifiedName());
        return method.isPrivate()
                ? Optional.empty()
                : first(named(
                                types.subList(1, types.size()),
                                method.name(),
                                method.parameters().size())
                        .stream()
                        .filter(each -> overrides(
                                new Member(in, method), each, in.type().qualifiedName()))
                        .toList());
    }

    /**
     * Whether a method is another, or overrides it in an object of some class. That class may inherit the two from
     * unrelated types, and it tells what their type variables stand for.
     */
    public boolean overrides(Member method, Callee other, String receiver) {
        if (!method.method().name().equals(other.name())
                || method.method().parameters().size() != other.parameters()) {
            return false;
        }
        Optional<Member> declared = signature(other);
        if (declared.filter(
                        each -> each.method().isPrivate() && !each.className().equals(method.className()))
                .isPresent()) {
            return false;
        }
        List<StaticType> own = parameters(method);
        List<StaticType> theirs = parameters(other);
        return IntStream.range(0, theirs.size()).allMatch(i -> {
            if (Names.simple(own.get(i).name())
                    .equals(Names.simple(theirs.get(i).name()))) {
                return true;
            }
            Optional<String> one = inObject(own.get(i), receiver);
            Optional<String> two = inObject(theirs.get(i), receiver);
            return (isGeneric(own.get(i)) || isGeneric(theirs.get(i)))
                    && (one.isEmpty() || two.isEmpty() || one.equals(two));
        });
    }

    public boolean overrides(Member method, Member other) {
        return overrides(method, callee(other), method.className());
    }

    /** Returns the name of a parameter's type in an object of some class; nothing if its type argument is not known. */
    private Optional<String> inObject(StaticType parameter, String receiver) {
        if (!isGeneric(parameter)) {
            return Optional.of(Names.unboxed(parameter.name()));
        }
        return module.signature(parameter.variable().split("#", -1)[0])
                .map(in -> new Generics(module)
                        .bindings(StaticType.of(receiver), in)
                        .get(parameter.variable()))
                .filter(StaticType::isKnown)
                .map(type -> Names.unboxed(type.name()));
    }

    private static boolean isGeneric(StaticType type) {
        return type.isVariable() || (type.name().endsWith("[]") && isGeneric(type.element()));
    }

    /** Returns the erased types of the parameters; none for the implicit members of a record. */
    public List<StaticType> parameters(Callee callee) {
        // The JDK's classes have no signatures here, and only their type variables have unqualified names.
        return signature(callee)
                .map(this::parameters)
                .orElseGet(() -> callee.parameterTypes().stream()
                        .map(type -> Character.isUpperCase(type.charAt(0)) || type.endsWith("[]")
                                ? StaticType.ANY
                                : StaticType.of(type))
                        .toList());
    }

    private List<StaticType> parameters(Member member) {
        return parameters.computeIfAbsent(
                member.method(),
                method -> method.parameters().stream()
                        .map(each -> new TypeScope(module, member)
                                .resolve(each.many() && !each.type().endsWith("[]") ? each.type() + "[]" : each.type()))
                        .toList());
    }

    /**
     * Returns the class from which a file imports a static method. If nothing describes that class, an import on demand
     * is only a guess, which {@code guess} permits.
     */
    public Optional<String> imported(SourceFile file, String name, int arguments, boolean guess) {
        List<String> owners = module.names(file).staticOwners(name);
        return owners.stream()
                .filter(type -> !named(module.withSupertypes(type), name, arguments)
                                .isEmpty()
                        || module.withSupertypes(type).stream()
                                .anyMatch(each ->
                                        !Libraries.ALL.operations(each, name).isEmpty())
                        || PlatformClasses.staticMethods(type)
                                .filter(each -> each.contains(name))
                                .isPresent()
                        || file.imports().contains(new SourceFile.Import(type + "." + name, true, false)))
                .findFirst()
                .or(() -> owners.stream()
                        .filter(type -> guess && module.signature(type).isEmpty() && !type.startsWith("java."))
                        .findFirst());
    }

    /** A fenced write among them, or else the nearest. */
    public static Optional<Callee> first(List<Callee> found) {
        for (Callee each : found) {
            if (each.isFencedWrite()) {
                return Optional.of(each);
            }
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get(0));
    }

    /** All methods of this name that take so many arguments, those of the first type first. */
    public List<Callee> named(List<String> types, String name, int arguments) {
        List<Callee> found = new ArrayList<>();
        for (String type : types) {
            // Most supertypes have no method of the name, and remembering that costs more than testing it.
            Known source = module.type(type).orElse(null);
            if (source != null && !source.isRecord() && of(source, name).isEmpty()) {
                continue;
            }
            Map<Integer, List<Callee>> byArity = callees.computeIfAbsent(type, key -> new HashMap<>(4))
                    .computeIfAbsent(name, key -> new HashMap<>(2));
            List<Callee> own = byArity.get(arguments);
            if (own == null) {
                own = List.copyOf(in(type, name, arguments));
                byArity.put(arguments, own);
            }
            found.addAll(own);
        }
        return found;
    }

    /** Returns the overloads that a method reference may denote, shortest first. */
    public List<Callee> named(List<String> types, String name) {
        int longest = types.stream()
                .flatMap(type -> module.type(type).stream())
                .flatMap(type -> of(type, name).stream())
                .mapToInt(method -> method.parameters().size())
                .reduce(MAX_COMPILED_PARAMETERS, Math::max);
        return IntStream.rangeClosed(0, longest)
                .boxed()
                .flatMap(count -> named(types, name, count).stream())
                .toList();
    }

    private List<Callee> in(String type, String name, int arguments) {
        Optional<Known> declaring = module.type(type);
        if (declaring.isEmpty()) {
            return module.classPath().methods(type, name, arguments);
        }
        List<Callee> found = new ArrayList<>();
        of(declaring.get(), name).stream()
                .filter(method -> takes(method, arguments))
                .forEach(method -> found.add(callee(declaring.get(), method)));
        implicit(declaring.get(), name, arguments).ifPresent(found::add);
        return found;
    }

    /** The methods of this name that a type declares. */
    public List<Method> of(Known type, String name) {
        Map<String, List<Method>> byName = declared.get(type.type().qualifiedName());
        if (byName == null) {
            byName = type.type().methods().stream().collect(Collectors.groupingBy(Method::name));
            declared.put(type.type().qualifiedName(), byName);
        }
        return byName.getOrDefault(name, List.of());
    }

    public Callee callee(Known in, Method method) {
        Callee known = described.get(method);
        if (known == null) {
            known = describe(in, method);
            described.put(method, known);
        }
        return known;
    }

    public Callee callee(Member member) {
        return callee(member.in(), member.method());
    }

    /** Returns the {@code externalArbiter} of a claim method, or of the one that a method overrides. */
    public Optional<String> externalArbiter(Member member) {
        return Stream.concat(
                        Stream.of(member), declared(member.in(), member.method()).flatMap(this::signature).stream())
                .flatMap(each -> module
                        .names(each.in().file())
                        .ours(each.method().annotations(), "ClaimStatement")
                        .map(claim -> module.string(claim, "externalArbiter", each.in()))
                        .stream())
                .filter(name -> !name.isBlank())
                .findFirst();
    }

    private Callee describe(Known in, Method method) {
        Names known = module.names(in.file());
        String within = in.type().qualifiedName();
        List<List<Annotation>> annotations =
                method.parameters().stream().map(Parameter::annotations).toList();
        Set<Integer> epochs = marked(in, annotations, "FencingEpoch");
        Set<Integer> texts = textsOfLibraries(in, method);
        texts.addAll(marked(in, annotations, "ExecutesSql"));
        boolean signals = method.thrown().stream()
                .anyMatch(type -> known.qualified(type, within).equals(ProgramIndex.FENCED_OUT)
                        || type.endsWith("FencedOutException"));
        return new Callee(
                within,
                method.name(),
                method.parameters().size(),
                known.ours(method.annotations(), "FencedWrite")
                        .map(annotation -> module.strings(annotation, "value", in)),
                known.has(method.annotations(), "ClaimStatement"),
                new TypeScope(module, in, method.variables())
                        .resolve(method.result())
                        .name(),
                epochs,
                method.parameters().stream()
                        .anyMatch(parameter -> Names.isToken(known.qualified(parameter.type(), within))),
                texts,
                signals,
                parameterTypes(in, method));
    }

    public static boolean takes(Method method, int arguments) {
        List<Parameter> parameters = method.parameters();
        boolean many =
                !parameters.isEmpty() && parameters.get(parameters.size() - 1).many();
        return many ? arguments >= parameters.size() - 1 : arguments == parameters.size();
    }

    /** Returns the SQL parameters of an overridden library method, which are checked at the call sites. */
    private Set<Integer> textsOfLibraries(Known in, Method method) {
        Set<Integer> texts = new HashSet<>();
        if (in.type().supertypes().isEmpty() || method.isPrivate()) {
            return texts;
        }
        for (String type : module.withSupertypes(in.type().qualifiedName())) {
            for (Operation operation : Libraries.ALL.operations(type, method.name())) {
                if (operation instanceof Operation.Runs runs && takesText(method, runs.text())) {
                    texts.add(runs.text());
                } else if (operation instanceof Operation.Prepares prepares && takesText(method, prepares.text())) {
                    texts.add(prepares.text());
                }
            }
        }
        return texts;
    }

    private static boolean takesText(Method method, int parameter) {
        return parameter < method.parameters().size()
                && Names.isTextType(method.parameters().get(parameter).type());
    }

    /** Returns the canonical constructor or an accessor of a record. */
    private Optional<Callee> implicit(Known record, String name, int arguments) {
        if (!record.isRecord()) {
            return Optional.empty();
        }
        List<Field> components = record.type().fields().stream()
                .filter(field -> field.initializer().isEmpty())
                .toList();
        Optional<String> result = name.equals("<init>") && components.size() == arguments
                ? Optional.of("void")
                : components.stream()
                        .filter(field -> arguments == 0 && field.name().equals(name))
                        .findFirst()
                        .map(field -> module.qualified(field.type(), record));
        Set<Integer> epochs = marked(
                record,
                components.stream().limit(arguments).map(Field::annotations).toList(),
                "FencingEpoch");
        String owner = record.type().qualifiedName();
        return result.map(type ->
                new Callee(owner, name, arguments, Optional.empty(), false, type, epochs, false, Set.of(), false));
    }

    /** Returns the indexes of the parameters that have one of our annotations. */
    private Set<Integer> marked(Known in, List<List<Annotation>> parameters, String annotation) {
        return IntStream.range(0, parameters.size())
                .filter(i -> module.names(in.file()).has(parameters.get(i), annotation))
                .boxed()
                .collect(Collectors.toSet());
    }

    private List<String> parameterTypes(Known in, Method method) {
        return method.parameters().stream()
                .map(each -> module.qualified(each.type(), in))
                .toList();
    }

    /** Returns the source of exactly this overload. */
    public Optional<Method> declaration(Callee callee) {
        return module.type(callee.owner()).isEmpty()
                ? Optional.empty()
                : signature(callee).map(Member::method);
    }

    /** Returns the declaration of a method if it has a body. */
    public Optional<Method> withBody(Callee callee) {
        return declaration(callee).filter(method -> method.body().isPresent());
    }

    public boolean isPrivate(Callee callee) {
        return declaration(callee).filter(Method::isPrivate).isPresent();
    }

    /** Returns the method and its overrides, as far as they have a body in the sources. */
    public List<Member> bodies(Callee callee) {
        return bodies(callee, module.implementations()::of);
    }

    /** The same, even if a lambda may implement it too. It shows what a call may do, and not all that it can do. */
    public List<Member> namedBodies(Callee callee) {
        return bodies(callee, module.implementations()::overrides);
    }

    private List<Member> bodies(Callee callee, Function<Callee, List<Member>> overrides) {
        return declaration(callee).isEmpty()
                ? List.of()
                : Stream.concat(signature(callee).stream(), overrides.apply(callee).stream())
                        .filter(Member::hasBody)
                        .distinct()
                        .toList();
    }

    /** Returns the declaration of exactly this overload, in the sources or on the class path. */
    public Optional<Member> signature(Callee callee) {
        Optional<Member> known = signatures.get(callee);
        return known != null ? known : signatures.computeIfAbsent(callee, this::findSignature);
    }

    private Optional<Member> findSignature(Callee callee) {
        return module.signature(callee.owner())
                .flatMap(in -> of(in, callee.name()).stream()
                        .filter(each -> each.parameters().size() == callee.parameters()
                                && parameterTypes(in, each).equals(callee.parameterTypes()))
                        .findFirst()
                        .map(each -> new Member(in, each)));
    }

    /** Returns the fields that the constructor of a record, or a generated one, assigns from so many arguments. */
    public static List<String> components(TypeDeclaration type, int arguments) {
        List<Field> fields = type.fields().stream()
                .filter(field -> field.initializer().isEmpty())
                .toList();
        List<String> names = fields.stream()
                .filter(field -> fields.size() == arguments || field.isFinal())
                .map(Field::name)
                .toList();
        return names.size() == arguments ? names : List.of();
    }
}

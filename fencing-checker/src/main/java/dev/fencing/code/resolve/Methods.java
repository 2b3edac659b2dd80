package dev.fencing.code.resolve;

import dev.fencing.code.library.Libraries;
import dev.fencing.code.library.Operation;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.TypeVariables.Scope;
import dev.fencing.code.tree.Annotation;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.value.Callee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds methods by type, name and arity, and describes their signatures. */
public final class Methods {

    private final ProgramIndex module;
    private final IdentityHashMap<Method, Callee> described = new IdentityHashMap<>();
    private final Map<String, List<Callee>> callees = new HashMap<>();
    private final Map<String, Map<String, List<Method>>> declared = new HashMap<>();

    Methods(ProgramIndex module) {
        this.module = module;
    }

    /** What a caller has to know of the method of this name that takes so many arguments. */
    public Optional<Callee> method(String type, String name, int arguments) {
        return first(named(module.withSupertypes(type), name, arguments));
    }

    /** What a method is declared as by what its class extends and implements; a private one is by nothing. */
    public Optional<Callee> declared(Known in, Method method) {
        List<String> types = module.withSupertypes(in.type().qualifiedName());
        return method.isPrivate()
                ? Optional.empty()
                : first(named(
                        types.subList(1, types.size()),
                        method.name(),
                        method.parameters().size()));
    }

    /** A fenced write among them, or else the nearest. */
    public static Optional<Callee> first(List<Callee> found) {
        return found.stream()
                .filter(Callee::isFencedWrite)
                .findFirst()
                .or(() -> found.stream().findFirst());
    }

    /** All methods of this name that take so many arguments, those of the first type first. */
    public List<Callee> named(List<String> types, String name, int arguments) {
        List<Callee> found = new ArrayList<>();
        for (String type : types) {
            String key = type + "." + name + "/" + arguments;
            List<Callee> own = callees.get(key);
            if (own == null) {
                own = List.copyOf(in(type, name, arguments));
                callees.put(key, own);
            }
            found.addAll(own);
        }
        return found;
    }

    private List<Callee> in(String type, String name, int arguments) {
        Optional<Known> declaring = module.type(type);
        if (declaring.isEmpty()) {
            return module.outside().methods(type, name, arguments);
        }
        List<Callee> found = new ArrayList<>();
        of(declaring.get(), name).stream()
                .filter(method -> takes(method, arguments))
                .forEach(method -> found.add(callee(declaring.get(), method)));
        accessor(declaring.get(), name, arguments).ifPresent(found::add);
        canonical(declaring.get(), name, arguments).ifPresent(found::add);
        return found;
    }

    /** The methods of this name that a type declares. */
    public List<Method> of(Known type, String name) {
        Map<String, List<Method>> byName = declared.computeIfAbsent(
                type.type().qualifiedName(),
                any -> type.type().methods().stream().collect(Collectors.groupingBy(Method::name)));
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

    private Callee describe(Known in, Method method) {
        Names known = module.names(in.file());
        String within = in.type().qualifiedName();
        Set<Integer> epochs = new HashSet<>();
        Set<Integer> texts = new HashSet<>();
        for (int i = 0; i < method.parameters().size(); i++) {
            Parameter parameter = method.parameters().get(i);
            if (known.has(parameter.annotations(), "FencingEpoch")) {
                epochs.add(i);
            }
            if (known.has(parameter.annotations(), "ExecutesSql")) {
                texts.add(i);
            }
        }
        texts.addAll(textsOfLibraries(in, method));
        boolean signals = method.thrown().stream()
                .anyMatch(type -> known.qualified(type, within).equals(ProgramIndex.FENCED_OUT)
                        || type.endsWith("FencedOutException"));
        return new Callee(
                within,
                method.name(),
                method.parameters().size(),
                known.ours(method.annotations(), "FencedWrite").map(annotation -> tables(in, annotation)),
                known.has(method.annotations(), "ClaimStatement"),
                module.variables().erased(known.qualified(method.result(), within), new Scope(in, Optional.of(method))),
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

    /** The texts that a method takes in a library's stead: its callers are looked at as that library's are. */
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

    /** The tables that a {@code @FencedWrite} names. */
    private List<String> tables(Known in, Annotation annotation) {
        return annotation.value("value").map(value -> module.strings(value, in)).orElse(List.of());
    }

    /** The constructor that a record has without writing it: its components are the parameters. */
    private Optional<Callee> canonical(Known record, String name, int arguments) {
        List<Field> components = record.type().fields().stream()
                .filter(field -> field.initializer().isEmpty())
                .toList();
        boolean unwritten = record.type().kind() == TypeDeclaration.Kind.RECORD
                && name.equals("<init>")
                && components.size() == arguments;
        if (!unwritten) {
            return Optional.empty();
        }
        Set<Integer> epochs = new HashSet<>();
        for (int i = 0; i < arguments; i++) {
            if (module.names(record.file()).has(components.get(i).annotations(), "FencingEpoch")) {
                epochs.add(i);
            }
        }
        return Optional.of(new Callee(
                record.type().qualifiedName(),
                name,
                arguments,
                Optional.empty(),
                false,
                "void",
                epochs,
                false,
                Set.of(),
                false));
    }

    private Optional<Callee> accessor(Known record, String name, int arguments) {
        if (record.type().kind() != TypeDeclaration.Kind.RECORD || arguments != 0) {
            return Optional.empty();
        }
        return record.type().fields().stream()
                .filter(field -> field.name().equals(name))
                .findFirst()
                .map(field -> new Callee(
                        record.type().qualifiedName(),
                        name,
                        0,
                        Optional.empty(),
                        false,
                        module.qualified(field.type(), record),
                        Set.of(),
                        false,
                        Set.of(),
                        false));
    }

    private List<String> parameterTypes(Known in, Method method) {
        return method.parameters().stream()
                .map(each -> module.qualified(each.type(), in))
                .toList();
    }

    /** Returns the source of exactly this overload. */
    public Optional<Method> declaration(Callee callee) {
        return module.type(callee.owner())
                .flatMap(in -> of(in, callee.name()).stream()
                        .filter(each -> each.parameters().size() == callee.parameters()
                                && parameterTypes(in, each).equals(callee.parameterTypes()))
                        .findFirst());
    }
}

package dev.fencing.code;

import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.Value;
import dev.fencing.table.MappedClass;
import dev.fencing.text.TextExpression;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** All source files that are compiled together, and what lies outside them: who is who. */
public final class Module {

    static final String FENCED_OUT = "dev.fencing.runtime.FencedOutException";

    /** A type and the file that it stands in. */
    record Known(SourceFile file, TypeDeclaration type) {
        boolean isSame(Known other) {
            return file.path().equals(other.file.path()) && type.span().equals(other.type.span());
        }
    }

    /** A field and where it stands. */
    record KnownField(Known in, Field field) {
        String qualifiedName() {
            return in.type().qualifiedName() + "." + field.name();
        }
    }

    private final List<SourceFile> files;
    private final Outside outside;
    private final Map<String, Known> types = new HashMap<>();
    private final Map<String, MappedClass> mapped = new HashMap<>();
    private final Map<String, Optional<Known>> mappedTypes = new HashMap<>();
    private final Map<String, Optional<Known>> signatures = new HashMap<>();
    private final Map<String, Names> names = new HashMap<>();
    private final Set<String> mentions = new HashSet<>();
    private final Map<String, Set<String>> heirs = new HashMap<>();
    private final Map<String, List<String>> supertypes = new HashMap<>();
    private final Map<String, Optional<TextExpression>> constants = new HashMap<>();
    private final Map<String, Optional<Value.Fragment>> parts = new HashMap<>();
    private final Map<String, FieldTexts> fieldTexts = new HashMap<>();
    private final Map<String, Helpers> helpers = new HashMap<>();
    private final boolean claims;
    private final Entities entities;
    private final Providers providers;
    private final Map<String, MemberUsers> memberUsers = new HashMap<>();
    private Optional<ConstantUsers> constantUsers = Optional.empty();
    private Optional<Implementations> implementations = Optional.empty();
    private final KeptEpochs keptEpochs = new KeptEpochs(this);
    private final TypeVariables variables = new TypeVariables(this);
    private final Methods methods = new Methods(this);

    private Module(List<SourceFile> files, Outside outside, List<MappedClass> mapped) {
        this.files = List.copyOf(files);
        mapped.forEach(each -> this.mapped.putIfAbsent(each.type(), each));
        this.outside = outside;
        for (SourceFile file : files) {
            file.types().forEach(type -> add(file, type));
        }
        for (SourceFile file : files) {
            names.put(file.path(), new Names(file, types.keySet(), outside));
            mention(file);
        }
        entities = Entities.of(this);
        providers = Providers.of(this);
        claims = outside.hasClaimStatements() || types.values().stream().anyMatch(this::claimsIn);
    }

    public static Module of(List<SourceFile> files, Outside outside) {
        return of(files, outside, List.of());
    }

    /**
     * The sources, some of whose classes may be mapped to tables by files.
     *
     * @param mapped what these files say of the classes
     */
    public static Module of(List<SourceFile> files, Outside outside, List<MappedClass> mapped) {
        return new Module(files, outside, mapped);
    }

    /** What a mapping file says of a class. */
    Optional<MappedClass> mapped(String qualifiedType) {
        return Optional.ofNullable(mapped.get(qualifiedType));
    }

    private void add(SourceFile file, TypeDeclaration type) {
        types.putIfAbsent(type.qualifiedName(), new Known(file, type));
        type.types().forEach(inner -> add(file, inner));
    }

    private void mention(SourceFile file) {
        Trees.forEachExpression(file, expression -> {
            if (expression instanceof Expression.Name name) {
                mentions.add(file.path() + "#" + name.name());
                names(file)
                        .staticOwners(name.name())
                        .forEach(owner -> mentions.add(Names.simple(owner) + "." + name.name()));
            } else if (expression instanceof Expression.Select select) {
                if (select.target() instanceof Expression.Name target) {
                    mentions.add(target.name() + "." + select.name());
                } else if (select.target() instanceof Expression.Select target) {
                    mentions.add(target.name() + "." + select.name());
                }
            }
        });
    }

    private boolean claimsIn(Known known) {
        return known.type().methods().stream()
                .anyMatch(method -> names(known.file())
                        .ours(method.annotations(), "ClaimStatement")
                        .isPresent());
    }

    /** The texts of constant fields that have been read, by qualified name. */
    Map<String, Optional<TextExpression>> constants() {
        return constants;
    }

    /** The texts that private fields of a file are given. */
    FieldTexts fieldTexts(SourceFile file) {
        return fieldTexts.computeIfAbsent(file.path(), path -> new FieldTexts(this, file));
    }

    /** The parts of statements that constant fields keep and that have been read, by qualified name. */
    Map<String, Optional<Value.Fragment>> parts() {
        return parts;
    }

    List<SourceFile> files() {
        return files;
    }

    boolean hasClaims() {
        return claims;
    }

    /**
     * The parameters of a private method whose text it runs, although it does not say so: its callers are all at hand
     * and are looked at instead.
     */
    Set<Integer> runs(Callee callee) {
        return type(callee.owner()).map(known -> helpers(known).runs(callee)).orElse(Set.of());
    }

    /** Whether a method among the sources runs what it is given, which a public one need not say of itself. */
    boolean runs(Callee callee, int parameter) {
        return type(callee.owner())
                .filter(known -> helpers(known).runs(callee, parameter))
                .isPresent();
    }

    /** The parameters of a private method that are parts of a text that it runs. */
    Set<Integer> parts(Callee callee) {
        return type(callee.owner()).map(known -> helpers(known).parts(callee)).orElse(Set.of());
    }

    /** A parameter of a method that is declared among the sources. */
    Optional<Parameter> parameter(Callee callee, int index) {
        return type(callee.owner()).flatMap(known -> helpers(known).parameter(callee, index));
    }

    /** Whether a method is declared among the sources and puts no text of its own around what it is given. */
    boolean isKnownToKeep(Callee callee) {
        return type(callee.owner())
                .filter(known -> helpers(known).keeps(callee))
                .isPresent();
    }

    /** The private methods of the outermost class around a type. */
    Helpers helpers(Known known) {
        return helpers.computeIfAbsent(known.type().qualifiedName(), name -> new Helpers(this, known));
    }

    MemberUsers memberUsers(SourceFile file) {
        return memberUsers.computeIfAbsent(file.path(), path -> new MemberUsers(file));
    }

    ConstantUsers constantUsers() {
        ConstantUsers known = constantUsers.orElseGet(() -> new ConstantUsers(this));
        constantUsers = Optional.of(known);
        return known;
    }

    Implementations implementations() {
        Implementations known = implementations.orElseGet(() -> new Implementations(this));
        implementations = Optional.of(known);
        return known;
    }

    Entities entities() {
        return entities;
    }

    Providers providers() {
        return providers;
    }

    TypeVariables variables() {
        return variables;
    }

    Methods methods() {
        return methods;
    }

    KeptEpochs keptEpochs() {
        return keptEpochs;
    }

    Outside outside() {
        return outside;
    }

    Names names(SourceFile file) {
        Names known = names.get(file.path());
        return known != null ? known : new Names(file, types.keySet(), outside);
    }

    Optional<Known> type(String qualified) {
        return Optional.ofNullable(types.get(qualified));
    }

    /** A type among the sources, or one that they use and that is mapped to a table. */
    Optional<Known> mappedType(String qualified) {
        Optional<Known> here = type(qualified);
        return here.isPresent() || qualified.startsWith("java.")
                ? here
                : mappedTypes.computeIfAbsent(
                        qualified, name -> outside.mapped(name).map(Module::withoutSource));
    }

    /** A type among the sources, or else the signature of one on the class path that is not part of the JDK. */
    Optional<Known> signature(String qualified) {
        Optional<Known> here = type(qualified);
        return here.isPresent() || qualified.startsWith("java.")
                ? here
                : signatures.computeIfAbsent(
                        qualified, name -> outside.signature(name).map(Module::withoutSource));
    }

    private static Known withoutSource(TypeDeclaration type) {
        return new Known(new SourceFile("", "", "", List.of(), List.of(), List.of(type)), type);
    }

    /** Whether anything among the sources mentions a field, apart from the field itself. */
    boolean mentions(KnownField field) {
        return mentions.contains(field.in().file().path() + "#" + field.field().name())
                || mentions.contains(
                        field.in().type().name() + "." + field.field().name())
                || mentions.contains("this." + field.field().name())
                || heirs(field.in().type().qualifiedName()).stream()
                        .anyMatch(path ->
                                mentions.contains(path + "#" + field.field().name()));
    }

    /** The files in which a field of a type can be called by its name alone, because a type there inherits it. */
    private Set<String> heirs(String type) {
        if (heirs.isEmpty()) {
            types.forEach((name, known) -> withSupertypes(name)
                    .forEach(each -> heirs.computeIfAbsent(each, any -> new HashSet<>())
                            .add(known.file().path())));
        }
        return heirs.getOrDefault(type, Set.of());
    }

    /** A type, and all that it extends or implements. */
    List<String> withSupertypes(String qualified) {
        return supertypes.computeIfAbsent(qualified, this::line);
    }

    private List<String> line(String qualified) {
        Set<String> found = new LinkedHashSet<>();
        Deque<String> rest = new ArrayDeque<>(List.of(qualified));
        while (!rest.isEmpty()) {
            String next = rest.pop();
            if (!found.add(next)) {
                continue;
            }
            Optional<Known> known = type(next);
            if (known.isPresent()) {
                for (WrittenType written : known.get().type().supertypes()) {
                    rest.add(names(known.get().file()).qualified(written.name(), next));
                }
            } else {
                found.addAll(outside.supertypes(next));
            }
        }
        return List.copyOf(found);
    }

    /** Whether a type is one of exceptions, whose text is a message. */
    boolean isThrown(String qualified) {
        return withSupertypes(qualified).stream()
                .anyMatch(type -> type.endsWith("Exception") || type.endsWith("Error") || type.endsWith("Throwable"));
    }

    /** A field of a type or of its supertypes, if it stands among the sources. */
    Optional<KnownField> field(String type, String name) {
        return field(type, name, this::type);
    }

    /** A field of a type or of its supertypes, in the sources or on the class path. */
    Optional<KnownField> fieldSignature(String type, String name) {
        return field(type, name, this::signature);
    }

    private Optional<KnownField> field(String type, String name, Function<String, Optional<Known>> lookup) {
        for (String each : withSupertypes(type)) {
            Optional<Known> known = lookup.apply(each);
            if (known.isPresent()) {
                for (Field field : known.get().type().fields()) {
                    if (field.name().equals(name)) {
                        return Optional.of(new KnownField(known.get(), field));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** Returns a named or anonymous class and its supertypes among the sources, nearest first. */
    List<Known> hierarchy(Known type) {
        return Stream.concat(
                        Stream.of(type),
                        type.type().supertypes().stream()
                                .flatMap(
                                        parent -> withSupertypes(names(type.file())
                                                        .qualified(
                                                                parent.name(),
                                                                type.type().qualifiedName()))
                                                .stream())
                                .flatMap(name -> type(name).stream()))
                .toList();
    }
}

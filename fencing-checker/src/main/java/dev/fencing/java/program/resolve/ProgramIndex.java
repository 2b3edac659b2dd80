package dev.fencing.java.program.resolve;

import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.syntax.tree.WrittenType;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sqlrules.parse.SqlParser;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The source files that are compiled together, with lookups into their class path. */
public final class ProgramIndex {

    public static final String FENCED_OUT = "dev.fencing.runtime.FencedOutException";

    /** A type and its file. */
    public record Known(SourceFile file, TypeDeclaration type) {

        /** Returns the named types of a file, each before its member types. */
        public static List<Known> in(SourceFile file) {
            return add(file, file.types(), new ArrayList<>(1));
        }

        private static List<Known> add(SourceFile file, List<TypeDeclaration> types, List<Known> found) {
            for (TypeDeclaration type : types) {
                found.add(new Known(file, type));
                add(file, type.types(), found);
            }
            return found;
        }

        /** Whether it is an interface, or a class in the sources that is declared abstract. */
        public boolean isAbstract() {
            return isInterface() || SourceText.hasModifier(file, type.span(), "abstract");
        }

        public boolean isInterface() {
            return type.kind() == TypeDeclaration.Kind.INTERFACE;
        }

        public boolean isRecord() {
            return type.kind() == TypeDeclaration.Kind.RECORD;
        }

        public boolean isEnum() {
            return type.kind() == TypeDeclaration.Kind.ENUM;
        }

        public boolean isSame(Known other) {
            return file.path().equals(other.file.path()) && type.span().equals(other.type.span());
        }

        public Stream<KnownField> fields() {
            return type.fields().stream().map(field -> new KnownField(this, field));
        }

        public Stream<Member> methods() {
            return type.methods().stream().map(method -> new Member(this, method));
        }
    }

    /** A field and its declaring type. */
    public record KnownField(Known in, Field field) {
        public String qualifiedName() {
            return in.type().qualifiedName() + "." + field.name();
        }

        public boolean isStatic() {
            return SourceText.hasModifier(in.file(), field.span(), "static");
        }
    }

    /** Evaluates constant string expressions, which needs the dataflow analysis. */
    @FunctionalInterface
    public interface Constants {
        List<String> evaluate(ProgramIndex index, Expression value, Known in);
    }

    private final Constants constants;
    private final SqlParser sql;
    private final Map<Class<?>, Map<String, Object>> shared = new HashMap<>();
    private final List<SourceFile> files;
    private final ClasspathLookup classPath;
    private final Map<String, Known> types = new HashMap<>();
    private final Map<String, MappedClass> mapped = new HashMap<>();
    private final Map<String, Optional<Known>> mappedTypes = new HashMap<>();
    private final Map<String, Optional<Known>> signatures = new HashMap<>();
    private final Map<String, Names> names = new HashMap<>();
    private final Map<String, List<String>> supertypes = new HashMap<>();

    private final Set<String> memberTypes = new HashSet<>();
    private final Set<String> simpleNames = new HashSet<>();
    private final ModuleGraph modules;
    private final SourceTypes sourceTypes;
    private final List<SourceFile> withClaims;
    private final boolean compiledClaims;

    private final Implementations implementations = new Implementations(this);

    private final NameIndex mentions;
    private final MethodLookup methods = new MethodLookup(this);

    public ProgramIndex(
            List<SourceFile> files,
            ClasspathLookup classPath,
            List<MappedClass> mapped,
            SqlParser sql,
            ModuleGraph modules,
            Constants constants) {
        this(files, new NameIndex(List.copyOf(files)), classPath, mapped, sql, modules, constants);
    }

    private ProgramIndex(
            List<SourceFile> files,
            NameIndex mentions,
            ClasspathLookup classPath,
            List<MappedClass> mapped,
            SqlParser sql,
            ModuleGraph modules,
            Constants constants) {
        this.modules = modules;
        this.sql = sql;
        this.constants = constants;
        this.files = List.copyOf(files);
        this.mentions = mentions;
        mapped.forEach(each -> this.mapped.putIfAbsent(each.type(), each));
        this.classPath = classPath;
        for (SourceFile file : files) {
            Known.in(file).forEach(known -> types.putIfAbsent(known.type().qualifiedName(), known));
        }
        this.sourceTypes = new SourceTypes(types.keySet());
        for (SourceFile file : files) {
            names.put(file.path(), new Names(file, sourceTypes, classPath, this::inheritedType));
        }

        types.values().forEach(each -> each.type().types().forEach(inner -> memberTypes.add(inner.name())));
        types.values().forEach(each -> simpleNames.add(each.type().name()));
        compiledClaims = classPath.hasClaimStatements();
        withClaims =
                types.values().stream().filter(this::claimsIn).map(Known::file).toList();
    }

    /** Returns an index of the same files, which shares only the index of their syntax with this one. */
    public ProgramIndex fresh() {
        return new ProgramIndex(files, mentions, classPath, List.copyOf(mapped.values()), sql, modules, constants);
    }

    /** Returns the entry of a class in a mapping file. */
    public Optional<MappedClass> mapped(String qualifiedType) {
        return Optional.ofNullable(mapped.get(qualifiedType));
    }

    /** It walks the hierarchy itself, because {@link #withSupertypes} needs names to be resolved. */
    private Optional<String> inheritedType(String within, String name) {
        Known start = types.get(within);
        // The syntax tree does not tell which member types are private, so any other meaning of the name comes first.
        if (start == null
                || !memberTypes.contains(name)
                || !names(start.file()).resolve(name, within).equals(name)) {
            return Optional.empty();
        }
        Set<String> seen = new HashSet<>();
        for (Deque<Known> pending = new ArrayDeque<>(withEnclosing(start)); !pending.isEmpty(); ) {
            Known next = pending.pop();
            String owner = next.type().qualifiedName();
            if (types.containsKey(owner + "." + name)) {
                return Optional.of(owner + "." + name);
            }
            next.type().supertypes().stream()
                    .map(each -> names(next.file()).resolve(each.name(), owner))
                    .filter(seen::add)
                    .forEach(each -> type(each).ifPresent(pending::add));
        }
        return Optional.empty();
    }

    private boolean claimsIn(Known known) {
        return known.type().methods().stream()
                .anyMatch(method -> names(known.file()).has(method.annotations(), "ClaimStatement"));
    }

    public List<SourceFile> files() {
        return files;
    }

    /** Returns the parser for this module's SQL strings, which has the configured dialect. */
    public SqlParser sql() {
        return sql;
    }

    public boolean hasClaims() {
        return compiledClaims || !withClaims.isEmpty();
    }

    /** Whether the module of a file, or one that it depends on, has a claim statement. */
    public boolean hasClaims(SourceFile file) {
        return compiledClaims || withClaims.stream().anyMatch(each -> modules.sees(file, each));
    }

    /** Whether two types may be in one process, so that one can call the other or be injected into it. */
    public boolean runTogether(Known one, Known other) {
        return modules.runTogether(one.file(), other.file());
    }

    /** See {@link ModuleGraph#moduleOf}. */
    public Object moduleOf(Known in) {
        return modules.moduleOf(in.file());
    }

    /** See {@link ModuleGraph#isCalledElsewhere}. */
    public boolean isCalledElsewhere(Member method) {
        return modules.isCalledElsewhere(
                method,
                hierarchy(method.in()).stream().map(each -> each.type().name()).toList());
    }

    /** A parameter of a method that is declared among the sources. */
    public Optional<Parameter> parameter(Callee callee, int index) {
        return methods.declaration(callee)
                .filter(method -> index < method.parameters().size())
                .map(method -> method.parameters().get(index));
    }

    public Implementations implementations() {
        return implementations;
    }

    public NameIndex mentions() {
        return mentions;
    }

    public MethodLookup methods() {
        return methods;
    }

    public ClasspathLookup classPath() {
        return classPath;
    }

    public Names names(SourceFile file) {
        // All compiled classes have the empty path, and no imports.
        Names known = file.path().isEmpty() && file.text().isEmpty()
                ? names.computeIfAbsent("", key -> new Names(file, sourceTypes, classPath))
                : names.get(file.path());
        return known != null ? known : new Names(file, sourceTypes, classPath);
    }

    /** Whether a simple name is capitalised, or is that of a type among the sources. */
    public boolean mayNameType(String name) {
        return simpleNames.contains(name) || (!name.isEmpty() && Character.isUpperCase(name.charAt(0)));
    }

    public Optional<Known> type(String qualified) {
        return Optional.ofNullable(types.get(qualified));
    }

    /** A type among the sources, or one that they use and that is mapped to a table. */
    public Optional<Known> mappedType(String qualified) {
        Optional<Known> here = type(qualified);
        return here.isPresent() || qualified.startsWith("java.")
                ? here
                : mappedTypes.computeIfAbsent(
                        qualified, name -> classPath.mapped(name).map(ProgramIndex::withoutSource));
    }

    /** A type among the sources, or else the signature of one on the class path that is not part of the JDK. */
    public Optional<Known> signature(String qualified) {
        Optional<Known> here = type(qualified);
        return here.isPresent() || qualified.startsWith("java.")
                ? here
                : signatures.computeIfAbsent(
                        qualified, name -> classPath.signature(name).map(ProgramIndex::withoutSource));
    }

    private static Known withoutSource(TypeDeclaration type) {
        return new Known(new SourceFile("", "", "", List.of(), List.of(), List.of(type)), type);
    }

    /** A type, and all that it extends or implements. */
    public List<String> withSupertypes(String qualified) {
        List<String> known = supertypes.get(qualified);
        return known != null ? known : supertypes.computeIfAbsent(qualified, this::line);
    }

    /** Whether a class or one of its supertypes matches. */
    public boolean hasSupertype(String qualified, Predicate<String> wanted) {
        for (String each : withSupertypes(qualified)) {
            if (wanted.test(each)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a type is another type or one of its subtypes. */
    public boolean isSubtype(String qualified, String of) {
        return withSupertypes(qualified).contains(of);
    }

    /** Whether one of two classes is the other, or extends it. */
    public boolean areRelated(String one, String other) {
        return isSubtype(one, other) || isSubtype(other, one);
    }

    /** Whether a class is in the sources or on the class path. */
    public boolean exists(String qualified) {
        return type(qualified).isPresent() || classPath.exists(qualified);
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
                found.addAll(classPath.supertypes(next));
            }
        }
        return List.copyOf(found);
    }

    /** Whether a type is an exception, whose string arguments are messages. */
    public boolean isThrown(String qualified) {
        // The sources show what their own classes extend, so only a library's class is judged by its name.
        return hasSupertype(
                qualified,
                name -> type(name).isEmpty()
                        && (name.endsWith("Exception") || name.endsWith("Error") || name.endsWith("Throwable")));
    }

    /** Returns a field of a type or its supertypes among the sources. */
    public Optional<KnownField> field(String type, String name) {
        return field(type, name, false);
    }

    /** A field of a type or of its supertypes, in the sources or on the class path. */
    public Optional<KnownField> fieldSignature(String type, String name) {
        return field(type, name, true);
    }

    private Optional<KnownField> field(String type, String name, boolean mayBeCompiled) {
        for (String each : withSupertypes(type)) {
            Optional<Known> known = mayBeCompiled ? signature(each) : type(each);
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
    public List<Known> hierarchy(Known type) {
        List<Known> all = new ArrayList<>(List.of(type));
        for (WrittenType parent : type.type().supertypes()) {
            for (String name : withSupertypes(qualified(parent.name(), type))) {
                type(name).ifPresent(all::add);
            }
        }
        return all;
    }

    /** The same for a type by its name; none if it is not in the sources. */
    public Stream<Known> hierarchyOf(String qualified) {
        return type(qualified).stream().flatMap(in -> hierarchy(in).stream());
    }

    /** Returns the fields of an object, including those that it inherits from the sources. */
    public List<KnownField> instanceFields(String qualified) {
        return hierarchyOf(qualified)
                .flatMap(Known::fields)
                .filter(each -> !each.isStatic())
                .toList();
    }

    /** Returns the string, or the strings of an array, that an annotation element holds. */
    public List<String> strings(Expression value, Known in) {
        return constants.evaluate(this, value, in);
    }

    /** Returns the strings of an annotation element; none if it is absent. */
    public List<String> strings(Annotation annotation, String element, Known in) {
        return annotation.value(element).map(value -> strings(value, in)).orElse(List.of());
    }

    /** Returns the string of an annotation element; empty if it is absent. */
    public String string(Annotation annotation, String element, Known in) {
        return String.join("", strings(annotation, element, in));
    }

    /** Resolves a type name as it is written inside a type. */
    public String qualified(String written, Known in) {
        return names(in.file()).qualified(written, in.type().qualifiedName());
    }

    /** Returns the qualified name of a field's type. */
    public String typeOf(KnownField known) {
        return qualified(known.field().type(), known.in());
    }

    /** Returns the qualified name of a method's return type. */
    public String resultOf(Member member) {
        return qualified(member.method().result(), member.in());
    }

    /** Returns the named types of all files. */
    public Stream<Known> allTypes() {
        return files.stream().flatMap(file -> Known.in(file).stream());
    }

    /** Returns a type and the types that enclose it, innermost first. */
    public List<Known> withEnclosing(Known type) {
        List<Known> all = new ArrayList<>();
        for (Known at = type; at != null; at = outer(at)) {
            all.add(at);
        }
        return all;
    }

    /** Returns the one instance of something that a higher layer derives from this index, creating it on first use. */
    public <T> T shared(Class<T> type, String key, Supplier<T> create) {
        Map<String, Object> instances = shared.computeIfAbsent(type, any -> new HashMap<>());
        Object instance = instances.get(key);
        if (instance == null) {
            instance = create.get();
            instances.put(key, instance);
        }
        return type.cast(instance);
    }

    /** The same without a key. Its argument need capture nothing, so that a frequent lookup allocates nothing. */
    public <T> T shared(Class<T> type, Function<ProgramIndex, T> create) {
        Object instance = shared.getOrDefault(type, Map.of()).get("");
        return instance != null ? type.cast(instance) : shared(type, "", () -> create.apply(this));
    }

    private @Nullable Known outer(Known inner) {
        String name = Names.parent(inner.type().qualifiedName());
        return inner.file().text().isEmpty() && !name.isEmpty()
                ? signature(name).orElse(null)
                : types.get(name);
    }
}

package dev.fencing.java.program.resolve;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Resolves the type names of one file through its imports and package. */
public final class Names {

    private static final List<String> ACCESSORS = List.of("set", "get", "is", "with");
    public static final String OBJECT = "java.lang.Object";
    private static final String ANNOTATIONS = "dev.fencing.annotations.";
    private static final Set<String> OURS = Set.of(
            "ClaimStatement",
            "ClaimTable",
            "ConfiguredTable",
            "EpochComparison",
            "ExecutesSql",
            "FencedHandler",
            "FencedJob",
            "FencedTable",
            "FencedWrite",
            "FencingAssumption",
            "FencingEpoch",
            "NonJobWriter",
            "UnfencedWriteAllowed");
    private static final Set<String> JAVA_LANG = Set.of(
            "String",
            "StringBuilder",
            "StringBuffer",
            "CharSequence",
            "ScopedValue",
            "Object",
            "Class",
            "Long",
            "Integer",
            "System",
            "Math",
            "Exception",
            "RuntimeException",
            "Throwable",
            "Error",
            "Runnable",
            "Iterable");

    private final SourceFile file;
    private final SourceTypes known;
    private final List<SourceFile.Import> staticImports = new ArrayList<>();
    private final List<SourceFile.Import> onDemand = new ArrayList<>();
    private final Map<String, String> imported = new HashMap<>();
    private final ClasspathLookup classPath;
    private final BiFunction<String, String, Optional<String>> inherited;
    private final Map<String, List<String>> owners = new HashMap<>();
    /** The resolved names, by the enclosing type and then by the name as written. */
    private final Map<String, Map<String, String>> found = new HashMap<>();

    Names(SourceFile file, SourceTypes known, ClasspathLookup classPath) {
        this(file, known, classPath, (within, name) -> Optional.empty());
    }

    /** {@code inherited} finds the member type of a name that a class, or one around it, inherits. */
    Names(
            SourceFile file,
            SourceTypes known,
            ClasspathLookup classPath,
            BiFunction<String, String, Optional<String>> inherited) {
        this.inherited = inherited;
        this.classPath = classPath;
        this.file = file;
        this.known = known;
        for (SourceFile.Import each : file.imports()) {
            if (each.isModule()) {
                continue;
            } else if (each.onDemand()) {
                onDemand.add(each);
            } else {
                imported.putIfAbsent(simple(each.name()), each.name());
            }
            if (each.isStatic()) {
                staticImports.add(each);
            }
        }
        // Every other import shadows those of a module.
        file.imports().stream()
                .filter(SourceFile.Import::isModule)
                .flatMap(each -> known.packagesOf(each.name()).stream())
                .distinct()
                .forEach(name -> onDemand.add(new SourceFile.Import(name, false, true)));
    }

    /**
     * Resolves a type name inside the type {@code within}, which may be empty. An unknown name is returned unchanged.
     */
    public String qualified(String written, String within) {
        Map<String, String> here = found.computeIfAbsent(within, key -> new HashMap<>());
        String type = here.get(written);
        if (type == null) {
            type = inherited.apply(within, written).orElseGet(() -> resolve(written, within));
            here.put(written, type);
        }
        return type;
    }

    /** Resolves a name without regard to inherited member types. */
    String resolve(String written, String within) {
        int dot = written.indexOf('.');
        String first = dot < 0 ? written : written.substring(0, dot);
        String rest = dot < 0 ? "" : written.substring(dot);
        boolean mayBePackage = dot > 0 && Character.isLowerCase(first.charAt(0));
        return find(first, within)
                .filter(each -> !mayBePackage || known.contains(each))
                .map(each -> each + rest)
                .orElse(written);
    }

    /**
     * Returns the qualified names that a resolved name may stand for. One that is still simple may come from each
     * package that is imported on demand and has no sources.
     */
    public Stream<String> possible(String type) {
        return type.contains(".")
                ? Stream.of(type)
                : onDemand.stream()
                        .map(SourceFile.Import::name)
                        .filter(from -> !known.areIn(from))
                        .map(from -> from + "." + type);
    }

    /** Returns the last segment of a qualified name. */
    public static String simple(String qualified) {
        return qualified.substring(qualified.lastIndexOf('.') + 1);
    }

    /** Whether the simple name of one of some annotations matches. */
    public static boolean hasAnnotation(List<Annotation> annotations, Predicate<String> wanted) {
        return annotations.stream().anyMatch(each -> wanted.test(simple(each.type())));
    }

    public static String capitalize(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private Optional<String> find(String name, String within) {
        for (String around = within; !around.isEmpty() && !around.equals(file.packageName()); around = parent(around)) {
            if (around.endsWith("." + name) || around.equals(name)) {
                return Optional.of(around);
            }
            if (known.contains(around + "." + name)) {
                return Optional.of(around + "." + name);
            }
        }
        if (imported.containsKey(name)) {
            return Optional.of(imported.get(name));
        }
        String here = file.packageName().isEmpty() ? name : file.packageName() + "." + name;
        if (exists(here)) {
            return Optional.of(here);
        }
        for (SourceFile.Import each : onDemand) {
            String there = each.name() + "." + name;
            if (exists(there)
                    || Libraries.ALL.knows(there)
                    || isOurs(there)
                    || PlatformClasses.staticMethods(there).isPresent()) {
                return Optional.of(there);
            }
        }
        // The form of a name is weaker evidence than a class that exists, so it comes last.
        return JAVA_LANG.contains(name)
                ? Optional.of("java.lang." + name)
                : onDemand.stream()
                        .map(each -> each.name() + "." + name)
                        .filter(LibraryTypes::isRecognised)
                        .findFirst();
    }

    private boolean exists(String qualified) {
        String name = simple(qualified);
        return known.contains(qualified)
                || (!name.isEmpty()
                        && Character.isUpperCase(name.charAt(0))
                        && !JAVA_LANG.contains(name)
                        && classPath.exists(qualified));
    }

    private static boolean isOurs(String qualified) {
        return qualified.startsWith(ANNOTATIONS) && OURS.contains(qualified.substring(ANNOTATIONS.length()));
    }

    public static String parent(String qualified) {
        int dot = qualified.lastIndexOf('.');
        return dot < 0 ? "" : qualified.substring(0, dot);
    }

    /** Whether an annotation is one of ours, and this one. */
    public boolean isOurs(Annotation annotation, String name) {
        return annotation.is(name) && qualified(annotation.type(), "").equals(ANNOTATIONS + name);
    }

    public boolean has(List<Annotation> annotations, String name) {
        return ours(annotations, name).isPresent();
    }

    public Optional<Annotation> ours(List<Annotation> annotations, String name) {
        for (Annotation each : annotations) {
            if (isOurs(each, name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** The class from which a static import takes a name. */
    public List<String> staticOwners(String name) {
        return staticImports.isEmpty() ? List.of() : owners.computeIfAbsent(name, this::findOwners);
    }

    private List<String> findOwners(String name) {
        return staticImports.stream()
                .filter(each -> each.onDemand() || each.name().endsWith("." + name))
                // A single import shadows those on demand.
                .sorted(Comparator.comparing(SourceFile.Import::onDemand))
                .map(each -> each.onDemand() ? each.name() : parent(each.name()))
                .toList();
    }

    /** Returns the primitive type for a wrapper class, and the simple name of any other type. */
    public static String unboxed(String type) {
        String name = simple(type);
        return switch (type.equals(name) || type.startsWith("java.lang.") ? name : "") {
            case "Integer" -> "int";
            case "Character" -> "char";
            case "Boolean", "Byte", "Short", "Long", "Float", "Double" -> name.toLowerCase(Locale.ROOT);
            default -> name;
        };
    }

    public static boolean isToken(String type) {
        return type.equals(FencingRuntime.TOKEN) || type.equals("FencingToken");
    }

    /** Whether a type name denotes a string. */
    public static boolean isTextType(String type) {
        return type.equals("String") || type.equals("java.lang.String") || type.equals("CharSequence");
    }

    /** {@code PurchaseOrderLine} is {@code purchase_order_line}, {@code SKUPrice} is {@code sku_price}. */
    public static String snakeCase(String name) {
        StringBuilder snake = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean upper = Character.isUpperCase(c);
            boolean starts = i > 0
                    && upper
                    && (!Character.isUpperCase(name.charAt(i - 1))
                            || (i + 1 < name.length() && Character.isLowerCase(name.charAt(i + 1))));
            snake.append(starts ? "_" : "").append(Character.toLowerCase(c));
        }
        return snake.toString();
    }

    public static TableName table(String written) {
        return TableName.parse(written).orElseGet(() -> TableName.of(written));
    }

    /** {@code setEpoch}, {@code getEpoch}, {@code epoch} */
    public static String property(String method) {
        for (String prefix : ACCESSORS) {
            int at = prefix.length();
            if (method.startsWith(prefix) && at < method.length() && Character.isUpperCase(method.charAt(at))) {
                return Character.toLowerCase(method.charAt(at)) + method.substring(at + 1);
            }
        }
        return method;
    }
}

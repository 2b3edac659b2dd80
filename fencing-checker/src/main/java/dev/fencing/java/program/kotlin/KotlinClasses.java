package dev.fencing.java.program.kotlin;

import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.classpath.BytecodeInstruction;
import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/** The compiled Kotlin classes of a build, and the Java names of their types and members. */
public final class KotlinClasses {

    private static final int MAX_HIERARCHY = 8;
    private static final Pattern MANGLED = Pattern.compile("-(?=impl\\d*$|[\\w-]{7}$)");
    private static final Pattern INVALID = Pattern.compile("[^\\p{L}\\p{N}_$]");
    private static final Set<String> KEYWORDS = Set.of("""
            _ abstract assert boolean break byte case catch char class const continue default do double else enum extends
            false final finally float for goto if implements import instanceof int interface long native new null package
            private protected public return short static strictfp super switch synchronized this throw throws transient
            true try void volatile while yield""".split("\\s+"));
    private static final Set<String> PRIMITIVES =
            Set.of("boolean", "byte", "char", "short", "int", "long", "float", "double", "void");

    private final Map<String, ClassFile> byName = new HashMap<>();
    private final Set<String> moduleSuffixes = new HashSet<>();
    private final Map<String, List<Ref>> constants = new HashMap<>();

    private final Map<String, List<ClassFile>> parts = new HashMap<>();

    /** For the name of a getter, the classes that declare it. */
    private final Map<String, List<String>> getters = new HashMap<>();

    /** For the name of a method, the types on which the code calls it. */
    private final Map<String, Set<String>> called = new HashMap<>();

    public KotlinClasses(List<ClassFile> classes) {
        for (ClassFile type : classes) {
            if (byName.putIfAbsent(type.name(), type) != null) {
                continue;
            }
            if (type.name().endsWith("Kt") && type.name().contains("__")) {
                parts.computeIfAbsent(type.name().substring(0, type.name().indexOf("__")), key -> new ArrayList<>())
                        .add(type);
            }
            // The compiler appends the module's name to that of an internal member.
            type.methods().stream()
                    .filter(each -> !each.is(Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC | Opcodes.ACC_PRIVATE))
                    .map(Declared::name)
                    .filter(name -> name.indexOf('$') > 0)
                    .forEach(name -> moduleSuffixes.add(name.substring(name.indexOf('$'))));
            type.methods().stream()
                    .filter(each -> each.name().startsWith("get") && !each.is(Opcodes.ACC_STATIC))
                    .forEach(each -> getters.computeIfAbsent(each.name(), key -> new ArrayList<>())
                            .add(type.name()));
            for (Declared field : type.fields()) {
                if (field.is(Opcodes.ACC_STATIC)
                        && field.constant().orElse(0) instanceof String text
                        && text.contains(" ")) {
                    constants.computeIfAbsent(text, key -> new ArrayList<>()).add(field.ref());
                }
            }
        }
    }

    Optional<ClassFile> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the {@code const val} declarations with this value, which the compiler copies to where they are used. */
    List<Ref> constants(String value) {
        return constants.getOrDefault(value, List.of());
    }

    /** Whether Kotlin code calls a method of this name on a class or on one of its supertypes. */
    boolean isCalled(Ref method, ClassFile in) {
        if (called.isEmpty()) {
            byName.values().stream()
                    .flatMap(type -> type.methods().stream())
                    .flatMap(each -> BytecodeInstruction.of(each.method().orElseThrow()).values().stream())
                    .flatMap(each -> each.member().stream())
                    .forEach(call -> called.computeIfAbsent(call.name(), key -> new HashSet<>())
                            .add(call.owner()));
        }
        return called.getOrDefault(method.name(), Set.of()).stream().anyMatch(owner -> isSubtype(in.name(), owner));
    }

    /** Calls name the facade of a multifile class, which only forwards them to the part that has the function. */
    Ref inPart(Ref call) {
        return parts.getOrDefault(call.owner(), List.of()).stream()
                .flatMap(part -> part.method(call.name(), call.parameters()).stream())
                .map(Declared::ref)
                .findFirst()
                .orElse(call);
    }

    boolean isFinal(Ref field) {
        return find(field.owner()).stream()
                .flatMap(type -> type.fields().stream())
                .anyMatch(each -> each.ref().equals(field) && each.is(Opcodes.ACC_FINAL));
    }

    boolean isOverridden(Ref getter) {
        return getters.getOrDefault(getter.name(), List.of()).stream()
                .anyMatch(type -> !type.equals(getter.owner()) && isSubtype(type, getter.owner()));
    }

    /** Whether a class is anonymous, or is declared in a function. */
    boolean isLocal(String name) {
        return find(name).filter(ClassFile::isLocal).isPresent();
    }

    boolean isAnonymous(String name) {
        return isLocal(name) && Character.isDigit(name.charAt(name.lastIndexOf('$') + 1));
    }

    /** Returns the class of which a class is a member. */
    Optional<String> outer(String name) {
        return Optional.of(name.substring(0, Math.max(0, name.lastIndexOf('$'))))
                .filter(outer -> byName.containsKey(outer) && !isLocal(name));
    }

    /** Whether a class of the build extends a type. The depth is bounded, because stale classes can form a cycle. */
    boolean isSubtype(String name, String parent) {
        return isSubtype(name, parent, MAX_HIERARCHY);
    }

    private boolean isSubtype(String name, String parent, int depth) {
        return name.equals(parent)
                || (depth > 0
                        && find(name).stream()
                                .flatMap(type -> type.supertypes().stream())
                                .anyMatch(each -> isSubtype(each, parent, depth - 1)));
    }

    /** Returns a type as Java source. A local class becomes a top-level class. */
    String type(String name) {
        if (name.endsWith("[]")) {
            return type(name.substring(0, name.length() - 2)) + "[]";
        } else if (PRIMITIVES.contains(name)) {
            return name;

        } else if (isAnonymous(name)) {
            return type(find(name).orElseThrow().supertypes().stream()
                    .filter(each -> !each.equals(StackValue.OBJECT))
                    .findFirst()
                    .orElse(StackValue.OBJECT));
        }
        return Stream.of(name.split(isLocal(name) ? "\\." : "[.$]", -1))
                .map(KotlinClasses::identifier)
                .collect(Collectors.joining("."))
                .replaceFirst("^java\\.lang\\.(?=String$|Object$|Long$|Integer$|Boolean$)", "");
    }

    String member(String name) {
        int suffix = name.indexOf('$');
        String plain = suffix > 0 && moduleSuffixes.contains(name.substring(suffix)) ? name.substring(0, suffix) : name;
        return identifier(MANGLED.matcher(plain).replaceFirst(Matcher.quoteReplacement(KotlinLibrary.MANGLED)));
    }

    static boolean isPrimitive(String type) {
        return PRIMITIVES.contains(type);
    }

    static String identifier(String name) {
        String valid = INVALID.matcher(name).replaceAll("_");
        return valid.isEmpty() || Character.isDigit(valid.charAt(0))
                ? "__" + valid
                : KEYWORDS.contains(valid) ? valid + "_" : valid;
    }
}

package dev.fencing.java.program.kotlin;

import dev.fencing.java.program.classpath.ClassFile;
import dev.fencing.java.program.classpath.ClassFile.Declared;
import dev.fencing.java.program.classpath.ClassFile.Ref;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/** Writes a class with its fields and methods, without those that only the compiler calls. */
final class ClassDecompiler {

    private static final Pattern LAMBDA = Pattern.compile(".*\\$lambda(?:[$-]\\d++)++");
    /** Matches {@code by lazy { "…" }}, whose string is the same whenever it is computed if it needs no call. */
    private static final Pattern LAZY_STRING =
            Pattern.compile("[^(]*LazyKt[^(]*\\([^(]*\\(\\) -> \\{\n\\P{L}*return (\\P{L}*\".*);\n\\P{L}*");

    private static final Set<String> OF_ENUM =
            Set.of("values", "valueOf", "getEntries", "$values", "$VALUES", "$ENTRIES");
    private static final int MODIFIERS =
            Modifier.PUBLIC | Modifier.PROTECTED | Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL;

    private final DecompilationUnit unit;
    private final KotlinClasses classes;
    private final ClassFile file;
    private final String name;
    private final int position;
    private final InitializerFacts ofClass = new InitializerFacts(true);
    private final Map<String, Integer> overloads = new HashMap<>();
    private InitializerFacts ofObject = new InitializerFacts(false);
    private Function<Ref, Optional<StackValue>> captured = field -> Optional.empty();

    /** @param from where to begin the search for the declaration */
    ClassDecompiler(DecompilationUnit unit, ClassFile file, int from) {
        this.unit = unit;
        this.classes = unit.classes();
        this.file = file;
        String type = classes.type(file.name());
        this.name = type.substring(type.lastIndexOf('.') + 1);
        this.position = classes.isAnonymous(file.name())
                ? from
                : unit.source().type(name.substring(name.lastIndexOf('$') + 1), from);
    }

    static boolean isLambda(Declared method) {
        return method.is(Opcodes.ACC_STATIC) && LAMBDA.matcher(method.name()).matches();
    }

    /** Whether a method gives access to a private member, or fills in the default arguments of a function reference. */
    static boolean isAdapter(Declared method) {
        return method.is(Opcodes.ACC_SYNTHETIC)
                && !method.is(Opcodes.ACC_BRIDGE)
                && method.name().contains("$")
                && method.hasCode();
    }

    /** Returns new variables for the parameters of a method, from one on. */
    static List<StackValue> parameters(DecompilationUnit unit, MethodInstructions code, Declared method, int first) {
        List<StackValue> parameters = new ArrayList<>();
        int slot = method.is(Opcodes.ACC_STATIC) ? 0 : 1;
        for (int i = 0; i < method.ref().parameters().size(); i++) {
            StackValue type = StackValue.stable("", method.ref().parameters().get(i));
            if (i >= first) {
                String name = code.local(slot, 0)
                        .map(MethodInstructions.Local::name)
                        .orElse("p" + i)
                        .replaceAll("^\\$this\\$.*", "receiver");
                parameters.add(StackValue.stable(TextMarks.variable(unit.newName(name)), type.type()));
            }
            slot += type.isWide() ? 2 : 1;
        }
        return parameters;
    }

    /**
     * Returns the declaration of a named class.
     *
     * @param all the classes of the file
     * @param isCalledFromJava whether Java code may call a function of this name
     */
    String named(List<ClassFile> all, Predicate<String> isCalledFromJava) {
        Declared self = file.self();
        boolean isInterface = self.is(Opcodes.ACC_INTERFACE);
        GenericSignatureReader signature =
                new GenericSignatureReader(classes, self.signature().orElse(" "));
        String variables = signature.variables();
        List<String> parents = self.signature().isPresent()
                ? signature.types()
                : file.supertypes().stream().map(classes::type).toList();
        boolean isEnum = isEnum();
        boolean isNested = classes.outer(file.name()).isPresent();
        StringBuilder text = new StringBuilder(TextMarks.position(position)
                + new AnnotationDecompiler(unit, position).of(self)
                + TextMarks.position(position));
        text.append(self.is(Modifier.PUBLIC) ? "public " : "").append(isNested ? "static " : "");
        if (self.is(Opcodes.ACC_ANNOTATION)) {
            text.append("@interface " + name);
        } else {
            text.append((isInterface
                            ? "interface "
                            : isEnum
                                    ? "enum "
                                    : self.is(Opcodes.ACC_FINAL)
                                            ? "final class "
                                            : self.is(Modifier.ABSTRACT) ? "abstract class " : "class ")
                    + name
                    + variables);
            text.append(isEnum || parents.get(0).equals("Object") ? "" : " extends " + parents.get(0));
            text.append(
                    parents.size() == 1
                            ? ""
                            : (isInterface ? " extends " : " implements ")
                                    + String.join(", ", parents.subList(1, parents.size())));
        }
        text.append(" {\n");
        String members = members(isCalledFromJava);
        if (isEnum) {
            text.append(file.fields().stream()
                    .filter(this::isPlainConstant)
                    .map(this::constant)
                    .collect(Collectors.joining(", ", "", ";\n")));
        }
        text.append(members);
        all.stream()
                .filter(each -> classes.outer(each.name()).equals(Optional.of(file.name()))
                        && DecompiledFile.isDeclared(classes, each))
                .forEach(each -> text.append(new ClassDecompiler(unit, each, position).named(all, isCalledFromJava)));
        return text.append("}\n").toString();
    }

    /** Returns the expression that creates an instance of an anonymous class. */
    String anonymous(
            MethodInstructions constructor,
            Map<Integer, StackValue> slots,
            Function<Ref, Optional<StackValue>> fields) {
        captured = fields;
        ofObject = new InitializerFacts(true);
        String initializer = new BodyDecompiler(
                        unit, file, constructor, new BodyDecompiler.Context(slots, fields, "void", position, ofObject))
                .source();
        List<String> parents = file.self()
                .signature()
                .map(each -> new GenericSignatureReader(classes, each).supertypes())
                .orElse(List.of(classes.type(file.name())));
        return "new "
                + parents.stream()
                        .filter(each -> !each.equals("Object"))
                        .findFirst()
                        .orElse("Object")
                + ofObject.superCall().replaceFirst("super", "") + " {\n" + members(any -> true)
                + (initializer.isBlank() ? "" : "{\n" + initializer + "}\n") + "}";
    }

    private String members(Predicate<String> isCalledFromJava) {
        List<Declared> methods = file.methods().stream()
                .filter(each -> isWritten(each, isCalledFromJava))
                .toList();
        // The compiler plugin for JPA adds a constructor without lines, which sets no field.
        List<Declared> constructors = methods.stream()
                .filter(each -> each.name().equals("<init>") && setsFields(each))
                .toList();
        StringBuilder text = new StringBuilder();
        for (Declared method : methods) {
            unit.beginMember();
            boolean isOnly = constructors.equals(List.of(method));
            ofObject = isOnly ? new InitializerFacts(true) : ofObject;
            text.append(method(
                    method,
                    method.name().equals("<clinit>") ? ofClass : isOnly ? ofObject : new InitializerFacts(false)));
        }
        return file.fields().stream()
                        .filter(each -> !isPlainConstant(each)
                                && !(each.is(Opcodes.ACC_SYNTHETIC) && OF_ENUM.contains(each.name()))
                                && captured.apply(each.ref()).isEmpty())
                        .map(this::field)
                        .collect(Collectors.joining())
                + text;
    }

    private boolean isEnum() {
        return file.supertypes().get(0).equals("java.lang.Enum");
    }

    /** An enum's constant with a body is written as a field, because its class is declared on its own. */
    private boolean isPlainConstant(Declared field) {
        return field.is(Opcodes.ACC_ENUM)
                && classes.find(file.name() + "$" + field.name()).isEmpty();
    }

    /** The arguments include the constant's name and ordinal, as the constructor's parameters do. */
    private String constant(Declared field) {
        return classes.member(field.name())
                + ofClass.initializer(field.name())
                        .map(created -> created.substring(created.indexOf('(')))
                        .orElse("");
    }

    private boolean setsFields(Declared constructor) {
        return new MethodInstructions(constructor)
                .instructions().values().stream().anyMatch(each -> each.code() == Opcodes.PUTFIELD);
    }

    private boolean isWritten(Declared method, Predicate<String> isCalledFromJava) {
        String own = method.name();
        if (method.is(Opcodes.ACC_BRIDGE)) {
            // Java's rules find the target of a bridge only if it has the same name, which a value class prevents.
            return file.methods().stream().anyMatch(each -> each.name().startsWith(own + "-"))
                    && (classes.isCalled(method.ref(), file) || isCalledFromJava.test(own));
        } else if (isLambda(method)
                || (method.is(Opcodes.ACC_STATIC)
                        && (own.endsWith("$suspendImpl") || (isEnum() && OF_ENUM.contains(own))))) {
            return false;
        } else if (own.startsWith("<") && classes.isAnonymous(file.name())) {
            return false;
        } else if (method.is(Opcodes.ACC_SYNTHETIC)) {
            // What @JvmSynthetic hides from Java is still the user's code.
            return !own.contains("$") && !own.startsWith("<") && !isInline(method);
        }
        // An inline function is judged in its callers. A constant's getter would hand its SQL to unknown callers.
        boolean isInCallers = isInline(method)
                || (new Getters(classes).constant(method).isPresent()
                        && file.supertypes().equals(List.of(StackValue.OBJECT))
                        && method.method().orElseThrow().visibleAnnotations == null);
        return !isInCallers || isCalledFromJava.test(own);
    }

    private boolean isInline(Declared method) {
        return method.hasCode()
                && new MethodInstructions(method)
                        .locals().stream().anyMatch(each -> each.name().equals("$i$f$" + method.name()));
    }

    private String field(Declared field) {
        int at = unit.source().property(field.name(), position);
        String type = field.signature()
                .map(each -> new GenericSignatureReader(classes, each).types().get(0))
                .orElse(classes.type(field.ref().result()));
        Optional<String> value = field.constant()
                .map(constant -> constant instanceof Number number
                        ? StackValue.number(number).to(type)
                        : TextMarks.literal((String) constant))
                .or(() -> (field.is(Opcodes.ACC_STATIC) ? ofClass : ofObject).initializer(field.name()));
        Optional<String> lazy = value.map(LAZY_STRING::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .filter(text -> !TextMarks.CALL.matcher(text).find());
        int hidden = new Getters(classes).exposes(file, field.ref()) ? Modifier.PRIVATE : 0;
        return TextMarks.position(at) + new AnnotationDecompiler(unit, at).of(field) + TextMarks.position(at)
                + Modifier.toString(field.flags() & ~hidden & (MODIFIERS | Modifier.TRANSIENT)) + " "
                + (lazy.isPresent() ? "String" : type) + " "
                + (field.name().equals("Companion") ? "INSTANCE$" : classes.member(field.name()))
                + lazy.or(() -> value).map(each -> " = " + each).orElse("") + ";\n";
    }

    private String method(Declared method, InitializerFacts construction) {
        Ref ref = method.ref();
        List<String> types = Stream.concat(
                        method.is(Opcodes.ACC_STATIC) ? Stream.empty() : Stream.of(file.name()),
                        ref.parameters().stream())
                .toList();
        // The code of a default method or an open suspend function may be in a static method with the same slots.
        ClassFile holder = method.hasCode()
                ? file
                : classes.find(file.name() + "$DefaultImpls").orElse(file);
        Optional<MethodInstructions> code = holder.method(
                        holder.equals(file) ? ref.name() + "$suspendImpl" : ref.name(), types)
                .or(() -> Optional.of(method).filter(Declared::hasCode))
                .map(MethodInstructions::new);
        int at = position(method, code);
        List<StackValue> parameters =
                code.map(each -> parameters(unit, each, method, 0)).orElseGet(() -> abstractParameters(method, at));
        List<StackValue> values = Stream.concat(
                        method.is(Opcodes.ACC_STATIC) ? Stream.empty() : Stream.of(self(method)), parameters.stream())
                .toList();
        Optional<String> statements = code.map(each -> unit.body(
                each.method(),
                construction,
                () -> new BodyDecompiler(
                                unit,
                                holder,
                                each,
                                new BodyDecompiler.Context(
                                        BodyDecompiler.slots(values, types), captured, ref.result(), at, construction))
                        .source()));
        if (ref.name().equals("<clinit>")) {
            return statements
                    .filter(each -> !each.isBlank())
                    .map(each -> TextMarks.position(position) + "static {\n" + each + "}\n")
                    .orElse("");
        }
        String first = construction.superCall().isEmpty() || isEnum() ? "" : construction.superCall() + ";\n";
        return head(method, parameters, at, code.isPresent())
                + statements
                        .map(each -> " {\n" + first + each + TextMarks.position(at) + "}\n")
                        .orElse(";\n");
    }

    /**
     * A proxy applies a function's annotations to its bridge too, so the bridge's call is not one on the bean itself.
     */
    private StackValue self(Declared method) {
        return method.is(Opcodes.ACC_BRIDGE) && !classes.isAnonymous(file.name())
                ? StackValue.UNKNOWN.castTo(file.name(), classes)
                : StackValue.stable("this", file.name());
    }

    private String head(Declared method, List<StackValue> parameters, int at, boolean hasBody) {
        GenericSignatureReader signature =
                new GenericSignatureReader(classes, method.signature().orElse(" "));
        String variables = signature.variables();
        List<String> generic = method.signature().isPresent() ? signature.types() : List.of();
        List<String> types = generic.size() == parameters.size() + 1
                ? generic
                : Stream.concat(
                                method.ref().parameters().stream(),
                                Stream.of(method.ref().result()))
                        .map(classes::type)
                        .toList();
        AnnotationDecompiler annotations = new AnnotationDecompiler(unit, at);
        List<String> declared = new ArrayList<>();
        for (int i = 0; i < parameters.size(); i++) {
            boolean varies = method.is(Opcodes.ACC_VARARGS) && i == parameters.size() - 1;
            declared.add(annotations.ofParameter(method, parameters.size() - i)
                    + (varies ? types.get(i).replaceFirst("\\[]$", "...") : types.get(i)) + " "
                    + parameters.get(i).text());
        }
        boolean isInterface = file.self().is(Opcodes.ACC_INTERFACE);
        boolean isConstructor = method.name().equals("<init>");
        int flags = method.flags() & (MODIFIERS | (isInterface ? 0 : Modifier.ABSTRACT | Modifier.NATIVE));
        return TextMarks.position(at)
                + (forwardsToCompanion(method) || method.is(Opcodes.ACC_BRIDGE) ? "" : annotations.of(method))
                + TextMarks.position(at)
                + (unit.source().overrides(at) ? "@Override " : "") + Modifier.toString(flags)
                + (isInterface && hasBody && !method.is(Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE) ? " default " : " ")
                + variables
                + (isConstructor ? name : types.get(parameters.size()) + " " + classes.member(method.name()))
                + "(" + String.join(", ", declared) + ")";
    }

    /** For {@code @JvmStatic}, the compiler adds a static method with a copy of the function's annotations. */
    private boolean forwardsToCompanion(Declared method) {
        return method.is(Opcodes.ACC_STATIC)
                && classes.find(file.name() + "$Companion")
                        .flatMap(companion ->
                                companion.method(method.name(), method.ref().parameters()))
                        .isPresent()
                && !method.name().startsWith("<");
    }

    /** An abstract method has no table of variables, so the names of its parameters come from the source. */
    private List<StackValue> abstractParameters(Declared method, int at) {
        List<String> types = method.ref().parameters();
        List<String> names = unit.source().parameterNames(at);
        return IntStream.range(0, types.size())
                .mapToObj(i -> StackValue.stable(unit.newName(i < names.size() ? names.get(i) : "p" + i), types.get(i)))
                .toList();
    }

    private int position(Declared method, Optional<MethodInstructions> code) {
        if (!unit.contains(file)) {
            return position;
        }
        List<Integer> found = unit.source().functions(classes.member(method.name()), position);
        Optional<Integer> line = code.flatMap(MethodInstructions::firstLine)
                .flatMap(each -> unit.source().line(file, each));
        if (line.isEmpty()) {
            return found.stream()
                    .skip(overloads.merge(method.name(), 1, Integer::sum) - 1L)
                    .findFirst()
                    .orElse(position);
        }
        int end = unit.source().endOfLine(line.get());
        return found.stream()
                .filter(each -> each < end)
                .reduce((first, last) -> last)
                .orElse(line.get());
    }
}

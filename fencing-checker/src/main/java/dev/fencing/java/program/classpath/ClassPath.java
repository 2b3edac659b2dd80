package dev.fencing.java.program.classpath;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.program.resolve.CompiledPackage;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import dev.fencing.java.values.Callee;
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
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.Name;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

/** The classes on a class path. */
public final class ClassPath implements ClasspathLookup {

    private final Elements elements;
    private final Optional<ModuleElement> module;
    private final Types types;
    private final Function<String, List<byte[]>> classesBelow;
    private final Map<String, CompiledClasses> packages = new HashMap<>();
    private final List<String> entities;
    private final boolean hasClaimStatements;
    private final Predicate<String> mayUseFencing;
    private final Function<String, Optional<byte[]>> classFiles;
    private final Map<String, Optional<Bytecode>> bytecode = new HashMap<>();
    private final Map<String, Optional<TypeElement>> known = new HashMap<>();
    private final Map<String, List<String>> supertypes = new HashMap<>();
    private final Map<String, Map<Name, List<Element>>> members = new HashMap<>();

    /**
     * Creates a lookup. Without a {@code module} to look from, javac searches every module of the JDK for each name.
     * {@code classFiles} returns the content of a class by its binary name, and {@code classesBelow} that of all
     * classes in a package and its subpackages.
     */
    public ClassPath(
            Elements elements,
            Optional<ModuleElement> module,
            Types types,
            List<String> entities,
            boolean hasClaimStatements,
            Predicate<String> mayUseFencing,
            Function<String, Optional<byte[]>> classFiles,
            Function<String, List<byte[]>> classesBelow) {
        this.classesBelow = classesBelow;
        this.classFiles = classFiles;
        this.elements = elements;
        this.module = module;
        this.types = types;
        this.entities = List.copyOf(entities);
        this.hasClaimStatements = hasClaimStatements;
        this.mayUseFencing = mayUseFencing;
    }

    /** Returns nothing if the lookup needs a missing class. The exception that javac throws then is not exported. */
    static <T> Optional<T> unlessMissing(Supplier<T> lookup) {
        try {
            return Optional.ofNullable(lookup.get());
        } catch (RuntimeException e) {
            for (Class<?> type = e.getClass(); type != null; type = type.getSuperclass()) {
                if (type.getSimpleName().equals("CompletionFailure")) {
                    return Optional.empty();
                }
            }
            throw e;
        }
    }

    private Optional<TypeElement> type(String name) {
        return known.computeIfAbsent(
                name,
                key -> unlessMissing(() -> module.isPresent()
                        ? elements.getTypeElement(module.get(), name)
                        : elements.getTypeElement(name)));
    }

    private List<Element> members(String type, String name) {
        return members.computeIfAbsent(type, this::byName).getOrDefault(elements.getName(name), List.of());
    }

    /** Keeps javac's names, because turning each one into a string decodes it. */
    private Map<Name, List<Element>> byName(String type) {
        Map<Name, List<Element>> byName = new HashMap<>();
        for (Element member : enclosed(type)) {
            byName.computeIfAbsent(member.getSimpleName(), name -> new ArrayList<>(1))
                    .add(member);
        }
        return byName;
    }

    private List<? extends Element> enclosed(String type) {
        return type(type)
                .flatMap(found -> unlessMissing(found::getEnclosedElements))
                .orElse(List.of());
    }

    @Override
    public Optional<String> constant(String type, String field) {
        return ElementFilter.fieldsIn(members(type, field)).stream()
                .map(VariableElement::getConstantValue)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .findFirst();
    }

    @Override
    public List<String> supertypes(String type) {
        return supertypes.computeIfAbsent(type, key -> {
            Set<String> all = new LinkedHashSet<>();
            Deque<TypeElement> pending = new ArrayDeque<>(type(type).stream().toList());
            while (!pending.isEmpty()) {
                TypeElement next = pending.pop();
                if (all.add(next.getQualifiedName().toString())) {
                    unlessMissing(() -> ClassSignatures.supertypes(next))
                            .orElse(List.of())
                            .forEach(each -> pending.add((TypeElement) ((DeclaredType) each).asElement()));
                }
            }
            if (!all.isEmpty()) {
                all.add("java.lang.Object");
            }
            return List.copyOf(all);
        });
    }

    @Override
    public List<Callee> methods(String type, String name, int arguments) {
        List<Callee> found = new ArrayList<>();
        for (Element member : members(type, name)) {
            if (member instanceof ExecutableElement method
                    && (method.isVarArgs()
                            ? arguments >= method.getParameters().size() - 1
                            : arguments == method.getParameters().size())) {
                unlessMissing(() -> callee(type, method)).ifPresent(found::add);
            }
        }
        return found;
    }

    @Override
    public Optional<TypeDeclaration> mapped(String type) {
        return type(type)
                .filter(found ->
                        unlessMissing(() -> ClassSignatures.isMapped(found)).orElse(false))
                .flatMap(found -> signature(type));
    }

    @Override
    public Optional<TypeDeclaration> signature(String type) {
        return type(type).flatMap(found -> unlessMissing(() -> ClassSignatures.of(found)));
    }

    @Override
    public List<Method> code(String type, String name) {
        return members(type, name).stream()
                .filter(ExecutableElement.class::isInstance)
                .map(ExecutableElement.class::cast)
                .flatMap(method -> unlessMissing(() -> withBody(type, method)).stream())
                .toList();
    }

    private Method withBody(String type, ExecutableElement element) {
        Method method = ClassSignatures.method(element);
        List<String> erased = element.getParameters().stream()
                .map(each -> ClassSignatures.name(types.erasure(each.asType())))
                .toList();
        return bytecode.computeIfAbsent(
                        type,
                        key -> type(type)
                                .flatMap(found -> classFiles.apply(
                                        elements.getBinaryName(found).toString()))
                                .map(Bytecode::new))
                .map(file -> CompiledBody.of(file, method, erased))
                .orElse(method);
    }

    @Override
    public Optional<CompiledPackage> classesBelow(String rootPackage) {
        return Optional.of(
                packages.computeIfAbsent(rootPackage, key -> new CompiledClasses(classesBelow.apply(key), classFiles)));
    }

    @Override
    public boolean isPublic(String type) {
        return type(type)
                .filter(found -> found.getModifiers().contains(Modifier.PUBLIC))
                .isPresent();
    }

    @Override
    public boolean exists(String type) {
        return type(type).isPresent();
    }

    @Override
    public List<String> entities() {
        return entities;
    }

    @Override
    public boolean hasClaimStatements() {
        return hasClaimStatements;
    }

    @Override
    public boolean mayUseFencing(String name) {
        return mayUseFencing.test(name);
    }

    /** Runs for every compiled method that the sources call, so it makes one pass and creates no stream. */
    private Callee callee(String owner, ExecutableElement method) {
        List<String> parameters = new ArrayList<>();
        Set<Integer> epochs = new HashSet<>();
        Set<Integer> texts = new HashSet<>();
        for (VariableElement parameter : method.getParameters()) {
            if (annotation(parameter, "FencingEpoch").isPresent()) {
                epochs.add(parameters.size());
            }
            if (annotation(parameter, "ExecutesSql").isPresent()) {
                texts.add(parameters.size());
            }
            parameters.add(ClassSignatures.name(parameter.asType()));
        }
        boolean signals = false;
        for (TypeMirror thrown : method.getThrownTypes()) {
            signals |= ClassSignatures.name(thrown).equals("dev.fencing.runtime.FencedOutException");
        }
        return new Callee(
                owner,
                method.getSimpleName().toString(),
                parameters.size(),
                annotation(method, "FencedWrite").map(ClassPath::tables),
                annotation(method, "ClaimStatement").isPresent(),
                ClassSignatures.name(types.erasure(method.getReturnType())),
                epochs,
                parameters.contains(FencingRuntime.TOKEN),
                texts,
                signals,
                List.copyOf(parameters));
    }

    private static Optional<Annotation> annotation(Element element, String name) {
        for (AnnotationMirror mirror : element.getAnnotationMirrors()) {
            if (ClassSignatures.name(mirror.getAnnotationType()).equals("dev.fencing.annotations." + name)) {
                return Optional.of(ClassSignatures.annotation(mirror));
            }
        }
        return Optional.empty();
    }

    private static List<String> tables(Annotation annotation) {
        return annotation.value("value").stream()
                .flatMap(value -> Trees.elements(value).stream())
                .map(each -> ((Expression.Text) each).text().text())
                .toList();
    }

    @Override
    public boolean mayHoldEpoch(String type) {
        for (Element member : members(type, "<init>")) {
            if (member instanceof ExecutableElement constructor
                    && unlessMissing(() -> callee(type, constructor))
                            .filter(each -> each.takesToken() || !each.epochs().isEmpty())
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }
}

package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.library.BackgroundWork;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.PlatformClasses;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;

/**
 * Finds the signs that a framework calls a method which the sources call too. Having a caller, it is no entry point, so
 * a request's accepted path would hide the framework's.
 *
 * <pre>{@code
 * class Sync implements CommandLineRunner { public void run(String... args) { … } }
 * @PostMapping void now() { sync.run(); }
 * }</pre>
 */
public record SecondCallers(CallGraph graph) {

    public boolean mayCall(Member member) {
        if (!member.hasBody() || member.isConstructor()) {
            return false;
        }
        return hasSuchAnnotation(member) || implementsLibrary(member) || isNamedInAnnotation(member);
    }

    /** Whether a method overrides that of a library, with or without {@code @Override}. */
    public boolean overridesLibrary(Member member) {
        return !member.isConstructor() && (Links.of(graph).overridesLibrary(member) || implementsLibrary(member));
    }

    private boolean hasSuchAnnotation(Member member) {
        if (graph.methodAnnotations(member)
                .anyMatch(each -> BackgroundWork.isFallback(each) || ManagedEntities.isWriteCallback(each))) {
            return true;
        }
        // Most unknown annotations only wrap a call. That of a timer, which has no arguments, or of advice starts one.
        boolean mayStart =
                (member.method().isVoid() && member.method().parameters().isEmpty())
                        || Names.hasAnnotation(member.in().type().annotations(), "Aspect"::equals);
        return mayStart && EntryPoints.of(graph).hasUnknownAnnotation(member);
    }

    /** An override is known as one even without {@code @Override}, if its library is in view. */
    private boolean implementsLibrary(Member member) {
        // An interface that extends a library's declares its own overloads, such as save(Form) beside save(T).
        boolean mayBeOverload = !member.method().parameters().isEmpty()
                && graph.overridden(member).anyMatch(this::hasNamesakeInLibrary);
        return !mayBeOverload && hasNamesakeInLibrary(member);
    }

    private boolean hasNamesakeInLibrary(Member member) {
        ProgramIndex module = graph.module();
        Method method = member.method();
        return module.hasSupertype(
                member.className(),
                type -> !graph.isApplication(type)
                        && !type.equals(Names.OBJECT)
                        && (PlatformClasses.instanceMethods(type.contains(".") ? type : "java.lang." + type)
                                        .filter(names -> names.contains(method.name()))
                                        .isPresent()
                                || !module.outside()
                                        .methods(
                                                type,
                                                method.name(),
                                                method.parameters().size())
                                        .isEmpty()));
    }

    /** Examples are {@code fallbackMethod = "retry"} in its class, and {@code initMethod = "start"} on its bean. */
    private boolean isNamedInAnnotation(Member member) {
        String name = member.method().name();
        return graph.inFilesWith('"' + name + '"')
                .filter(each -> graph.module().areRelated(each.className(), member.className())
                        || graph.module().areRelated(graph.module().resultOf(each), member.className()))
                .flatMap(each -> each.method().annotations().stream())
                .flatMap(annotation -> annotation.values().keySet().stream()
                        .filter(element -> element.endsWith("Method"))
                        .flatMap(element -> annotation.value(element).stream()))
                .anyMatch(value -> value instanceof Expression.Text text
                        && text.text().text().equals(name));
    }
}

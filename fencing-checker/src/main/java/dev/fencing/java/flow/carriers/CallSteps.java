package dev.fencing.java.flow.carriers;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The step from an operand of a call into the code that the call runs. */
record CallSteps(ForeignFlow flow, SearchPlace site) {

    /** Follows the object from an argument, or from the receiver. */
    void given(int position) {
        flow.givenTo(site, position);
        Expression.Call call = site.call();
        List<Member> targets = site.frame().body().targets(call);
        if (targets.stream().anyMatch(flow::isClaimMethod)
                || (position == TypedBody.RECEIVER
                        && !call.arguments().isEmpty()
                        && !site.frame().syntax().isReference(call)
                        && flow.holders.replacesEpoch(call.name()))) {
            return;
        }
        if (call.name().equals(BodySyntax.CONSTRUCTOR) || isDelegation()) {
            construct(targets, position);
        } else if (targets.stream().anyMatch(Member::hasBody) || !accessField(position)) {
            dispatch(targets, position);
        }
    }

    /** Calls a closure, or the methods of an object that are named {@code name}, with the object as an argument. */
    void invoke(SearchPlace function, Predicate<String> name, IntPredicate positions) {
        flow.frames.invoke(function, site);
        SearchFrame frame = function.frame();
        if (function.at() instanceof Expression.Lambda lambda) {
            pass(frame, lambda.parameters(), positions);
        } else if (function.at() instanceof Expression.New made) {
            made.body().or(() -> frame.syntax().localType(made.type())).stream()
                    .flatMap(type -> type.methods().stream())
                    .filter(method -> name.test(method.name()))
                    .forEach(method -> pass(frame, method.parameters(), positions));
        } else {
            new CallSteps(flow, function.to(function.call())).asReference(positions);
        }
    }

    void enter(Member target, int position) {
        if (target.isCompiled() || !target.hasBody()) {
            Callee callee = flow.module.methods().callee(target);
            if (position < callee.parameters()
                    && flow.module.implementations().overrides(callee).isEmpty()
                    && flow.fences.presents(callee, position)) {
                flow.presentedIn(target);
            }
        } else if (position == TypedBody.RECEIVER) {
            flow.reach(flow.frames.enter(target, site).self());
        } else {
            new ForwardSteps(flow)
                    .pass(flow.frames.enter(target, site), target.method().parameters(), position);
        }
    }

    private void pass(SearchFrame frame, List<Parameter> parameters, IntPredicate positions) {
        IntStream.range(0, parameters.size())
                .filter(positions)
                .forEach(i -> new ForwardSteps(flow).pass(frame, parameters, i));
    }

    /** The first input of {@code Type::method} is the receiver, unless the method is static. */
    private void asReference(IntPredicate inputs) {
        Expression.Call call = site.call();
        List<Member> targets = site.frame().body().targets(call);
        boolean isUnbound = site.frame().types().isStatic(call)
                && !call.name().equals(BodySyntax.CONSTRUCTOR)
                && targets.stream()
                        .noneMatch(each -> SourceText.hasModifier(
                                each.in().file(), each.method().span(), "static"));
        int parameters = targets.stream()
                .mapToInt(each -> each.method().parameters().size())
                .max()
                .orElseGet(this::referencedParameters);
        int shift = isUnbound ? 1 : 0;
        IntStream.range(0, Math.max(1, parameters + shift))
                .filter(inputs)
                .filter(input -> flow.isFirstInput(site, input))
                .forEach(input -> given(input - shift));
    }

    /** Counts the parameters of a generated constructor. A library's function passes at most two arguments. */
    private int referencedParameters() {
        if (!site.call().name().equals(BodySyntax.CONSTRUCTOR)) {
            return 2;
        }
        return flow.module
                .type(site.frame().body().owner(site.call()))
                .flatMap(in -> IntStream.rangeClosed(1, in.type().fields().size())
                        .filter(count ->
                                !MethodLookup.components(in.type(), count).isEmpty())
                        .boxed()
                        .findFirst())
                .orElse(2);
    }

    private void dispatch(List<Member> targets, int position) {
        Expression.Call call = site.call();
        boolean isOpen = targets.isEmpty() || targets.stream().anyMatch(each -> !each.hasBody());
        if (targets.isEmpty() && position != TypedBody.RECEIVER && Containers.keepsArgument(call.name())) {
            new LibrarySteps(flow, site).fromArgument(position);
            return;
        }
        if (isOpen && position != TypedBody.RECEIVER) {
            PossibleImplementations.Found found = new PossibleImplementations(flow).of(site.receiver());
            found.closures().forEach(each -> invoke(each, call.name()::equals, i -> i == position));
            Stream<Member> methods = targets.isEmpty()
                    ? found.classes().stream().flatMap(type -> flow.graph.declared(type, call.name()).stream())
                    : targets.stream().filter(each -> found.classes().contains(each.className()));
            methods.forEach(each -> enter(each, position));
            if (targets.isEmpty() && !(found.isComplete() && !found.closures().isEmpty())) {
                new LibrarySteps(flow, site).fromArgument(position);
            }
            return;
        }
        targets.forEach(each -> enter(each, position));
        if (targets.isEmpty()) {
            new LibrarySteps(flow, site).fromReceiver();
        } else if (position != TypedBody.RECEIVER) {
            new PossibleImplementations(flow)
                    .localSubclasses(targets.get(0).className())
                    .forEach(each -> invoke(each, call.name()::equals, i -> i == position));
        } else if (isOpen
                && flow.holders.classesOf(site.receiver().type()).stream()
                        .allMatch(type -> flow.graph.declared(type, call.name()).isEmpty())) {
            // The receiver is a closure that returns the object, or a record with an implicit accessor.
            flow.reach(site);
        }
    }

    /** Applies a generated accessor or builder method, and returns whether the call is one. */
    private boolean accessField(int position) {
        Expression.Call call = site.call();
        BodyTypes types = site.frame().types();
        Optional<String> built = types.builtBy(site.receiver().at());
        Optional<KnownField> field = site.field().or(() -> types.property(call, built.stream()));
        if (field.isEmpty()) {
            return false;
        }
        if (position != TypedBody.RECEIVER) {
            flow.holders.add(field.get());
            // The method is generated, and a generated wither changes only its copy.
            if (built.isPresent() || !call.name().startsWith("with")) {
                flow.stores.inField(site.receiver(), field.get());
            }
        }
        if (types.passesValue(call) || flow.holders.has(field.get())) {
            flow.reach(site);
        }
        return true;
    }

    private boolean isDelegation() {
        return site.call().name().equals("this") || site.call().name().equals("super");
    }

    private void construct(List<Member> targets, int position) {
        if (position == TypedBody.RECEIVER) {
            return;
        }
        SearchFrame frame = site.frame();
        String type = isDelegation() ? frame.member().className() : frame.body().owner(site.call());
        Optional<Known> source = flow.module.type(type);
        source.ifPresent(any -> flow.holders.add(type));
        targets.forEach(each -> enter(each, position));
        boolean isRecord = source.filter(Known::isRecord).isPresent();
        if (!isRecord && targets.stream().anyMatch(each -> !each.isCompiled())) {
            return;
        }
        int count = frame.syntax().isReference(site.call())
                ? referencedParameters()
                : site.call().arguments().size();
        flow.stores.component(type, count, position).ifPresent(flow.holders::add);
        frame.syntax().localType(Trees.nameOf(site.receiver().at())).ifPresent(local -> {
            local.fields().stream()
                    .filter(field -> MethodLookup.components(local, count).indexOf(field.name()) == position)
                    .forEach(field -> new ForwardSteps(flow).define(frame, field, field.span()));
            local.methods().stream()
                    .filter(method -> method.name().equals(BodySyntax.CONSTRUCTOR))
                    .forEach(method -> new ForwardSteps(flow).pass(frame, method.parameters(), position));
        });
        if (isDelegation()) {
            flow.stores.into(frame.self());
        } else if (source.isPresent()) {
            flow.reach(site);
        } else {
            new LibrarySteps(flow, site).fromArgument(position);
        }
    }
}
